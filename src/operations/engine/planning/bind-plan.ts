/** Computes what an approval is bound to: the commit, command and nodes, and the diff if the operation uses it. */
import type { Node } from "../../../desired/cluster/cluster.ts";
import { digestPlan, extendDigest, type NodeConfigs } from "../../../diff/digest-plan.ts";
import type { NodeDiff } from "../../../diff/node-diff.ts";
import type { Plan } from "../../../diff/plan.ts";
import { createRedactor, type Redactor } from "../../../diff/redaction/create-redactor.ts";
import type { SafeNodeDiff, SafePlan } from "../../../diff/redaction/redacted.ts";
import { planChanges } from "../../../plan/plan-changes.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";

export interface BoundPlan {
  readonly safe: SafePlan;
  readonly digest: Plan["digest"];
  readonly redactor: Redactor;
  /** The diffs by node name. Empty if the operation doesn't use the desired config. */
  readonly diffs: ReadonlyMap<string, NodeDiff>;
  readonly configs: ReadonlyMap<string, NodeConfigs>;
}

/** The diff of a node that could be read and rendered. */
export type ComparedNode = Extract<SafeNodeDiff, { readonly kind: "changed" | "unchanged" }>;

/** Compares the selected nodes with the repository, and binds the approval to that diff. */
export async function planFromRepository(
  { cluster, files, defaultBranch, commandText, diff }: OperationSpec,
  selectors: readonly string[],
  { access, runner: _, ...ports }: PreparePorts,
  signal: AbortSignal,
): Promise<BoundPlan> {
  const { liveNodes, stores } = access;
  // The operation still needs the connections. The entry point closes them.
  const openAccess = async () => ({ liveNodes, stores, close: () => undefined });
  const request = { cluster, files, defaultBranch, selectors, command: commandText };
  const { plan, safe, configs, redactor } = diff ?? (await planChanges(request, { ...ports, openAccess }, { signal }));

  return {
    safe: { ...withoutGatedNotes(safe), nodes: safe.nodes.map(withoutGatedNotes) },
    digest: plan.digest,
    redactor,
    diffs: new Map(plan.nodes.map((diff) => [diff.node.name, diff])),
    configs: new Map(configs.map((node) => [node.name, node])),
  };
}

/** Adds `[name, text]` parts to the plan's digest, so that the approval becomes invalid if any of them changes. */
export function bindParts<Bound extends Pick<BoundPlan, "safe" | "digest" | "redactor">>(
  bound: Bound,
  parts: readonly (readonly [string, string])[],
): Bound {
  const digest = extendDigest(bound.digest.parts, Object.fromEntries(parts));
  for (const hash of [digest.value, ...Object.values(digest.parts)]) bound.redactor.allow(hash);
  return { ...bound, digest, safe: { ...bound.safe, digest: digest.value } };
}

/**
 * Binds the approval to the IDs that a consent accepts, and returns them.
 *
 * Only a plan for approval accepts the `current` IDs. A problem that appears later doesn't change the digest, and the
 * operation waits for it as usual.
 */
export function bindAccepted<Bound extends Pick<BoundPlan, "safe" | "digest" | "redactor">>(
  bound: Bound,
  prefix: string,
  current: readonly string[],
  { approvedParts }: Pick<OperationSpec, "approvedParts">,
) {
  const approved = approvedParts && Object.keys(approvedParts).filter((part) => part.startsWith(prefix));
  const ids = (approved?.map((part) => part.slice(prefix.length)) ?? current).toSorted();
  const parts = ids.map((id) => [`${prefix}${id}`, id] as const);
  return { ids, bound: bindParts(bound, parts) };
}

/** Binds an approval without a diff: to the commit, the command, and each node's name, role and address. */
export function bindWithoutDiff(
  { cluster, files, commandText: command }: OperationSpec,
  chosen: readonly (Pick<Node, "name"> & Partial<Node>)[],
): BoundPlan {
  const redactor = createRedactor();
  redactor.addVisible([cluster.name, command, ...chosen.map(({ name }) => name)]);

  const { revision } = files;
  const places = Object.fromEntries(chosen.map(({ name, role, address }) => [`place/${name}`, `${role} ${address}`]));
  const digest = digestPlan({ revision, command, nodes: chosen.map(({ name }) => ({ name })), more: places });
  const plan: Plan = { cluster: cluster.name, revision, command, mode: "live", nodes: [], digest, notes: [] };
  return { safe: redactor.plan(plan), digest, redactor, diffs: new Map(), configs: new Map() };
}

const gatedNotes = [
  "change_not_active",
  "change_still_inactive",
  "config_owner",
  "dangerous_change",
  "grants_access",
  "key_in_use",
  "release_changes",
  "secureboot_installer_lost",
  "staged_upgrade",
  "talos_unsupported",
  "version_downgrade",
];

/** Drops the notes that the gates report too. Only the gates know what the command allows and does. */
function withoutGatedNotes<Part extends SafePlan | SafeNodeDiff>(part: Part): Part {
  return { ...part, notes: part.notes.filter(({ code }) => !gatedNotes.includes(code)) };
}

/** Creates the note for a difference that the command leaves as it is. */
export function leftUndoneNote(code: string, message: string, { text }: Redactor): SafeNodeDiff["notes"][number] {
  return {
    code,
    severity: "info",
    message: text(message),
    hint: text("Run `sync` to change both Talos and the config."),
  };
}
