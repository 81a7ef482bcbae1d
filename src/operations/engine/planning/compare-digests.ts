import type { PlanDigest } from "../../../diff/plan.ts";
import { findNewRisk } from "../../../health/surprises.ts";
import { hasBeenChanged } from "../../state/node-attempt.ts";
import type { Reason } from "../../state/operation.ts";
import { isSameHash, type OperationRecord } from "../../state/operation-record.ts";
import { isStopped } from "../../state/operation-status.ts";
import type { ApprovedPlan, OperationPlan } from "./operation-spec.ts";

/** Returns a `plan_changed` refusal unless the plan is the approved one. A surprise may have gone, but not appeared. */
export function findChange(
  approval: ApprovedPlan,
  { digest, findings }: Pick<OperationPlan, "digest" | "findings">,
): Reason | undefined {
  const surprise = approval.surprises && findNewRisk(findings, approval.surprises);
  const refusal = surprise && {
    code: "plan_changed",
    message: `The plan has a new surprise: ${surprise.message}`,
    hint: "Read the new plan, and comment the command that it offers.",
  };
  return planChanged(changedParts(approval, digest)) ?? refusal;
}

/** Lists the digest parts that differ, such as `live/talos-m01`. Returns `["digest"]` if no part can be identified. */
export function changedParts({ digest, parts }: ApprovedPlan, now: PlanDigest): readonly string[] {
  if (digest === now.value) return [];
  const changed = parts === undefined ? [] : listDifferingParts(parts, now.parts);
  return changed.length === 0 ? ["digest"] : changed;
}

/** The part of a digest that covers the user's Kubernetes Jobs. */
export const jobsPart = "jobs";

/** The digest part that is added if the `when: after` Jobs only run because an earlier operation didn't run them. */
export const owedJobsPart = "owed-jobs";

/** The digest part that is added if the plan reverts a failed change, which affects the node order and the waits. */
export const revertsPart = "reverts";

/** The prefix of the digest parts that each name one failure that `--allow failing-checks` accepts. */
export const acceptedPrefix = "accepted/";

/** The prefix of the digest parts that each name one hold of the storage that `--allow last-copy` accepts. */
export const holdPrefix = "last-copy/";

/**
 * Updates the Jobs' digest part in the journal of a failed or aborted operation, so that a corrected Job can run.
 *
 * This is safe because resuming such an operation requires a new approval, and the new plan lists the Jobs.
 */
export function withCurrentJobs(record: OperationRecord, { parts }: PlanDigest): OperationRecord {
  if (!isStopped(record)) return record;

  const { [jobsPart]: _, ...others } = record.digestParts;
  const current = parts[jobsPart];
  return { ...record, digestParts: current === undefined ? others : { ...others, [jobsPart]: current } };
}

/**
 * Names the digest parts that have changed since an operation started, apart from those that it has changed itself.
 *
 * For example, a sync has applied a config to m01, and is resumed a day later. `live/m01` differs, but that is the
 * sync's own work. If `live/m02` differs, someone else has changed m02. A part from Git, such as `desired/m01`, has to
 * stay the same on every node. A part below `pending/` is work to do, so it may disappear, but not change or appear.
 */
export function changedSince({ digestParts, nodes }: OperationRecord, now: PlanDigest): readonly string[] {
  const changedByOperation = changedNodes(nodes);
  return listDifferingParts(digestParts, now.parts).filter((part) => {
    const slash = part.indexOf("/");
    const isClusterWide = slash === -1;
    const kind = isClusterWide ? "" : part.slice(0, slash);
    const node = part.slice(slash + 1);

    // A resumed operation reads its repairs, accepted failures and holds, reverts and pending Jobs from the journal.
    if (["repair", "accepted", "last-copy"].includes(kind)) return false;
    if ([revertsPart, owedJobsPart].includes(part)) return false;
    // Kubernetes objects change during the operation, which only writes the objects that were approved.
    if (kind === "manifest") return false;
    // A skipped worker stays skipped, even if it is reachable again.
    if (`absent/${node}` in digestParts) return false;
    if (kind === "pending") return part in now.parts;
    // Secrets are hashed with the live config, so they can only be compared if the live config is unchanged.
    if (kind === "secrets" && isSameHash(digestParts[`live/${node}`], now.parts[`live/${node}`])) return true;

    const isFromRepository = ["absent", "desired", "place", "reboot"].includes(kind);
    return isClusterWide || isFromRepository || !changedByOperation.has(node);
  });
}

/** Names the nodes whose config or image the recorded operation may have changed. */
export function changedNodes(nodes: OperationRecord["nodes"]): ReadonlySet<string> {
  return new Set(nodes.filter(hasBeenChanged).map(({ name }) => name));
}

function listDifferingParts(
  before: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
): readonly string[] {
  const names = new Set([...Object.keys(before), ...Object.keys(now)]);
  return [...names].filter((name) => !isSameHash(before[name], now[name])).sort();
}

/** Turns changed digest parts into a `plan_changed` refusal. Undefined if there are none. */
export function planChanged(parts: readonly string[]): Reason | undefined {
  if (parts.length === 0) return undefined;
  const message = `The plan differs from the approved one in ${describeParts(parts)}`;
  return { code: "plan_changed", message, hint: "Run `<command>` and approve the new plan." };
}

const partTitles = new Map([
  ["revision", "the commit"],
  ["command", "the command"],
  ["nodes", "the selected nodes"],
  ["absent", "the availability"],
  ["desired", "the desired config"],
  ["live", "the live config"],
  ["disk", "the saved config"],
  ["secrets", "the secrets"],
  ["image", "the image"],
  [jobsPart, "the Kubernetes Jobs"],
  [owedJobsPart, "the pending Jobs of an earlier operation"],
  [revertsPart, "the failed change to roll back"],
  ["journal", "the progress of the operation"],
  ["kubernetes", "the Kubernetes components"],
  ["stage", "the content"],
  ["drain", "the drain settings"],
  ["batches", "maxUnavailable or topologyKey"],
  ["etcd", "the state of etcd"],
  ["machine", "the machine or the disks"],
  ["manifest", "the Kubernetes objects"],
  ["member", "the etcd member"],
  ["object", "the Node object"],
  ["snapshot", "the snapshot"],
  ["wipe", "the wipe"],
  ["version", "the Kubernetes version"],
  ["place", "the role or the address"],
  ["repair", "the health"],
  ["last-copy", "the copies at risk"],
  ["accepted", "the failing checks"],
  ["reboot", "the reboot mode"],
]);

/** Describes digest parts in words: `the live config of talos-m01, the commit`. */
export function describeParts(parts: readonly string[]): string {
  const describe = ([kind = "", ...node]: readonly string[]) =>
    partTitles.has(kind) ? [partTitles.get(kind), ...node].join(" of ") : "its id";
  // Secrets are hashed with the commit and the live config, so their part changes with those.
  const isSideEffect = (part: string) =>
    part.startsWith("secrets/") && (parts.includes("revision") || parts.includes(part.replace("secrets/", "live/")));

  const names = parts
    .filter((part) => !isSideEffect(part))
    .map((part) => part.replace(/^pending\//, "").replace(/^(manifest|accepted|last-copy)\/.*/, "$1"));
  return [...new Set(names)].map((name) => describe(name.split("/"))).join(", ");
}
