/** Applies the storage rule to a plan: lists the holds of the nodes that go down, and binds the consent to them. */

import type { GateFinding } from "../../../health/gate.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import type { Abortable } from "../../../health/probes.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { holdIdOf, splitHolds } from "../../../health/storage/accepted-holds.ts";
import { askStorage, type Departure, type Hold, listSingleCopies } from "../../../health/storage/ask-storage.ts";
import { describeHolds, type HoldSummary, offerLastCopy } from "../../../health/storage/describe-holds.ts";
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
  const options = { nodes: work.map(({ node }) => node.name), now: clock?.now(), signal };
  const storage = await readStorage(draft.prepared.observation, access, options);
  const plan = { ...draft, prepared: { ...draft.prepared, storage } };
  if (!plan.intent.consents.allow?.includes("last-copy")) return plan;
  if (spec.previous !== undefined) return { ...plan, acceptedHolds: spec.previous.acceptedHolds };

  const holds = listDepartures(work, plan).flatMap(({ departure }) => askStorage(storage, [departure]).holds);
  const { ids, bound } = bindAccepted(plan.prepared, holdPrefix, holds.map(holdIdOf), spec);
  return { ...plan, acceptedHolds: ids, prepared: bound };
}

interface PlannedDeparture {
  readonly intent: NodeIntent;
  readonly departure: Departure;
}

/** Lists each node once. Another gate reports a node that is unreachable, which can't be taken down. */
function listDepartures(work: readonly NodeIntent[], { prepared }: ExecutablePlan): readonly PlannedDeparture[] {
  const { observation } = prepared;
  const byName = new Map(work.map((intent) => [intent.node.name, intent]));
  return observation.nodes.flatMap((observed) => {
    const intent = byName.get(observed.node.name);
    if (intent === undefined || observed.reading.kind !== "read") return [];
    return { intent, departure: departureOf(observed, observation, intent.wipes) };
  });
}

/** Reports the holds of the nodes that still have to go down, and the volumes that are unavailable meanwhile. */
export function gateStorage(plan: ExecutablePlan, spec: OperationSpec): readonly GateFinding[] {
  const { storage = [], observation } = plan.prepared;
  if (storage.length === 0) return [];

  const work = listOrderedWork(plan, spec);
  const planned = listDepartures(
    work.flatMap(({ task }) => (takesNodeDown(task) ? task.intent : [])),
    plan,
  );
  const [accepted, blocking] = [new Map<string, readonly Hold[]>(), new Map<string, readonly Hold[]>()];
  for (const { intent, departure } of planned) {
    const split = splitHolds(askStorage(storage, [departure]).holds, plan.acceptedHolds);
    accepted.set(intent.node.name, split.accepted);
    blocking.set(intent.node.name, split.blocking);
  }

  // Without Kubernetes, an operation can't pause. It only starts if its first change may bring Kubernetes back.
  const [first] = work;
  const isFirstHeld = first !== undefined && takesNodeDown(first.task) && Boolean(blocking.get(first.name)?.length);
  const isStuck = isFirstHeld && observation.kubernetes.kind !== "read" && plan.acceptedHolds === undefined;
  const toConsent = ({ code, message, evidence, hint }: HoldSummary) =>
    requireConsent("last-copy", { code, message, evidence, hint }, plan.intent.consents);
  return [
    ...describeHolds(accepted).map(toConsent),
    ...describeHolds(blocking).map((summary) => (isStuck ? toConsent(summary) : describeWait(summary, plan))),
    ...gateSingleCopies(planned, plan),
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

/** Lists the volumes that are meant to have one copy, and warns if their storage's budget will block a drain. */
function gateSingleCopies(planned: readonly PlannedDeparture[], plan: ExecutablePlan): readonly GateFinding[] {
  const { storage = [] } = plan.prepared;
  const overruled = new Set(plan.acceptedHolds);
  const copies = planned.flatMap(({ intent, departure }) => {
    const { holds } = askStorage(storage, [departure]);
    const held = new Set(holds.map(({ subject }) => subject));
    const usesBudgets =
      intent.drains && !plan.intent.consents.drain?.skip && !holds.some((hold) => overruled.has(holdIdOf(hold)));
    return listSingleCopies(storage, departure.node)
      .filter(({ id }) => !held.has(id))
      .map(({ system, summary, drainAdvice }) => ({ system, summary, advice: usesBudgets ? drainAdvice : undefined }));
  });

  return [...Map.groupBy(copies, ({ system, advice }) => `${system.name} ${advice}`).values()].map((group) => {
    const evidence = [...new Set(group.map(({ summary }) => summary))];
    const volumes = plural(evidence.length, "volume");
    const { system, advice: hint } = group[0] ?? {};
    if (hint === undefined) {
      const message = `${volumes} of ${system?.name} will be unavailable while the node with the only copy is down`;
      return { code: "storage_single_copy", severity: "info", message, evidence };
    }

    const message = `${system?.name} will block a drain to protect the only replica of ${volumes}`;
    return { code: "storage_blocks_drain", severity: "warning", message, evidence, hint, isAwaited: true };
  });
}
