/** Plans `join` and `replace`. */

import type { OperationCommandOf } from "../../chatops/command.ts";
import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { whyUnhealthy } from "../../health/etcd-members.ts";
import { findEtcdOutage } from "../../health/etcd-outage.ts";
import type { GateFinding } from "../../health/gate.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { memberOf } from "../../health/member-of.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { planInstalls } from "../engine/installs/plan-installs.ts";
import { plannedTask, type RecoveryPlan, type RecoverySource } from "../engine/recovery-plan.ts";
import { hasSentConfig } from "../state/node-attempt.ts";
import type { Install } from "../steps/send-first-config.ts";
import { gateJoin, oldNodeObject } from "./gate-join.ts";
import { gateNewAccess } from "./gate-new-access.ts";
import { joinNode } from "./join-node.ts";

type JoinCommand = OperationCommandOf<"join" | "replace">;

/** Plans a machine's install, and the removals for `replace`. For a configured machine, the plan only waits. */
export async function planJoin(command: JoinCommand, source: RecoverySource): Promise<RecoveryPlan> {
  const { observation, previous } = source;
  const observed = findNode(command.node, source);
  const { node } = observed;
  const replaces = command.name === "replace";

  const { installs, desired, findings, missing, pending } = await planInstalls([observed], source);
  const [install] = installs;
  const runsWithConfig = observed.reading.kind === "read";
  // `previous` is the journal of an interrupted join. A machine is unreachable for a while after its first config.
  const isMachineMissing = missing.length > 0;
  const wasConfigSent = hasSentConfig(previous?.nodes[0]) && (runsWithConfig || isMachineMissing);
  // For `replace`, any other machine that runs with a config is the old one, which `gateJoin` refuses below.
  if (wasConfigSent || (runsWithConfig && !replaces)) return planWait(observed, observation);

  const removals = replaces && !runsWithConfig ? describeRemovals(node, observation) : {};
  const joins = node.role === "controlplane" ? "joins etcd and Kubernetes" : "joins Kubernetes";
  return {
    tasks: [plannedTask(node, [install?.summary, joins])],
    findings: [
      ...gateJoin(observation, node, replaces),
      ...missing,
      ...gateConfirmation(command, install),
      ...findings,
      ...(await gateNewAccess(desired, command, source)),
    ],
    consequences: [...Object.values(removals), ...(install?.consequences ?? [])],
    pending: { ...pending, ...removals },
    risksEtcd: replaces && node.role === "controlplane",
    run: (execution) => joinNode({ node, install, replaces, observation }, execution),
  };
}

function findNode(selector: string, { revision, observation }: RecoverySource): ObservedNode {
  const [chosen] = selectNodes(revision.cluster.name, revision.nodes, [selector]);
  if (chosen !== undefined && "error" in chosen) throw chosen.error;

  const observed = observation.nodes.find(({ node }) => node === chosen);
  if (observed === undefined) throw new Error(`${selector} was not observed`);
  return observed;
}

function planWait(observed: ObservedNode, observation: ClusterObservation): RecoveryPlan {
  const { node } = observed;
  const isReady = findKubernetesNode(observed, observation.kubernetes)?.ready === true;
  const unchanged = isReady && (node.role === "worker" || whyUnhealthy(observed) === undefined);
  const summary = unchanged ? "has already joined" : "has its config, but hasn't joined yet";
  const outage = findEtcdOutage(observation.nodes);

  return {
    tasks: [plannedTask(node, [summary], { unchanged })],
    findings: outage ? [outage] : [],
    consequences: [],
    pending: {},
    run: (execution) => joinNode({ node, install: undefined, replaces: false, observation }, execution),
  };
}

/** Describes what `replace` removes. The keys and texts are also part of the plan's digest. */
function describeRemovals(node: Node, observation: ClusterObservation): Readonly<Record<string, string>> {
  const member = memberOf(observation, node);
  const object = oldNodeObject(observation, node);

  const removals: Record<string, string> = {};
  if (member) {
    removals[`member/${node.name}`] =
      `Removes the etcd member ${member.hostname} (${member.id}). The old machine can't join again until it is wiped.`;
  }
  if (object) {
    removals[`object/${node.name}`] =
      `Deletes the Kubernetes Node ${object.name}, with its pods and the labels that aren't in its config.`;
  }
  return removals;
}

/**
 * Requires `--confirm` for a `join` whose install disk has partitions.
 *
 * The bot can't inspect disks, so it can only recognize a destructive `join` by this flag.
 */
function gateConfirmation({ name, confirm }: JoinCommand, install: Install | undefined): readonly GateFinding[] {
  if (name === "replace" || confirm !== undefined || !install?.disk?.volumes?.length) return [];

  const node = install.node.name;
  const hint = `Check that you don't need their data, then run \`join ${node} --confirm ${node}\`.`;
  return [
    {
      code: "disk_not_empty",
      severity: "error",
      message: `The install disk of ${node} has partitions`,
      evidence: [],
      hint,
      node,
    },
  ];
}
