import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  errorsFirst,
  etcdMembers,
  etcdOf,
  etcdService,
  etcdSources,
  factsIn,
  findKubernetesNode,
  hasLeader,
  hasPeerAddress,
  hasRebooted,
  observeCluster,
  quorumOf,
  runsTarget
} from "./chunk-VK4GBK5I.mjs";
import {
  digestPlan,
  extendDigest,
  planChanges
} from "./chunk-OGQJXIQX.mjs";
import {
  extensionName
} from "./chunk-J4Z7CYSZ.mjs";
import {
  createRedactor
} from "./chunk-3EYLYSNH.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  parseSchematic,
  schematicId
} from "./chunk-MQ73Z77M.mjs";
import {
  installerImage,
  isSchematicId,
  parseImageReference
} from "./chunk-47DJ4YZ4.mjs";
import {
  isRecovery
} from "./chunk-HV6TDKEL.mjs";
import {
  encodeMachineConfig
} from "./chunk-B3676QJQ.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  formatTalosVersion,
  parseTalosVersion
} from "./chunk-JGTHMLV6.mjs";

// src/lifecycle/poll.ts
var shortestMs = 100;
var longestMs = 5e3;
async function poll(attempt, { pace, signal }, seconds) {
  const start = pace.now();
  for (; ; ) {
    const answer = await attempt();
    if (answer !== void 0) return answer;
    const passed = pace.now() - start;
    const left = seconds * 1e3 - passed;
    if (left <= 0) return void 0;
    await pace.sleep(Math.min(left, longestMs, Math.max(shortestMs, passed / 20)), signal);
  }
}
async function waitWhile(findProblem, timing, seconds, report2) {
  let problem;
  const attempt = async () => {
    problem = await findProblem();
    return problem === void 0 ? true : void report2?.(problem);
  };
  await poll(attempt, timing, seconds);
  return problem;
}
var apiSeconds = 60;
function retryKubernetes(call, timing) {
  return retry(call, timing, apiSeconds, ({ code }) => code === "kubernetes_unreachable");
}
async function retry(call, timing, seconds, isTemporary = () => true) {
  let last;
  const attempt = async () => {
    try {
      return { value: await call() };
    } catch (error) {
      if (!(error instanceof UserError) || !isTemporary(error)) throw error;
      last = error;
      return void 0;
    }
  };
  const answer = await poll(attempt, timing, seconds);
  if (answer === void 0) throw last;
  return answer.value;
}
async function withTimeout(what, { pace, signal }, seconds, run) {
  const overdue = new AbortController();
  const finished = new AbortController();
  const timer = pace.sleep(seconds * 1e3, finished.signal).then(() => {
    const error = new UserError(`${what} took longer than ${seconds} seconds`, { code: "node_timeout" });
    overdue.abort(error);
    throw error;
  });
  const running = run(AbortSignal.any([signal, overdue.signal]));
  try {
    return await Promise.race([running, timer]);
  } finally {
    finished.abort();
  }
}

// src/health/gates/gate-identity.ts
function gateIdentity({ nodes, kubernetes }, observed, { kind }) {
  const { node, reading } = observed;
  if (reading.kind !== "read") return [];
  const others = nodes.filter((one) => one.node.name !== node.name);
  const { facts } = reading;
  const found = matchesName(facts.hostname, node.name) ? void 0 : others.find((other) => matchesName(facts.hostname, other.node.name));
  const twin = others.find(({ reading: other }) => other.kind === "read" && isSame(other.facts, facts));
  const holder = nodes.find(
    ({ reading: one }) => one.kind === "read" && one.facts.virtualAddresses.includes(node.address)
  );
  const what = (found && `is ${found.node.name}`) ?? (twin && `is the same machine as at ${twin.node.address}, the address of ${twin.node.name}`) ?? (holder && "is the current holder of the cluster's virtual IP") ?? (kind === "reset" ? describeMismatch(node, facts, findKubernetesNode(observed, kubernetes)) : void 0);
  if (what === void 0) return [];
  const message = `${node.name}: the machine at ${node.address} ${what}`;
  const evidence = [`${node.address} has the hostname ${facts.hostname}`];
  const hint = "Correct the node's address in the settings or in its config.";
  return [{ code: "node_identity", severity: "error", message, evidence, hint, node: node.name }];
}
function describeMismatch(node, facts, known) {
  const names = [facts.hostname, facts.kubernetesName, known?.name];
  if (!names.map(firstLabel).includes(firstLabel(node.name))) return `is named ${facts.hostname}`;
  const address = known?.internalAddress ?? node.address;
  const isIpAddress = /^[\d.]+$|:/.test(node.address);
  return isIpAddress && address !== node.address ? `has the address ${address} in Kubernetes` : void 0;
}
var firstLabel = (name) => name?.split(".")[0]?.toLowerCase();
function matchesName(hostname, name) {
  const [called, named] = [hostname.toLowerCase(), name.toLowerCase()];
  return called === named || called.startsWith(`${named}.`) || named.startsWith(`${called}.`);
}
function isSame(a, b) {
  if (a.etcd !== void 0 && b.etcd !== void 0) return a.etcd.memberId === b.etcd.memberId;
  return a.hostname === b.hostname && !hasRebooted(a.bootTime, b.bootTime);
}
function gateNodeRole({ node, reading }) {
  if (reading.kind !== "read" || reading.facts.role === node.role) return [];
  const { role } = reading.facts;
  const message = `${node.name} has the role ${node.role} in the repository, but the live node reports ${role ?? "no role"}`;
  const hint = role === void 0 ? "Wait until the node has booted." : "Correct the node's role or address in the repository. To change its role, reset the node first.";
  return [{ code: "node_role", severity: "error", message, evidence: [], hint, node: node.name }];
}

// src/health/gates/gate-images.ts
async function gateImages(intent, registry, { signal }) {
  const images = new Set(intent.nodes.flatMap(({ target }) => target?.image ?? []));
  const findings = await Promise.all([...images].map((image) => gateImageExists(image, registry, signal)));
  return findings.flat();
}
async function gateImageExists(image, registry, signal) {
  const found = await registry.hasImage(image, { signal });
  if (found === true) return [];
  if (found === void 0) {
    const message2 = `Cannot verify the image ${image}: its registry doesn't answer`;
    return [{ code: "image_unverified", severity: "warning", message: message2, evidence: [image] }];
  }
  const message = `The image ${image} does not exist, or its registry cannot build it`;
  const hint = "Check the version and schematic. Not every extension exists for every Talos version.";
  return [{ code: "image_missing", severity: "error", message, evidence: [image], hint }];
}
function gateImageChange(facts, { node, target }, { allowExtensionChange }) {
  if (target === void 0) return [];
  const { image } = target;
  return [
    ...image === void 0 ? [] : gateSecureBoot(node.name, facts, image),
    ...gateExtensions(node.name, facts, target, allowExtensionChange)
  ];
}
function gateSecureBoot(name, { secureBoot }, image) {
  const isSecure = parseImageReference(image)?.installer?.secureBoot ?? image.includes("-secureboot");
  if (isSecure === secureBoot) return [];
  const message = secureBoot ? `${name} booted with secure boot, but ${image} isn't a secure-boot installer` : `${name} booted without secure boot, but ${image} is a secure-boot installer`;
  const evidence = [`${name}: secure boot ${secureBoot ? "on" : "off"}`, image];
  const hint = `Use the installer ${secureBoot ? "whose name ends in" : "without"} -secureboot.`;
  return [{ code: "secure_boot_installer", severity: "error", message, evidence, hint, node: name }];
}
function gateExtensions(name, facts, target, allowed) {
  const changes = target.image !== void 0 || target.schematicId !== void 0;
  if (!changes || facts.extensions.length === 0) return [];
  if (target.schematicId !== void 0 && target.schematicId === facts.schematicId) return [];
  const severity = allowed ? "warning" : "error";
  const hint = allowed ? void 0 : "Add them to the schematic. To drop them, use --allow-extension-change.";
  const base = { code: "schematic_drops_extensions", node: name, ...hint !== void 0 && { hint } };
  const runs = `${name} runs ${facts.extensions.map((extension) => extension.name).join(", ")}`;
  if (target.schematic === void 0) {
    const what = target.schematicId === void 0 ? target.image ?? "" : `schematic ${target.schematicId}`;
    const message2 = `Cannot verify that ${what} keeps the extensions of ${name}`;
    return [{ ...base, severity, message: message2, evidence: [runs] }];
  }
  const desired = officialExtensions(target.schematic);
  const lost = lostExtensions(facts, desired);
  if (lost.length === 0) return [];
  const message = `The new image of ${name} lacks extensions that it runs: ${lost.join(", ")}`;
  return [{ ...base, severity, message, evidence: [runs, `the new schematic has ${desired?.join(", ") || "none"}`] }];
}
function lostExtensions(facts, desired) {
  if (desired === void 0) return facts.extensions.map(({ name }) => name);
  const booted = facts.schematic === void 0 ? void 0 : officialExtensions(facts.schematic);
  const kept = new Set(desired.map(extensionName));
  if (booted !== void 0) return booted.filter((name) => !kept.has(extensionName(name)));
  const names = new Set([...kept].map((name) => name.slice(name.lastIndexOf("/") + 1)));
  return facts.extensions.map(({ name }) => name).filter((name) => !names.has(name));
}
function officialExtensions(schematic) {
  try {
    return parseSchematic(schematic, { file: "schematic" }).schematic.officialExtensions;
  } catch (error) {
    if (error instanceof UserError) return void 0;
    throw error;
  }
}

