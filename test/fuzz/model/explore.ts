/**
 * Visits every state of a small cluster under the real `decide` and the real gates.
 *
 * In each state, anything can come next: a decision, a step, a timeout, a fault, its end, or a kill. That is more than
 * the real loop allows, which decides only after a wait or the end of an action.
 */

import assert from "node:assert/strict";
import { hash } from "node:crypto";
import type { Cluster } from "../../../src/desired/cluster/cluster.ts";
import type { ExecutablePlan } from "../../../src/operations/engine/planning/executable-plan.ts";
import { inheritFrom } from "../../../src/operations/engine/planning/plan-takeover.ts";
import { newJournal, resumeJournal } from "../../../src/operations/engine/start-journal.ts";
import { decide } from "../../../src/operations/rules/decide.ts";
import { canRunChecks } from "../../../src/operations/rules/failing-checks.ts";
import type { Action, Decision } from "../../../src/operations/rules/rollout.ts";
import { toScope } from "../../../src/operations/rules/rollout-scope.ts";
import { newEntry } from "../../../src/operations/state/node-lifecycle.ts";
import { isFinal } from "../../../src/operations/state/operation.ts";
import {
  baselineOf,
  type NodeRecord,
  type OperationRecord,
  openChangeOf,
} from "../../../src/operations/state/operation-record.ts";
import { once } from "../../../src/shared/memoize.ts";
import { emptyJournal, withCheckBaseline } from "../../support/journals.ts";
import { begin, entryOf, keepChange, mayLackConfig, note, step } from "./perform.ts";
import {
  type Fault,
  failedChecks,
  hasApi,
  hasQuorum,
  isCheckFalse,
  isControlPlane,
  isHarmed,
  type Machine,
  type Model,
  observe,
  rolloutOf,
  type State,
} from "./state.ts";

/** Changes its copy of the state. Returns true if the operation is over for good. */
type Move = readonly [title: string, apply: (state: State) => unknown];

/**
 * Checks the laws in every state, and that each state has a way to the end.
 *
 * @returns the number of states
 * @throws AssertionError with the shortest way to a broken law
 */
export function explore(model: Model): number {
  const visits = new Map<string, Visit>();
  // By the faults and kills that are left. A state that is reached again with fewer of them leads to nothing new.
  const queues = Array.from({ length: model.faults + 2 }, (): (readonly [Visit, State])[] => []);
  const reach = (state: State, origin?: Visit["origin"]): Visit => {
    const key = keyOf(state);
    const visit = visits.get(key) ?? { origin, predecessors: [], faultsLeft: [-1, -1] };
    visits.set(key, visit);

    const kills = Number(state.mayBeKilled);
    if (visit.faultsLeft.slice(kills).every((left) => left < state.faultsLeft)) {
      visit.faultsLeft[kills] = state.faultsLeft;
      queues[state.faultsLeft + kills]?.push([visit, state]);
    }
    return visit;
  };

  const canEnd = new Set<Visit>();
  reach(firstState(model));
  for (const queue of queues.toReversed()) {
    for (const [visit, current] of drain(queue)) {
      for (const [title, apply] of movesOf(model, current)) {
        const state = copyState(current);
        if (isOver(() => apply(state), { origin: { visit, title } })) canEnd.add(visit);
        // The way to the end must not depend on a further fault or kill.
        else reach(state, { visit, title }).predecessors.push(...(/^(fault|kill)/.test(title) ? [] : [visit]));
      }
    }
  }

  for (const visit of canEnd) for (const earlier of visit.predecessors) canEnd.add(earlier);
  const stuck = [...visits.values()].find((visit) => !canEnd.has(visit));
  if (stuck !== undefined) assert.fail(`no way to the end after:${wayTo(stuck)}`);
  return visits.size;
}

interface Visit {
  readonly origin: { readonly visit: Visit; readonly title: string } | undefined;
  readonly predecessors: Visit[];
  /** The most with which it was reached: after the kill, and before it. */
  readonly faultsLeft: number[];
}

/** Yields the items in order, including those added meanwhile, and removes them to free their memory. */
function* drain<Item>(queue: Item[]): Generator<Item> {
  while (queue.length > 0) yield* queue.splice(0);
}

