/** Applies the storage rule to a plan: lists the holds of the nodes that go down, and binds the consent to them. */

import type { GateFinding } from "../../../health/gate.ts";
import { describeDeletion } from "../../../health/gates/gate-drain.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import type { Abortable } from "../../../health/probes.ts";
import { offerLastCopy, requireConsent } from "../../../health/require-consent.ts";
import { holdIdOf, splitHolds } from "../../../health/storage/accepted-holds.ts";
import { askStorage, type Hold, listSingleCopies, type SingleCopy } from "../../../health/storage/ask-storage.ts";
import { describeHolds, type HoldSummary } from "../../../health/storage/describe-holds.ts";
import { readStorage } from "../../../health/storage/read-storage.ts";
import { plural } from "../../../shared/plain-text.ts";
import { departureOf } from "../../rules/await-storage.ts";
import { takesNodeDown } from "../../state/planned-task.ts";
import { bindAccepted } from "../planning/bind-plan.ts";
import { holdPrefix } from "../planning/compare-digests.ts";
import { type ExecutablePlan, listDisruptions } from "../planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../planning/operation-spec.ts";
import { listOrderedWork } from "../planning/plan-batches.ts";

/** Adds the state of the storage to a plan, and the holds that `--allow last-copy` accepts. */
export async function withStorage(
  draft: ExecutablePlan,
  spec: OperationSpec,
  { access, clock }: PreparePorts,
  { signal }: Abortable,
): Promise<ExecutablePlan> {
  if (draft.rollouts === undefined) return draft;

  const work = listDisruptions(draft);
  const options = { nodes: work.map(({ node }) => node.name), now: clock?.now(), checks: spec.cluster.checks, signal };
  const storage = await readStorage(draft.prepared.observation, access, options);
  const plan = { ...draft, prepared: { ...draft.prepared, storage } };
  if (!plan.intent.consents.allow?.includes("last-copy")) return plan;
  if (spec.previous !== undefined) return { ...plan, acceptedHolds: spec.previous.acceptedHolds };

  const holds = askAboutEach(work, plan).flatMap(({ holds, blockingDrain }) => [...holds, ...blockingDrain]);
  const { ids, bound } = bindAccepted(plan.prepared, holdPrefix, holds.map(holdIdOf), spec);
  return { ...plan, acceptedHolds: ids, prepared: bound };
}

interface NodeAnswer {
  readonly name: string;
  readonly drains: boolean;
  readonly holds: readonly Hold[];
  /** The single copies that are unavailable while the node is down. */
  readonly unavailable: readonly SingleCopy[];
  /** The single copies for which the storage's budget blocks the node's drain. */
  readonly blockingDrain: readonly SingleCopy[];
}

/** Asks about each node once. Another gate reports a node that is unreachable, which can't be taken down. */
function askAboutEach(work: readonly NodeIntent[], plan: ExecutablePlan): readonly NodeAnswer[] {
  const { observation, storage = [] } = plan.prepared;
  const byName = new Map(work.map((intent) => [intent.node.name, intent]));
  return observation.nodes.flatMap((observed) => {
    const { name } = observed.node;
    const intent = byName.get(name);
    if (intent === undefined || observed.reading.kind !== "read") return [];

    const departure = departureOf(observed, observation, intent.wipes);
    const { holds } = askStorage(storage, [departure]);
    const held = new Set(holds.map(({ subject }) => subject));
    const singles = listSingleCopies(storage, departure.node).filter(({ subject }) => !held.has(subject));
    const drains = intent.drains && !plan.intent.consents.drain?.skip;
    const blocks = ({ drainAdvice }: SingleCopy) => drains && drainAdvice !== undefined;
    return {
      name,
      drains,
      holds,
      unavailable: singles.filter((one) => !blocks(one)),
      blockingDrain: singles.filter(blocks),
    };
  });
}