// src/operate/bind-plan.ts
function usesDesiredConfig(command) {
  if (command.name === "apply" || command.name === "sync") return true;
  return command.name === "upgrade" && command.version === void 0 && command.image === void 0;
}
async function planFromRepository({ cluster, files, earlier, command, commandText, diff }, selectors, { access, runner: _, ...ports }, signal) {
  const { liveNodes, stores } = access;
  const openAccess = async () => ({ liveNodes, stores, close: () => void 0 });
  const request = { cluster, files, ...earlier && { earlier }, selectors, command: commandText };
  const { plan, safe, evidence, redactor } = diff ?? await planChanges(request, { ...ports, openAccess }, { signal });
  return {
    safe: { ...safe, nodes: safe.nodes.map((node) => limitTo(command, node, redactor)) },
    digest: plan.digest,
    redactor,
    diffs: new Map(plan.nodes.map((diff2) => [diff2.node.name, diff2])),
    evidence: new Map(evidence.map((one) => [one.name, one]))
  };
}
function bindParts(bound, parts) {
  const digest = extendDigest(bound.digest.parts, Object.fromEntries(parts));
  for (const hash of [digest.value, ...Object.values(digest.parts)]) bound.redactor.allow(hash);
  return { ...bound, digest, safe: { ...bound.safe, digest: digest.value, digestParts: digest.parts } };
}
function bind({ cluster, files, commandText: command }, chosen, { redactionKey }) {
  const redactor = createRedactor({ key: redactionKey });
  const { revision } = files;
  const places = Object.fromEntries(chosen.map(({ name, role, address }) => [`place/${name}`, `${role} ${address}`]));
  const digest = digestPlan({ revision, command, nodes: chosen.map(({ name }) => ({ name })), more: places });
  const plan = { cluster: cluster.name, revision, command, mode: "live", nodes: [], digest, notes: [] };
  return { safe: redactor.plan(plan), digest, redactor, diffs: /* @__PURE__ */ new Map(), evidence: /* @__PURE__ */ new Map() };
}
var plannedBySync = ["kubernetes_change", "version_downgrade", "version_path_refused", "version_skips_minor"];
function limitTo({ name }, node, { text }) {
  if (node.kind !== "changed" && node.kind !== "unchanged") return node;
  const withNote = (code, message2) => {
    const hint = text("Run `sync` to change both Talos and the config.");
    return [...node.notes, { code, severity: "info", message: text(message2), hint }];
  };
  if (name === "sync") return { ...node, notes: node.notes.filter(({ code }) => !plannedBySync.includes(code)) };
  if (name === "apply" && node.image && node.image.upgrade !== "none") {
    const message2 = "apply doesn't upgrade Talos, so the version or schematic will still differ from the repository";
    return { ...node, image: { ...node.image, upgrade: "none" }, notes: withNote("image_not_installed", message2) };
  }
  if (name !== "upgrade" || node.kind !== "changed") return node;
  const { documents: _, reboot: __, ...rest } = node;
  const message = "upgrade doesn't apply the config, so it will still differ from the repository";
  return { ...rest, kind: "unchanged", notes: withNote("config_not_applied", message) };
}

// src/lifecycle/node-work.ts
function viewOf(name, observation, started) {
  const found = observation.nodes.find(({ node }) => node.name === name);
  if (found === void 0) throw new Error(`${name} was not observed`);
  return { observation, reading: found.reading, started };
}
function factsOf(node, reading) {
  if (reading.kind === "read") return reading.facts;
  if (reading.kind === "maintenance") {
    throw new UserError(`Cannot change ${node.name}: it is in maintenance mode`, { code: "operation_refused" });
  }
  const { kind, message, hint } = reading.problem;
  const code = kind === "credential" ? "credential_invalid" : "unreachable";
  throw new UserError(`Cannot change ${node.name}: ${message}`, { code, hint });
}
function rebootedSince({ reading, started }) {
  return reading.kind === "read" && started?.bootTime !== void 0 && hasRebooted(started.bootTime, reading.facts.bootTime);
}
function bootedSystem({ version, schematicId: schematicId2 }) {
  return schematicId2 === void 0 ? version : `${version} ${schematicId2}`;
}

// src/lifecycle/drain-pods.ts
var maxNamed = 3;
function describeDrain(leaving) {
  const count = leaving.length === 1 ? "1 pod left" : `${leaving.length} pods left`;
  const held = leaving.filter(isBlocked);
  const named = held.slice(0, maxNamed).map(describeLeaving);
  const others = held.length > maxNamed ? [`${held.length - maxNamed} more are blocked`] : [];
  return [count, ...named, ...others].join("; ");
}
function describeLeaving(leaving) {
  const { pod, budget } = leaving;
  const name = `${pod.namespace}/${pod.name}`;
  if (!isBlocked(leaving)) return `${name} is still ${pod.deleting ? "terminating" : "running"}`;
  if (budget === void 0 || budget === pod.name) return `${name} is blocked by its disruption budget`;
  return `${name} is blocked by the disruption budget ${budget}`;
}
var isBlocked = ({ pod, state }) => state === "blocked" && !pod.deleting;
function whyLeft(pod, ownPod) {
  if (ownPod !== void 0 && pod.namespace === ownPod.namespace && pod.name === ownPod.name) return "own";
  if (pod.mirror) return "mirror";
  if (pod.phase === "Succeeded" || pod.phase === "Failed") return "finished";
  return pod.owner === "DaemonSet" ? "daemon-set" : void 0;
}

