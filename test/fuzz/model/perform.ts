/** The steps of the model's actions. Each write is two steps, so that a kill can come between the journal and the node. */
import assert from "node:assert/strict";
import { findSymptoms } from "../../../src/health/node-conditions.ts";
import { viewOf } from "../../../src/operations/execution/node-task.ts";
import { evaluateGates } from "../../../src/operations/rules/evaluate-gates.ts";
import type { Action, Failure } from "../../../src/operations/rules/rollout.ts";
import { hasRecordedCordon, mayHaveRebooted } from "../../../src/operations/state/node-attempt.ts";
import { type NodeEvent, transition } from "../../../src/operations/state/node-lifecycle.ts";
import type { WriteStep } from "../../../src/operations/state/operation.ts";
import { baselineOf, openChangeOf } from "../../../src/operations/state/operation-record.ts";
import { complete, write } from "../../support/entry-after.ts";
import { node, nodeIntent } from "../../support/observed-cluster.ts";
import { hasApi, isControlPlane, isUp, type Machine, type Model, observe, rolloutOf, type State } from "./state.ts";

const reboot = ["note cordon", "cordon", "drain", "gate", "switch", "back"];
const uncordon = ["note uncordon", "uncordon"];

export const entryOf = ({ journal }: State, name: string) => journal.nodes.find((entry) => entry.name === name);
const symptomsOf = (model: Model, state: State, name: string) => {
  const cluster = observe(model, state);
  return findSymptoms(viewOf(name, cluster, undefined), cluster.kubernetes);
};

/** Makes every change to an entry, with the real `transition`. */
export function note(state: State, name: string, event: NodeEvent): void {
  const nodes = state.journal.nodes.map((entry) => (entry.name === name ? transition(entry, event) : entry));
  state.journal = { ...state.journal, nodes };
}

/** Starts an action, as the loop does. */
export function begin(action: Action, model: Model, state: State): void {
  const { node: name } = action;
  state.process.actions[name] = { ...action, steps: stepsOf(action, model, state) };
  if (action.kind !== "change" || action.status !== "pending") return;

  const symptoms = symptomsOf(model, state, name).map(({ kind }) => kind);
  const before = { config: "old", system: "old", symptoms, passedChecks: action.passedChecks };
  note(state, name, { kind: "begin", changeKind: action.changeKind, before });
}

function stepsOf(action: Action, { reboots }: Model, state: State): string[] {
  const { hasChange, isCordoned } = state.machines[action.node] ?? {};
  const entry = entryOf(state, action.node);
  const change = reboots ? [...reboot, ...uncordon] : ["note apply", "switch"];
  const rest = isCordoned ? ["back", ...uncordon] : [];

  switch (action.kind) {
    case "change":
      if (action.status === "pending") return [...change, "verify"];
      return [...rest, baselineOf(entry) ? "verify" : "end"];
    case "revert":
    case "undo":
      return ["note revert", ...(hasChange ? change : rest), "verify"];
    case "watch":
      return ["verify"];
    case "uncordon":
      return [...uncordon, "end"];
  }
}

/** Takes the next step of a node's action. A step that has to wait runs out of time: waiting is not to take it. */
export function step(name: string, model: Model, state: State): void {
  const action = state.process.actions[name];
  const machine = state.machines[name];
  assert(action && machine);
  const [current = "", ...steps] = action.steps;

  const failure = findObstacle(current, action, model, state);
  if (failure === undefined) {
    state.process.actions[name] = { ...action, steps };
    act(current, action, machine, model, state);
    if (steps.length === 0) end(action, state);
  } else if (!machine.isRebooting) {
    fail(action, failure, model, state);
  }
}

/** Checks whether a late revert is about to begin, of a change that an earlier process has made. */
export function mayLackConfig(name: string, { process }: State): boolean {
  const isLate = process.actions[name]?.steps[0] === "note revert" && process.failures[name]?.action === "watch";
  return isLate && process.unchanged.includes(name);
}

/** Ends a late revert that has nothing to put back, as `revertHarm` does. */
export function keepChange(name: string, state: State): void {
  const { actions, failures } = state.process;
  note(state, name, { kind: "keep" });
  delete actions[name];
  failures[name] = { code: "node_failed", message: "kept", action: "revert", symptoms: failures[name]?.symptoms };
}

