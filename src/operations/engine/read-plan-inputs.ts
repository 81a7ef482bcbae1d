import type { OperationCommand } from "../../chatops/command.ts";
import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { hasConfigs } from "../../desired/cluster/require-configs.ts";
import { isNode } from "../../desired/layouts/identify-nodes.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import { factsIn, observeCluster } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { redactObservation } from "../../health/redact-observation.ts";
import { openRevision } from "../../plan/open-revision.ts";
import { withoutProposedUploads } from "../../plan/without-proposed-uploads.ts";
import { isNewerFormat, requireKnownFormat } from "../../shared/stored-format.ts";
import { readLock } from "./gates/gate-lock.ts";
import { type BoundPlan, bindWithoutDiff, planFromRepository } from "./planning/bind-plan.ts";
import type { LockReading, PlanInputs } from "./planning/executable-plan.ts";
import { mayGuessReplaced } from "./planning/may-guess-replaced.ts";
import type { OperationDefinition } from "./planning/operation-definition.ts";
import type { OperationSpec, PreparePorts } from "./planning/operation-spec.ts";
import { findRunnerNode, orderNodes } from "./planning/order-nodes.ts";
import { bindAbsent, findAbsent } from "./planning/plan-absent.ts";
import { findRepairable } from "./planning/plan-repair.ts";
import { findFailedValues } from "./planning/plan-revert.ts";

/** Reads everything that a planner needs: the repository, the diff, the cluster's state and the lock. */
export async function readPlanInputs(
  definition: OperationDefinition,
  spec: OperationSpec,
  ports: PreparePorts,
  { signal, lock: knownLock }: Abortable & { readonly lock?: LockReading },
): Promise<PlanInputs> {
  const { command, cluster } = spec;
  const traits = hasConfigs(cluster) ? definition.traits : { ...definition.traits, appliesConfig: false };
  const { access, runner, ...planPorts } = ports;

  const revision = await openRevision(cluster, spec.files, withoutProposedUploads(planPorts, spec), signal);
  const nodes = revision.nodes.filter(isNode);
  const selectors = traits.bindsAllNodes ? [] : selectorsOf(command);
  const chosen = selectors.length === 0 ? nodes : selectNodes(cluster.name, revision.nodes, selectors);

  const [bound, observed] = await Promise.all([
    definition.usesDiff?.(command) ? planFromRepository(spec, selectors, ports, signal) : bindWithoutDiff(spec, chosen),
    observeCluster(nodes, access, { signal }),
  ]);
  const { defaultBranch = spec.files } = spec;
  const redaction = { cluster, defaultBranch, liveNodes: withKnownConfigs(access, bound), redactor: bound.redactor };
  const observation = await redactObservation(observed, redaction, { signal });

  const lock = knownLock ?? (await readLock(observation, access, { signal }));
  const found = "record" in lock ? lock.record : undefined;
  const unfinished = spec.previous ?? (lock.kind === "unreadable" ? "unknown" : found);
  const absenceInputs = { nodes: revision.nodes, chosen, selectors, observation, unfinished } as const;
  const absences = findAbsent(spec, absenceInputs);
  const absent = absences.map(({ name }) => name);
  const present = chosen.filter(isNode).filter(({ name }) => !absent.includes(name));
  if (traits.lock !== "none") requireKnownFormats(lock, present, observation);

  const place = findRunnerNode(runner, observation);
  const repairable = findRepairable(spec, { traits, observation, bound, unfinished, isUnattended: ports.isUnattended });
  const ordered = orderNodes(present, observation, place, repairable);
  const presentBound = bindAbsent(limitDiffs(definition, bound), absences);

  const failed = findFailedValues(spec, found);
  const configs = traits.appliesConfig ? [...bound.configs.values()] : [];
  const mayGuessSecret = failed && (await mayGuessReplaced(spec, { configs, failed }, ports, signal));
  return {
    found,
    failedValues: mayGuessSecret ? undefined : failed,
    traits,
    revision,
    nodes,
    ordered,
    absences,
    repairable,
    bound: presentBound,
    observation,
    place,
    lock,
    absenceInputs,
  };
}

/** Reads the live nodes, except those that the diff has just read. */
function withKnownConfigs({ liveNodes }: PreparePorts["access"], { configs }: BoundPlan): LiveNodes {
  return {
    async read(node, abortable) {
      const live = configs.get(node.name)?.live;
      return live ? { kind: "read", live } : liveNodes.read(node, abortable);
    },
  };
}

/** Returns the command's node selectors. Empty if the approval is for the whole cluster. */
function selectorsOf(command: OperationCommand): readonly string[] {
  if ("nodes" in command) return command.nodes.length === 0 ? ["all"] : command.nodes;
  return "node" in command ? [command.node] : [];
}

/** Throws if a newer version of talos-chatops has written the lock, or the install record of one of these nodes. */
function requireKnownFormats(lock: LockReading, nodes: readonly Node[], observation: PlanInputs["observation"]) {
  if (lock.kind === "unreadable" && isNewerFormat(lock.error)) throw lock.error;
  for (const { name } of nodes) {
    requireKnownFormat("install record", factsIn(observation, name)?.newerInstallFormat, `on ${name}`);
  }
}

/** Limits the displayed diffs to the changes that the operation makes. */
function limitDiffs(definition: OperationDefinition, bound: BoundPlan): BoundPlan {
  const nodes = bound.safe.nodes.map((node) => {
    if (node.kind !== "changed" && node.kind !== "unchanged") return node;
    return definition.limitDiff?.(node, bound.redactor) ?? node;
  });
  return { ...bound, safe: { ...bound.safe, nodes } };
}