/** Reports the holds of the nodes that still have to go down, and the volumes that are unavailable meanwhile. */
export function gateStorage(plan: ExecutablePlan, spec: OperationSpec): readonly GateFinding[] {
  const { storage = [], observation } = plan.prepared;
  if (storage.length === 0) return [];

  const work = listOrderedWork(plan, spec);
  const answers = askAboutEach(
    work.flatMap(({ task }) => (takesNodeDown(task) ? task.intent : [])),
    plan,
  );
  const split = (holds: readonly Hold[]) => splitHolds(holds, plan.acceptedHolds);
  const accepted = new Map(answers.map((one) => [one.name, split([...one.holds, ...one.blockingDrain]).accepted]));
  const blocking = new Map(answers.map(({ name, holds }) => [name, split(holds).blocking]));

  // Without Kubernetes, an operation can't pause. It only starts if its first change may bring Kubernetes back.
  const [first] = work;
  const isFirstHeld = first !== undefined && takesNodeDown(first.task) && Boolean(blocking.get(first.name)?.length);
  const isStuck = isFirstHeld && observation.kubernetes.kind !== "read" && plan.acceptedHolds === undefined;
  const toConsent = ({ code, message, evidence, hint }: HoldSummary) =>
    requireConsent("last-copy", { code, message, evidence, hint }, plan.intent.consents);
  return [
    ...describeHolds(accepted).map(toConsent),
    ...describeHolds(blocking).map((summary) => (isStuck ? toConsent(summary) : describeWait(summary, plan))),
    ...answers.flatMap(({ name, drains }) => (drains ? listDeletedPods(name, accepted.get(name), observation) : [])),
    ...describeSingles(answers.flatMap(({ unavailable }) => unavailable)).map(noteUnavailable),
    ...describeSingles(answers.flatMap((one) => (accepted.get(one.name)?.length ? [] : one.blockingDrain))).map(
      warnOfDrain,
    ),
  ];
}

function describeWait(summary: HoldSummary, { prepared }: ExecutablePlan): GateFinding {
  const { code, message, evidence, hint, holds, nodes } = summary;
  const effect = holds.every(({ mayClear }) => mayClear)
    ? "The operation waits for the storage before it takes such a node down, and pauses if the wait times out."
    : "The operation pauses before it takes such a node down, unless that has changed by then.";
  // Only the advice is redacted as live text. The rest has node names, which a pull request can choose.
  const advice = hint && prepared.redactor.liveText(hint);
  return {
    code,
    severity: "warning",
    message,
    evidence,
    hint: [advice, effect, offerLastCopy()].filter(Boolean).join(" "),
    isAwaited: true,
    holds: { nodes, work: "disruptive" },
  };
}

/** Lists the storage's pods that a node's drain deletes if their budget protects an accepted copy. */
function listDeletedPods(name: string, accepted: readonly Hold[] = [], { kubernetes }: ClusterObservation) {
  const holds = [...new Map(accepted.map((hold) => [hold.system, hold])).values()];
  const pods = kubernetes.kind === "read" ? kubernetes.facts.pods : [];
  const deleted = holds.flatMap(({ system, node }) =>
    pods.filter((pod) => pod.node === node && system.servesCopies(pod)),
  );
  return deleted.length === 0 ? [] : describeDeletion(name, deleted, "if their budget blocks the eviction");
}

/** Summarizes the single copies of each system. */
function describeSingles(copies: readonly SingleCopy[]) {
  return [...Map.groupBy(copies, ({ system }) => system.name)].map(([system, own]) => {
    const evidence = [...new Set(own.map((copy) => copy.evidence))];
    return { system, evidence, volumes: plural(evidence.length, "volume"), advice: own[0]?.drainAdvice };
  });
}

type Singles = ReturnType<typeof describeSingles>[number];

function noteUnavailable({ system, volumes, evidence }: Singles): GateFinding {
  const message = `${volumes} of ${system} will be unavailable while the node with the only copy is down`;
  return { code: "storage_single_copy", severity: "info", message, evidence };
}

function warnOfDrain({ system, volumes, evidence, advice }: Singles): GateFinding {
  const message = `${system} will block a drain to protect the only replica of ${volumes}`;
  const hint = `${advice} ${offerLastCopy()}`;
  return { code: "storage_blocks_drain", severity: "warning", message, evidence, hint, isAwaited: true };
}
