import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  rollNodes
} from "./chunk-VOKUTDCL.mjs";
import {
  checkRemoved,
  desiredKubernetesVersion,
  gateUpgrade,
  lowestVersion,
  patchImage,
  planKubernetesRound,
  upgradeKubernetes
} from "./chunk-HGIDBNVL.mjs";
import {
  gateOperation
} from "./chunk-M4HAHPSC.mjs";
import {
  gateKubernetesApi,
  gateKubernetesVersion,
  gateTalosPath,
  minorsBetween,
  runChecks,
  supports,
  timeoutSeconds
} from "./chunk-2XSUA2P2.mjs";
import {
  orderNodes
} from "./chunk-FY62JAHZ.mjs";
import {
  apiSeconds,
  applyConfig,
  applyWith,
  bindParts,
  blockedNode,
  bootedSystem,
  checkLive,
  chooseRebootMode,
  desiredUpgrade,
  extraParts,
  factsOf,
  fail,
  gateImages,
  gateRunnerNode,
  gateTalosLimits,
  gateUnidentified,
  intentOf,
  poll,
  rebootNode,
  rollbackNode,
  toPrepared,
  unplannable,
  unread,
  upgradeNode,
  verifyConfig,
  viewOf,
  waitUntilBack
} from "./chunk-VO5I4PXE.mjs";
import {
  findKubernetesNode,
  observeCluster,
  publicTokens,
  runningComponents,
  runsTarget
} from "./chunk-VK4GBK5I.mjs";
import {
  compareConfigs,
  forecastReboot,
  parseLiveConfig,
  sha256
} from "./chunk-OGQJXIQX.mjs";
import {
  compareKubernetes
} from "./chunk-QWOI7GJM.mjs";
import "./chunk-J4Z7CYSZ.mjs";
import "./chunk-3EYLYSNH.mjs";
import "./chunk-2CK5HYML.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  imageOf,
  imagePlace,
  kubernetesRange,
  selectNodes,
  validateConfig
} from "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import {
  parseImageReference
} from "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import {
  nextWindow
} from "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-M6YPHHBI.mjs";
import {
  encodeMachineConfig,
  parseMachineConfig
} from "./chunk-B3676QJQ.mjs";
import {
  Secret,
  formatPath
} from "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  parseTalosVersion
} from "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/lifecycle/sync/node-goal.ts
function findGap(goal, live, observation) {
  const { node } = goal.desired;
  const facts = factsOf(node, viewOf(node.name, observation, void 0).reading);
  const liveConfig = parseLiveConfig(node, live).config;
  const config = keepKubernetes(goal.desired, liveConfig, observation);
  return { ...goal, facts, live, config, documents: compareConfigs(config, liveConfig) };
}
function keepKubernetes(desired, live, observation) {
  const { name } = desired.node;
  const changes = compareKubernetes(desired, live);
  if (changes.length === 0) return desired.config;
  let text = encodeMachineConfig(desired.config, { secrets: "reveal" });
  for (const { component, desired: version } of changes) {
    const image = imageIn(desired.config, component);
    if (image === void 0) throw unpinned(desired, component);
    const running = runningVersion(desired, component, observation);
    const pinned = running === version ? image : running && imageOf(component, running, image);
    const kept = imageIn(live, component) ?? pinned;
    if (kept === void 0) throw new UserError(`Cannot read the version of ${component} on ${name}`, unanswered);
    text = patchImage(text, component, kept, name);
  }
  return parseMachineConfig(text, { file: `the config of ${name}` });
}
var unanswered = { code: "unreachable", hint: "Run `health` to check Kubernetes." };
function runningVersion({ node }, component, observation) {
  const { kubernetes } = observation;
  const known = findKubernetesNode({ node, reading: viewOf(node.name, observation, void 0).reading }, kubernetes);
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  return running.find((one) => one.node === known?.name && one.name === component)?.version;
}
function unpinned({ node, config }, component) {
  return new UserError(`Cannot sync ${node.name}: ${component} would change to Talos' default version`, {
    code: "config_invalid",
    hint: `Set ${imagePlace(config, component).title} in the repository.`
  });
}
function imageIn(config, component) {
  const image = imagePlace(config, component).node;
  return image?.value instanceof Secret ? image.value.reveal() : image?.text;
}
function configChangeOf({ config, live, documents, facts }) {
  return {
    config: Buffer.from(encodeMachineConfig(config, { secrets: "reveal" })),
    live: live.config,
    unchanged: documents.length === 0,
    unsaved: documents.length === 0 && facts.stagedConfig,
    reboot: forecastReboot(documents, facts.version),
    changes: documents.reduce((sum, { changes }) => sum + changes.length, 0)
  };
}
async function timeConfig({ config, documents, facts, target }) {
  if (target === void 0 || runsTarget(facts, target) || documents.length === 0) return "with";
  if (!await isAlsoValid(config, { on: facts.version, writtenFor: target.version })) return "after";
  const isDowngrade = (minorsBetween(facts.version, target.version) ?? 0) < 0;
  return isDowngrade || documents.some(affectsInstaller) ? "before" : "with";
}
async function isAlsoValid(config, versions) {
  if (minorsBetween(versions.on, versions.writtenFor) === 0) return true;
  const errorsOn = async (talosVersion) => (await validateConfig(config, { talosVersion })).filter(({ severity, code }) => severity === "error" && code !== "kubernetes_unsupported").map(({ message }) => message);
  const known = await errorsOn(versions.writtenFor);
  return (await errorsOn(versions.on)).every((message) => known.includes(message));
}
var installerPaths = /^machine\.(registries|install($|\.(extraKernelArgs|grubUseUKICmdline|legacyBIOSSupport)))/;
function affectsInstaller({ id: { kind }, changes }) {
  if (kind !== void 0) return /^(Registry|TrustedRoots|ImageVerification)/.test(kind);
  return changes.some(({ path }) => installerPaths.test(formatPath(path)));
}

