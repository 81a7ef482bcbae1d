/** Waits for a node to come back or go down. A node is back when Talos, Kubernetes and etcd all report it healthy. */
import type { Node } from "../../desired/cluster/cluster.ts";
import type { NodeTarget } from "../../health/intent.ts";
import { findKubernetesNode, hasAddress } from "../../health/kubernetes-objects.ts";
import { hasRebooted, isSettled, runsTarget } from "../../health/node-state.ts";
import { isRegression, type Symptom, stateOf } from "../../health/node-symptoms.ts";
import type { KubernetesReading, NodeFacts, NodeReading, ObservedNode } from "../../health/observation.ts";
import { hasSameStatus } from "../../health/observe-cluster.ts";
import { describeOtherAddress } from "../../health/other-address.ts";
import { type Problem, UserError } from "../../shared/errors.ts";
import { durationText } from "../../shared/plain-text.ts";
import { watchForDeadEnd } from "../execution/dead-end.ts";
import type { StepContext, WaitContext } from "../execution/node-task.ts";
import { type Deadline, type NoteState, poll } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { UnhealthyNodeError } from "../execution/unhealthy-node.ts";
import { readSymptoms } from "./read-symptoms.ts";
import { unhealthy, unhealthyHint } from "./unhealthy.ts";
import { watchForFinal } from "./watch-for-final.ts";

export interface BackOptions {
  /** The previous boot time, in Unix seconds. If set, the node must have rebooted since. */
  readonly bootTimeBefore?: number;
  readonly target?: NodeTarget;
  /** How long the node may make no progress. Default: the reboot timeout. */
  readonly seconds?: number;
  readonly detail: Detail;
}

/**
 * Waits until the node is up, has no symptoms and can run pods, and returns its facts.
 *
 * @throws UserError `node_rolled_back` if the node doesn't run the target
 * @throws UserError `node_timeout` after the timeout, or earlier if the node needs manual intervention
 */
export async function waitUntilBack(context: WaitContext, options: BackOptions): Promise<NodeFacts> {
  const { node } = context;
  const seconds = options.seconds ?? context.limits.rebootSeconds;
  const findDeadEnd = watchForDeadEnd((reading: NodeReading) => whyNeedsIntervention(context, reading), context.clock);
  const throwIfFinal = watchForFinal(context);
  const readIfChanged = watchBoot(context, seconds);
  let symptoms: readonly Symptom[] = [];
  const attempt = async (noteState: NoteState, deadline: Deadline) => {
    const reading = await readIfChanged();
    if (reading === undefined) return undefined;

    symptoms = await whyNotBack(context, reading, options);
    noteState(stateOf(symptoms));
    throwIfFinal(symptoms);
    const deadEnd = await findDeadEnd(reading);
    if (deadEnd)
      throw new UnhealthyNodeError(deadEnd.message, { code: "node_timeout", hint: deadEnd.hint, node, symptoms });

    if (symptoms[0] !== undefined) options.detail(symptoms[0].text, deadline());
    return symptoms.length === 0 && reading.kind === "read" ? reading.facts : undefined;
  };

  const facts = await poll(attempt, context, seconds);
  if (facts !== undefined) return facts;
  if (isRegression(symptoms[0])) throw unhealthy(node, symptoms, "rebootTimeout");

  const { message, hint } = describeTimeout(node.name, durationText(seconds * 1000), symptoms[0]);
  throw new UnhealthyNodeError(message, { code: "node_timeout", hint, limit: "rebootTimeout", node, symptoms });
}

function describeTimeout(name: string, limit: string, symptom: Symptom | undefined): Problem {
  if (symptom?.kind === "silent") {
    const hint = "Check the node's console. Run `continue` when the node is back.";
    return { message: `${name} didn't come back within ${limit}: ${symptom.text}`, hint };
  }
  if (symptom?.kind === "kubernetes-silent") {
    const hint = "Check access to the Kubernetes API, then run `continue`.";
    return { message: `${name} is up, but couldn't be verified within ${limit}: ${symptom.text}`, hint };
  }
  return {
    message: `${name} is up, but didn't become ready within ${limit}: ${symptom?.text}`,
    hint: unhealthyHint(symptom),
  };
}

/** The interval between full readings within one boot stage. Only they show progress or a failing service. */
const rereadSeconds = 15;

/**
 * Returns a function that reads the node in full, or returns undefined if it skips that reading.
 * It skips readings for up to `rereadSeconds` while the node is booting and its status stays the same.
 */
function watchBoot({ node, ports, clock, signal }: StepContext, timeoutSeconds: number) {
  let booting: ObservedNode | undefined;
  let nextFullReadAt = 0;

  return async (): Promise<NodeReading | undefined> => {
    if (booting && clock.now() < nextFullReadAt && (await hasSameStatus(booting, ports.probes, { signal })))
      return undefined;

    const reading = await ports.probes.nodes.observe(node, { signal });
    booting = isSettled(reading) ? undefined : { node, reading };
    // With a short timeout, progress must still be seen in time.
    nextFullReadAt = clock.now() + Math.min(rereadSeconds, timeoutSeconds / 10) * 1000;
    return reading;
  };
}

