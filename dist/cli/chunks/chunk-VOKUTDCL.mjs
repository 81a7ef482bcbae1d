import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitGates
} from "./chunk-M4HAHPSC.mjs";
import {
  snapshotOnce
} from "./chunk-FY62JAHZ.mjs";
import {
  bootSecondsLeft,
  bootedSystem,
  checkStop,
  fail,
  observeSettled,
  rebootedSince,
  setState,
  uncordon,
  viewOf,
  waitUntilBack
} from "./chunk-VO5I4PXE.mjs";
import {
  findKubernetesNode
} from "./chunk-VK4GBK5I.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/lifecycle/take-turn.ts
var lastGateSeconds = 60;
var resumeSeconds = 60;
var longCheckMs = 2e3;
var disruptive = /* @__PURE__ */ new Set(["reboot", "reset", "rollback", "shutdown", "upgrade"]);
async function takeTurn(work, execution, reasonToPause2) {
  const { progress, journal, pace } = execution;
  const { node, disrupts } = work.intent;
  progress.node(node.name, "running");
  const left = journal.previous(node.name);
  const started = left?.step === void 0 ? void 0 : left;
  const startedAt = pace.now();
  const { view, status } = await checkNode(work, started, execution);
  const reason = status === "pending" && pace.now() - startedAt > longCheckMs ? await reasonToPause2() : void 0;
  if (reason !== void 0) return reason;
  const turn = createTurn(work, view, startOf(work, view, status), execution);
  if (status !== "done") await work.run(turn);
  const lastStep = journal.nodes().find(({ name }) => name === node.name)?.step;
  if (status === "done" || lastStep !== "uncordon") await returnToService(turn);
  const state = status === "done" && started === void 0 ? "unchanged" : "done";
  if (disrupts && state === "done") execution.hasDisrupted = true;
  setState(node, state, execution);
  return void 0;
}
function checkNode(work, started, execution) {
  const { progress, ports, journal, cluster, signal } = execution;
  const { node } = work.intent;
  const assess = async (view) => ({ view, status: await work.status(view, ports, { signal }) });
  return progress.step(node.name, "check", async (detail) => {
    const found = await assess(await observeSettled(work.intent, started, execution, detail));
    if (found.status !== "pending") return found;
    const first = found.view.observation;
    const firstNodeSeconds = journal.previous(node.name) === void 0 ? 0 : resumeSeconds;
    const waitSeconds = execution.hasDisrupted ? cluster.operations.rebootSeconds : firstNodeSeconds;
    const checked = await awaitGates(execution, node, { first, waitSeconds, detail });
    return checked === first ? found : assess(viewOf(node.name, checked, started));
  });
}
function startOf({ image, intent: { node } }, view, status) {
  const isNewAttempt = view.started?.bootTime === void 0 || status === "pending" && rebootedSince(view);
  if (!isNewAttempt || view.reading.kind !== "read") return {};
  const { facts } = view.reading;
  const known = findKubernetesNode({ node, reading: view.reading }, view.observation.kubernetes);
  return {
    bootTime: facts.bootTime,
    ran: bootedSystem(facts),
    // A failure has to name a cordon that an earlier attempt left.
    steps: known?.cordon && known.unschedulable ? ["cordon"] : [],
    disruptedAt: void 0,
    ...image && { image }
  };
}
function createTurn(work, view, start, execution) {
  const { id, cluster, ports, progress, journal, ownPod, pace, signal } = execution;
  const { node } = work.intent;
  const { name } = node;
  const { observation, reading } = view;
  let unwritten = start;
  return {
    ...view,
    node,
    work,
    pace,
    ports,
    limits: cluster.operations,
    operation: id,
    kubernetesName: findKubernetesNode({ node, reading }, observation.kubernetes)?.name,
    ownPod,
    signal,
    step: (step, run) => progress.step(name, step, run),
    write: async (step, run) => {
      const time = disruptive.has(step) && { disruptedAt: pace.now() };
      await journal.write(name, { ...unwritten, ...time, state: "running", step }, { signal });
      unwritten = {};
      return progress.step(name, step, async (detail) => {
        journal.check();
        return run(detail);
      });
    },
    holdLock: () => journal.hold({ signal }),
    skip: (step, detail) => progress.skip(name, step, detail),
    gate: () => progress.step(name, "check", (detail) => awaitGates(execution, node, { waitSeconds: lastGateSeconds, detail })),
    snapshot: async () => {
      if (node.role === "controlplane") await snapshotOnce(observation, execution);
    }
  };
}
async function returnToService(turn) {
  const { observation, reading, started, work, limits } = turn;
  const { node, staysAway } = work.intent;
  const isCordoned = findKubernetesNode({ node, reading }, observation.kubernetes)?.cordon !== void 0;
  if (!isCordoned && started?.disruptedAt === void 0) return;
  if (staysAway !== true || reading.kind === "read") {
    const seconds = Math.max(resumeSeconds, bootSecondsLeft(started, limits, turn.pace.now()));
    await turn.step("wait", (detail) => waitUntilBack(turn, { seconds, detail }));
  }
  if (isCordoned) await uncordon(turn);
}

