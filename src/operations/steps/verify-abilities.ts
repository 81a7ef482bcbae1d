/** A healthy node may no longer do what it did. So the probes that it has passed before its change run again. */
import type { Node } from "../../desired/cluster/cluster.ts";
import { openSource, type ProbeSubject } from "../../health/abilities/open-source.ts";
import { type Ability, parseAbilities, type TestedAbility, testAbilities } from "../../health/abilities/probe-node.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import type { NodeFacts } from "../../health/observation.ts";
import type { Execution } from "../execution/execution.ts";
import {
  chooseWitnesses,
  hasToKeep,
  judgeLosses,
  type Loss,
  needsWitness,
  withoutEffects,
} from "../rules/whose-fault.ts";
import { hasRebootedFor } from "../state/node-attempt.ts";
import { type Baseline, openChangeOf } from "../state/operation-record.ts";
import { noteUntested } from "./note-untested.ts";
import { openTestPods } from "./run-test-pod.ts";

/** Lists what the node has yet to get back, causes first. @throws UserError `lock_held` */
export type FindLosses = (facts: NodeFacts) => Promise<readonly Loss[]>;

interface AbilityWatch {
  /** Default: all abilities. */
  readonly isWanted?: (ability: Ability) => boolean;
  /** Called if a test pod had no room, which is no loss. Default: the report says so. */
  readonly onNoRoom?: () => void;
}

const describeNoRoom = ({ name }: Node) =>
  `New pods weren't fully checked on ${name}, because the limit of pods (maxPods) left no room for the test pod.`;

/** Returns a function for each look at the node. It doesn't test an ability again that has come back. */
export function watchAbilities(
  node: Node,
  before: Pick<Baseline, "abilities" | "servedApi"> | undefined,
  execution: Execution,
  { isWanted = () => true, onNoRoom = () => execution.progress.note(describeNoRoom(node)) }: AbilityWatch = {},
): FindLosses {
  const { journal, intent, cluster, clock } = execution;
  const { keys = [], at: changedAt = 0 } = before?.abilities ?? {};
  const server = before?.servedApi ? node : undefined;
  const mayBeSilent = ({ probe }: Ability) => probe.needsRoute && !before?.servedApi;
  const isLost = (one: TestedAbility) => one.state === "fails" || (one.state === "unknown" && !mayBeSilent(one));
  let missing = parseAbilities(keys).filter((ability) => isWanted(ability) && hasToKeep(ability, intent.consents));
  let lost: TestedAbility[] = [];

  return withGrowingPauses(clock, async (facts) => {
    if (before?.abilities?.lacksRoom) onNoRoom();
    if (missing.length === 0) return [];

    const hasRebooted = before?.abilities?.hasRebooted || hasRebootedFor(journal.entry(node.name));
    const tested = await testOn({ node, facts, server, hasRebooted }, missing, execution);
    const settled = tested.filter((one) => !isLost(one));
    noteUntested(settled, execution);
    if (settled.some(({ state }) => state === "no-room")) onNoRoom();
    lost = tested.map((one) => keepFailure(one, lost)).filter(isLost);
    missing = lost;

    const elsewhere = await testOnWitnesses(node, facts, withoutEffects(lost).filter(needsWitness), execution);
    return judgeLosses(lost, { elsewhere, changedAt, hasRebooted, settings: cluster.operations });
  });
}

/** A failure doesn't end when its node fills up. But it may have been a short one, so the change isn't blamed. */
function keepFailure(current: TestedAbility, earlier: readonly TestedAbility[]): TestedAbility {
  const failure = earlier.find(({ key, state }) => key === current.key && state === "fails");
  if (current.state !== "no-room" || failure === undefined) return current;
  // A pod that the kubelet has rejected got past the API server.
  if (failure.isByApiServer) return current;
  return { ...failure, otherCause: "and its limit of pods (maxPods) leaves no room for another test pod" };
}

const maxPauseMs = 30_000;

/** Repeats the last answer during a pause. A look can start three pods, and a loss may last a quarter of an hour. */
function withGrowingPauses(clock: Execution["clock"], find: FindLosses): FindLosses {
  let losses: readonly Loss[] = [];
  let firstAt: number | undefined;
  let nextAt = Number.NEGATIVE_INFINITY;

  return async (facts) => {
    if (clock.now() < nextAt) return losses;

    losses = await find(facts);
    firstAt ??= clock.now();
    nextAt = clock.now() + Math.min(maxPauseMs, (clock.now() - firstAt) / 10);
    return losses;
  };
}

async function testOn(subject: Omit<ProbeSubject, "steadySince">, abilities: readonly Ability[], execution: Execution) {
  const { clock, cluster, journal } = execution;
  const steadySince = clock.now() - cluster.operations.stabilizationSeconds * 1000;
  const unverified = journal.nodes().flatMap((entry) => openChangeOf(entry)?.before?.kubernetesName ?? []);
  const suspects = [...unverified, ...(subject.suspects ?? [])];
  const source = await openSource(
    { ...subject, steadySince, suspects, runTestPod: openTestPods(execution) },
    execution,
  );
  return testAbilities(source, abilities);
}

/** Tests other nodes, through neither the API server nor the pods of the changed one. */
async function testOnWitnesses(changed: Node, facts: NodeFacts, abilities: readonly Ability[], execution: Execution) {
  const { nodes, intent, journal, ports, signal } = execution;
  if (abilities.length === 0) return [];

  const present = nodes.filter(({ name }) => !intent.absent?.includes(name));
  const server = await findOtherServer(changed, execution);
  const test = async (node: Node) => {
    const reading = await ports.probes.nodes.observe(node, { signal });
    // A node that is down has its own reasons to fail a probe, so it shows nothing.
    if (reading.kind !== "read" || findSymptoms({ node, reading }, undefined).length > 0) return [];

    const suspects = [facts.kubernetesName ?? changed.name];
    return testOn({ node, facts: reading.facts, server, suspects }, abilities, execution);
  };

  const tested = (await Promise.all(chooseWitnesses(changed, present, journal.nodes()).map(test))).flat();
  const mayHaveAskedChanged = server === undefined && changed.role === "controlplane";
  return tested.filter(({ isByApiServer }) => !(isByApiServer && mayHaveAskedChanged));
}

/** Undefined if there is no other API server, or the runner has no route to one. */
async function findOtherServer(changed: Node, { nodes, journal, ports, signal }: Execution): Promise<Node | undefined> {
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const candidates = chooseWitnesses(changed, controlPlane, journal.nodes());
  const answers = await Promise.all(candidates.map((node) => ports.probes.kubernetes.isServing(node, { signal })));
  return candidates[answers.indexOf(true)];
}