/** Detects a node that needs manual intervention because it booted without its config, or with another address. */
async function whyNeedsIntervention(context: WaitContext, reading: NodeReading): Promise<Problem | undefined> {
  if (reading.kind === "read") return undefined;
  if (reading.kind === "problem") return findNewAddress(context, reading);

  const { node, ports } = context;
  if ((await ports.machines.inspect(node, context)).kind !== "maintenance") return undefined;
  return {
    message: `${node.name} booted without its config and is in maintenance mode`,
    hint: "Check the node's console. If it booted from an ISO, remove the ISO and restart it. Then run `continue`.",
  };
}

/**
 * Reports a node that Kubernetes now lists with another address.
 *
 * The Node must have had the configured address before, because some addresses are never visible in Kubernetes.
 */
async function findNewAddress(context: WaitContext, reading: NodeReading): Promise<Problem | undefined> {
  const { node, observation, kubernetesName, ports, signal } = context;
  const nodeIn = (kubernetes: KubernetesReading) =>
    kubernetes.kind === "read" ? kubernetes.facts.nodes.find(({ name }) => name === kubernetesName) : undefined;

  const before = nodeIn(observation.kubernetes);
  if (before === undefined || !hasAddress(before, node.address)) return undefined;

  const now = await ports.probes.kubernetes.observe({ signal, node: kubernetesName, podsOn: [] });
  const moved = describeOtherAddress({ node, reading }, nodeIn(now));
  if (moved === undefined) return undefined;

  const hint = `${moved.hint} Then run \`continue\` for the old address, or \`<command>\` for the new one.`;
  return { ...moved, hint };
}

async function whyNotBack(
  context: WaitContext,
  reading: NodeReading,
  options: BackOptions,
): Promise<readonly Symptom[]> {
  if (reading.kind !== "read") return readSymptoms(context, reading);

  const { facts } = reading;
  // Check this before the target. Otherwise a node that hasn't gone down yet would look as if it had rolled back.
  const isOldBoot = options.bootTimeBefore !== undefined && !hasRebooted(options.bootTimeBefore, facts.bootTime);
  if (isOldBoot) return [{ kind: "silent", text: "it hasn't rebooted yet" }];

  if (isSettled(reading)) requireTarget(context.node, facts, options);
  return whyOutOfService(context, reading);
}

/** Lists why the node can't be uncordoned: it is down, or a new pod wouldn't work there. */
export async function whyOutOfService(context: WaitContext, reading: NodeReading): Promise<readonly Symptom[]> {
  const symptoms = await readSymptoms(context, reading);
  if (symptoms.length > 0 || reading.kind !== "read") return symptoms;
  return context.whyCordoned?.(reading.facts) ?? [];
}

const fallbackAdvice =
  "Talos keeps its previous image if the new one can't be installed or doesn't boot. Check the node's console to see why.";

/**
 * Throws if the node doesn't run the target version and schematic.
 *
 * A mismatch is the only sign that Talos fell back to the old image after a failed boot.
 * See Talos v1.13.9, internal/app/machined/revert.go.
 */
function requireTarget(node: Node, facts: NodeFacts, { target, detail }: BackOptions): void {
  if (target === undefined || runsTarget(facts, target)) return;

  const hasTargetVersion = target.version === undefined || target.version === facts.version;
  const found = hasTargetVersion ? "with the wrong schematic" : `with ${facts.version} instead of ${target.version}`;
  detail(`it came back ${found}`);
  throw new UnhealthyNodeError(`${node.name} came back ${found}`, {
    node,
    symptoms: [{ kind: "system", text: `it came back ${found}`, advice: fallbackAdvice }],
    code: "node_rolled_back",
    hint: `${fallbackAdvice} To try again, run \`<command>\`.`,
  });
}

/** The number of consecutive failed reads after which a node counts as down. */
const minFailedReads = 3;

/**
 * Waits until the node is unreachable or in maintenance mode.
 *
 * Also waits until the Node is no longer Ready, so that no pod is scheduled there even without a cordon.
 */
export async function waitUntilGone(context: WaitContext): Promise<void> {
  const { node, ports, limits, signal } = context;
  let failedReads = 0;
  await context.step("wait", async (detail) => {
    const isGone = async (_: NoteState, deadline: Deadline) => {
      const reading = await ports.probes.nodes.observe(node, { signal });
      failedReads = reading.kind === "read" ? 0 : failedReads + 1;
      if (reading.kind === "read") detail("it is still reachable", deadline());
      if (reading.kind !== "maintenance" && failedReads < minFailedReads) return undefined;

      detail(reading.kind === "maintenance" ? "in maintenance mode" : "no longer reachable");
      return (await isGoneInKubernetes(context, reading)) ? true : undefined;
    };

    if (await poll(isGone, context, limits.rebootSeconds)) return;
    const message = `Cannot confirm that ${node.name} is off after ${limits.rebootSeconds} seconds`;
    throw new UserError(message, { code: "node_timeout", hint: "Check the node's console." });
  });
}

/** Checks whether Kubernetes agrees that the node is gone. */
async function isGoneInKubernetes(context: WaitContext, reading: NodeReading): Promise<boolean> {
  const { node, ports, observation, kubernetesName, signal } = context;
  if (kubernetesName === undefined) return true;

  const kubernetes = await ports.probes.kubernetes.observe({ signal, podsOn: [] });
  // An API outage is expected if this was the only control plane node. Otherwise our own network may be down.
  const controlPlanes = observation.nodes.filter(({ node }) => node.role === "controlplane");
  if (kubernetes.kind === "problem") return node.role === "controlplane" && controlPlanes.length === 1;
  return findKubernetesNode({ node, reading }, kubernetes)?.ready !== true;
}