// src/lifecycle/drain-node.ts
var concurrency = 8;
var maxScans = 3;
var listing = { firstMs: 25, factor: 1.6, maxMs: 2e3 };
var backOff = { firstMs: 1e3, factor: 2, maxMs: 15e3 };
var maxRetrySeconds = 60;
var grantedMs = 1e4;
async function drainNode(nodeName, ports, { signal }) {
  const ended = new AbortController();
  const deadline = ports.pace.now() + ports.seconds * 1e3;
  const drain = { ...ports, nodeName, deadline, signal: AbortSignal.any([signal, ended.signal]) };
  try {
    return await evictAll({ ...drain, leaving: /* @__PURE__ */ new Map(), evicted: [], scans: 0, detail: "" });
  } finally {
    ended.abort();
  }
}
async function evictAll(drain) {
  const { leaving, evicted, pace, control, signal } = drain;
  const evict = async (entry) => {
    const answer = await retry2(() => drain.holdLock().then(() => control.evict(entry.pod, { signal })), drain);
    leaving.set(entry.pod.uid, afterEviction(entry, answer, pace.now()));
  };
  for (let round = 0; ; round++) {
    const pods = await retry2(() => control.podsOn(drain.nodeName, { signal }), drain);
    updateLeaving(pods, drain);
    const left = addNewPods(pods, drain);
    if (leaving.size === 0) return { evicted, left };
    const due = [...leaving.values()].filter(({ pod, nextAt }) => !pod.deleting && nextAt <= pace.now());
    if (due.length > 0) round = 0;
    await pMap(due, evict, { concurrency });
    report(describeDrain([...leaving.values()]), drain);
    if (pace.now() >= drain.deadline) throw timedOut(drain);
    await sleep(delay(round, listing), drain);
  }
}
function updateLeaving(pods, { leaving, evicted, ownPod }) {
  for (const [uid, entry] of leaving) {
    const pod = pods.find((one) => one.uid === uid);
    if (pod === void 0) evicted.push(nameOf(entry.pod));
    if (pod && (pod.deleting || whyLeft(pod, ownPod) === void 0)) leaving.set(uid, { ...entry, pod });
    else leaving.delete(uid);
  }
}
function addNewPods(pods, drain) {
  if (drain.leaving.size > 0) return [];
  const isLastScan = drain.scans++ >= maxScans;
  const left = [];
  for (const pod of pods) {
    const isBack = drain.evicted.some(({ namespace, name }) => namespace === pod.namespace && name === pod.name);
    const why = whyLeft(pod, drain.ownPod) ?? (isLastScan || isBack ? "came-back" : void 0);
    if (why !== void 0) left.push({ ...nameOf(pod), why });
    else drain.leaving.set(pod.uid, { pod, state: "untouched", tries: 0, nextAt: 0 });
  }
  return left;
}
async function retry2(call, drain) {
  for (; ; ) {
    drain.signal.throwIfAborted();
    try {
      return await call();
    } catch (error) {
      drain.signal.throwIfAborted();
      const isOutage = error instanceof UserError && error.code === "kubernetes_unreachable";
      if (!isOutage || drain.pace.now() >= drain.deadline) throw error;
    }
    report("Kubernetes does not answer", drain);
    await sleep(backOff.firstMs, drain);
  }
}
function timedOut({ nodeName, seconds, leaving }) {
  const pods = [...leaving.values()];
  const hint = pods.some(({ state }) => state === "blocked") ? "Add a replica, or allow one disruption in the budget. Then try again." : "Find out why they don't terminate with `kubectl describe pod`. Then try again.";
  const message = `Cannot drain ${nodeName} within ${seconds} s: ${pods.map(describeLeaving).join("; ")}`;
  return new UserError(message, { code: "node_timeout", hint });
}
function sleep(ms, { pace, deadline, signal }) {
  return pace.sleep(Math.max(0, Math.min(ms, deadline - pace.now())), signal);
}
function report(detail, drain) {
  if (detail !== drain.detail) drain.onDetail?.(detail);
  drain.detail = detail;
}
function afterEviction({ pod, tries }, answer, now) {
  if (answer.kind !== "blocked") return { pod, state: "evicted", tries, nextAt: now + grantedMs };
  const { budget, retryAfterSeconds = 0 } = answer;
  const waitMs = retryAfterSeconds > 0 ? Math.min(retryAfterSeconds, maxRetrySeconds) * 1e3 : delay(tries, backOff);
  return { pod, state: "blocked", tries: tries + 1, nextAt: now + waitMs, ...budget === void 0 ? {} : { budget } };
}
function delay(round, { firstMs, factor, maxMs }) {
  return Math.min(maxMs, firstMs * factor ** round);
}
var nameOf = ({ namespace, name }) => ({ namespace, name });

// src/lifecycle/observe-settled.ts
async function observeSettled(intent, started, execution, detail) {
  const { nodes, ports, cluster, signal } = execution;
  const { name } = intent.node;
  const needsKubernetes = started !== void 0 || !execution.intent.consents.withoutLock;
  const lacksKubernetes = (view2) => needsKubernetes && view2.observation.kubernetes.kind !== "read";
  const lacksNode = (view2) => started !== void 0 && !settled(view2.reading) && !isGone(intent, view2);
  const observe = async () => viewOf(name, await observeCluster(nodes, ports.probes, { signal }), started);
  const attempt = async () => {
    const view2 = await observe();
    if (!lacksKubernetes(view2) && !lacksNode(view2)) return view2;
    detail(`waiting for ${lacksKubernetes(view2) ? "the Kubernetes API" : name}`);
    return void 0;
  };
  const seconds = Math.max(apiSeconds, bootSecondsLeft(started, cluster.operations, execution.pace.now()));
  const view = await poll(attempt, execution, seconds) ?? await observe();
  if (lacksKubernetes(view)) throw noKubernetes(name);
  if (lacksNode(view) && view.reading.kind !== "read") throw notBack(name, view.reading);
  return view;
}
function bootSecondsLeft(record, limits, now) {
  if (record?.disruptedAt === void 0) return 0;
  const seconds = limits.rebootSeconds + (hasStarted(record, "upgrade") ? limits.installSeconds : 0);
  return Math.max(0, seconds - Math.max(0, Math.floor((now - record.disruptedAt) / 1e3)));
}
function settled(reading) {
  if (reading.kind !== "read") return void 0;
  return reading.facts.stage === "running" && reading.facts.ready ? reading : void 0;
}
function isGone({ node, staysAway }, { reading, observation, started }) {
  if (staysAway !== true || started?.disruptedAt === void 0 || reading.kind === "read") return false;
  return findKubernetesNode({ node, reading }, observation.kubernetes)?.ready !== true;
}
function noKubernetes(name) {
  return new UserError(`Cannot check ${name}: the Kubernetes API doesn't answer`, {
    code: "kubernetes_unreachable",
    hint: "Run `continue` when it answers again."
  });
}
function notBack(name, reading) {
  const why = reading.kind === "problem" ? reading.problem.message : "it is in maintenance mode";
  return new UserError(`Cannot resume on ${name}: ${why}`, {
    code: "node_timeout",
    hint: "Check the node's console. Run `continue` when it is up."
  });
}