function findObstacle(current: string, { kind, node: name }: Action, model: Model, state: State): Failure | undefined {
  if (current === "back" || current === "verify") {
    const symptoms = symptomsOf(model, state, name);
    return symptoms.length === 0 ? undefined : { code: "node_timeout", message: "unhealthy", symptoms };
  }
  if (current === "switch") return isUp(state, name) ? undefined : { code: "unreachable", message: "silent" };
  if (current === "end") return undefined;
  if (!hasApi(model, state)) return { code: "kubernetes_unreachable", message: "silent" };
  if (current === "drain" && state.faults.includes(`blocked ${name}`))
    return { code: "drain_blocked", message: "blocked" };
  if (current !== "gate") return undefined;

  const { intent, settings } = rolloutOf(model, state.process);
  const own = kind === "revert" ? { ...intent, nodes: [nodeIntent(name, { isAutomaticRevert: true })] } : intent;
  const underWay = Object.keys(state.process.actions);
  const result = evaluateGates(node(name), {
    cluster: observe(model, state),
    intent: own,
    settings,
    underWay,
    formerPodHosts: undefined,
    entries: [],
  });
  if (result.kind === "go") return undefined;
  return result.kind === "wait" ? { code: "waiting", message: "gate" } : result.reason;
}

function act(current: string, { kind, node: name }: Action, machine: Machine, model: Model, state: State): void {
  const store = (step: WriteStep) => {
    note(state, name, write(step));
    state.stored = state.journal;
  };

  if (current === "note revert") {
    const entry = entryOf(state, name);
    const before = baselineOf(entry) ?? entry?.revertible?.before;
    assert(before, `nothing to go back to: ${name}`);
    note(state, name, { kind: "revert", cause: "harm", failure: "harm", before });
    store("revert");
  }
  if (current === "note cordon") store("cordon");
  if (current === "note uncordon") store("uncordon");
  if (current === "note apply") store("apply");
  if (current === "cordon") machine.isCordoned = true;
  if (current === "uncordon") machine.isCordoned = undefined;
  if (current === "gate") {
    requireRoom(name, kind, model, state);
    store("reboot");
  }
  if (current !== "switch") return;

  assert(kind === "revert" || !machine.wasChanged, `done twice: ${name}`);
  machine.hasChange = kind === "revert" ? undefined : true;
  machine.wasChanged = true;
  if (model.reboots) machine.isRebooting = true;
}

/** Judges a reboot by the machines alone. A revert may take down a node beside one that is off. */
function requireRoom(name: string, kind: Action["kind"], { names, maxUnavailable }: Model, state: State): void {
  const others = names.filter((other) => other !== name && !isUp(state, other));
  assert(!isControlPlane(name) || !others.some(isControlPlane), `quorum: ${name} goes down beside ${others}`);

  const down = kind === "revert" ? others.filter((other) => state.machines[other]?.isRebooting) : others;
  const isMixed = down.length > 0 && [name, ...down].some(isControlPlane);
  assert(!isMixed && down.length < maxUnavailable, `limit: ${name} goes down beside ${down}`);
}

function end(action: Action, state: State): void {
  const { node: name } = action;
  const { process, journal } = state;
  const entry = entryOf(state, name);
  const before = baselineOf(entry);
  delete process.actions[name];

  if (action.kind === "revert") {
    const { symptoms } = process.failures[name] ?? {};
    process.failures[name] = { code: "canary_failed", message: "reverted", action: "revert", symptoms };
  }
  // As `watchNode` does, a watch closes an open change, and removes the cordon that an earlier run has left.
  if (action.kind === "watch" && openChangeOf(entry)?.before) {
    state.machines[name] = { ...state.machines[name], isCordoned: undefined };
    note(state, name, write("uncordon"));
  }
  if (action.kind === "watch") note(state, name, { kind: "watched", boot: undefined, hasTask: true });
  if (action.kind !== "change") return;

  if (action.changeKind && !isControlPlane(name)) {
    state.journal = {
      ...journal,
      verifiedCountByKind: { [action.changeKind]: (journal.verifiedCountByKind?.[action.changeKind] ?? 0) + 1 },
    };
  }

  const attempt = entry?.attempt;
  const revertible =
    before && attempt?.hasChanged ? { before, system: "new", hasRebooted: mayHaveRebooted({ attempt }) } : undefined;
  note(state, name, { ...complete, hasWorked: attempt !== undefined, revertible });
}

/** As a failed step does, it returns a healthy node to service. */
function fail({ kind, node: name }: Action, failure: Failure, model: Model, state: State): void {
  const { process, machines } = state;
  const entry = entryOf(state, name);
  const isHealthy = symptomsOf(model, state, name).length === 0;
  if (isHealthy && hasRecordedCordon(entry) && openChangeOf(entry)) {
    machines[name] = { ...machines[name], isCordoned: undefined };
    note(state, name, write("uncordon"));
  }

  delete process.actions[name];
  const notReverted = { code: "canary_not_reverted", message: "failed", symptoms: process.failures[name]?.symptoms };
  process.failures[name] = { ...(kind === "revert" ? notReverted : failure), action: kind };
}
