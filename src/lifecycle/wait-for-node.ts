/** Waits until a node is back or gone. It is back when Talos, Kubernetes and etcd all agree. */
import { UserError } from "../errors.ts";
import { hasLeader } from "../health/etcd-members.ts";
import type { NodeTarget } from "../health/intent.ts";
import { findKubernetesNode } from "../health/kubernetes-objects.ts";
import { hasRebooted, runsTarget } from "../health/node-state.ts";
import type { NodeFacts, NodeReading } from "../health/observation.ts";
import type { BasicTurn } from "./node-work.ts";
import { poll } from "./poll.ts";
import type { Detail } from "./record-progress.ts";

export interface BackOptions {
  /** Unix seconds. If set, the node must have rebooted since. */
  readonly bootTimeBefore?: number;
  readonly target?: NodeTarget;
  /** Default: the reboot timeout. */
  readonly seconds?: number | undefined;
  readonly detail: Detail;
}

/** @throws UserError `node_rolled_back` if the node doesn't run the target, `node_timeout` */
export async function waitUntilBack(turn: BasicTurn, options: BackOptions): Promise<NodeFacts> {
  const { name } = turn.node;
  const seconds = options.seconds ?? turn.limits.rebootSeconds;
  let missing = "";
  const report = (detail: string): undefined => {
    missing = detail;
    options.detail(detail);
  };
  const back = await poll(() => checkBack(turn, options, report), turn, seconds);
  if (back !== undefined) return back;
  throw new UserError(`${name} is not back after ${seconds} seconds: ${missing}`, {
    code: "node_timeout",
    hint: "Check the node's console. Run `continue` when it is healthy.",
  });
}

type Report = (detail: string) => undefined;

async function checkBack(turn: BasicTurn, options: BackOptions, report: Report): Promise<NodeFacts | undefined> {
  const { node, ports, signal } = turn;
  const reading = await ports.probes.nodes.observe(node, { signal });
  const booting = whyNotBooted(reading, options.bootTimeBefore);
  if (reading.kind !== "read" || booting !== undefined) return report(booting ?? "it does not answer");
  const { facts } = reading;
  checkTarget(node.name, facts, options.target);
  const etcd = node.role === "controlplane" ? whyNotMember(facts) : undefined;
  if (etcd !== undefined) return report(etcd);
  if (turn.kubernetesName === undefined) return facts;
  const kubernetes = await ports.probes.kubernetes.observe({ signal });
  const ready = findKubernetesNode({ node, reading }, kubernetes)?.ready;
  if (ready === true) return facts;
  return report(
    kubernetes.kind === "problem" ? "the Kubernetes API does not answer" : "its Kubernetes node is not Ready",
  );
}

function whyNotBooted(reading: NodeReading, bootTimeBefore: number | undefined): string | undefined {
  if (reading.kind === "problem")
    return reading.problem.kind === "rebooting" ? "it is rebooting" : "it does not answer";
  if (reading.kind === "maintenance") return "it is in maintenance mode";
  const { stage, ready, bootTime, unmetConditions } = reading.facts;
  if (bootTimeBefore !== undefined && !hasRebooted(bootTimeBefore, bootTime)) return "it is shutting down";
  if (stage !== "running") return `stage ${stage}`;
  if (!ready) return `waiting for ${unmetConditions.map(({ name }) => name).join(", ") || "its services"}`;
  return undefined;
}

/** After a failed boot, Talos starts the old image. Only the version and schematic show it. */
function checkTarget(name: string, facts: NodeFacts, target: NodeTarget | undefined): void {
  if (target === undefined || runsTarget(facts, target)) return;
  const isVersion = target.version === undefined || target.version === facts.version;
  const found = isVersion ? "with the wrong schematic" : `with ${facts.version} instead of ${target.version}`;
  throw new UserError(`${name} came back ${found}: it was rolled back`, {
    code: "node_rolled_back",
    hint: "Check the node's console to see why the new image didn't boot.",
  });
}

function whyNotMember({ etcd }: NodeFacts): string | undefined {
  if (etcd === undefined) return "etcd does not answer";
  if (!hasLeader(etcd)) return "etcd has no leader";
  if (etcd.isLearner) return "its etcd member is still a learner";
  if (etcd.errors.length > 0) return "its etcd member reports errors";
  if (etcd.members === undefined || etcd.alarms === undefined) return "etcd doesn't list its members and alarms";
  return etcd.members.some(({ id }) => id === etcd.memberId) ? undefined : "it isn't an etcd member";
}

/** One lost answer doesn't mean that the node is off. */
const minFailedReads = 3;

/** Also waits until Kubernetes has noticed. After that, no pod is scheduled there, even without a cordon. */
export async function waitUntilGone(turn: BasicTurn): Promise<void> {
  const { node, ports, limits, signal } = turn;
  let silent = 0;
  await turn.step("wait", async (detail) => {
    const isGone = async () => {
      const reading = await ports.probes.nodes.observe(node, { signal });
      silent = reading.kind === "read" ? 0 : silent + 1;
      if (reading.kind !== "maintenance" && silent < minFailedReads) return undefined;
      detail(reading.kind === "maintenance" ? "in maintenance mode" : "no longer answers");
      return (await isSeenGone(turn, reading)) ? true : undefined;
    };
    if (await poll(isGone, turn, limits.rebootSeconds)) return;
    const message = `Cannot confirm that ${node.name} is off after ${limits.rebootSeconds} seconds`;
    throw new UserError(message, { code: "node_timeout", hint: "Check the node's console." });
  });
}

async function isSeenGone(turn: BasicTurn, reading: NodeReading): Promise<boolean> {
  const { node, ports, observation, kubernetesName, signal } = turn;
  if (kubernetesName === undefined) return true;
  const kubernetes = await ports.probes.kubernetes.observe({ signal });
  // The only control plane node takes the API with it. With any other node, the problem may be our own network.
  const controlPlanes = observation.nodes.filter(({ node }) => node.role === "controlplane");
  if (kubernetes.kind === "problem") return node.role === "controlplane" && controlPlanes.length === 1;
  return findKubernetesNode({ node, reading }, kubernetes)?.ready !== true;
}
