import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  parseCommand
} from "./chunk-22753Q46.mjs";
import {
  isFinal
} from "./chunk-HU5KM55M.mjs";
import {
  rollNodes
} from "./chunk-24QZSUY6.mjs";
import {
  gateOperation,
  transientCodes
} from "./chunk-WFK2J556.mjs";
import {
  gateKubernetesChange,
  runChecks,
  skippedChecks
} from "./chunk-ITS4IO4R.mjs";
import {
  findRunnerNode,
  orderNodes,
  takeSnapshot
} from "./chunk-HXVP2OM3.mjs";
import {
  bind,
  bindParts,
  bootSecondsLeft,
  chooseWorks,
  extraParts,
  fail,
  gateApplyMode,
  gateImages,
  gateRunnerNode,
  gateTalosLimits,
  gateUnidentified,
  intentOf,
  isNode,
  planFromRepository,
  poll,
  retry,
  retryKubernetes,
  settled,
  toPrepared,
  unplannable,
  usesDesiredConfig
} from "./chunk-IUVJNCI5.mjs";
import {
  errorsOf,
  leaderIndex,
  observeCluster,
  publicTokens,
  unlessEtcdIsDown
} from "./chunk-UYZ55EK4.mjs";
import {
  openRevision
} from "./chunk-Q5OLEL7S.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import {
  isRecovery
} from "./chunk-YAPXMYYT.mjs";
import {
  clusterAt
} from "./chunk-QNEGJ2MQ.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/lifecycle/durations.ts
function measureDurations({ command, nodes }) {
  if (!/^(apply|reboot|sync|upgrade)\b/.test(command) || /\b(try|staged|canary)\b/.test(command)) return {};
  const byKind = Map.groupBy(nodes.flatMap(measureNode), ({ kind }) => kind);
  return Object.fromEntries(
    [...byKind].map(([kind, all]) => [kind, Math.ceil(sum(all.map(({ ms }) => ms)) / all.length / 1e3)])
  );
}
function estimateMinutes(works, durations) {
  const longer = works.filter((kind) => kind !== "config");
  if ((longer.length > 0 ? longer : works).some((kind) => durations[kind] === void 0)) return void 0;
  return Math.max(1, Math.round(sum(works.map((kind) => durations[kind] ?? 0)) / 60));
}
var kubernetesSteps = ["static-pods", "proxy", "kubelet"];
function measureNode(node) {
  const steps = node.steps.filter(({ state }) => state === "done");
  const count = (name) => steps.filter((step) => step.name === name).length;
  const upgrades = count("upgrade") + count("install");
  const reboots = Math.max(count("reboot"), count("drain"));
  const kind = upgrades > 0 ? "upgrade" : reboots > 0 ? "reboot" : count("apply") > 0 ? "config" : "kubernetes";
  const times = { upgrade: upgrades, reboot: reboots, config: count("apply"), kubernetes: count("kubelet") };
  return [...Map.groupBy(steps, ({ name }) => kubernetesSteps.includes(name) ? "kubernetes" : kind)].filter(([work]) => times[work] > 0).map(([work, own]) => ({ kind: work, ms: sum(own.map(tookMs)) / times[work] }));
}
var tookMs = ({ startedAt, endedAt = startedAt }) => endedAt - startedAt;
var sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