/** Copies the parts that a move changes in place. Moves replace everything else, such as the journals. */
function copyState(state: State): State {
  const machines = { ...state.machines };
  for (const name in machines) machines[name] = { ...machines[name] };

  const { actions, failures } = state.process;
  return { ...state, machines, process: { ...state.process, actions: { ...actions }, failures: { ...failures } } };
}

function isOver(move: () => unknown, destination: Pick<Visit, "origin">): boolean {
  try {
    return move() === true;
  } catch (error) {
    assert.fail(`${error}${wayTo(destination)}`);
  }
}

function wayTo({ origin }: Pick<Visit, "origin">): string {
  return origin === undefined ? "" : `${wayTo(origin.visit)}\n${origin.title}`;
}

function firstState({ names, faults }: Model): State {
  const journal = { ...emptyJournal, nodes: names.map((name) => newEntry(name, "command")) };
  const machines = Object.fromEntries(names.map((name) => [name, {}]));
  const process = { actions: {}, failures: {}, unchanged: [] };
  return {
    machines,
    faults: [],
    faultsLeft: faults,
    mayBeKilled: true,
    mayRevert: false,
    journal,
    stored: journal,
    process,
  };
}

/** Leaves out what can no longer matter, so that equal states get the same key. */
function keyOf({ machines, faults, mayRevert, mayBeKilled, journal, stored, process }: State): string {
  const describeNode = ([name, { isRebooting, isCordoned, hasChange, wasChanged }]: [string, Machine]) => [
    [isRebooting, isCordoned, hasChange, wasChanged, process.unchanged.includes(name)],
    [process.actions[name]?.kind, process.actions[name]?.steps, process.failures[name]],
  ];

  const journals = [journal, mayBeKilled ? stored : journal].map(hashJournal);
  return hash(
    "sha1",
    JSON.stringify([Object.entries(machines).map(describeNode), journals, faults, mayRevert, process.isAborted]),
    "base64",
  );
}

const journalHashes = new WeakMap<State["journal"], string>();

function hashJournal(journal: State["journal"]): string {
  const { nodes, carryover, verifiedCountByKind } = journal;
  return once(journalHashes, journal, () =>
    hash("sha1", JSON.stringify([nodes.map(describeEntry), carryover.checkBaseline, verifiedCountByKind]), "base64"),
  );
}

function describeEntry(entry: NodeRecord) {
  const { phase, verified, attempt, revertible } = entry;
  const { symptoms, passedChecks } = baselineOf(entry) ?? revertible?.before ?? {};
  const effects = attempt && [attempt.hasChanged, attempt.cordon, attempt.config, attempt.disruption?.by];
  const log = phase.kind === "done" ? [] : [effects, openChangeOf(entry)?.changeKind];
  return [phase.kind, verified !== undefined, revertible !== undefined, symptoms, passedChecks, log];
}

function movesOf(model: Model, state: State): readonly Move[] {
  const decisions = new Map(
    [ask(model, state, false), ask(model, state, true)].map((one) => [JSON.stringify(one), one]),
  );
  const moves = [...decisions]
    .filter(([, { kind }]) => kind !== "wait")
    .map(([title, decision]): Move => [title, (next) => obey(decision, model, next)]);

  for (const [name, { kind, steps }] of Object.entries(state.process.actions)) {
    const mayBeStale = kind === "change" && steps[0] === "note cordon" && model.onFailure !== "no check";
    if (mayBeStale) moves.push([`${name} asks again`, (next) => void delete next.process.actions[name]]);
    if (mayLackConfig(name, state)) moves.push([`${name} keeps its change`, (next) => keepChange(name, next)]);
    moves.push([`${name}: ${steps[0]}`, (next) => step(name, model, next)]);
  }
  for (const name of model.names.filter((one) => state.machines[one]?.isRebooting)) {
    moves.push([`${name} boots`, (next) => boot(name, model, next)]);
  }
  return [...moves, ...faultMoves(model, state), ...killMoves(model, state)];
}

function boot(name: string, model: Model, state: State): void {
  const hadQuorum = hasQuorum(model, state);
  state.machines[name] = { ...state.machines[name], isRebooting: undefined };

  // As when `off` ends: a watch has failed without a quorum, which is back before the decision.
  const hasFailedWatch = Object.values(state.process.failures).some(({ action }) => action === "watch");
  state.mayRevert ||= hasFailedWatch && !hadQuorum && hasQuorum(model, state);
}

