import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isBlocking,
  terminalFindings
} from "./chunk-RZDRTR3K.mjs";
import {
  footerText,
  resultJson,
  terminalChanges
} from "./chunk-VEU7ROYL.mjs";
import {
  rollNodes
} from "./chunk-VOKUTDCL.mjs";
import {
  alignColumns,
  joinSections,
  logLine,
  paint,
  wrapText
} from "./chunk-RMW5XAXI.mjs";
import {
  parseCommand
} from "./chunk-SPZ7ZZU4.mjs";
import {
  formatCommand
} from "./chunk-V4ESXN66.mjs";
import {
  bytesText,
  durationText,
  logText,
  plural,
  roleText,
  shortList
} from "./chunk-QCRQHSPC.mjs";
import {
  gateOperation,
  transientCodes
} from "./chunk-M4HAHPSC.mjs";
import {
  gateKubernetesChange,
  runChecks,
  skippedChecks
} from "./chunk-2XSUA2P2.mjs";
import {
  compactTime,
  findRunnerNode,
  orderNodes,
  takeSnapshot
} from "./chunk-FY62JAHZ.mjs";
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
  reasonOf,
  retry,
  retryKubernetes,
  settled,
  toPrepared,
  unplannable,
  usesDesiredConfig
} from "./chunk-VO5I4PXE.mjs";
import {
  errorsOf,
  findKubernetesNode,
  leaderIndex,
  observeCluster,
  publicTokens,
  unlessEtcdIsDown
} from "./chunk-VK4GBK5I.mjs";
import {
  openRevision
} from "./chunk-OGQJXIQX.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  selectNodes
} from "./chunk-NX4RGMCM.mjs";
import {
  isRecovery,
  riskOf
} from "./chunk-HV6TDKEL.mjs";
import {
  clusterAt
} from "./chunk-M6YPHHBI.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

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
  const describe2 = ([kind = "", ...node]) => partTitles.has(kind) ? [partTitles.get(kind), ...node].join(" of ") : "its digest";
  return parts.map((part) => describe2(part.replace(/^pending\//, "").split("/"))).join(", ");
}

// src/lifecycle/durations.ts
function measureDurations({ command, nodes }) {
  if (!/^(apply|reboot|sync|upgrade)\b/.test(command) || /\b(try|staged|canary)\b/.test(command)) return {};
  const byKind = Map.groupBy(nodes.flatMap(measureNode), ({ kind }) => kind);
  return Object.fromEntries(
    [...byKind].map(([kind, all]) => [kind, Math.ceil(sum(all.map(({ ms }) => ms)) / all.length / 1e3)])
  );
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

// src/lifecycle/operation.ts
function isFinal(reason) {
  return reason?.code === "config_rejected" || reason?.code === "canary_failed";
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
    const { prepareKubernetes } = await import("./prepare-kubernetes-BHMXR6X3.mjs");
    return prepareKubernetes({ ...request, command }, revision, ports, { signal });
  }
  if (command.name === "bootstrap") {
    const { prepareBootstrap } = await import("./prepare-bootstrap-LVOVQG36.mjs");
    return prepareBootstrap({ ...request, command }, revision, ports, { signal });
  }
  if (isRecovery(command)) {
    const { prepareRecovery } = await import("./prepare-recovery-QIQMANV7.mjs");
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
    const { prepareSync } = await import("./prepare-sync-I72S5N76.mjs");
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

// src/operate.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/operate/acquire-lock.ts
var maxQueueSeconds = 3 * 3600;
var worksWithoutApi = /* @__PURE__ */ new Set([
  "bootstrap",
  "reset-cluster",
  "restore"
]);
async function acquireLock(request, ports, options) {
  if (request.command.name === "etcd snapshot") return { kind: "without" };
  const lock = await tryLock(ports, options.signal);
  if (lock.kind !== "refused") return lock;
  const { error } = lock;
  if (error.code === "lock_held") return await queueForLock(request, ports, options) ?? lock;
  if (error.code !== "kubernetes_unreachable") return lock;
  if (request.command.withoutLock || worksWithoutApi.has(request.command.name)) return { kind: "without" };
  const hint = "The lock needs the Kubernetes API. Add --without-lock if no one else is changing the cluster.";
  return { kind: "refused", error: new UserError(error.message, { code: error.code, hint, cause: error }) };
}
async function tryLock({ write, holder }, signal) {
  return write.lock.acquire(holder, { signal }).then((held) => ({ kind: "held", held }), toRefusal);
}
function toRefusal(error) {
  if (error instanceof UserError) return { kind: "refused", error };
  throw error;
}
async function queueForLock({ cluster }, ports, options) {
  const { write, pace } = ports;
  const signal = AbortSignal.any([options.signal, options.stop]);
  let reportedHolder;
  let graceEndsAt = 0;
  const attempt = async () => {
    const state = await write.lock.read({ signal }).catch(toRefusal);
    if (state.kind === "refused") {
      graceEndsAt = pace.now() + cluster.operations.rebootSeconds * 1e3;
      return void 0;
    }
    if (state.kind === "operation" && (!state.expired || pace.now() < graceEndsAt)) {
      if (state.holder.name !== reportedHolder) await ports.onQueued?.(state.holder);
      reportedHolder = state.holder.name;
      return void 0;
    }
    await ports.onDequeued?.();
    const lock = await tryLock(ports, options.signal);
    const isOvertaken = lock.kind === "refused" && lock.error.code === "lock_held" && state.kind !== "person";
    return isOvertaken ? void 0 : lock;
  };
  return poll(attempt, { pace, signal }, maxQueueSeconds).catch((cause) => {
    if (!signal.aborted) throw cause;
    throw new UserError("Cancelled while waiting for the cluster lock", { code: "cancelled", cause });
  });
}

// src/operate/gate-unfinished.ts
function gateUnfinished(plan, found) {
  const { prepared, intent } = plan;
  if (found === void 0 || found.nodes.length === 0) return plan;
  const findings = [gateLeftovers(found, prepared.observation, intent), ...prepared.findings];
  return { ...plan, prepared: { ...prepared, findings } };
}
function gateLeftovers({ id, command, requester, nodes }, observation, intent) {
  const title = `${id} (${command}, requested by ${requester})`;
  const finding = { code: "operation_unfinished", evidence: [] };
  if (observation.kubernetes.kind !== "read") {
    const message = `Cannot check what the unfinished operation ${title} left: the Kubernetes API doesn't answer`;
    return { ...finding, severity: "error", message, hint: "Try again when it answers." };
  }
  const leftovers = nodes.flatMap((node) => leftoversOf(node, observation));
  const included = intent.kind === "upgrade-k8s" ? [] : intent.nodes.map(({ node }) => node.name);
  const orphans = leftovers.filter(({ node, needsOwner }) => needsOwner && !included.includes(node));
  if (orphans.length > 0) {
    const names = [...new Set(orphans.map(({ node }) => node))].join(", ");
    const hint = `Run \`continue\`, or a command that includes ${names}. To give up on a broken node, use \`kubectl uncordon\`.`;
    return { ...finding, severity: "error", message: describe(`Operation ${title} is unfinished`, orphans), hint };
  }
  return {
    ...finding,
    severity: "warning",
    message: describe(`This operation takes over from the unfinished operation ${title}`, leftovers),
    hint: "That operation can no longer be resumed. Run its command again if you still need it."
  };
}
function leftoversOf(record, { nodes, kubernetes }) {
  const observed = nodes.find(({ node }) => node.name === record.name);
  if (observed === void 0) return [];
  const facts = observed.reading.kind === "read" ? observed.reading.facts : void 0;
  const known = findKubernetesNode(observed, kubernetes);
  const isCordoned = known?.cordon !== void 0 && known.unschedulable;
  const leftover = (text, needsOwner) => [{ node: record.name, text, needsOwner }];
  return [
    ...isCordoned ? leftover("was left cordoned", true) : [],
    ...facts && record.state === "handed-over" ? leftover("was handed over to another run", true) : [],
    ...facts?.fallbackPending && hasStarted(record, "install") ? leftover("was left with a staged upgrade", false) : [],
    ...facts?.stagedConfig && hasStarted(record, "apply") ? leftover("was left with a staged or unconfirmed config", false) : []
  ];
}
function describe(headline, leftovers) {
  return [headline, ...leftovers.map(({ node, text }) => `${node} ${text}`)].join(". ");
}

// src/operate.ts
async function prepareOperation(request, ports, { signal }) {
  return (await prepare(request, ports, { signal })).prepared;
}
async function operate(request, ports, approval, options) {
  const lock = await acquireLock(request, ports, options);
  const held = lock.kind === "held" ? lock.held : void 0;
  const plan = await prepare(request, ports, options).catch(async (error) => {
    await releaseUnused(held);
    throw error;
  });
  const startedAt = ports.pace.now();
  const id = operationId(request.command.name, startedAt, ports.holder.identity);
  const context = openOperation({ id, request, plan: gateUnfinished(plan, held?.previous), ports, options, startedAt });
  if (lock.kind === "refused") return refuse(context, reasonOf(lock.error, options.signal));
  const changed = approval === void 0 ? [] : changedParts(approval, plan.prepared.digest);
  return executePlan(context, held, planChanged(changed));
}
function operationId(commandName, startedAt, identity) {
  const time = compactTime(startedAt).replace("T", "-").slice(0, -1);
  const hash = (0, import_node_crypto.createHash)("sha256").update(`${identity} ${startedAt} ${commandName}`).digest("hex");
  return `${time}-${commandName.replaceAll(" ", "-")}-${hash.slice(0, 4)}`;
}

// src/report/operation/describe-consequences.ts
function describeConsequences(command, observation) {
  if (command.name !== "reset" && command.name !== "shutdown") return [];
  const name = command.node.slice(command.node.indexOf("/") + 1);
  const node = observation.nodes.find((observed) => observed.node.name === name);
  if (node === void 0) return [];
  const leavesEtcd = command.name === "reset";
  return [
    ...describeDestruction(command),
    ...etcdConsequences(node, observation, leavesEtcd),
    ...podConsequences(node, observation),
    ...addressConsequences(node)
  ];
}
function describeDestruction(command) {
  if (command.name === "bootstrap") return ["Installing Talos overwrites a disk of each machine in maintenance mode."];
  if (command.name === "reset-cluster") return ["Wipes all nodes: their configs, etcd and the pods' local data."];
  if (command.name === "restore")
    return ["Replaces etcd with the snapshot, and wipes EPHEMERAL on control plane nodes."];
  const name = command.node.slice(command.node.indexOf("/") + 1);
  const overwrites = `Installing Talos overwrites a disk of the new ${name}.`;
  if (command.name === "join") return [overwrites];
  if (command.name === "replace") return [`Removes the old ${name} from etcd and Kubernetes.`, overwrites];
  return command.name === "reset" ? wiped(command, name) : [`${name} stays off until you power it on again.`];
}
function wiped({ partitions, reboot }, name) {
  return [
    `Wipes ${partitions.length === 1 ? "partition" : "partitions"} ${partitions.join(", ")} on ${name}.`,
    ...partitions.includes("EPHEMERAL") ? ["Wiping EPHEMERAL deletes the pods' local data: host paths, local volumes and container images."] : [],
    ...partitions.includes("STATE") ? [`Wiping STATE deletes the machine config: ${name} comes back in maintenance mode, without a role.`] : [],
    ...reboot ? [] : [`${name} halts afterwards.`]
  ];
}
function etcdConsequences({ node }, { nodes }, leavesEtcd) {
  if (node.role !== "controlplane") return [];
  const members = nodes.map((one) => factsOf(one)?.etcd?.members).find((list) => list !== void 0);
  const known = members?.filter(({ isLearner }) => !isLearner).length;
  if (known === void 0) return ["It is a control plane node, and the etcd members could not be read."];
  const left = known - 1;
  const quorum = Math.floor((leavesEtcd ? left : known) / 2) + 1;
  const spare = left - quorum;
  const tolerance = spare === 0 ? "it can't tolerate another failure" : `it tolerates ${plural(spare, "more failure")}`;
  const change = leavesEtcd ? `goes from ${plural(known, "member")} to ${left}` : `runs on ${left} of ${known} members`;
  return [`etcd ${change}: ${spare < 0 ? "it loses quorum and the Kubernetes API stops" : tolerance}.`];
}
function podConsequences(observed, { kubernetes }) {
  if (kubernetes.kind === "problem") return ["Its pods are unknown: the Kubernetes API could not be read."];
  const name = factsOf(observed)?.kubernetesName ?? observed.node.name;
  const pods = kubernetes.facts.pods.filter(
    (pod) => pod.node === name && !pod.mirror && pod.owner !== "DaemonSet" && isAlive(pod)
  );
  if (pods.length === 0) return [];
  const orphans = pods.filter(({ owner }) => owner === void 0).map((pod) => `${pod.namespace}/${pod.name}`);
  return [
    `${pods.length} ${pods.length === 1 ? "pod has" : "pods have"} to leave ${observed.node.name}.`,
    ...orphans.length === 0 ? [] : [`These pods have no controller and won't be recreated: ${shortList(orphans, 5)}.`]
  ];
}
function isAlive({ phase }) {
  return phase !== "Succeeded" && phase !== "Failed";
}
function addressConsequences(observed) {
  const addresses = factsOf(observed)?.virtualAddresses ?? [];
  return addresses.length === 0 ? [] : [`It holds ${addresses.join(", ")}, which moves to another control plane node.`];
}
function factsOf({ reading }) {
  return reading.kind === "read" ? reading.facts : void 0;
}

// src/report/operation/operation-plan.ts
function describePreparation({ redactor, safe, nodes, stages, findings, consequences, command, observation }, { commandText, requester, risk, next }) {
  const planned = nodes.map(({ node: { name, role }, summary, disruptive, unchanged }) => {
    return { name, role, summary, disruptive, unchanged };
  });
  return {
    command: redactor.text(commandText),
    requester: redactor.text(requester),
    risk,
    nodes: redactor.data(planned),
    ...stages && { stages: redactor.data(stages) },
    findings: redactor.data(findings),
    consequences: (consequences ?? stages?.flatMap((stage) => stage.consequences) ?? describeConsequences(command, observation)).map((line) => redactor.text(line)),
    plan: safe,
    next
  };
}
function describeScope({ command, nodes, stages }) {
  if (stages && hasWork({ nodes, stages })) {
    return `the whole cluster, in ${plural(stages.filter((stage) => !stage.unchanged).length, "stage")}`;
  }
  const changing = nodes.filter((node) => !node.unchanged);
  if (changing.length === 0) return void 0;
  if (/^(join|replace|restore|reset-cluster)\b/.test(command)) return plural(changing.length, "node");
  const down = changing.filter((node) => node.disruptive).length;
  if (changing.length === 1) return `1 node, which ${down === 0 ? "stays up" : "goes down"}`;
  return `${changing.length} nodes, one at a time; ${down || "none"} ${down === 1 ? "goes" : "go"} down`;
}
function consequencesTitle({ risk }) {
  return risk === "destroy" ? "This cannot be undone:" : "Consequences:";
}
function hasWork({ nodes, stages }) {
  const works = stages ?? nodes;
  return works.length === 0 || works.some((work) => !work.unchanged);
}

// src/report/operation/operation-json.ts
function plannedJson(operation) {
  const { nodes, findings } = operation;
  return {
    ...baseOf(operation),
    state: findings.some(isBlocking) ? "refused" : "planned",
    changed: hasWork(operation),
    nodes: nodes.map(({ name, role, summary, disruptive, unchanged }) => ({
      name,
      role,
      state: unchanged ? "unchanged" : "planned",
      summary,
      disruptive,
      steps: []
    })),
    steps: [],
    findings
  };
}
function operationJson(progress, operation, extras) {
  const { id, state, startedAt, endedAt, reason, nodes, steps, findings } = progress;
  const planned = new Map(operation.nodes.map((node) => [node.name, node]));
  return {
    ...baseOf(operation),
    state,
    changed: nodes.length === 0 || nodes.some((node) => node.state !== "unchanged"),
    id,
    startedAt: isoTime(startedAt),
    ...endedAt !== void 0 && { endedAt: isoTime(endedAt) },
    ...reason !== void 0 && { reason },
    nodes: nodes.map((node) => {
      const plan = planned.get(node.name);
      return {
        name: node.name,
        role: node.role,
        state: node.state,
        ...plan !== void 0 && { summary: plan.summary, disruptive: plan.disruptive },
        steps: node.steps.map(stepJson),
        ...node.reason !== void 0 && { reason: node.reason }
      };
    }),
    steps: steps.map(stepJson),
    findings,
    ...extras
  };
}
function baseOf({ command, requester, risk, plan, stages }) {
  const { cluster, revision, digest } = plan;
  const facts = { cluster, revision, command, risk, requester, digest, ...stages && { stages } };
  return { version: 1, kind: "operation", ...facts, plan: resultJson(plan) };
}
function stepJson({ name, state, startedAt, endedAt, detail }) {
  return {
    name,
    state,
    startedAt: isoTime(startedAt),
    ...endedAt !== void 0 && { tookMs: endedAt - startedAt },
    ...detail !== void 0 && { detail }
  };
}
function isoTime(ms) {
  return new Date(ms).toISOString();
}

// src/report/operation/progress-events.ts
function progressEvents(before, after) {
  if (after.stages) return after.steps.flatMap((step, index) => stageEvents(before?.steps[index], step));
  const known = new Map((before?.nodes ?? []).map((node) => [node.name, node]));
  return [
    ...stepEvents("cluster", before?.steps ?? [], after.steps),
    ...after.nodes.flatMap((node) => nodeEvents(known.get(node.name), node))
  ];
}
function stageEvents(before, step) {
  const { name, state, detail = "started" } = step;
  if (before?.state === state && before.detail === step.detail) return [];
  if (state === "running") return [`${name}: ${logLine(detail)}`];
  if (state === "skipped") return [`${name}: nothing to do: ${logLine(detail)}`];
  return [`${name}: ${state} after ${durationText(totalMs([step]))}`];
}
function nodeEvents(before, after) {
  const name = logText(after.name);
  const steps = stepEvents(name, before?.steps ?? [], after.steps);
  if (before?.state === after.state || quiet.has(after.state)) return steps;
  const reason = after.reason === void 0 ? "" : `: ${logLine(after.reason.message)}`;
  const state = after.state === "unchanged" ? "nothing to do" : after.state.replaceAll("-", " ");
  return [...steps, `${name}: ${state}${reason}`];
}
var quiet = /* @__PURE__ */ new Set(["waiting", "running"]);
function stepEvents(who, before, after) {
  return after.flatMap((step, index) => {
    const known = before[index];
    if (known?.state === step.state || step.state === "skipped") return [];
    const detail = step.detail === void 0 ? "" : `: ${logLine(step.detail)}`;
    if (step.state === "running") return [`${who}: ${step.name}${detail}`];
    const tookMs2 = totalMs([step]);
    const took = tookMs2 < 1e3 ? "" : ` after ${durationText(tookMs2)}`;
    return [`${who}: ${step.name} ${step.state}${took}${detail}`];
  });
}
function totalMs(steps, now) {
  return steps.reduce((sum2, { startedAt, endedAt }) => sum2 + (endedAt ?? now ?? startedAt) - startedAt, 0);
}
function resumesByRerun({ command, nodes }) {
  const isRestored = nodes.some(({ steps }) => steps.some(({ name }) => name === "wait"));
  return /^(bootstrap|reset-cluster)\b/.test(command) || command.startsWith("restore ") && !isRestored;
}

// src/report/operation/render-stages.ts
function terminalStagePlan(stages, options) {
  const rows = stages.flatMap((stage) => [
    [
      { text: numberOf(stage, stages) },
      { text: stage.name },
      { text: logLine(stage.summary), color: stage.unchanged ? "dim" : void 0 }
    ],
    ...stage.details.map((line) => [{ text: "" }, { text: "" }, { text: `- ${logLine(line)}` }])
  ]);
  const trees = withGraph(stages).map(({ name, graph }) => [`Order of ${name}:`, ...treeLines(graph)].join("\n  "));
  return [alignColumns(rows, options), ...trees].join("\n\n");
}
function numberOf(stage, stages) {
  return stage.unchanged ? "\u2013" : String(stages.filter(({ unchanged }) => !unchanged).indexOf(stage) + 1);
}
var withGraph = (stages) => stages.filter(({ graph }) => graph.length > 0);
function treeLines(graph, parent) {
  const children = graph.filter(
    ({ needs }, index) => graph.slice(0, index).findLast(({ name }) => needs.includes(name)) === parent
  );
  return children.flatMap((entry) => {
    const [branch, indent] = parent === void 0 ? ["", ""] : entry === children.at(-1) ? ["\u2514\u2500 ", "   "] : ["\u251C\u2500 ", "\u2502  "];
    const others = entry.needs.filter((need) => need !== parent?.name).join(", ");
    const text = logLine(others === "" ? entry.name : `${entry.name} (also needs ${others})`);
    return [`${branch}${text}`, ...treeLines(graph, entry).map((line) => `${indent}${line}`)];
  });
}
function stageCells(progress, now) {
  return describeStages(progress, now).map(({ name, state, time, detail }) => [
    { text: name },
    state,
    { text: time },
    { text: logLine(detail) }
  ]);
}
var states = {
  waiting: { icon: "\u23F3", text: "waiting", color: "dim" },
  running: { icon: "\u{1F504}", text: "running", color: "cyan" },
  done: { icon: "\u2705", text: "done", color: "green" },
  skipped: { icon: "\u{1F7E2}", text: "nothing to do", color: "green" },
  failed: { icon: "\u274C", text: "failed", color: "red" },
  "not-started": { icon: "\u2B1C", text: "not started", color: "yellow" }
};
function describeStages({ stages = [], steps, state }, now) {
  return stages.map((name) => {
    const own = steps.filter((step) => step.name === name);
    const last = own.at(-1);
    return {
      name,
      state: states[last?.state ?? (state === "running" ? "waiting" : "not-started")],
      time: last === void 0 || last.state === "skipped" ? "" : durationText(totalMs(own, now)),
      detail: last?.detail ?? ""
    };
  });
}

// src/report/operation/terminal-progress.ts
function terminalProgress(progress, options) {
  const { command, cluster, startedAt, nodes, steps } = progress;
  const title = `${logText(command)} on ${logText(cluster)} \xB7 ${durationText(options.now - startedAt)}`;
  if (progress.stages) return [paint(cut(title, options.width), "bold", options), ...stageLines(progress, options)];
  const width = Math.max(0, ...nodes.map(({ name }) => logText(name).length));
  const clusterLine = steps.length === 0 ? [] : [stepLine("cluster".padEnd(width), steps, options)];
  const room = Math.max(3, options.height - 2 - clusterLine.length);
  return [
    paint(cut(title, options.width), "bold", options),
    ...clusterLine,
    ...chooseLines(nodes, room).map(
      (line) => typeof line === "string" ? cut(line, options.width) : nodeLine(line, width, options)
    )
  ];
}
function stageLines(progress, options) {
  const rows = stageCells(progress, options.now);
  const room = Math.max(1, options.height - 1);
  return alignColumns(rows, { color: false }).split("\n").map((line, index) => paint(cut(line, options.width), rows[index]?.[1]?.color, options)).slice(0, Math.max(room, progress.steps.length)).slice(-room);
}
function chooseLines(nodes, room) {
  if (nodes.length <= room) return nodes;
  const rank = ({ state }) => state === "running" || state === "failed" ? 0 : state === "waiting" ? 1 : 2;
  const order = nodes.map((node, index) => ({ node, index }));
  const chosen = order.toSorted((a, b) => rank(a.node) - rank(b.node) || (rank(a.node) === 2 ? b.index - a.index : a.index - b.index)).slice(0, room - 1).toSorted((a, b) => a.index - b.index).map(({ node }) => node);
  const hidden = nodes.filter((node) => !chosen.includes(node));
  const counts = ["done", "unchanged", "waiting"].map((state) => [state, hidden.filter((node) => node.state === state).length]).filter(([, count]) => count > 0).map(([state, count]) => `${count} ${nodeStates[state].text}`);
  return [...chosen, `  \u2026 and ${hidden.length} more: ${counts.join(", ")}`];
}
var nodeStates = {
  waiting: { sign: "\xB7", text: "waiting", color: "dim" },
  running: { sign: "\u25B8", text: "running", color: "cyan" },
  done: { sign: "\u2713", text: "done", color: "green" },
  unchanged: { sign: "\u2713", text: "nothing to do", color: "green" },
  failed: { sign: "\u2717", text: "failed", color: "red" },
  "not-started": { sign: "\xB7", text: "not started", color: "yellow" },
  "partly-done": { sign: "\u25D0", text: "partly done", color: "yellow" },
  "handed-over": { sign: "\u2192", text: "handed over", color: "yellow" }
};
function nodeLine(node, width, options) {
  const { sign, text, color } = nodeStates[node.state];
  const name = logText(node.name).padEnd(width);
  const mark = paint(sign, color, options);
  if (node.state !== "running" && node.state !== "failed") {
    const took = node.steps.length === 0 ? "" : ` ${durationText(totalMs(node.steps, options.now))}`;
    return `${mark} ${cut(name, options.width - 2)}${cut(` ${text}${took}`, options.width - width - 3)}`;
  }
  return `${mark} ${stepLine(name, node.steps, options).slice(2)}`;
}
var stepSigns = { running: "\u25CF", done: "\u2713", failed: "\u2717", skipped: "\u2013" };
function stepLine(name, steps, options) {
  const texts = steps.filter(({ state }) => state !== "skipped").map((step) => stepText(step, options.now));
  const last = steps.at(-1);
  const isOpen = last?.state === "running" || last?.state === "failed";
  const detail = isOpen && last.detail !== void 0 ? ` (${logLine(last.detail)})` : "";
  const room = options.width - name.length - 4;
  let line = texts.at(-1) ?? "";
  for (let index = texts.length - 2; index >= 0; index--) {
    const longer = `${texts[index]}  ${line}`;
    if (longer.length + Math.min(detail.length, 40) > room - (index > 0 ? 3 : 0)) {
      line = `\u2026  ${line}`;
      break;
    }
    line = longer;
  }
  return `  ${name} ${cut(`${line}${detail}`, room)}`;
}
function stepText({ name, state, startedAt, endedAt }, now) {
  const took = (endedAt ?? now) - startedAt;
  return `${stepSigns[state]} ${name}${took >= 1e3 ? ` ${durationText(took)}` : ""}`;
}
function cut(text, width) {
  return text.length <= width ? text : `${text.slice(0, Math.max(0, width - 1))}\u2026`;
}

// src/report/operation/render-terminal.ts
function renderTerminalOperation(operation, options) {
  const { command, plan, nodes, stages, findings } = operation;
  const scope = (stages ?? nodes).length === 0 ? "" : `: ${describeScope(operation) ?? "nothing to do"}`;
  return joinSections([
    paint(`${logText(command)} on ${logText(plan.cluster)}${scope}`, "bold", options),
    stages ? terminalStagePlan(stages, options) : orderTable(operation, options),
    ...terminalChanges(plan, options),
    ...terminalFindings(findings, options),
    consequenceText(operation, options),
    paint(footerText(plan), "dim", options)
  ]);
}
function orderTable({ nodes }, options) {
  let number = 0;
  const rows = nodes.map(({ name, role, summary, disruptive, unchanged }) => {
    if (!unchanged) number += 1;
    return [
      { text: unchanged ? "\u2013" : String(number) },
      { text: logText(name) },
      { text: roleText(role) },
      { text: logLine(summary), color: unchanged ? "dim" : disruptive ? "yellow" : void 0 }
    ];
  });
  return alignColumns(rows, options);
}
function consequenceText(operation, options) {
  const title = paint(consequencesTitle(operation), operation.risk === "destroy" ? "red" : "bold", options);
  const lines = operation.consequences.map((line) => wrapText(`  - ${logLine(line)}`, options.width, "    "));
  return lines.length === 0 ? "" : [title, ...lines].join("\n");
}
function renderTerminalResult(progress, extras, options) {
  const { reason, state, nodes, findings } = progress;
  const shown = findings.filter(
    (finding) => isBlocking(finding) ? state === "refused" : finding.code === "operation_unfinished"
  );
  return joinSections([
    titleText(progress, options),
    alignColumns(progress.stages ? stageCells(progress) : nodes.map(nodeCells), options),
    reason === void 0 ? "" : reasonText(reason, options),
    ...terminalFindings(shown, options),
    ...nodes.map((node) => node.reason?.hint === reason?.hint ? "" : nodeHint(node, options)),
    extras.lines.map(logText).join("\n"),
    canContinue(progress) ? `Run ${resumesByRerun(progress) ? "the command again" : "`talos-chatops continue`"} to resume.` : ""
  ]);
}
var states2 = {
  running: { text: "is running", color: "cyan" },
  succeeded: { text: "done", color: "green" },
  failed: { text: "failed", color: "red" },
  refused: { text: "refused, nothing was changed", color: "red" },
  cancelled: { text: "stopped", color: "yellow" },
  paused: { text: "paused", color: "yellow" },
  "handed-over": { text: "handed over", color: "yellow" }
};
function titleText({ command, cluster, state, startedAt, endedAt }, options) {
  const { text, color } = states2[state];
  const took = endedAt === void 0 ? "" : ` after ${durationText(endedAt - startedAt)}`;
  return `${paint(`${logText(command)} on ${logText(cluster)}:`, "bold", options)} ${paint(text, color, options)}${took}`;
}
var finalStates = {
  ...nodeStates,
  waiting: nodeStates["not-started"],
  running: { text: "unfinished", color: "yellow" }
};
function nodeCells({ name, state, steps, reason }) {
  const verified = steps.findLast((step) => step.name === "verify" && step.state === "done")?.detail;
  return [
    { text: logText(name) },
    finalStates[state],
    { text: steps.length === 0 ? "" : durationText(totalMs(steps)) },
    { text: reason === void 0 ? logLine(verified ?? "") : logLine(`${reason.message} (${reason.code})`) }
  ];
}
function reasonText({ code, message, hint }, options) {
  const text = wrapText(`${logLine(message)} ${paint(`(${code})`, "dim", options)}`, options.width);
  return hint === void 0 ? text : `${text}
${hintText(logLine(hint), options)}`;
}
function hintText(text, options) {
  return wrapText(`${paint("hint:", "cyan", options)} ${text}`, options.width);
}
function nodeHint({ name, reason }, options) {
  return reason?.hint === void 0 ? "" : hintText(logLine(`${name}: ${reason.hint}`), options);
}
function canContinue({ state, nodes, reason }) {
  const isLeft = nodes.some((node) => ["failed", "not-started", "partly-done", "running"].includes(node.state));
  return (state === "failed" || state === "cancelled") && isLeft && !isFinal(reason);
}

// src/report/operation/describe-snapshot.ts
function describeSnapshot({
  name,
  location,
  bytes,
  encrypted,
  temporary,
  deleted,
  warning
}) {
  const snapshot = `The etcd snapshot ${name} (${bytesText(bytes)}, ${encrypted ? "encrypted" : "not encrypted"})`;
  if (temporary) {
    return `${snapshot} is temporary: ${location} will be deleted. To keep snapshots, choose a destination under snapshots in the settings.`;
  }
  return [
    `${snapshot} is saved at ${location}.`,
    ...deleted ? [`Deleted ${plural(deleted, "old snapshot")}.`] : [],
    ...warning ? [`Old snapshots remain. ${warning}.`] : []
  ].join(" ");
}

// src/cli/io/show-operation.ts
async function executeWithProgress(call, execute) {
  const { output, signal } = call;
  const stop = call.deferInterrupt();
  const live = createLiveProgress(output);
  stop.addEventListener(
    "abort",
    () => output.say(`Stopping after the current ${live.unit()}. Press Ctrl-C again to stop now.`)
  );
  return showResult(output, await execute(live.update, { signal, stop }).finally(live.end));
}
var redrawMs = 1e3;
function createLiveProgress(output) {
  let latest;
  const draw = () => {
    if (latest === void 0) return;
    const { columns, rows } = output.size;
    const view = { color: output.color.stderr, width: columns - 1, height: rows - 1, now: Date.now() };
    output.draw(terminalProgress(latest, view));
  };
  const timer = output.isLive ? setInterval(draw, redrawMs) : void 0;
  return {
    unit: () => latest?.stages ? "stage" : "node",
    update(progress) {
      if (!output.isLive) for (const line of progressEvents(latest, progress)) output.say(line);
      latest = progress;
      draw();
    },
    end() {
      clearInterval(timer);
      output.clearProgress();
    }
  };
}
function showResult(output, result) {
  const { progress, snapshot: kept, suggestedChange } = result;
  if (kept !== void 0 && !kept.encrypted) output.say(`warning: ${unprotected(kept)}`);
  if (output.json) {
    const extras = { ...kept && { snapshot: kept }, ...suggestedChange && { suggestedChange } };
    output.writeJson(operationJson(progress, describeOperation(result.prepared, progress.requester), extras));
  } else {
    const lines = [
      ...kept ? [describeSnapshot(kept)] : [],
      ...suggestedChange ? suggestionLines(suggestedChange) : []
    ];
    output.write(renderTerminalResult(progress, { lines }, output.terminal));
  }
  if (progress.state === "paused") return 2;
  return progress.state === "succeeded" ? 0 : 1;
}
function unprotected({ location }) {
  return `${location} is not encrypted and contains every Kubernetes Secret. To encrypt snapshots, set snapshots.recipients.`;
}
function suggestionLines({ changes, unplaced }) {
  return [
    "Commit this change so that the repository matches the cluster:",
    ...changes.flatMap(({ file, line, before, after }) => [`  ${file}:${line}`, `  -${before}`, `  +${after}`]),
    ...unplaced.map(({ path, value }) => `  ${path}: ${value}`)
  ];
}
function describeOperation(prepared, requester) {
  const { command } = prepared;
  const details = { commandText: formatCommand(command), requester, risk: riskOf(command), next: nextStep(prepared) };
  return describePreparation(prepared, details);
}
function nextStep(plan) {
  if (plan.findings.some(isBlocking)) return { kind: "refused" };
  if (plan.command.dryRun) return { kind: "dry-run" };
  return { kind: hasWork(plan) ? "starts" : "nothing-to-do" };
}

export {
  continueOperation,
  recordedCommand,
  prepareOperation,
  operate,
  hasWork,
  plannedJson,
  renderTerminalOperation,
  executeWithProgress,
  describeOperation
};