// src/lifecycle/journal.ts
var import_node_util = __toESM(require_node_util(), 1);
var lateLockSeconds = 120;
function openJournal(initial, { held: first, lock, holder, pace, previous }) {
  let record = initial;
  let held = first;
  let interrupted = previous;
  let written = [];
  let abortedBy;
  const note = (node, change) => {
    record = { ...record, nodes: record.nodes.map((one) => one.name === node ? updated(one, change) : one) };
  };
  const reacquire = async (waiting) => {
    if (held === void 0 || !held.lost.aborted) return;
    abortedBy ??= whoAborted(held);
    const again = await retryKubernetes(() => lock.acquire(holder, waiting), { pace, ...waiting });
    if (!written.some((stored) => (0, import_node_util.isDeepStrictEqual)(stored, again.previous))) {
      await releaseUnused(again);
      throw lostLock();
    }
    held = again;
  };
  let reacquiring;
  const hold = async (waiting) => {
    reacquiring ??= reacquire(waiting).finally(() => {
      reacquiring = void 0;
    });
    await reacquiring;
    held?.check();
  };
  const save = async (waiting) => {
    if (held === void 0) return;
    const stored = JSON.parse(JSON.stringify(record));
    written = [...written.slice(-1), stored];
    await retryKubernetes(async () => held?.save(record, waiting), { pace, ...waiting });
    written = [stored];
  };
  return {
    previous: (name) => interrupted?.nodes.find((node) => node.name === name),
    nodes: () => record.nodes,
    current: () => record,
    startRound: (rounds) => {
      record = { ...record, rounds, nodes: record.nodes.map(forNextRound) };
      interrupted = void 0;
    },
    open: save,
    acquire: async ({ takesOver, ...waiting }) => {
      if (held !== void 0) return;
      const late = await retry(() => lock.acquire(holder, waiting), { pace, ...waiting }, lateLockSeconds);
      if (late.previous?.nodes.length && !takesOver) {
        await releaseUnused(late);
        throw unfinished(late.previous);
      }
      held = late;
      await save(waiting);
    },
    release: async () => {
      const releasing = held?.release({});
      held = void 0;
      await releasing;
    },
    note,
    hold,
    write: async (node, change, waiting) => {
      await hold(waiting);
      note(node, change);
      await save(waiting);
    },
    check: () => held?.check(),
    abortedBy: () => abortedBy ?? whoAborted(held),
    close: async (state, keepsRecord, reasonCode, durations) => {
      record = { ...record, state, ...state === "paused" && { pausedFor: reasonCode } };
      await held?.release(keepsRecord ? { keep: record } : { ...durations && { durations } });
    }
  };
}
async function releaseUnused(held) {
  await held?.release(held.previous === void 0 ? {} : { keep: held.previous });
}
function updated(node, change) {
  const keepsState = node.state === "done" || change.state === "not-started" && node.step !== void 0;
  return {
    ...node,
    ...change,
    ...keepsState && { state: node.state },
    ...change.step && { steps: [.../* @__PURE__ */ new Set([...change.steps ?? node.steps ?? [], change.step])] }
  };
}
function forNextRound({ name, state, steps, sent, changedEarlier }) {
  return {
    name,
    state: "waiting",
    ...sent && { sent },
    ...(changedEarlier || steps) && { changedEarlier: true },
    ...state === "failed" && steps?.includes("cordon") && { steps: ["cordon"] }
  };
}
function whoAborted(held) {
  if (held === void 0 || !held.abortRequested.aborted) return void 0;
  const by = held.abortRequested.reason;
  return typeof by === "string" ? by : "A user";
}
function unfinished({ id, command }) {
  return new UserError(`Kubernetes answers again, and the operation ${id} (${command}) is unfinished`, {
    code: "gate_refused",
    hint: "Run `continue` to finish it, or run this command again to take over."
  });
}
function lostLock() {
  return new UserError("The cluster lock was lost, and another operation may have started since", {
    code: "lock_held",
    hint: "Run `status` to check the cluster."
  });
}