// src/lifecycle/roll-nodes.ts
async function rollNodes(works, execution) {
  const isDone = ({ intent }) => execution.journal.previous(intent.node.name)?.state === "done";
  for (const { intent } of works.filter(isDone)) execution.progress.node(intent.node.name, "done");
  const remaining = works.filter((work) => !isDone(work));
  return rollOn(startedFirst(remaining, execution), execution);
}
function startedFirst(works, execution) {
  const isStarted = (work) => execution.journal.previous(work.intent.node.name)?.step !== void 0 && !takesRunnerDown(work, execution);
  return [...works.filter(isStarted), ...works.filter((work) => !isStarted(work))];
}
async function rollOn(works, execution) {
  const leave = (from, state, result) => {
    for (const { intent } of works.slice(from)) setState(intent.node, state, execution);
    return result;
  };
  for (const [index, work] of works.entries()) {
    const stopped = checkStop(execution);
    if (stopped !== void 0) return leave(index, "not-started", stopped);
    try {
      const ask = () => reasonToPause(work, execution);
      const reason = await ask();
      if (reason !== void 0) return leave(index, "not-started", { state: "paused", reason });
      if (takesRunnerDown(work, execution)) {
        await prepareHandover(work, execution);
        return leave(index, "handed-over", { state: "handed-over" });
      }
      const late = await takeTurn(work, execution, ask);
      if (late !== void 0) return leave(index, "not-started", { state: "paused", reason: late });
    } catch (error) {
      return leave(index + 1, "not-started", fail(error, execution, work.intent.node));
    }
  }
  return { state: "succeeded" };
}
async function reasonToPause({ intent, unchanged }, execution) {
  const left = execution.journal.previous(intent.node.name);
  const reason = unchanged ? void 0 : await execution.reasonToPause?.(intent);
  if (reason === void 0 || left?.state === "failed" || !hasStarted(left, "cordon")) return reason;
  const kubernetes = await execution.ports.probes.kubernetes.observe(execution);
  const isInService = kubernetes.kind === "read" && kubernetes.facts.nodes.every(({ cordon }) => cordon === void 0);
  return isInService && !hasStarted(left, "drain") ? reason : void 0;
}
function takesRunnerDown({ intent, unchanged }, { own }) {
  return intent.node.name === own && intent.disrupts && !unchanged;
}
async function prepareHandover({ intent }, execution) {
  const { journal, ports, progress, id, signal } = execution;
  const { name } = intent.node;
  const left = journal.previous(name);
  if (left?.state !== "handed-over") return;
  const { reading, observation } = await observeSettled(intent, void 0, execution, () => void 0);
  const kubernetesName = findKubernetesNode({ node: intent.node, reading }, observation.kubernetes)?.name;
  if (kubernetesName === void 0 || execution.nodes.length === 1) throw stuck(name);
  if (left.step === "cordon") {
    await progress.step(name, "uncordon", () => ports.kubernetesControl.uncordon(kubernetesName, { signal }));
    throw stuck(name);
  }
  await journal.write(name, { state: "handed-over", step: "cordon" }, { signal });
  const at = new Date(execution.pace.now()).toISOString();
  await progress.step(
    name,
    "cordon",
    () => ports.kubernetesControl.cordon(kubernetesName, { operation: id, at }, { signal })
  );
}
function stuck(name) {
  return new UserError(`Cannot change ${name}: the runner is on that node again and would go down with it`, {
    code: "operation_refused",
    hint: "Run `continue` from another node, or from outside the cluster."
  });
}

export {
  rollNodes
};