function faultMoves(model: Model, { faults, faultsLeft, machines, process }: State): readonly Move[] {
  const isLasting = (fault: Fault) => /^(bad|breaks)/.test(fault);
  const end = (fault: Fault) => (next: State) => {
    // The node has failed without a quorum, which is back before the decision. Nothing shows the cause any more.
    next.mayRevert ||= fault.startsWith("off") && Object.keys(process.failures).length > 0;
    next.faults = faults.filter((one) => one !== fault);
  };
  const ends = faults.filter((fault) => !isLasting(fault)).map((fault): Move => [`${fault} ends`, end(fault)]);
  if (faultsLeft === 0) return ends;

  // A fault that starts before it can have an effect leads to nothing new.
  const ofNode = (name: string): Fault[] => [
    `off ${name}`,
    `sick ${name}`,
    ...(machines[name]?.hasChange ? [`bad ${name}` as const] : []),
    ...(process.actions[name]?.steps[0] === "drain" ? [`blocked ${name}` as const] : []),
  ];
  const possible: Fault[] = [...model.names.flatMap(ofNode), "api", "hold"];
  if (model.onFailure !== "no check") possible.push("check");
  if (Object.values(machines).every(({ wasChanged }) => !wasChanged)) {
    possible.push("bad", ...(model.onFailure === "revert" ? ["breaks-check" as const] : []));
  }

  const start = (fault: Fault) => (next: State) => {
    next.mayRevert ||=
      isLasting(fault) || fault.startsWith("sick") || (fault === "check" && model.onFailure === "revert");
    Object.assign(next, { faults: [...faults, fault].sort(), faultsLeft: faultsLeft - 1 });
  };
  const abort = (next: State) =>
    Object.assign(next, { faultsLeft: faultsLeft - 1, process: { ...next.process, isAborted: true } });
  const starts = possible
    .filter((fault) => !faults.includes(fault))
    .map((fault): Move => [`fault: ${fault}`, start(fault)]);
  return [...ends, ...starts, ...(process.isAborted ? [] : [["fault: abort", abort] as const])];
}

function killMoves(model: Model, { mayBeKilled }: State): readonly Move[] {
  const kill = (how: "continue" | "take over") => (next: State) => {
    next.mayBeKilled = false;
    restart(how, model, next);
  };
  return mayBeKilled
    ? [
        ["kill, continue", kill("continue")],
        ["kill, take over", kill("take over")],
      ]
    : [];
}

/** Starts another process from the stored journal. */
function restart(how: "continue" | "take over", model: Model, state: State, { hasFailed = false } = {}): void {
  const unchanged = model.names.filter((name) => state.machines[name]?.hasChange);
  state.process = { actions: {}, failures: {}, unchanged };

  // These functions read no more of a plan and a journal than this.
  const plan = {
    intent: rolloutOf(model, state.process).intent,
    prepared: { configs: [], nodes: [], findings: [], digest: { parts: {} }, observation: observe(model, state) },
  } as unknown as ExecutablePlan;
  const stored = {
    ...state.stored,
    digestParts: {},
    status: { kind: hasFailed ? "failed" : "running" },
  } as OperationRecord;
  const cluster = { checks: [{ onFailure: model.onFailure }] } as unknown as Cluster;
  state.journal =
    how === "continue"
      ? resumeJournal(stored, plan)
      : newJournal(stored, {
          ...plan,
          ...inheritFrom(stored, plan, { cluster, failedValues: undefined, isUnattended: false }),
        });
  state.stored = state.journal;

  // A new operation is approved to make the change again, after a revert has taken it back.
  if (how === "take over") for (const machine of Object.values(state.machines)) machine.wasChanged = machine.hasChange;
}

class SinceTheStart extends Map<string, number> {
  override get = () => 0;
}

function ask(model: Model, state: State, isLate: boolean): Decision {
  const { process, journal, machines, faults } = state;
  const plan = rolloutOf(model, process);
  const clusterAndActions = { cluster: observe(model, state), running: new Set(Object.keys(process.actions)) };
  const canRun = model.onFailure === "no check" || canRunChecks(toScope(plan, journal, clusterAndActions));
  const observedState = {
    ...clusterAndActions,
    statuses: new Map(model.names.map((name) => [name, machines[name]?.hasChange ? "done" : "pending"] as const)),
    failedChecks: canRun ? failedChecks(model, state) : undefined,
    isFailing: false,
    failures: new Map(Object.entries(process.failures)),
    stop: process.isAborted && { code: "cancelled", message: "" },
    hold: faults.includes("hold") ? { code: "outside_window", message: "" } : undefined,
    waitingSince: new SinceTheStart(),
    startedAt: 0,
  };
  return decide(plan, journal, observedState, isLate ? 86_400_000 : 0);
}