// src/lifecycle/disrupt-node.ts
var recoverySeconds = 60;
async function disruptNode(turn, { prepare, act, wait: wait2 }) {
  refuseUnplanned(turn);
  await turn.snapshot();
  try {
    await cordonAndDrain(turn);
    await prepare?.();
    await turn.gate();
    await moveLeader(turn);
    await act();
    await wait2();
    await uncordon(turn);
  } catch (error) {
    throw await afterFailure(turn, error);
  }
}
function refuseUnplanned({ node, work }) {
  if (work.intent.disrupts) return;
  throw new UserError(`${node.name} now needs a reboot that isn't in the approved plan`, {
    code: "plan_changed",
    hint: "Run the command again and approve the new plan."
  });
}
async function cordonAndDrain(turn) {
  const { work, kubernetesName, ports, limits, operation, signal } = turn;
  if (kubernetesName === void 0) return turn.skip("drain", "Kubernetes is unreachable or doesn't know the node");
  const at = new Date(turn.pace.now()).toISOString();
  await turn.write("cordon", async (detail) => {
    const cordon = () => ports.kubernetesControl.cordon(kubernetesName, { operation, at }, { signal });
    const done = await retryKubernetes(() => turn.holdLock().then(cordon), turn);
    if (done === "cordoned-by-other") detail("already cordoned, and stays cordoned");
  });
  if (!work.intent.drains) return;
  await turn.write("drain", async (onDetail) => {
    const options = { ...turn, control: ports.kubernetesControl, seconds: limits.drainSeconds, onDetail };
    const { evicted } = await drainNode(kubernetesName, options, { signal });
    onDetail(evicted.length === 1 ? "1 pod moved" : `${evicted.length} pods moved`);
  });
}
async function uncordon(turn) {
  const { kubernetesName, ports, signal } = turn;
  if (kubernetesName === void 0) return;
  const free = () => ports.kubernetesControl.uncordon(kubernetesName, { signal });
  await turn.write("uncordon", () => retryKubernetes(() => turn.holdLock().then(free), turn));
}
async function afterFailure(turn, error) {
  if (turn.kubernetesName === void 0) return error;
  const left = await recoverNode(turn);
  if (!(error instanceof UserError)) return error;
  return new UserError(`${error.message}. ${left}`, { code: error.code, hint: error.hint, cause: error });
}
async function recoverNode(turn) {
  const { name } = turn.node;
  if (turn.signal.aborted) return `${name} may still be cordoned`;
  try {
    const problem = await waitWhile(() => whyOutOfService(turn), turn, recoverySeconds);
    if (problem !== void 0) return `${name} stays cordoned: it ${problem}`;
    await uncordon(turn);
    return `${name} is uncordoned`;
  } catch {
    return `${name} stays cordoned: it could not be uncordoned`;
  }
}
async function whyOutOfService({ node, ports, signal }) {
  const [reading, kubernetes] = await Promise.all([
    ports.probes.nodes.observe(node, { signal }),
    ports.probes.kubernetes.observe({ signal })
  ]);
  if (reading.kind !== "read") return "does not answer";
  if (kubernetes.kind !== "read") return "can't be checked without the Kubernetes API";
  const isReady = findKubernetesNode({ node, reading }, kubernetes)?.ready === true;
  return settled(reading) && isReady ? void 0 : "is not ready";
}
var electionSeconds = 30;
async function moveLeader(turn) {
  const { node, signal } = turn;
  if (node.role !== "controlplane") return;
  const etcd = await requireEtcdStatus(turn);
  if (etcd === void 0 || etcd.memberId !== etcd.leaderId) return;
  if (etcd.members?.filter(({ isLearner }) => !isLearner).length === 1) return;
  await turn.write("move-leader", async (detail) => {
    await turn.ports.nodeControl.forfeitLeadership(node, { signal });
    await waitForLeader(turn, detail);
  });
}
async function requireEtcdStatus(turn) {
  const { node, ports, signal } = turn;
  const read = async () => {
    const reading = await ports.probes.nodes.observe(node, { signal });
    if (reading.kind !== "read") return void 0;
    return reading.facts.etcd || !etcdService({ node, reading })?.healthy ? reading.facts : void 0;
  };
  const readAgain = async () => {
    await poll(read, turn, electionSeconds);
    await turn.gate();
    return read();
  };
  const facts = await read() ?? await readAgain();
  if (facts !== void 0) return facts.etcd;
  throw new UserError(`Cannot check whether ${node.name} leads etcd: it doesn't answer`, {
    code: "unreachable",
    hint: "Run `continue` when it answers again."
  });
}
async function waitForLeader(turn, detail) {
  const { node, ports, signal } = turn;
  const read = async () => {
    const etcd = etcdOf({ node, reading: await ports.probes.nodes.observe(node, { signal }) });
    return etcd !== void 0 && etcd.leaderId !== etcd.memberId && hasLeader(etcd) ? etcd : void 0;
  };
  const moved = await poll(read, turn, electionSeconds);
  if (moved === void 0) {
    const message = `${node.name} still leads etcd after ${electionSeconds} seconds`;
    throw new UserError(message, { code: "node_timeout", hint: "Run `etcd status` to check the other members." });
  }
  const leader = moved.members?.find(({ id }) => id === moved.leaderId)?.hostname;
  if (leader !== void 0) detail(`to ${leader}`);
}

// src/lifecycle/wait-for-node.ts
async function waitUntilBack(turn, options) {
  const { name } = turn.node;
  const seconds = options.seconds ?? turn.limits.rebootSeconds;
  let missing = "";
  const report2 = (detail) => {
    missing = detail;
    options.detail(detail);
  };
  const back = await poll(() => checkBack(turn, options, report2), turn, seconds);
  if (back !== void 0) return back;
  throw new UserError(`${name} is not back after ${seconds} seconds: ${missing}`, {
    code: "node_timeout",
    hint: "Check the node's console. Run `continue` when it is healthy."
  });
}
async function checkBack(turn, options, report2) {
  const { node, ports, signal } = turn;
  const reading = await ports.probes.nodes.observe(node, { signal });
  const booting = whyNotBooted(reading, options.bootTimeBefore);
  if (reading.kind !== "read" || booting !== void 0) return report2(booting ?? "it does not answer");
  const { facts } = reading;
  checkTarget(node.name, facts, options.target);
  const etcd = node.role === "controlplane" ? whyNotMember(facts) : void 0;
  if (etcd !== void 0) return report2(etcd);
  if (turn.kubernetesName === void 0) return facts;
  const kubernetes = await ports.probes.kubernetes.observe({ signal });
  const ready = findKubernetesNode({ node, reading }, kubernetes)?.ready;
  if (ready === true) return facts;
  return report2(
    kubernetes.kind === "problem" ? "the Kubernetes API does not answer" : "its Kubernetes node is not Ready"
  );
}
function whyNotBooted(reading, bootTimeBefore) {
  if (reading.kind === "problem")
    return reading.problem.kind === "rebooting" ? "it is rebooting" : "it does not answer";
  if (reading.kind === "maintenance") return "it is in maintenance mode";
  const { stage, ready, bootTime, unmetConditions } = reading.facts;
  if (bootTimeBefore !== void 0 && !hasRebooted(bootTimeBefore, bootTime)) return "it is shutting down";
  if (stage !== "running") return `stage ${stage}`;
  if (!ready) return `waiting for ${unmetConditions.map(({ name }) => name).join(", ") || "its services"}`;
  return void 0;
}
function checkTarget(name, facts, target) {
  if (target === void 0 || runsTarget(facts, target)) return;
  const isVersion = target.version === void 0 || target.version === facts.version;
  const found = isVersion ? "with the wrong schematic" : `with ${facts.version} instead of ${target.version}`;
  throw new UserError(`${name} came back ${found}: it was rolled back`, {
    code: "node_rolled_back",
    hint: "Check the node's console to see why the new image didn't boot."
  });
}
function whyNotMember({ etcd }) {
  if (etcd === void 0) return "etcd does not answer";
  if (!hasLeader(etcd)) return "etcd has no leader";
  if (etcd.isLearner) return "its etcd member is still a learner";
  if (etcd.errors.length > 0) return "its etcd member reports errors";
  if (etcd.members === void 0 || etcd.alarms === void 0) return "etcd doesn't list its members and alarms";
  return etcd.members.some(({ id }) => id === etcd.memberId) ? void 0 : "it isn't an etcd member";
}
var minFailedReads = 3;
async function waitUntilGone(turn) {
  const { node, ports, limits, signal } = turn;
  let silent = 0;
  await turn.step("wait", async (detail) => {
    const isGone2 = async () => {
      const reading = await ports.probes.nodes.observe(node, { signal });
      silent = reading.kind === "read" ? 0 : silent + 1;
      if (reading.kind !== "maintenance" && silent < minFailedReads) return void 0;
      detail(reading.kind === "maintenance" ? "in maintenance mode" : "no longer answers");
      return await isSeenGone(turn, reading) ? true : void 0;
    };
    if (await poll(isGone2, turn, limits.rebootSeconds)) return;
    const message = `Cannot confirm that ${node.name} is off after ${limits.rebootSeconds} seconds`;
    throw new UserError(message, { code: "node_timeout", hint: "Check the node's console." });
  });
}
async function isSeenGone(turn, reading) {
  const { node, ports, observation, kubernetesName, signal } = turn;
  if (kubernetesName === void 0) return true;
  const kubernetes = await ports.probes.kubernetes.observe({ signal });
  const controlPlanes = observation.nodes.filter(({ node: node2 }) => node2.role === "controlplane");
  if (kubernetes.kind === "problem") return node.role === "controlplane" && controlPlanes.length === 1;
  return findKubernetesNode({ node, reading }, kubernetes)?.ready !== true;
}

// src/lifecycle/reboot-or-shutdown.ts
function rebootNode(node, mode) {
  return {
    intent: { node, disrupts: true, drains: true, leavesEtcd: false },
    unchanged: false,
    summary: describeReboot(mode),
    status: async (view) => rebootedSince(view) ? "done" : "pending",
    run: (turn) => drainAndReboot(turn, mode)
  };
}
function describeReboot(mode) {
  return mode === "powercycle" ? "reboots with a power cycle" : "reboots";
}
async function drainAndReboot(turn, mode, prepare) {
  const { node, ports, signal } = turn;
  const { bootTime: bootTimeBefore } = factsOf(node, turn.reading);
  await disruptNode(turn, {
    prepare,
    act: () => turn.write("reboot", () => ports.nodeControl.reboot(node, mode, { signal })),
    wait: () => turn.step("wait", async (detail) => {
      await waitUntilBack(turn, { bootTimeBefore, detail });
      detail("up again");
    })
  });
}
function shutdownNode(node, { force }) {
  return {
    intent: { node, disrupts: true, drains: !force, leavesEtcd: false, staysAway: true },
    unchanged: false,
    summary: force ? "shuts down without a drain" : "shuts down",
    status: async (view) => {
      const isDone = view.reading.kind === "problem" || rebootedSince(view);
      return hasStarted(view.started, "shutdown") && isDone ? "done" : "pending";
    },
    run: async (turn) => {
      factsOf(node, turn.reading);
      await disruptNode(turn, {
        act: () => turn.write("shutdown", () => turn.ports.nodeControl.shutdown(node, { force }, { signal: turn.signal })),
        wait: () => waitUntilGone(turn)
      });
    }
  };
}

