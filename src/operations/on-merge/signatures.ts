/** Hashes the desired state with the cluster's key, and signs the receipt of a plan with it. */
import { timingSafeEqual } from "node:crypto";
import type { JobSetting } from "../../desired/cluster/cluster.ts";
import { compareFields, isChange } from "../../diff/compare-fields.ts";
import { digestPlan, type NodeConfigs, secretValues } from "../../diff/digest-plan.ts";
import { type KeyedHash, openKeyedHash } from "../../diff/keyed-hash.ts";
import { formatVersions } from "../../shared/stored-format.ts";
import type { JournalApproval } from "../state/operation-record.ts";

export interface Signer {
  /** The keyed hash of the desired state. See `JournalApproval.desiredStateHash`. */
  readonly desiredStateHash: string;
  readonly sign: KeyedHash;
}

/**
 * Creates a signer with a key from the live configs, and hashes the desired state with it.
 *
 * @returns undefined if no control plane node with a CA key or a token was read
 */
export function openSigner(configs: readonly NodeConfigs[]): Signer | undefined {
  const nodes = configs.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const sign = openKeyedHash(nodes);
  if (sign === undefined) return undefined;

  // Only the `desired/<node>` parts are used, which depend on neither the commit nor the command.
  const { parts } = digestPlan({ revision: "", command: "", nodes });
  const desired = nodes.map(({ name, desired: rendered }) => {
    const secrets = rendered?.config?.documents.map(({ root }) => secretValues(root));
    return [
      name,
      rendered?.node.role,
      rendered?.node.address,
      parts[`desired/${name}`],
      secrets,
      // Without a config, the image depends on the node, which may be off.
      rendered?.config && rendered.image,
      rendered?.schematic?.id,
    ];
  });
  return { desiredStateHash: sign("desired", desired), sign };
}

interface PlanSubject {
  readonly cluster: string;
  readonly pullRequest: number;
  readonly headSha: string;
}

/**
 * Proof that a plan showed every change of a commit. A merge only approves a desired state that has a receipt.
 *
 * The receipt is signed, because a user with write access could cancel the real plan and post a harmless-looking plan.
 * The plan's text isn't signed, because it is in the job summary, which nobody can edit.
 */
export interface Receipt {
  /** When the plan was made, in Unix milliseconds. Rounded down to seconds, like GitHub's timestamps. */
  readonly at: number;
  /** The IDs of what the plan shows, from `listShown`, `jobsId` and `writeIds`. */
  readonly ids: readonly string[];
}

/**
 * Lists the IDs of the changes that merging the pull request approves, excluding those pending on the default branch.
 *
 * For example, the default branch sets `vm.swappiness` to 20, but a reviewer rejected that sync. The next pull
 * request's plan collapses the change as pending, so its merge must not approve it. If the pull request itself sets 30,
 * the change is its own. A list or text field stays pending, because its new value may contain the rejected part.
 */
export function listShown(configs: readonly NodeConfigs[], signer: Signer): readonly string[] {
  const changesOf = (node: NodeConfigs) => compareFields([node], signer.sign)[0]?.fields.filter(isChange) ?? [];
  const changes = configs
    .filter(({ base }) => base)
    .flatMap((node) => {
      // `base` is the node's desired state on the default branch.
      const baseChanges = changesOf({ ...node, desired: node.base });
      return changesOf(node).map(({ id, name, wanted, isCompound }) => {
        const isPending = baseChanges.some((other) => other.id === id && (isCompound || other.wanted === wanted));
        return { node: node.name, field: name, isPending };
      });
    });

  // A receipt lists nodes and fields separately, so a field that is pending on one node must be omitted for all.
  const pending = new Set(changes.filter(({ isPending }) => isPending).map(({ field }) => field));
  return [...new Set(changes.filter(({ field }) => !pending.has(field)).flatMap((own) => shownIds(own, signer)))];
}

/** Returns the receipt ID that covers the cluster's Kubernetes Jobs, including their manifests. */
export function jobsId(jobs: readonly JobSetting[] | undefined, { sign }: Signer): string {
  return sign("jobs", jobs ?? []).slice(0, 24);
}

/** Returns the receipt IDs for a change's node and field. The signed desired state already covers the value. */
export function shownIds({ node, field }: Readonly<Record<"node" | "field", string>>, { sign }: Signer) {
  return [sign("shown node", node).slice(0, 12), sign("shown field", field).slice(0, 12)];
}

const receiptName = `v${formatVersions["plan receipt"]} receipt`;
/** Matches `<!-- talos-chatops v1 receipt <time> <signature> <id>,<id> -->` at the end. The IDs are optional. */
const receiptLine = new RegExp(`<!-- talos-chatops ${receiptName} (\\d+) ([0-9a-f]{64})(?: ([0-9a-f,]+))? -->\\s*$`);

/** Writes a receipt for the signer's desired state, as a hidden line of Markdown. */
export function formatReceipt(unrounded: Receipt, subject: PlanSubject, signer: Signer): string {
  const receipt = { ...unrounded, at: Math.floor(unrounded.at / 1000) * 1000 };
  const fields = [receipt.at, signatureOf(receipt, subject, signer), receipt.ids.join()];
  return `<!-- talos-chatops ${receiptName} ${fields.join(" ").trim()} -->`;
}

/** Parses the receipt at the end of a text. `matches` is true if it is authentic and covers this desired state. */
export function readReceipt(text: string, subject: PlanSubject, signer: Signer) {
  const [, at, signature, ids] = receiptLine.exec(text) ?? [];
  if (signature === undefined) return undefined;

  const receipt: Receipt = { at: Number(at), ids: ids?.split(",") ?? [] };
  const matches = timingSafeEqual(Buffer.from(signature), Buffer.from(signatureOf(receipt, subject, signer)));
  return { ...receipt, matches };
}

/** Signs a receipt. The commit is included, so that comparing two pushes can't confirm a guessed secret. */
function signatureOf({ at, ids }: Receipt, subject: PlanSubject, { desiredStateHash, sign }: Signer): string {
  return sign(receiptName, subject.cluster, subject.pullRequest, subject.headSha, desiredStateHash, at, ids);
}

/** Binds an approval to the desired state of its plan, so that the sync workflow can resume the operation. */
export function bindToDesiredState(approval: JournalApproval, configs: readonly NodeConfigs[]): JournalApproval {
  return { ...approval, desiredStateHash: openSigner(configs)?.desiredStateHash };
}