/** @returns true if the operation is over for good */
function obey(decision: Decision, model: Model, state: State): boolean {
  const machines = Object.values(state.machines);
  switch (decision.kind) {
    case "start":
      for (const action of decision.actions) {
        requireMayStart(action, model, state);
        begin(action, model, state);
      }
      return false;
    case "settle":
      for (const name of decision.nodes) note(state, name, { kind: "checks-passed" });
      state.journal = { ...state.journal, carryover: withCheckBaseline(decision.knownFailures) };
      return false;
    case "blame":
      for (const name of decision.nodes) state.process.failures[name] = decision.failure;
      return false;
    case "finish":
      requireDone(model, state);
      return true;
    case "pause":
      assert(!hasApi(model, state) || machines.every(({ isCordoned }) => !isCordoned), "a pause leaves a cordon");
      return model.names.some((name) => hidesHarm(name, state)) || endProcess(decision, model, state);
    default:
      return endProcess(decision, model, state);
  }
}

/** Harm that stays needs a new commit, and so does a revert. After anything else, `continue` has to find a way. */
function endProcess(decision: Decision, model: Model, state: State): boolean {
  assert(Object.keys(state.process.actions).length === 0, "it ends while an action runs");
  if (decision.kind === "stop") {
    const hasHarm =
      model.names.some((name) => isHarmed(state, name)) ||
      (state.faults.includes("breaks-check") && isCheckFalse(state));
    if (hasHarm || isFinal(decision.reason)) return true;

    for (const name of decision.failed.keys()) note(state, name, { kind: "fail" });
  }

  // If the journal can't be stored, the end is the same as a kill.
  state.stored = state.journal;
  restart("continue", model, state, { hasFailed: decision.kind === "stop" });
  return false;
}

/**
 * Checks for harm that isn't this operation's to see: the node was unhealthy before, or an earlier operation finished it.
 *
 * The pause then names the node until a person acts.
 */
function hidesHarm(name: string, state: State): boolean {
  const entry = entryOf(state, name);
  const before = baselineOf(entry);
  return isHarmed(state, name) && (before ? before.symptoms.length > 0 : !entry?.verified);
}

/** It answers only for its own changes: not for those that an earlier operation has finished, or a check that failed before. */
function requireDone({ names }: Model, state: State): void {
  const { machines, journal, faults } = state;
  const baseline = journal.carryover.checkBaseline;
  assert(
    Object.values(machines).every(({ hasChange, isCordoned }) => hasChange && !isCordoned),
    "false done: work is left",
  );

  const own = names.filter((name) => entryOf(state, name)?.verified || entryOf(state, name)?.attempt);
  assert(!own.some((name) => isHarmed(state, name)), "false done: a node is harmed");
  assert(
    own.length === 0 ||
      !faults.includes("breaks-check") ||
      (baseline.kind === "recorded" && baseline.failures.length > 0),
    "false done: the check is broken",
  );
}

function requireMayStart(action: Action, model: Model, state: State): void {
  const { node: name } = action;
  const { process, machines } = state;
  assert(process.actions[name] === undefined, `two actions on ${name}`);
  assert(action.kind !== "revert" || state.mayRevert, `needless revert of ${name}`);
  if (action.kind !== "change" || action.status !== "pending") return;

  assert(Object.keys(process.failures).length === 0 && !process.isAborted, `${name} starts after the end`);
  const harmed = model.names.filter((other) => isHarmed(state, other));
  assert(!state.faults.includes("bad") || harmed.length === 0, `the bad change reaches ${name} too`);
  if (machines[name]?.isCordoned) return;

  const out = model.names.filter((other) => process.actions[other] || machines[other]?.isCordoned);
  const isMixed = out.length > 0 && [name, ...out].some(isControlPlane);
  assert(!isMixed && out.length < model.maxUnavailable, `limit: ${name} starts beside ${out}`);
  assert(!state.faults.includes("hold"), `${name} starts outside the window`);
  assert(!model.reboots || failedChecks(model, state).length === 0, `${name} starts while the check is false`);
}