// src/lifecycle/verify-config.ts
var activeSeconds = 120;
async function verifyConfig(turn, config, seconds = activeSeconds) {
  const { name } = turn.node;
  await turn.step("verify", async (detail) => {
    const active = await waitForConfig(turn, config, seconds);
    if (active === "unknown") throw configUnknown(name);
    if (active === "different") {
      throw new UserError(`${name} accepted the config, but runs a different one`, {
        code: "node_failed",
        hint: "Run `diff` to compare them."
      });
    }
    await waitUntilBack(turn, { seconds, detail });
  });
}
async function waitForConfig(turn, config, seconds) {
  let last = "unknown";
  const attempt = async () => {
    last = await compareActive(turn, config) ?? "unknown";
    return last === "same" ? last : void 0;
  };
  return await poll(attempt, turn, seconds) ?? last;
}
async function compareActive({ node, ports, signal }, config) {
  const reading = await ports.liveNodes.read(node, { signal });
  if (reading.kind !== "read") return void 0;
  return Buffer.compare(reading.live.config, config) === 0 ? "same" : "different";
}
function configUnknown(name) {
  return new UserError(`Cannot verify the config of ${name}: the node doesn't answer`, {
    code: "unreachable",
    hint: "Check the node's console. Run `diff` when it answers again."
  });
}

// src/lifecycle/try-config.ts
var shareToVerify = 0.7;
var graceSeconds = 30;
var answerSeconds = 120;
async function tryConfig(turn, { config, live }, revertAfterSeconds) {
  const { node, ports, reading, signal } = turn;
  if (factsOf(node, reading).stagedConfig) throw stagedAlready(node.name);
  const endsAt = turn.pace.now() + revertAfterSeconds * 1e3;
  await turn.write("apply", (detail) => {
    detail(`reverts after ${revertAfterSeconds} seconds`);
    return ports.nodeControl.apply(node, { config, mode: "try", revertAfterSeconds }, { signal });
  });
  try {
    await verifyConfig(turn, config, revertAfterSeconds * shareToVerify);
    await turn.gate();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw await afterRevert(turn, error, live, revertAfterSeconds);
  }
  await confirm(turn, config, endsAt);
}
function isUnconfirmed({ reading, started }, { unchanged, unsaved }) {
  return unchanged && (unsaved || hasStarted(started, "apply", "confirm")) && reading.kind === "read" && reading.facts.stagedConfig;
}
async function resumeTry(turn, { live }) {
  await verifyConfig(turn, live);
  await turn.gate();
  await confirm(turn, live);
}
async function confirm(turn, config, endsAt = Number.POSITIVE_INFINITY) {
  const { node, ports, signal } = turn;
  await turn.write("confirm", async () => {
    const seconds = Math.min(answerSeconds, (endsAt - turn.pace.now()) / 1e3);
    const active = await poll(() => compareActive(turn, config), turn, seconds);
    if (turn.pace.now() >= endsAt || active === "different") throw endedEarly(node.name);
    if (active === void 0) throw configUnknown(node.name);
    await ports.nodeControl.apply(node, { config, mode: "no-reboot" }, { signal });
  });
}
function endedEarly(name) {
  return new UserError(`The try on ${name} ended before it could be confirmed: the node reverts by itself`, {
    code: "node_failed",
    hint: "Check the node, then try again with more time: `--for 5m`."
  });
}
function stagedAlready(name) {
  return new UserError(`Cannot try a config on ${name}: it has a staged config or a running try`, {
    code: "operation_refused",
    hint: "Wait for the try to end, or apply without `--mode try`."
  });
}
async function afterRevert(turn, error, live, seconds) {
  const previous = await turn.step("wait", (detail) => {
    detail("for the node to revert");
    return waitForConfig(turn, live, seconds + graceSeconds);
  });
  const { name } = turn.node;
  const left = {
    same: `${name} went back to its previous config`,
    different: `${name} hasn't reverted yet`,
    unknown: `It is unknown whether ${name} has reverted`
  }[previous];
  return new UserError(`${error.message}. ${left}`, {
    code: "node_failed",
    hint: previous === "same" ? "Check the diff before you try again." : `Reboot ${name} to revert the config.`,
    cause: error
  });
}