// src/operate/compare-digests.ts
function changedParts({ digest, parts }, now) {
  if (digest === now.value) return [];
  const changed = parts === void 0 ? [] : differing(parts, now.parts);
  return changed.length === 0 ? ["digest"] : changed;
}
var harmless = /* @__PURE__ */ new Set([
  "check",
  "cordon",
  "drain",
  "move-leader",
  "pull",
  "snapshot",
  "uncordon"
]);
function changedSince({ digestParts, nodes }, now) {
  const started = changedNodes(nodes);
  return differing(digestParts, now.parts).filter((part) => {
    const slash = part.indexOf("/");
    const [kind, node] = [part.slice(0, slash), part.slice(slash + 1)];
    if (kind === "pending") return part in now.parts;
    if (kind === "secrets" && digestParts[`live/${node}`] === now.parts[`live/${node}`]) return true;
    return slash === -1 || kind === "desired" || kind === "place" || kind === "reboot" || !started.has(node);
  });
}
function changedNodes(nodes) {
  return new Set(
    nodes.flatMap(
      ({ name, steps = [], changedEarlier, sent }) => !changedEarlier && !sent && steps.every((step) => harmless.has(step)) ? [] : [name]
    )
  );
}
function differing(before, now) {
  const names = /* @__PURE__ */ new Set([...Object.keys(before), ...Object.keys(now)]);
  return [...names].filter((name) => before[name] !== now[name]).sort();
}
function planChanged(parts) {
  if (parts.length === 0) return void 0;
  const message = `The plan differs from the approved one in ${describeParts(parts)}`;
  return { code: "plan_changed", message, hint: "Run the command again and approve the new plan." };
}
var partTitles = /* @__PURE__ */ new Map([
  ["revision", "the commit"],
  ["command", "the command"],
  ["nodes", "the selected nodes"],
  ["desired", "the desired config"],
  ["live", "the live config"],
  ["disk", "the saved config"],
  ["secrets", "the secrets"],
  ["image", "the image"],
  ["kubernetes", "the Kubernetes components"],
  ["stage", "the content"],
  ["etcd", "the state of etcd"],
  ["machine", "the machine or the disks"],
  ["member", "the etcd member"],
  ["object", "the Node object"],
  ["snapshot", "the snapshot"],
  ["wipe", "the wipe"],
  ["version", "the Kubernetes version"],
  ["place", "the role or the address"],
  ["reboot", "the reboot mode"]
]);
function describeParts(parts) {
  const describe = ([kind = "", ...node]) => partTitles.has(kind) ? [partTitles.get(kind), ...node].join(" of ") : "its digest";
  return parts.map((part) => describe(part.replace(/^pending\//, "").split("/"))).join(", ");
}

// src/lifecycle/record-progress.ts
function recordProgress(initial, { pace, onChange }) {
  let progress = initial;
  const change = (next) => {
    progress = next;
    onChange(progress);
  };
  const changeNode = (name, edit) => change({ ...progress, nodes: progress.nodes.map((node) => node.name === name ? edit(node) : node) });
  const changeSteps = (node, edit) => node === void 0 ? change({ ...progress, steps: edit(progress.steps) }) : changeNode(node, (one) => ({ ...one, steps: edit(one.steps) }));
  const step = async (node, name, run) => {
    let shown = { name, state: "running", startedAt: pace.now() };
    changeSteps(node, (steps) => [...steps, shown]);
    const show = (next) => {
      const before = shown;
      shown = next;
      changeSteps(node, (steps) => steps.map((one) => one === before ? next : one));
    };
    try {
      const result = await run((detail) => {
        if (detail !== shown.detail && shown.state === "running") show({ ...shown, detail });
      });
      show({ ...shown, state: "done", endedAt: pace.now() });
      return result;
    } catch (error) {
      show({ ...shown, state: "failed", endedAt: pace.now() });
      throw error;
    }
  };
  onChange(progress);
  return {
    current: () => progress,
    step,
    skip: (node, name, detail) => {
      const now = pace.now();
      changeSteps(node, (steps) => [...steps, { name, state: "skipped", startedAt: now, endedAt: now, detail }]);
    },
    node: (name, state, reason) => changeNode(name, (one) => ({ ...one, state, ...reason && { reason } })),
    end: (state, reason) => change({ ...progress, state, endedAt: pace.now(), ...reason && { reason } })
  };
}

// src/operate/execute-plan.ts
function openOperation(context) {
  const { plan, ports } = context;
  const { redactor, findings, nodes, stages } = plan.prepared;
  const initial = {
    ...headerOf(context),
    state: "running",
    ...stages && { stages: stages.map(({ name }) => name) },
    steps: [],
    nodes: nodes.map(({ node: { name, role } }) => ({ name, role, state: "waiting", steps: [] })),
    // The outcome names the window, if it is still closed by then.
    findings: findings.filter(({ code }) => code !== "outside_window")
  };
  const onChange = (progress) => ports.onOperation(redactor.data(progress));
  return { ...context, progress: recordProgress(initial, { pace: ports.pace, onChange }) };
}
function headerOf({ id, request, startedAt, previous }) {
  const { commandText: command, cluster, files } = request;
  const requester = previous?.requester ?? request.requester;
  return { id, command, cluster: cluster.name, revision: files.revision, requester, startedAt };
}
function refuse({ plan, progress }, reason) {
  for (const { node } of plan.intent.nodes) progress.node(node.name, "not-started");
  progress.end("refused", reason);
  const { prepared } = plan;
  return { progress: prepared.redactor.data(progress.current()), prepared };
}
async function executePlan(context, held, refusal = refusalOf(context)) {
  const { plan, ports, progress, previous, id } = context;
  if (refusal !== void 0) {
    await releaseUnused(held);
    return refuse(context, refusal);
  }
  if (held?.previous && previous === void 0) await ports.onReplace?.(held.previous);
  const { write, access, runner, holder, pace } = ports;
  const journal = openJournal(withApproval(recordOf(context), context), {
    held,
    lock: write.lock,
    holder,
    pace,
    previous
  });
  return executeAndClose(context, {
    id,
    cluster: context.request.cluster,
    nodes: plan.nodes,
    intent: plan.intent,
    ports: {
      probes: access,
      components: access.nodes,
      machines: access.machines,
      liveNodes: access.liveNodes,
      nodeControl: write.nodes,
      kubernetesControl: write.kubernetes,
      openHelmfile: write.openHelmfile,
      snapshots: write.snapshots
    },
    progress,
    journal,
    pace,
    own: plan.own,
    ownPod: runner.pod,
    signal: context.options.signal,
    stop: context.options.stop,
    reasonToPause: async ({ disrupts }) => (plan.rounds && await ports.reasonToPause?.()) ?? (disrupts ? plan.closedWindow?.(pace.now()) : void 0)
  });
}
function refusalOf({ plan, previous }) {
  if (plan.intent.kind === "reset" && previous?.nodes.some((node) => hasStarted(node, "leave-etcd", "reset")))
    return void 0;
  const isLeftToRounds = (code) => previous?.rounds !== void 0 && /^(canary|check)_/.test(code);
  const [first, ...others] = errorsOf(plan.prepared.findings).filter(
    ({ code }) => previous === void 0 || !(transientCodes.has(code) || isLeftToRounds(code))
  );
  if (first === void 0) return void 0;
  const more = others.length === 0 ? "" : `, and ${others.length} more`;
  return { code: "gate_refused", message: `${first.message}${more}`, ...first.hint && { hint: first.hint } };
}
function recordOf(context) {
  const { plan, previous } = context;
  const { digest } = plan.prepared;
  const left = new Map(previous?.nodes.map((node) => [node.name, node]));
  return {
    version: 1,
    ...headerOf(context),
    state: "running",
    ...plan.rounds && { rounds: previous?.rounds ?? plan.rounds },
    digest: previous?.digest ?? digest.value,
    digestParts: previous?.digestParts ?? digest.parts,
    raftIndex: previous?.raftIndex ?? leaderIndex(plan.prepared.observation.nodes),
    nodes: plan.intent.nodes.map(({ node: { name } }) => left.get(name) ?? { name, state: "waiting" })
  };
}
function withApproval(record, { plan, ports, previous }) {
  const approval = previous ? previous.approval : ports.signApproval?.(record, plan.prepared);
  return approval ? { ...record, approval } : record;
}
async function executeAndClose(context, execution) {
  const { plan, progress } = context;
  const result = await changeCluster(plan, execution);
  const reason = result.reason && withCordons(result.reason, execution);
  const ended = await close({ ...result, ...reason && { reason } }, execution.journal, context);
  progress.end(ended.state, ended.reason);
  if (ended.bug !== void 0) throw ended.bug;
  const { prepared } = plan;
  const { snapshot } = execution;
  const suggested = ended.state === "succeeded" ? plan.suggestedChange : void 0;
  return {
    progress: prepared.redactor.data(progress.current()),
    prepared,
    ...snapshot && { snapshot },
    ...suggested && { suggestedChange: prepared.redactor.data(suggested) }
  };
}
async function changeCluster(plan, execution) {
  const { journal, signal } = execution;
  try {
    await journal.open({ signal });
    return await plan.changeNodes(execution);
  } catch (error) {
    for (const { node } of plan.intent.nodes) execution.progress.node(node.name, "not-started");
    return fail(error, execution);
  }
}
function withCordons(reason, { journal }) {
  const sentences = reason.message.split(". ");
  const notes = journal.nodes().filter((node) => node.state !== "done" && hasStarted(node, "cordon")).filter(({ name }) => !sentences.some((one) => one.startsWith(`${name} `) && one.includes("cordoned"))).map(({ name }) => `${name} may still be cordoned`);
  return { ...reason, message: [...sentences, ...notes].join(". ") };
}
async function close(result, journal, context) {
  const { ports, id } = context;
  try {
    const isWhole = result.state === "succeeded" && !context.previous?.nodes.some(({ state, step }) => step && state !== "done");
    const durations = isWhole ? measureDurations(context.progress.current()) : void 0;
    await journal.close(result.state, await isUnfinished(result, context), result.reason?.code, durations);
    if (result.state !== "handed-over") return result;
    await ports.handOver?.(id);
    return ports.handOver === void 0 ? { ...result, reason: continueElsewhere } : result;
  } catch (error) {
    if (!(error instanceof UserError)) return { ...result, bug: result.bug ?? error };
    const { code, message } = error;
    const what = result.state === "handed-over" ? "Cannot hand over the operation" : "Cannot release the lock";
    return { ...result, reason: result.reason ?? { code, message: `${what}: ${message}`, hint: "Run `continue`." } };
  }
}
async function isUnfinished({ state, reason }, { ports, options }) {
  if (!isFinal(reason)) return state !== "succeeded";
  const kubernetes = await ports.access.kubernetes.observe({ signal: options.signal }).catch(() => void 0);
  return kubernetes?.kind !== "read" || kubernetes.facts.nodes.some((node) => node.cordon && node.unschedulable);
}
var continueElsewhere = {
  code: "handed-over",
  message: "Only the runner's own node is left",
  hint: "Run `continue` from another machine."
};

// src/operate/prepare.ts
async function prepare(request, ports, { signal }) {
  const { command, cluster } = request;
  const { access, runner: _, ...planPorts } = ports;
  requireClusterName(request);
  const revision = await openRevision(cluster, request.files, planPorts, signal);
  if (command.name === "upgrade-k8s") {
    const { prepareKubernetes } = await import("./prepare-kubernetes-6BJ7CDTQ.mjs");
    return prepareKubernetes({ ...request, command }, revision, ports, { signal });
  }
  if (command.name === "bootstrap") {
    const { prepareBootstrap } = await import("./prepare-bootstrap-RSNVDKIE.mjs");
    return prepareBootstrap({ ...request, command }, revision, ports, { signal });
  }
  if (isRecovery(command)) {
    const { prepareRecovery } = await import("./prepare-recovery-T7SKDRYG.mjs");
    return prepareRecovery({ ...request, command }, revision, ports);
  }
  const identified = revision.nodes;
  const nodes = identified.filter(isNode);
  const selectors = selectorsOf(command);
  const chosen = selectors.length === 0 ? [] : selectNodes(cluster.name, identified, selectors);
  const observing = observeCluster(nodes, access, { signal, concurrency: ports.concurrency });
  const [bound, observation, checks = skippedChecks(cluster.checks)] = await Promise.all([
    usesDesiredConfig(command) ? planFromRepository(request, selectors, ports, signal) : bind(request, chosen, ports),
    observing,
    unlessEtcdIsDown(observing, (waiting) => runChecks(cluster.checks, access.kubernetes, waiting), { signal })
  ]);
  const place = findRunnerNode(ports.runner, observation);
  const ordered = orderNodes(chosen.filter(isNode), observation, place);
  if (command.name === "sync") {
    const { prepareSync } = await import("./prepare-sync-BMMEKWVC.mjs");
    const inputs = { identified, nodes, ordered, bound, observation, checks, place };
    return prepareSync({ ...request, command }, inputs, ports, { signal });
  }
  const works = chooseWorks(request, ordered, bound, observation);
  const intent = intentOf(command, works);
  const targets = intent.nodes.flatMap(({ target }) => target ?? []);
  for (const token of publicTokens(observation, targets)) bound.redactor.allow(token);
  const changing = works.flatMap((work) => work.unchanged ? [] : [work.intent]);
  const saving = changing.filter(
    ({ node }) => command.name === "apply" && bound.diffs.get(node.name)?.kind === "unchanged"
  );
  const others = changing.filter((one) => !saving.includes(one));
  const findings = [
    ...gateTalosLimits(request, others, observation),
    ...gateOperation(observation, intent),
    ...command.name === "apply" ? gateKubernetesChange(observation, bound.diffs, command) : [],
    ...gateUnidentified(identified),
    ...works.flatMap((work) => work.blocked ? [unplannable(work.intent.node.name, work.blocked)] : []),
    ...command.name === "apply" ? gateApplyMode(command.mode, bound.diffs) : [],
    ...gateRunnerNode(intent, place),
    ...intent.nodes.some(({ disrupts }) => disrupts) ? checks : [],
    ...await gateImages({ ...intent, nodes: changing }, access.registry, { signal })
  ];
  const parts = extraParts(request, intent, saving);
  return {
    prepared: toPrepared(command, bindParts(bound, parts), { observation, works, findings }),
    intent,
    nodes,
    own: place.name,
    changeNodes: async (execution) => {
      if (command.name !== "etcd snapshot") return rollNodes(works, execution);
      await takeSnapshot(observation, execution);
      return { state: "succeeded" };
    }
  };
}
function requireClusterName({ command, cluster }) {
  if ("node" in command || !("confirm" in command) || command.confirm === cluster.name) return;
  throw new UserError(`Nothing was changed: --confirm doesn't match the cluster's name, ${cluster.name}`, {
    code: "confirmation_missing",
    hint: "Check that this is the cluster you mean."
  });
}
function selectorsOf(command) {
  if ("nodes" in command) return command.nodes.length === 0 ? ["all"] : command.nodes;
  return "node" in command ? [command.node] : [];
}

// src/operate/continue-operation.ts
async function continueOperation(request, ports, options) {
  const found = await findRecord(request, ports, options.signal);
  const held = await ports.write.lock.acquire(ports.holder, { signal: options.signal });
  const { context, refusal } = await reopen(found, held, request, ports, options).catch(async (error) => {
    await releaseUnused(held);
    throw error;
  });
  if (!isFromSnapshot(context)) return executePlan(context, held, refusal);
  await held.release({});
  throw new UserError(`Cannot resume ${found.id}: etcd was restored from a snapshot since it started`, {
    code: "nothing_to_continue",
    hint: "Check the cluster with `status`. Run the original command again if you still need it."
  });
}
function isFromSnapshot({ previous, plan }) {
  return (leaderIndex(plan.prepared.observation.nodes) ?? Infinity) < (previous?.raftIndex ?? 0);
}
async function findRecord({ cluster, id }, { write, holder }, signal) {
  const state = await write.lock.read({ signal });
  if (state.kind === "person") throw heldBy(state.holder.name);
  if (state.kind === "operation" && !state.expired && state.holder.identity !== holder.identity) {
    throw heldBy(state.holder.name);
  }
  const { record } = state;
  if (record === void 0 || record.cluster !== cluster.name) throw nothing();
  if (record.state === "succeeded" || record.state === "refused") throw nothing();
  if (id !== void 0 && id !== record.id) throw nothing();
  return record;
}
async function reopen(found, held, request, ports, options) {
  const record = held.previous;
  if (record === void 0 || record.id !== found.id) throw nothing();
  const files = await request.openFiles(record.revision);
  const spec = {
    cluster: await clusterAt(request.cluster, files, { signal: options.signal }),
    files,
    ...request.earlier && { earlier: request.earlier },
    command: recordedCommand(record),
    commandText: record.command,
    requester: request.requester,
    previous: record
  };
  await waitForBoots(record, spec, ports, options);
  const plan = await prepare(spec, ports, options);
  const { id, startedAt } = record;
  const context = openOperation({ id, request: spec, plan, ports, options, startedAt, previous: record });
  const missing = record.nodes.find(({ name }) => !plan.intent.nodes.some(({ node }) => node.name === name));
  if (missing !== void 0 && spec.command.name === "upgrade-k8s")
    return { context, refusal: unplanned(missing.name) };
  return { context, refusal: planChanged(changedSince(record, plan.prepared.digest)) };
}
function unplanned(name) {
  const hint = "Fix the errors in the plan, then run `continue` again.";
  return { code: "gate_refused", message: `Cannot resume: no upgrade can be planned for ${name}`, hint };
}
async function waitForBoots({ nodes }, { cluster, files, command }, { access, pace, factory, redactionKey }, { signal }) {
  const started = new Map(
    nodes.filter(({ state, disruptedAt }) => state !== "done" && disruptedAt).map((one) => [one.name, one])
  );
  if (started.size === 0 || command.name === "shutdown" || command.name === "reset") return;
  const ports = { redactionKey, ...factory && { factory } };
  const revision = await openRevision(cluster, files, ports, signal);
  const settle = async (node) => {
    if ("error" in node || !started.has(node.name)) return;
    const seconds = bootSecondsLeft(started.get(node.name), cluster.operations, pace.now());
    await poll(async () => settled(await access.nodes.observe(node, { signal })), { pace, signal }, seconds);
  };
  await Promise.all(revision.nodes.map(settle));
}
function heldBy(name) {
  const hint = "Wait until it is released.";
  return new UserError(`Cannot resume: the cluster lock is held by ${name}`, { code: "lock_held", hint });
}
function nothing() {
  return new UserError("There is nothing to continue: no operation was interrupted", { code: "nothing_to_continue" });
}
function recordedCommand({ command }) {
  const parsed = parseCommand(command);
  if (parsed.kind === "unconfirmed") return parsed.command;
  if (parsed.kind === "command" && "dryRun" in parsed.command) return parsed.command;
  throw new UserError("Cannot resume: this version of talos-chatops doesn't know the operation's command", {
    code: "nothing_to_continue",
    hint: "Check the cluster with `status`, then start a new operation."
  });
}

export {
  releaseUnused,
  changedParts,
  changedSince,
  changedNodes,
  planChanged,
  estimateMinutes,
  openOperation,
  refuse,
  executePlan,
  prepare,
  continueOperation,
  recordedCommand
};
