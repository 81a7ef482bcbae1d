/** Explains the nodes of a live diff that a sync would skip, or that wait for a config. */
import type { Node } from "../desired/cluster/cluster.ts";
import type { OptionalWorkers } from "../desired/cluster/optional-workers.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { noteAbsent, unconfiguredCode } from "../diff/note-absent.ts";
import { isNewWorker } from "../health/absent-workers.ts";
import { adviseOnUnconfigured } from "../health/advise-on-unconfigured.ts";
import type { ClusterObservation } from "../health/observation.ts";
import { observeCluster } from "../health/observe-cluster.ts";
import type { Abortable } from "../health/probes.ts";
import type { PlanAccess } from "./plan-request.ts";

type UnreadDiff = Extract<NodeDiff, { readonly kind: "unreachable" }>;

const isUnconfigured = (diff: NodeDiff): diff is UnreadDiff =>
  diff.kind === "unreachable" && diff.problem.kind === "maintenance";

/** Reads etcd's members and the Nodes, but only if a diff's node is in maintenance mode. */
export async function observeForUnconfigured(
  diffs: readonly NodeDiff[],
  allNodes: readonly Node[],
  { probes }: PlanAccess,
  { signal }: Abortable,
): Promise<ClusterObservation | undefined> {
  if (probes === undefined || !diffs.some(isUnconfigured)) return undefined;

  const controlPlanes = allNodes.filter(({ role }) => role === "controlplane");
  return observeCluster(controlPlanes, probes, { signal, podsOn: [] });
}

interface MembershipContext {
  readonly optional: OptionalWorkers;
  /** The result of `observeForUnconfigured`. */
  readonly observation: ClusterObservation | undefined;
  /** The diff is of a pull request or a branch, rather than of the default branch. */
  readonly isProposed: boolean;
}

/** Notes whether a sync would skip the node, and the next step for a node in maintenance mode. */
export function noteMembership(diff: NodeDiff, { optional, observation, isProposed }: MembershipContext): NodeDiff {
  if (observation === undefined || !isUnconfigured(diff)) return noteAbsent(diff, optional);

  const { node, problem, notes } = diff;
  const { command, hint } = adviseOnUnconfigured(node, observation);
  const mergeFirst = command && isProposed ? " Merge any changes to this node first, such as its install disk." : "";
  const note = {
    code: unconfiguredCode,
    severity: "warning",
    message: "Talos is in maintenance mode",
    hint: hint + mergeFirst,
  } as const;

  const advised = { ...diff, problem: { ...problem, hint: undefined }, notes: [...notes, note] };
  const isNew = isNewWorker({ node, reading: { kind: "maintenance" } }, observation);
  return noteAbsent(advised, optional, { isNew });
}