// src/lifecycle/apply-config.ts
function applyConfig(node, change, options) {
  const reboots = options.mode === "auto" && !change.unchanged && change.reboot.kind !== "none";
  return {
    intent: { node, disrupts: reboots, drains: reboots, leavesEtcd: false },
    unchanged: change.unchanged && !change.unsaved,
    summary: summarize(change, options, reboots),
    status: async (view, ports, waiting) => {
      await checkLive(node, change, ports, waiting);
      if (isUnconfirmed(view, change)) return "started";
      return change.unchanged ? "done" : "pending";
    },
    run: async (turn) => {
      if (isUnconfirmed(turn, change)) return resumeTry(turn, change);
      if (options.mode === "try") return tryConfig(turn, change, options.revertAfterSeconds);
      if (options.mode === "staged") return applyWith(turn, change, "staged");
      if (reboots && (await dryRun(turn, change) ?? "reboot") === "reboot") {
        await drainAndReboot(turn, options.rebootMode, () => applyWith(turn, change, "staged"));
        return verifyConfig(turn, change.config);
      }
      if (!reboots && options.mode === "auto") await refuseReboot(turn, change);
      await applyWith(turn, change, "no-reboot");
      await verifyConfig(turn, change.config);
    }
  };
}
function summarize({ unchanged, unsaved, changes, reboot }, { mode, rebootMode, revertAfterSeconds }, reboots) {
  if (unsaved) return "saves the active config, replacing a different one on disk";
  if (unchanged) return "already has the desired config";
  const what = changes === 1 ? "1 change" : `${changes} changes`;
  if (reboots) return `${what}, drains, ${describeReboot(rebootMode)}`;
  if (mode === "staged") return `${what}, active after the next reboot`;
  if (mode === "try") return `${what}, reverted after ${revertAfterSeconds} seconds unless the node stays healthy`;
  return reboot.kind === "manual" ? `${what}, partly active only after a reboot` : `${what}, without a reboot`;
}
async function checkLive(node, { live }, ports, { signal }) {
  const reading = await ports.liveNodes.read(node, { signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot apply to ${node.name}: ${message}`, { code: "unreachable", hint });
  }
  if (Buffer.compare(reading.live.config, live) === 0) return;
  throw new UserError(`Cannot apply to ${node.name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Run the command again and approve the new plan."
  });
}
async function refuseReboot(turn, change) {
  if (await dryRun(turn, change) !== "reboot") return;
  throw new UserError(`Cannot apply to ${turn.node.name}: the node needs a reboot that isn't in the approved plan`, {
    code: "plan_changed",
    hint: "Run `apply --mode staged`, then `reboot`."
  });
}
async function dryRun(turn, { config }) {
  const { ports, reading, signal, node } = turn;
  const facts = factsOf(node, reading);
  if (atLeast(facts.version, "1.14") || facts.stagedConfig) return void 0;
  return turn.step("check", async (detail) => {
    const { resolved } = await ports.nodeControl.apply(node, { config, mode: "auto", dryRun: true }, { signal });
    detail(resolved === "reboot" ? "the node says that it needs a reboot" : "the node says that no reboot is needed");
    return resolved;
  });
}
async function applyWith(turn, change, mode) {
  const { ports, signal, node } = turn;
  await checkLive(node, change, ports, { signal });
  await turn.write("apply", async (detail) => {
    const { warnings } = await ports.nodeControl.apply(node, { config: change.config, mode }, { signal });
    if (warnings.length > 0) detail(warnings.join("; "));
  });
}

// src/lifecycle/remove-member.ts
var removalSeconds = 60;
async function removeMember(turn, member) {
  if (member === void 0) {
    if (turn.observation.nodes.some(etcdOf)) return;
    throw noPeer(turn.node);
  }
  const { ports, signal } = turn;
  const isListed = (members) => members.some(({ id }) => id === member.id);
  const before = await readMembers(turn);
  if (before === void 0) throw noPeer(turn.node);
  if (!isListed(before)) return turn.skip("leave-etcd", `it left; ${before.length} members remain`);
  await turn.write("leave-etcd", async (detail) => {
    const via = await waitForQuorumWithout(turn, member);
    await turn.holdLock();
    await ports.nodeControl.removeMember(via, member.id, { signal });
    const countRemaining = async () => {
      const members = await readMembers(turn);
      return members === void 0 || isListed(members) ? void 0 : members.length;
    };
    const left = await poll(countRemaining, turn, removalSeconds);
    if (left === void 0) throw stillThere(turn.node);
    detail(`${left} members remain`);
  });
}
async function waitForQuorumWithout(turn, { id }) {
  const findHealthy = async () => {
    const voters = etcdMembers((await observePeers(turn)).nodes).filter((one) => one.id !== id && !one.isLearner);
    const healthy = voters.filter(({ problem }) => problem === void 0);
    return healthy.length >= quorumOf(voters.length) ? healthy[0]?.node : void 0;
  };
  const node = await poll(findHealthy, turn, removalSeconds);
  if (node !== void 0) return node;
  throw new UserError(`Cannot remove ${turn.node.name} from etcd: the other members have no quorum without it`, {
    code: "gate_refused",
    hint: "Find the unhealthy members with `etcd status`. Fix them, then run `continue`."
  });
}
function observePeers({ node: { name }, observation, ports, signal }) {
  const others = observation.nodes.flatMap(
    ({ node }) => node.role === "controlplane" && node.name !== name ? [node] : []
  );
  return observeCluster(others, ports.probes, { signal });
}
async function readMembers(turn) {
  return etcdSources((await observePeers(turn)).nodes).find(({ facts }) => facts.members)?.facts.members;
}
function noPeer({ name }) {
  return new UserError(`Cannot tell whether ${name} left etcd: no other member answers`, {
    code: "operation_refused",
    hint: `Run \`etcd status\`. If ${name} is still a member, remove it.`
  });
}
function stillThere({ name }) {
  return new UserError(`etcd still lists ${name} after its removal`, {
    code: "node_timeout",
    hint: "Run `etcd status`."
  });
}
function memberOf({ nodes }, node) {
  const sources = etcdSources(nodes);
  const own = sources.find((one) => one.node.name === node.name)?.facts;
  const others = new Set(sources.flatMap((one) => one.node.name === node.name ? [] : [one.facts.memberId]));
  const members = sources.flatMap(({ facts }) => facts.members ?? []).filter(({ id }) => !others.has(id));
  if (own !== void 0) return members.find(({ id }) => id === own.memberId);
  return members.find(({ hostname }) => hostname.toLowerCase() === node.name.toLowerCase()) ?? members.find((member) => hasPeerAddress(member, node)) ?? members.find(
    ({ hostname }) => firstLabel(hostname) === firstLabel(node.name) && !isOfAnother(hostname, node, nodes)
  );
}
function isOfAnother(hostname, { name }, nodes) {
  return nodes.some(({ node }) => node.name !== name && firstLabel(node.name) === firstLabel(hostname));
}

// src/lifecycle/reset-node.ts
function resetNode(node, request) {
  const comesBack = request.reboot && !request.partitions.includes("STATE");
  return {
    intent: { node, disrupts: true, drains: true, leavesEtcd: node.role === "controlplane", staysAway: !comesBack },
    unchanged: false,
    summary: summarize2(node, request, comesBack),
    status: async (view) => status(view, comesBack),
    run: (turn) => reset(turn, request, comesBack)
  };
}
function summarize2({ role }, { partitions, graceful, reboot }, comesBack) {
  const leaves = role === "controlplane" ? graceful ? "leaves etcd, " : "is removed from etcd, " : "";
  const end = comesBack ? "comes back with its config" : reboot ? "reboots into maintenance mode" : "halts";
  return `${leaves}wipes ${partitions.join(" and ")}, ${end}`;
}
function status(view, comesBack) {
  const { reading, started } = view;
  if (!hasStarted(started, "reset")) return "pending";
  if (rebootedSince(view)) return "done";
  return comesBack || reading.kind === "read" ? "pending" : "started";
}
async function reset(turn, request, comesBack) {
  const { node, reading, observation, ports, signal } = turn;
  const isMember = node.role === "controlplane";
  if (status(turn, comesBack) === "started") {
    await waitUntilGone(turn);
    if (isMember && etcdMembers(observation.nodes).length === 0) throw membersUnknown(node);
    if (isMember) await removeMember(turn, memberOf(observation, node));
    return uncordon(turn);
  }
  const facts = factsOf(node, reading);
  checkRequest(node, request);
  const member = memberOf(observation, node);
  await disruptNode(turn, {
    act: async () => {
      if (isMember && !request.graceful && comesBack) {
        await removeMember(turn, member);
        await turn.gate();
      }
      await turn.write("reset", () => ports.nodeControl.reset(node, request, { signal }));
    },
    wait: async () => {
      if (comesBack)
        return turn.step("wait", (detail) => waitUntilBack(turn, { bootTimeBefore: facts.bootTime, detail }));
      await waitUntilGone(turn);
      return isMember && removeMember(turn, member);
    }
  });
}
function membersUnknown({ name }) {
  return new UserError(`Cannot tell whether ${name} has left etcd: no member answers`, {
    code: "unreachable",
    hint: "Run `continue` when `etcd status` lists the members again."
  });
}
function checkRequest({ name }, { partitions }) {
  if (partitions.length > 0 && partitions.every((label) => label !== "")) return;
  throw new UserError(`Cannot reset ${name}: no partition is named, and that would wipe the whole disk`, {
    code: "operation_refused",
    hint: "Name the partitions: STATE, EPHEMERAL."
  });
}

// src/lifecycle/rollback-node.ts
function rollbackNode(node, facts) {
  return {
    intent: { node, disrupts: true, drains: true, leavesEtcd: false },
    unchanged: false,
    summary: `reboots into the version before ${facts?.version ?? "the current one"}`,
    status: async (view) => status2(view),
    run: async (turn) => {
      const before = factsOf(node, turn.reading);
      if (status2(turn) === "started") throw await afterFailure(turn, sameVersionAgain(node, before));
      await rollBack(turn, before);
    }
  };
}
function status2(view) {
  const { reading, started } = view;
  if (reading.kind !== "read" || started === void 0 || !rebootedSince(view)) return "pending";
  if (started.ran !== bootedSystem(reading.facts)) return "done";
  return hasStarted(started, "rollback") && started.state !== "failed" ? "started" : "pending";
}
async function rollBack(turn, before) {
  const { node, ports, signal } = turn;
  await disruptNode(turn, {
    act: () => turn.write("rollback", () => ports.nodeControl.rollback(node, { signal })),
    wait: () => turn.step("wait", async (detail) => {
      const back = await waitUntilBack(turn, { bootTimeBefore: before.bootTime, detail });
      if (bootedSystem(back) === bootedSystem(before)) throw sameVersionAgain(node, before);
      detail(back.version);
    })
  });
}
function sameVersionAgain({ name }, { version }) {
  return new UserError(`${name} came back with ${version} again: its other boot entry is gone, or does not boot`, {
    code: "node_failed",
    hint: "Run `upgrade` with the version that you need."
  });
}

// src/lifecycle/upgrade-node.ts
function upgradeNode(node, target, options) {
  const { stage, mode, facts } = options;
  const staysUp = stage && facts !== void 0 && hasInstallApi(facts);
  const unchanged = facts !== void 0 && runsTarget(facts, target);
  const disrupts = !staysUp && !unchanged;
  return {
    intent: { node, disrupts, drains: disrupts, leavesEtcd: false, target },
    unchanged,
    image: target.image,
    summary: summarize3(facts, target, { unchanged, staysUp, mode }),
    status: async ({ reading, started }) => {
      if (reading.kind !== "read") return "pending";
      const isDone = runsTarget(reading.facts, target) || staysUp && isInstalled(reading.facts, started, target);
      if (isDone) return "done";
      return wasRolledBack(reading.facts, started, target) ? "started" : "pending";
    },
    run: async (turn) => {
      const running = factsOf(node, turn.reading);
      if (wasRolledBack(running, turn.started, target)) return reportRollback(turn, target);
      if (!hasInstallApi(running)) return upgradeAtOnce(turn, running, target, options);
      return stage ? installOnly(turn, target) : installAndReboot(turn, running, target, options);
    }
  };
}
var hasInstallApi = ({ version }) => atLeast(version, "1.13");
function summarize3(facts, target, { unchanged, staysUp, mode }) {
  const schematic = target.schematicId === void 0 ? "" : ` with schematic ${target.schematicId.slice(0, 8)}`;
  if (unchanged) return `already runs ${target.version}`;
  const isSame2 = facts?.version === target.version;
  const change = isSame2 ? `${target.version}${schematic}` : `${facts?.version ?? "?"} \u2192 ${target.version}`;
  return staysUp ? `installs ${change}, boots into it at the next reboot` : `${change}, ${describeReboot(mode)}`;
}
function isInstalled(facts, started, { image }) {
  if (started?.image !== image || started.bootTime === void 0 || !facts.fallbackPending) return false;
  return hasStarted(started, "verify", "move-leader", "reboot") && !hasRebooted(started.bootTime, facts.bootTime);
}
function wasRolledBack(running, started, { image }) {
  if (started?.image !== image || started.state === "failed" || started.bootTime === void 0) return false;
  return hasStarted(started, "reboot", "upgrade") && hasRebooted(started.bootTime, running.bootTime);
}
async function reportRollback(turn, target) {
  try {
    await turn.step("wait", (detail) => waitUntilBack(turn, { target, detail }));
    await uncordon(turn);
  } catch (error) {
    throw await afterFailure(turn, error);
  }
}
async function installAndReboot(turn, running, target, { mode, beforeReboot }) {
  const { node, ports, signal } = turn;
  const isReady = isInstalled(running, turn.started, target);
  if (isReady) turn.skip("install", `${target.version} is installed already`);
  const pinned = isReady ? void 0 : await pull(turn, target.image);
  await disruptNode(turn, {
    prepare: async () => {
      if (pinned !== void 0) await install(turn, pinned);
      await beforeReboot?.(turn);
    },
    act: () => turn.write("reboot", () => ports.nodeControl.reboot(node, mode, { signal })),
    wait: () => wait(turn, running, target)
  });
}
async function installOnly(turn, target) {
  await install(turn, await pull(turn, target.image));
  await turn.write("verify", async (detail) => detail(`${target.version} starts at the next reboot`));
}
async function pull(turn, image) {
  const { node, ports, limits } = turn;
  await turn.snapshot();
  return turn.write(
    "pull",
    (detail) => withTimeout(
      `Pulling the image on ${node.name}`,
      turn,
      limits.installSeconds,
      (signal) => ports.nodeControl.pullImage(node, image, { signal, onProgress: (percent) => detail(`${Math.floor(percent)} %`) })
    )
  );
}
async function install(turn, image) {
  const { node, ports, limits } = turn;
  await turn.write(
    "install",
    () => withTimeout(
      `Installing on ${node.name}`,
      turn,
      limits.installSeconds,
      (signal) => ports.nodeControl.installImage(node, image, { signal })
    )
  );
}
async function upgradeAtOnce(turn, running, target, { stage, mode, beforeReboot }) {
  const { node, ports, limits, signal } = turn;
  await disruptNode(turn, {
    prepare: async () => beforeReboot?.(turn),
    act: () => turn.write("upgrade", () => ports.nodeControl.upgradeAtOnce(node, target.image, { stage, mode, signal })),
    wait: () => wait(turn, running, target, limits.installSeconds + limits.rebootSeconds)
  });
}
async function wait(turn, before, target, seconds) {
  await turn.step("wait", async (detail) => {
    const back = await waitUntilBack(turn, { bootTimeBefore: before.bootTime, target, detail, seconds });
    detail(back.version);
  });
}

// src/operate/choose-works.ts
var tryRevertSeconds = 60;
function chooseWorks({ command, cluster }, chosen, { diffs, evidence }, observation) {
  if (command.name === "sync" || isRecovery(command) || !("nodes" in command || "node" in command)) return [];
  return chosen.map((node) => {
    const { name } = node;
    const known = { facts: factsIn(observation, name), diff: diffs.get(name), evidence: evidence.get(name) };
    try {
      return chooseWork(command, node, cluster, known);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return blockedNode(node, error);
    }
  });
}
function chooseWork(command, node, cluster, known) {
  const { facts, diff, evidence } = known;
  if (diff?.kind === "invalid") throw diff.error;
  if (diff?.kind === "unreachable") throw unread(node);
  const mode = chooseRebootMode(command, node, cluster);
  switch (command.name) {
    case "apply":
      return applyConfig(node, configChange(node, known), {
        mode: command.mode === "powercycle" ? "auto" : command.mode,
        rebootMode: mode,
        revertAfterSeconds: command.revertAfterSeconds ?? tryRevertSeconds
      });
    case "upgrade":
      if (facts === void 0) throw unread(node);
      return upgradeNode(node, upgradeTarget(node, command, cluster, facts, evidence), { ...command, mode, facts });
    case "reboot":
      return rebootNode(node, mode);
    case "rollback":
      return rollbackNode(node, facts);
    case "shutdown":
      return shutdownNode(node, { force: command.force });
    case "reset":
      return resetNode(node, command);
    default:
      return command;
  }
}
function configChange(node, known) {
  const { diff, evidence } = known;
  if (evidence?.desired === void 0 || evidence.live === void 0) throw unread(node);
  return {
    config: Buffer.from(encodeMachineConfig(evidence.desired.config, { secrets: "reveal" })),
    live: evidence.live.config,
    unchanged: diff?.kind === "unchanged",
    unsaved: diff?.kind === "unchanged" && known.facts?.stagedConfig === true,
    reboot: diff?.kind === "changed" ? diff.reboot : { kind: "none" },
    changes: diff?.kind === "changed" ? diff.documents.reduce((sum, { changes }) => sum + changes.length, 0) : 0
  };
}
function unread({ name }) {
  return new UserError(`Cannot plan for ${name}: the node cannot be read`, { code: "unreachable" });
}
function chooseRebootMode(command, node, { nodes, operations }) {
  if ("mode" in command && (command.mode === "default" || command.mode === "powercycle")) return command.mode;
  return nodes.find(({ name }) => name === node.name)?.rebootMode ?? operations.rebootMode;
}
function blockedNode(node, error) {
  const fail2 = async () => {
    throw new UserError(error.message, { code: "gate_refused" });
  };
  const intent = { node, disrupts: false, drains: false, leavesEtcd: false };
  return { intent, summary: error.message, unchanged: false, status: fail2, run: fail2, blocked: error };
}
function upgradeTarget({ name }, { version, image }, cluster, facts, evidence) {
  const given = image ?? (version === void 0 ? void 0 : ownImage(version, cluster.factory, facts));
  if (given !== void 0) return targetOf(given, `The image for ${name}`, facts.schematic, facts.schematicId);
  const target = evidence?.desired && desiredUpgrade(evidence.desired);
  if (target === void 0) {
    throw new UserError(`Cannot upgrade ${name}: its config has no install image`, {
      code: "config_invalid",
      hint: "Set machine.install.image, or add a version: --version v1.13.9."
    });
  }
  return target;
}
function desiredUpgrade({ node, image, schematic }) {
  if (image === void 0) return void 0;
  return targetOf(image, `The install image of ${node.name}`, schematic?.text, schematic?.id);
}
function ownImage(version, factory, { platform, secureBoot, schematicId: booted }) {
  const parsed = parseTalosVersion(version);
  if (parsed === void 0) {
    throw new UserError("Cannot upgrade: invalid version", { code: "input_invalid", hint: "Write it as v1.13.9." });
  }
  const schematic = booted ?? plainSchematic();
  return installerImage({ factory, schematic, platform, secureBoot, version: formatTalosVersion(parsed) });
}
function plainSchematic() {
  const identity = schematicId("customization: {}\n", { file: "schematic" });
  if (identity.kind === "needs-factory") throw new Error("the empty schematic has an id");
  return identity.id;
}
function targetOf(image, what, text, textId) {
  const reference = parseImageReference(image);
  const version = parseTalosVersion(reference?.tag ?? "");
  if (reference === void 0 || version === void 0) {
    throw new UserError(`${what} has no Talos version in its tag`, {
      code: "config_invalid",
      hint: "Add a tag such as v1.13.9. A digest can follow it."
    });
  }
  const schematic = reference.installer?.schematic;
  const id = schematic !== void 0 && isSchematicId(schematic) ? schematic : void 0;
  return {
    image,
    version: formatTalosVersion(version),
    ...id !== void 0 && { schematicId: id },
    ...id !== void 0 && id === textId && text !== void 0 && { schematic: text }
  };
}
function extraParts({ command, cluster }, { nodes }, saving) {
  const cycled = nodes.filter(({ node }) => chooseRebootMode(command, node, cluster) === "powercycle");
  return [
    ...cycled.map(({ node }) => [`reboot/${node.name}`, "powercycle"]),
    ...saving.map(({ node }) => [`disk/${node.name}`, "replaced"])
  ].sort();
}

// src/operate/executable-plan.ts
function isNode(node) {
  return !("error" in node);
}
function intentOf(command, works) {
  const { acceptDowntime, allowExtensionChange, withoutLock } = command;
  return {
    kind: command.name === "etcd snapshot" ? "etcd-snapshot" : command.name,
    nodes: works.map(({ intent }) => intent),
    consents: { acceptDowntime, allowExtensionChange, withoutLock }
  };
}
function toPrepared(command, { safe, digest, evidence, redactor }, { observation, works, findings }) {
  const nodes = works.map(({ intent: { node, disrupts }, summary, unchanged }) => ({
    node,
    summary,
    disruptive: disrupts,
    unchanged
  }));
  return {
    command,
    safe,
    digest,
    evidence: [...evidence.values()],
    observation,
    nodes,
    findings: withoutDuplicates(findings),
    redactor
  };
}
function withoutDuplicates(findings) {
  const seen = /* @__PURE__ */ new Set();
  const once = findings.filter(({ code, node, message }) => {
    const key = code === "node_unreachable" ? `${code} ${node ?? ""}` : `${code} ${message}`;
    return seen.has(key) ? false : seen.add(key);
  });
  return errorsFirst(once);
}

// src/operate/gate-plan.ts
function gateUnidentified(nodes) {
  return nodes.flatMap((node) => "error" in node ? [unplannable(node.name, node.error)] : []);
}
function unplannable(node, { code: cause, message, hint }) {
  const code = cause === "unreachable" ? "node_unreachable" : "config_invalid";
  return { code, severity: "error", message, evidence: [], ...hint && { hint }, node };
}
function gateApplyMode(mode, diffs) {
  if (mode !== "no-reboot" && mode !== "try") return [];
  return [...diffs.values()].flatMap((diff) => {
    if (diff.kind !== "changed" || diff.reboot.kind === "none") return [];
    const { name } = diff.node;
    const isRefused = diff.reboot.kind === "automatic";
    const message = isRefused ? `${name} needs a reboot for this config` : `Part of this config takes effect on ${name} only after a reboot`;
    const hint = "Apply with `--mode auto`. It drains and reboots the node.";
    const severity = isRefused ? "error" : "warning";
    return [{ code: "reboot_needed", severity, message, evidence: diff.reboot.paths, hint, node: name }];
  });
}
function gateRunnerNode({ nodes }, place) {
  const disrupted = nodes.filter(({ disrupts }) => disrupts).length;
  if (place.kind !== "unknown" || disrupted === 0) return [];
  const message = "The runner is on an unknown node of this cluster and may take itself down";
  const hint = "Set NODE_NAME in the runner's pod from status.hostIP or spec.nodeName.";
  const evidence = [`${disrupted} ${disrupted === 1 ? "node goes" : "nodes go"} down`];
  return [{ code: "runner_place_unknown", severity: disrupted > 1 ? "error" : "warning", message, evidence, hint }];
}
function gateTalosLimits({ command, cluster }, planned, observation) {
  return planned.flatMap((intent) => {
    const facts = factsIn(observation, intent.node.name);
    if (facts === void 0) return [];
    return [
      ...gateContainer(intent, facts),
      ...command.name === "apply" && command.mode === "try" ? gateTry(intent, facts) : [],
      ...chooseRebootMode(command, intent.node, cluster) === "powercycle" ? gatePowerCycle(intent, command) : []
    ];
  });
}
function gateContainer({ node, disrupts, target }, { platform }) {
  if (platform !== "container" || !disrupts && target === void 0) return [];
  const message = `${node.name} runs in a container, where Talos can't reboot, shut down, upgrade or wipe partitions`;
  const hint = "Restart or replace the container instead. To change its config first, use `apply --mode staged`.";
  return [{ code: "platform_unsupported", severity: "error", message, evidence: [], hint, node: node.name }];
}
function gateTry({ node }, { stagedConfig }) {
  if (!stagedConfig) return [];
  const message = `Cannot try a config on ${node.name}: it has a staged config or a running try`;
  const hint = "Wait for the try to end, or apply without `--mode try`.";
  return [{ code: "staged_config", severity: "error", message, evidence: [], hint, node: node.name }];
}
function gatePowerCycle({ node, disrupts }, command) {
  const usesKexec = command.name === "rollback" || command.name === "reset" && command.reboot || command.name === "upgrade" && command.stage && disrupts;
  if (!usesKexec) return [];
  const message = `${node.name} may reboot with kexec: Talos has no power cycle option for this ${command.name}`;
  const hint = 'Turn kexec off first if the node hangs in it: set `kernel.kexec_load_disabled: "1"` in `machine.sysctls`.';
  return [{ code: "powercycle_unsupported", severity: "warning", message, evidence: [], hint, node: node.name }];
}

// src/lifecycle/execution.ts
function reasonOf(error, signal) {
  if (error instanceof UserError) {
    const { code, message, hint } = error;
    return { code, message, ...hint !== void 0 && { hint } };
  }
  if (!signal.aborted) return { code: "bug", message: "Internal error. See the log for details" };
  return { code: "cancelled", message: "Cancelled in the middle of a step", hint: "Run `continue` to resume." };
}
function fail(error, execution, node) {
  const reason = reasonOf(error, execution.signal);
  if (execution.signal.aborted) {
    if (node) execution.progress.node(node.name, "failed", reason);
    return { state: "cancelled", reason };
  }
  if (node) setState(node, "failed", execution, reason);
  return { state: "failed", reason, ...error instanceof UserError ? {} : { bug: error } };
}
function setState({ name }, state, { progress, journal }, reason) {
  progress.node(name, state, reason);
  journal.note(name, { state });
}
function checkStop({ stop, signal, journal }) {
  const by = journal.abortedBy();
  if (by === void 0 && !stop.aborted && !signal.aborted) return void 0;
  const message = by === void 0 ? "Stopped before the next node" : `${by} asked to stop after the current node`;
  return { state: "cancelled", reason: { code: "cancelled", message } };
}

export {
  reasonOf,
  fail,
  setState,
  checkStop,
  poll,
  waitWhile,
  apiSeconds,
  retryKubernetes,
  retry,
  withTimeout,
  gateIdentity,
  matchesName,
  gateNodeRole,
  gateImages,
  gateImageChange,
  viewOf,
  factsOf,
  rebootedSince,
  bootedSystem,
  observeSettled,
  bootSecondsLeft,
  settled,
  uncordon,
  waitUntilBack,
  usesDesiredConfig,
  planFromRepository,
  bindParts,
  bind,
  rebootNode,
  verifyConfig,
  applyConfig,
  checkLive,
  applyWith,
  removeMember,
  memberOf,
  rollbackNode,
  upgradeNode,
  chooseWorks,
  unread,
  chooseRebootMode,
  blockedNode,
  desiredUpgrade,
  extraParts,
  isNode,
  intentOf,
  toPrepared,
  gateUnidentified,
  unplannable,
  gateApplyMode,
  gateRunnerNode,
  gateTalosLimits
};