// src/lifecycle/sync/read-gaps.ts
var concurrency = 16;
async function readGaps(goals, execution) {
  const { nodes, ports, signal } = execution;
  const read = async () => {
    const observation = await observeCluster(nodes, ports.probes, { signal });
    return { observation, gaps: await pMap(goals, (goal) => readGap(goal, observation, execution), { concurrency }) };
  };
  const ignoreSilence = (error) => {
    if (!(error instanceof UserError) || error.code !== "unreachable") throw error;
  };
  return await poll(() => read().catch(ignoreSilence), execution, apiSeconds) ?? read();
}
async function readGap(goal, observation, execution) {
  const { node } = goal.desired;
  const reading = await execution.ports.liveNodes.read(node, { signal: execution.signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot sync ${node.name}: ${message}`, { code: "unreachable", hint });
  }
  requireKnownConfig(node.name, reading.live.config, execution);
  return findGap(goal, reading.live, observation);
}
function requireKnownConfig(name, config, execution) {
  if (isOriginalConfig(name, config, execution) || sentTo(name, execution).includes(sha256(config))) return;
  throw new UserError(`Cannot sync ${name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Run the command again and approve the new plan."
  });
}
function isOriginalConfig(name, config, { journal }) {
  return journal.current().digestParts[`live/${name}`] === sha256(config);
}
function recordConfigs(execution) {
  const { journal, ports } = execution;
  return {
    ...ports.nodeControl,
    apply: async (node, request, waiting) => {
      const sent = [.../* @__PURE__ */ new Set([...sentTo(node.name, execution), sha256(request.config)])];
      if (!request.dryRun) await journal.write(node.name, { state: "running", sent }, waiting);
      journal.check();
      return ports.nodeControl.apply(node, request, waiting);
    }
  };
}
function sentTo(name, { journal }) {
  return journal.nodes().find((node) => node.name === name)?.sent ?? [];
}

// src/lifecycle/sync/canary.ts
var settleSeconds = 60;
var healthySeconds = 120;
function withCanary(rounds, { desired, facts }, reboots) {
  const { name } = desired.node;
  const nodes = [name];
  const isOwn = (round) => round.kind !== "kubernetes" && round.nodes.includes(name);
  const own = rounds.filter(isOwn).map((round) => ({ ...round, nodes }));
  const rest = rounds.map((one) => isOwn(one) ? { ...one, nodes: one.nodes.filter((node) => node !== name) } : one);
  return reboots ? [...own, { kind: "watch", nodes, ran: bootedSystem(facts) }, ...rest] : [{ kind: "try", nodes }, ...rest];
}
function tryOnCanary(gap, execution) {
  const checkSeconds = Math.max(0, ...execution.cluster.checks.map(timeoutSeconds));
  const revertAfterSeconds = Math.ceil(settleSeconds + checkSeconds + 2 * healthySeconds);
  const options = { mode: "try", rebootMode: gap.rebootMode, revertAfterSeconds };
  const work = applyConfig(gap.desired.node, configChangeOf(gap), options);
  return { ...work, run: (turn) => work.run({ ...turn, gate: () => awaitHealth(turn, execution).then(turn.gate) }) };
}
function watchCanary({ desired: { node } }, execution) {
  return {
    intent: { node, disrupts: false, drains: false, leavesEtcd: false },
    unchanged: false,
    summary: "waits for the checks",
    status: async () => "started",
    run: (turn) => awaitHealth(turn, execution)
  };
}
async function awaitHealth(turn, { cluster }) {
  const { pace, ports, signal } = turn;
  await turn.step("canary", async (detail) => {
    detail("waiting for the health checks");
    await pace.sleep(settleSeconds * 1e3, signal);
    const [failed] = await runChecks(cluster.checks, ports.probes.kubernetes, { pace, signal });
    if (failed !== void 0) throw new UserError(failed.message, { code: "node_failed" });
    await waitUntilBack(turn, { seconds: healthySeconds, detail });
    detail("healthy");
  });
}
function revertRoundAfter({ state, reason }, rounds, { journal }) {
  const watch = rounds.find((round) => round.kind === "watch");
  if (watch === void 0 || state !== "failed" || reason === void 0) return void 0;
  const record = journal.nodes().find(({ name }) => watch.nodes.includes(name));
  if (!isCausedByChange(reason, record)) return void 0;
  return { ...watch, kind: "revert", cause: reason.message.split(". ")[0] ?? "" };
}
function isCausedByChange({ code }, record) {
  const isActive = hasStarted(record, "cordon") ? hasStarted(record, "reboot", "upgrade") : record?.changedEarlier === true || hasStarted(record, "apply");
  const isRefusal = code === "config_rejected" || code === "gate_refused";
  const isUnhealthy = code === "node_failed" || code === "node_timeout" || code === "node_rolled_back";
  return isActive && (isUnhealthy || isRefusal && record?.changedEarlier === true);
}
async function revertCanary({ ran }, gap, first, execution) {
  const { facts, live, desired } = gap;
  const { node } = desired;
  if (["rebooting", "upgrading"].includes(facts.stage) || facts.fallbackPending && bootedSystem(facts) === ran) {
    throw new UserError("It hasn't finished its reboot", { code: "node_busy" });
  }
  const isOriginal = (config) => config !== void 0 && isOriginalConfig(node.name, config, execution);
  const previous = [live.config, live.persistentConfig, first?.config].find(isOriginal);
  const versions = { on: ran.split(" ")[0] ?? "", writtenFor: facts.version };
  const canBoot = previous !== void 0 || await isAlsoValid(parseLiveConfig(node, live).config, versions);
  const rollsBack = canBoot && bootedSystem(facts) !== ran;
  const change = { ...configChangeOf(gap), config: previous ?? live.config };
  const reboot = rollsBack ? rollbackNode(node, facts) : rebootNode(node, gap.rebootMode);
  if (!rollsBack && change.config === live.config) {
    const options = { mode: "no-reboot", rebootMode: gap.rebootMode, revertAfterSeconds: 0 };
    return applyConfig(node, { ...change, unchanged: true, unsaved: facts.stagedConfig }, options);
  }
  return {
    ...reboot,
    run: async (turn) => {
      await applyWith(turn, change, "staged");
      await reboot.run(turn);
      await verifyConfig(turn, change.config);
    }
  };
}
async function afterRevert({ nodes: [name = ""], cause }, result, execution) {
  execution.progress.node(name, "failed");
  if (result.state === "succeeded") return canaryFailed(`${cause}. ${await describeCanary(name, execution)}`);
  const why = result.reason?.message ?? "The runner is on it";
  const message = `${headline}. ${cause}. ${name} hasn't gone back yet. ${why}`;
  return { ...result, reason: { code: "canary_not_reverted", message, hint: "Fix that, then run `continue`." } };
}
var headline = "The canary failed, so no other node was changed";
function canaryFailed(details) {
  const hint = "Fix or revert the commit, then run `sync` again.";
  return { state: "failed", reason: { code: "canary_failed", message: `${headline}. ${details}`, hint } };
}
async function describeCanary(name, execution) {
  const node = execution.nodes.find((one) => one.name === name);
  const reading = node && await execution.ports.liveNodes.read(node, { signal: execution.signal });
  if (reading?.kind !== "read") return `${name} doesn't answer`;
  const { version, config } = reading.live;
  return isOriginalConfig(name, config, execution) ? `${name} went back to ${version} and its previous config` : `${name} runs ${version}, but still has the new config: the previous one was lost in the interruption`;
}

// src/lifecycle/sync/choose-work.ts
async function chooseWork(round, gap) {
  const { desired, target, facts, rebootMode } = gap;
  const change = configChangeOf(gap);
  const noChange = { ...change, config: change.live, unchanged: true, unsaved: facts.stagedConfig };
  if (round.kind === "talos" && target !== void 0)
    return upgradeWith(gap, atVersion(target, round.version), noChange);
  if (round.kind === "nodes" && target !== void 0 && !runsTarget(facts, target)) {
    return upgradeWith(gap, target, await timeConfig(gap) === "after" ? noChange : change);
  }
  return applyConfig(desired.node, change, { mode: "auto", rebootMode, revertAfterSeconds: 0 });
}
function atVersion(target, version) {
  return { ...target, version, image: `${parseImageReference(target.image)?.repository}:${version}` };
}
function upgradeWith({ desired, facts, rebootMode }, target, change) {
  const { node } = desired;
  const stages = !change.unchanged || change.unsaved;
  const beforeReboot = (turn) => applyWith(turn, change, "staged");
  const upgrade = upgradeNode(node, target, { stage: false, mode: rebootMode, facts, ...stages && { beforeReboot } });
  const changes = change.changes === 1 ? "1 change" : `${change.changes} changes`;
  const prefix = change.unchanged ? "replaces the config on disk, " : `${changes} and `;
  return {
    ...upgrade,
    summary: `${stages ? prefix : ""}Talos ${upgrade.summary}`,
    run: async (turn) => {
      await checkLive(node, change, turn.ports, turn);
      if (stages) await checkAccepted(turn, change);
      await upgrade.run(turn);
      if (stages) await verifyConfig(turn, change.config);
    }
  };
}
async function checkAccepted(turn, { config }) {
  const { node, reading, ports, signal } = turn;
  if (factsOf(node, reading).stagedConfig) return;
  await turn.holdLock();
  await turn.step("check", () => ports.nodeControl.apply(node, { config, mode: "staged", dryRun: true }, { signal }));
}

// src/lifecycle/sync/plan-rounds.ts
var talosPatches = { 9: 6, 10: 9, 11: 6, 12: 11, 13: 9 };
var kubernetesPatches = { 28: 15, 29: 14, 30: 14, 31: 14, 32: 13, 33: 6, 34: 3, 35: 4, 36: 4 };
var minorOf = (version) => parseTalosVersion(version)?.minor ?? Number.NaN;
var nameOf = ({ desired }) => desired.node.name;
async function planRounds(gaps, kubernetes) {
  const talos = await talosRounds(gaps);
  const steps = kubernetesSteps(kubernetes);
  const rounds = [];
  let [now, running] = [gaps, kubernetes.running];
  for (; ; ) {
    const [[round], [version]] = [talos, steps];
    const next = now.map((gap) => round ? withVersionAfter(round, gap) : gap);
    const upgraded = next.filter((gap, index) => gap.facts.version !== now[index]?.facts.version);
    const conflict = findConflict(upgraded, running);
    const obstacle = version === void 0 ? conflict : findConflict(now, [version]);
    if (round !== void 0 && conflict === void 0) {
      rounds.push(...talos.splice(0, 1));
      now = next;
    } else if (version !== void 0 && obstacle === void 0) {
      rounds.push({ kind: "kubernetes", version, nodes: gaps.map(nameOf) });
      running = steps.splice(0, 1);
    } else {
      return { rounds: [...rounds, ...talos], findings: obstacle ? [obstacle] : [] };
    }
  }
}
async function talosRounds(gaps) {
  const skipped = ({ facts, target }) => minorsInBetween(facts.version, target?.version ?? facts.version);
  const steps = [...new Set(gaps.flatMap(skipped))].sort((a, b) => a - b).map((minor) => {
    const nodes = gaps.filter((gap) => skipped(gap).includes(minor)).map(nameOf);
    return { kind: "talos", version: `v1.${minor}.${talosPatches[minor] ?? 0}`, nodes };
  });
  const timings = await Promise.all(
    gaps.map((gap) => timeConfig(steps.reduce((now, step) => withVersionAfter(step, now), gap)))
  );
  const configRound = (timing) => {
    const nodes = gaps.filter((_, index) => timings[index] === timing).map(nameOf);
    return nodes.length === 0 ? [] : [{ kind: "config", nodes }];
  };
  return [...steps, ...configRound("before"), { kind: "nodes", nodes: gaps.map(nameOf) }, ...configRound("after")];
}
function kubernetesSteps({ running, target }) {
  if (target === void 0) return [];
  const stepTo = (minor) => running.findLast((version) => minorOf(version) === minor) ?? `v1.${minor}.${kubernetesPatches[minor] ?? 0}`;
  return [...minorsInBetween(running[0] ?? target, target).map(stepTo), target];
}
var maxSteps = 12;
function minorsInBetween(from, to) {
  const length = minorOf(to) - minorOf(from) - 1;
  return length > maxSteps ? [] : Array.from({ length }, (_, index) => minorOf(from) + 1 + index);
}
function withVersionAfter(round, gap) {
  const { target, facts } = gap;
  if (target === void 0 || !round.nodes.includes(nameOf(gap))) return gap;
  if (round.kind !== "talos" && round.kind !== "nodes") return gap;
  return { ...gap, facts: { ...facts, version: round.kind === "talos" ? round.version : target.version } };
}
function findConflict(gaps, versions) {
  for (const { facts, desired } of gaps) {
    const version = versions.find((one) => !supports(facts.version, one));
    const range = kubernetesRange(facts.version);
    if (version === void 0 || range === void 0) continue;
    const nearest = minorOf(version) > range.newest ? range.newest : range.oldest;
    const talos = minorOf(facts.version) + minorOf(version) - nearest;
    return {
      code: "kubernetes_version",
      severity: "error",
      message: `Talos ${facts.version} does not run Kubernetes ${version}`,
      evidence: [`${desired.node.name}: Talos ${facts.version} supports 1.${range.oldest} to 1.${range.newest}`],
      hint: `Set Kubernetes 1.${nearest} or Talos 1.${talos} in the repository, then sync all nodes.`
    };
  }
  return void 0;
}
async function forecastWorks(rounds, start) {
  const forecasts = [];
  let gap = start;
  for (const round of rounds.filter(({ nodes }) => nodes.includes(nameOf(start)))) {
    forecasts.push({ round, gap, ...round.kind !== "kubernetes" && { work: await chooseWork(round, gap) } });
    if (round.kind === "kubernetes") continue;
    const isApplied = round.kind === "config" || round.kind === "nodes" && await timeConfig(gap) !== "after";
    const facts = { ...withVersionAfter(round, gap).facts, stagedConfig: false };
    gap = { ...gap, facts, ...isApplied && { documents: [] } };
  }
  return forecasts;
}

// src/lifecycle/sync/run-rounds.ts
async function runRounds(plan, operation) {
  const { journal } = operation;
  const ports = { ...operation.ports, nodeControl: recordConfigs(operation) };
  const execution = { ...operation, ports, progress: acrossRounds(operation) };
  for (const { name } of journal.nodes()) execution.progress.node(name, "waiting");
  const result = await runAll(plan, execution);
  const waiting = operation.progress.current().nodes.filter(({ state }) => state === "waiting" || state === "running");
  for (const { name } of waiting) execution.progress.node(name, "not-started");
  if (execution.snapshot) operation.snapshot = execution.snapshot;
  return result;
}
async function runAll(plan, execution) {
  const { journal } = execution;
  for (; ; ) {
    const { rounds = [] } = journal.current();
    const [round, ...later] = rounds;
    if (round === void 0) return { state: "succeeded" };
    const result = await runRound(round, plan, execution).catch((error) => fail(error, execution));
    if (round.kind === "revert") return afterRevert(round, result, execution);
    if (round.kind === "try" && result.reason?.code === "node_failed") return canaryFailed(result.reason.message);
    const revert = revertRoundAfter(result, rounds, execution);
    if (revert === void 0 && result.state !== "succeeded") return result;
    journal.startRound(revert ? [revert] : later);
  }
}
async function runRound(round, sync, execution) {
  if (round.kind === "kubernetes") {
    const { plan, intent, observation } = await sync.planKubernetes(round.version, execution);
    for (const node of plan.nodes) requireKnownConfig(node.intent.node.name, node.config, execution);
    execution.intent = intent;
    return upgradeKubernetes(plan, observation, execution);
  }
  if (round.kind === "revert") await execution.journal.open(execution);
  const works = await planWorks(round, sync, execution);
  execution.intent = { kind: "sync", consents: execution.intent.consents, nodes: works.map(({ intent }) => intent) };
  if (round.kind !== "revert" && round.kind !== "watch") return rollNodes(works, execution);
  const cluster = { ...execution.cluster, checks: [] };
  const journal = { ...execution.journal, abortedBy: () => void 0 };
  return rollNodes(works, { ...execution, cluster, journal, stop: execution.signal, reasonToPause: void 0 });
}
async function planWorks(round, sync, execution) {
  const goals = sync.goals.filter(({ desired }) => round.nodes.includes(desired.node.name));
  if (goals.length < round.nodes.length) throw new Error("a node of the round has no desired config");
  const { observation, gaps } = await readGaps(goals, execution);
  const workFor = (gap) => {
    if (round.kind === "try") return tryOnCanary(gap, execution);
    if (round.kind === "watch") return watchCanary(gap, execution);
    return round.kind === "revert" ? revertCanary(round, gap, sync.canary, execution) : chooseWork(round, gap);
  };
  const works = await Promise.all(gaps.map(workFor));
  const order = sync.order(
    works.map(({ intent }) => intent.node),
    observation
  );
  return works.sort((a, b) => order.indexOf(a.intent.node) - order.indexOf(b.intent.node));
}
function acrossRounds({ progress, journal }) {
  const overall = (name, state) => {
    if (state === "running" || state === "failed" || state === "handed-over") return state;
    const { rounds = [], nodes } = journal.current();
    const record = nodes.find((node) => node.name === name);
    const isChanged = state === "done" || record?.changedEarlier || record?.sent !== void 0;
    const isRoundOver = state === "done" || state === "unchanged";
    const hasMore = rounds.slice(isRoundOver ? 1 : 0).some((round) => round.nodes.includes(name));
    if (!hasMore && rounds[0]?.kind !== "revert") return isChanged ? "done" : "unchanged";
    if (isChanged) return "partly-done";
    return isRoundOver ? "waiting" : state;
  };
  return { ...progress, node: (name, state, reason) => progress.node(name, overall(name, state), reason) };
}

// src/operate/gate-sync.ts
function gateTalosRounds(forecasts) {
  return forecasts.flatMap(
    ({ gap: { desired, facts }, work }) => gateTalosPath(desired.node.name, facts.version, work?.intent.target?.version ?? facts.version)
  );
}
async function gateKubernetesRounds(forecasts, observation, { access, consents, signal }) {
  const steps = forecasts.flatMap(
    ({ round, gap }) => round.kind === "kubernetes" ? [{ to: round.version, gap }] : []
  );
  const [first] = steps;
  const { kubernetes } = observation;
  if (first === void 0) return [];
  if (kubernetes.kind !== "read") return gateKubernetesApi(observation, "error");
  let from = lowestVersion(kubernetes.facts) ?? kubernetes.facts.version;
  const nodes = observation.nodes.filter(({ node }) => node.role === "controlplane").map(({ node }) => ({ node, disrupts: true, drains: false, leavesEtcd: false }));
  const findings = [
    // Without nodes, it checks only the path. Their Talos versions change until then.
    ...gateKubernetesVersion({ ...observation, nodes: [] }, first.to),
    ...gateUpgrade(observation, { from, to: first.to, nodes: [] }),
    ...gateOperation(observation, { kind: "upgrade-k8s", nodes, consents })
  ];
  for (const [to, group] of Map.groupBy(steps, (step) => step.to)) {
    const known = group.map(async ({ gap: { desired, documents } }) => ({
      node: desired.node.name,
      facts: await access.nodes.components(desired.node, { signal }),
      ...documents.length === 0 && { nextConfig: encodeMachineConfig(desired.config, { secrets: "redact" }) }
    }));
    findings.push(...await checkRemoved(from, to, await Promise.all(known), access.kubernetes, { signal }));
    from = to;
  }
  return findings;
}
function gateCanary(name, own, runnerNode) {
  const refuse = (why, hint) => [
    { code: "canary_unusable", severity: "error", message: `${name} can't be the canary: ${why}`, evidence: [], hint }
  ];
  const untilLast = own.slice(0, own.findLastIndex(({ work }) => work) + 1);
  if (own.length === 0) return refuse("it isn't one of the planned nodes", "Add it to the nodes of the command.");
  if (name === runnerNode) return refuse("the runner is on it", "Choose another node.");
  if (own[0]?.gap.facts.stagedConfig) return refuse("it has a staged config or a running try", "Choose another node.");
  if (own.every(({ work }) => work?.unchanged ?? true)) {
    return refuse("its Talos version and config don't change", "Choose a node that changes, or remove --canary.");
  }
  if (untilLast.some(({ round }) => round.kind === "talos")) {
    return refuse("Talos can undo only one upgrade", "Sync one minor version at a time, or remove --canary.");
  }
  if (!untilLast.some(({ round }) => round.kind === "kubernetes")) return [];
  return refuse("Kubernetes has to be upgraded first, which can't be undone", "Run `upgrade-k8s` first.");
}
function gateWindow({ windows }, now) {
  const next = nextWindow(windows, now);
  if (next === void 0) return void 0;
  const message = `Reboots and Kubernetes upgrades wait for the next maintenance window: ${next.text}`;
  return {
    code: "outside_window",
    message,
    hint: "Wait for the sync workflow, or run `continue` in that window. To start earlier, repeat the command with `--now`."
  };
}

// src/operate/prepare-sync.ts
async function prepareSync(request, inputs, { access, pace }, { signal }) {
  const { command, cluster } = request;
  const { bound, observation, place, nodes } = inputs;
  const canary = command.canary && selectNodes(cluster.name, nodes, [command.canary])[0]?.name;
  const ordered = inputs.ordered.toSorted((a, b) => Number(b.name === canary) - Number(a.name === canary));
  const { goals, gaps, blocked } = findGaps(request, ordered, inputs);
  const kubernetes = findKubernetesGap(gaps, inputs);
  const route = await planRounds(gaps, kubernetes);
  const forecasts = (await Promise.all(gaps.map((gap) => forecastWorks(route.rounds, gap)))).flat();
  const forecastsOf = (name) => forecasts.filter(({ gap }) => gap.desired.node.name === name);
  const planned = gaps.map(
    ({ desired: { node } }) => combine(node, forecastsOf(node.name), kubernetes.running[0], canary)
  );
  const works = [...planned, ...blocked];
  const intent = intentOf(cluster.acceptDowntime ? { ...command, acceptDowntime: true } : command, works);
  const steps = forecasts.flatMap(({ work }) => work?.unchanged === false ? [work.intent] : []);
  const targets = steps.flatMap(({ target }) => target ?? []);
  for (const token of publicTokens(observation, targets)) bound.redactor.allow(token);
  const isDisruptive = kubernetes.target !== void 0 || steps.some(({ disrupts }) => disrupts);
  const closed = isDisruptive && !command.now && pace && gateWindow(cluster, pace.now());
  const findings = [
    ...gateUnidentified(inputs.identified),
    ...blocked.flatMap((work) => work.blocked ? [unplannable(work.intent.node.name, work.blocked)] : []),
    ...kubernetes.findings,
    ...route.findings,
    ...gateTalosRounds(forecasts),
    ...gateTalosLimits(request, steps, observation),
    ...gateOperation(observation, intent),
    ...await gateKubernetesRounds(forecasts, observation, { access, consents: intent.consents, signal }),
    ...canary ? gateCanary(canary, forecastsOf(canary), place.name) : [],
    ...gateRunnerNode(intent, place),
    ...isDisruptive || canary ? inputs.checks : [],
    ...await gateImages({ ...intent, nodes: steps }, access.registry, { signal }),
    ...closed ? [{ ...closed, severity: "warning", evidence: [] }] : []
  ];
  const saving = gaps.filter(({ facts, documents }) => facts.stagedConfig && documents.length === 0);
  const parts = extraParts(
    request,
    intent,
    saving.map(({ desired }) => desired)
  );
  const canaryGap = gaps.find(({ desired }) => desired.node.name === canary);
  const sync = {
    goals,
    canary: canaryGap?.live,
    order: (some, observed) => orderNodes(some, observed, place),
    planKubernetes: (version, execution) => planKubernetesRound({ version, desiredImage: imagesOf(goals) }, { access, place }, execution)
  };
  return {
    prepared: {
      ...toPrepared(command, bindParts(bound, parts), { observation, works, findings }),
      works: forecasts.flatMap(kindOf)
    },
    intent,
    nodes,
    own: place.name,
    rounds: canaryGap ? withCanary(route.rounds, canaryGap, planned[0]?.intent.disrupts === true) : route.rounds,
    ...!command.now && { closedWindow: (now) => gateWindow(cluster, now) },
    changeNodes: (execution) => runRounds(sync, execution)
  };
}
function findGaps({ command, cluster }, nodes, { bound, observation }) {
  const goals = [];
  const gaps = [];
  const blocked = [];
  for (const node of nodes) {
    const diff = bound.diffs.get(node.name);
    const { desired, live } = bound.evidence.get(node.name) ?? {};
    try {
      if (desired === void 0) throw diff?.kind === "invalid" ? diff.error : unread(node);
      const goal = { desired, target: desiredUpgrade(desired), rebootMode: chooseRebootMode(command, node, cluster) };
      goals.push(goal);
      if (live === void 0) throw unread(node);
      gaps.push(findGap(goal, live, observation));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      blocked.push(blockedNode(node, error));
    }
  }
  return { goals, gaps, blocked };
}
function findKubernetesGap(gaps, { bound, observation: { kubernetes }, nodes, ordered }) {
  const names = new Set(gaps.map(({ facts, desired }) => facts.kubernetesName ?? desired.node.name));
  const components = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  const versions = new Set(components.filter(({ node }) => names.has(node)).map(({ version }) => version));
  const running = [...versions].sort((a, b) => Number(atLeast(a, b)) - Number(atLeast(b, a)));
  const changes = [...bound.diffs.values()].flatMap((diff) => diff.kind === "changed" ? diff.kubernetes ?? [] : []);
  const differs = changes.some(({ live, desired = "" }) => live !== void 0 || !versions.has(desired));
  const unchanged = (...findings) => ({ running, target: void 0, findings });
  if (ordered.length < nodes.length && differs) return unchanged(kubernetesLeft);
  if (gaps.length < nodes.length) return unchanged();
  try {
    const target = desiredKubernetesVersion(gaps.map(({ desired }) => desired));
    return differs || running.some((version) => version !== target) ? { running, target, findings: [] } : unchanged();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, hint = "" } = error;
    return differs ? unchanged({ code: "kubernetes_version", severity: "error", message, hint, evidence: [] }) : unchanged();
  }
}
var kubernetesLeft = {
  code: "kubernetes_change",
  severity: "warning",
  message: "The repository has another Kubernetes version, but these nodes keep theirs",
  evidence: [],
  hint: "Run `sync` without nodes to upgrade Kubernetes."
};
function combine(node, forecasts, kubernetes = "?", canary) {
  const works = forecasts.flatMap(({ work }) => work?.unchanged === false ? [work] : []);
  let from = kubernetes;
  const lines = forecasts.flatMap(({ round, work }) => {
    if (round.kind !== "kubernetes") return work?.unchanged === false ? [work.summary] : [];
    const line = `Kubernetes ${from} \u2192 ${round.version}`;
    from = round.version;
    return [line];
  });
  const disrupts = works.some(({ intent }) => intent.disrupts);
  const { version, ...target } = works.findLast(({ intent }) => intent.target)?.intent.target ?? {};
  return {
    intent: { node, disrupts, drains: disrupts, leavesEtcd: false, ...version !== void 0 && { target } },
    unchanged: lines.length === 0,
    summary: `${node.name === canary ? "canary: " : ""}${lines.join("; then ") || "matches the repository"}`
  };
}
function kindOf({ round, work }) {
  if (round.kind === "kubernetes") return ["kubernetes"];
  if (work?.unchanged !== false) return [];
  if (!work.intent.disrupts) return ["config"];
  return [work.intent.target?.image ? "upgrade" : "reboot"];
}
function imagesOf(goals) {
  const configs = new Map(goals.map(({ desired }) => [desired.node.name, desired.config]));
  return ({ name }, component) => imageIn(configs.get(name) ?? { documents: [] }, component);
}
export {
  prepareSync
};
