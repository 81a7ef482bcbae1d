import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  createRedactor
} from "./chunk-4AGOQGVK.mjs";
import {
  desireNodes,
  markReferences,
  resolveDesired
} from "./chunk-MKXWBNA5.mjs";
import {
  canonicalText,
  checkImageChange,
  compareConfigs,
  compareNode,
  digestPlan,
  forecastReboot,
  parseLiveConfig
} from "./chunk-D7QI4OMT.mjs";
import {
  compareKubernetes,
  describeKubernetesChanges
} from "./chunk-QFKU2AF2.mjs";
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import {
  identifyNodes,
  openRenderContext,
  templateNotes
} from "./chunk-WHYOHV7F.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  readInstallImage
} from "./chunk-LMDZFEGK.mjs";
import {
  documentKey
} from "./chunk-FU67CD5M.mjs";
import {
  clusterAt
} from "./chunk-QNEGJ2MQ.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  parseTalosVersion
} from "./chunk-EDCMZW7G.mjs";

// src/plan/open-revision.ts
async function openRevision(cluster, files, { factory }, signal) {
  const context = await openRenderContext(files, { signal, ...factory && { factory } });
  return { cluster, context, nodes: await identifyNodes(cluster, context) };
}
async function openBase(cluster, files, ports, signal) {
  return openRevision(await clusterAt(cluster, files, { signal }), files, ports, signal);
}
function chooseNodes(revision, { cluster, selectors }, known) {
  const chosen = new Set(selectNodes(cluster.name, known, selectors).map(({ name }) => name));
  return { ...revision, nodes: revision.nodes.filter(({ name }) => chosen.has(name)) };
}
function invalid(name, error) {
  return { diff: { kind: "invalid", node: { name }, error }, evidence: { name } };
}
function concurrencyOf({ concurrency = 8 }) {
  return concurrency;
}
function desireOptions(ports, total, onFirst) {
  const onRendered = (node) => {
    onFirst?.();
    ports.onProgress?.({ step: "rendered", node, total });
  };
  return { concurrency: concurrencyOf(ports), onRendered };
}

// src/plan/desire-for-running.ts
function followsRunningVersion({ cluster, command }) {
  if (cluster.config.topf === void 0) return false;
  return /^apply\b/.test(command) || /^diff\b/.test(command) && cluster.onMerge !== "sync";
}
function desireForRunning({ command }, { cluster, nodes, context }, built, readings) {
  const desire = async (forGit, index) => {
    const reading = readings[index];
    if (reading?.kind !== "read") return forGit;
    const { version } = reading.live;
    const running = { ...context, runningVersion: version };
    const [forNode = forGit] = await desireNodes(cluster, nodes.slice(index, index + 1), running, { concurrency: 1 });
    const [now, later] = [problemOf(forNode), problemOf(forGit)];
    if (later && !now) return withNote(forNode, invalidAfterUpgrade(later));
    if (!now || later) return forNode;
    return withNote(/^diff\b/.test(command) ? forGit : forNode, needsUpgrade(version));
  };
  return Promise.all(built.map(desire));
}
function problemOf(one) {
  return one.kind === "failed" ? one.error : one.desired.notes.find(({ severity }) => severity === "error");
}
function withNote(one, note) {
  return one.kind === "failed" ? one : { ...one, desired: { ...one.desired, notes: [...one.desired.notes, note] } };
}
function invalidAfterUpgrade({ message, location }) {
  return {
    code: "patches_outdated",
    severity: "warning",
    message: `The patches don't fit the Talos version in Git: ${message}`,
    hint: "Fix them before you upgrade. talos-chatops validate lists all problems.",
    location
  };
}
function needsUpgrade(version) {
  return {
    code: "patches_need_upgrade",
    severity: "warning",
    message: `The patches fit the Talos version in Git, but not the running ${version}`,
    hint: "Use sync instead of apply. It upgrades the node first."
  };
}

// src/diff/compare-revisions.ts
var nothing = { documents: [] };
function compareRevisions(head, base) {
  if (head === void 0) {
    if (base === void 0 || base instanceof UserError) throw new Error("no revision has the node");
    return describeWhole(base, compareConfigs(nothing, base.config), [removed]);
  }
  if (base === void 0 || base instanceof UserError) {
    const why = base === void 0 ? added : unbuiltBase(base);
    return describeWhole(head, compareConfigs(head.config, nothing), [...head.notes, why]);
  }
  const { node, notes } = head;
  const documents = compareConfigs(head.config, base.config);
  if (documents.length === 0) return { kind: "unchanged", node, notes };
  const version = readInstallImage(base.config)?.tag;
  const reboot = version === void 0 ? { kind: "none" } : forecastReboot(documents, version);
  return { kind: "changed", node, documents, reboot, notes: [...notes, ...checkVersions(head, base.config)] };
}
function checkVersions(head, base) {
  const { tag: version = "", reference = "" } = readInstallImage(base) ?? {};
  const current = { version, secureBoot: reference.includes("-secureboot") };
  return [
    ...parseTalosVersion(version) === void 0 ? [] : checkImageChange(head, current),
    ...describeKubernetesChanges(compareKubernetes(head, base).filter(({ live }) => live !== void 0))
  ];
}
var added = { code: "node_added", severity: "info", message: "The node is new: the base does not have it" };
var removed = {
  code: "node_removed",
  severity: "info",
  message: "The node is removed from the repository. This doesn't reset it or shut it down"
};
function describeWhole({ node }, documents, notes) {
  return { kind: "changed", node, documents, reboot: { kind: "none" }, notes };
}
function unbuiltBase({ message, location }) {
  return {
    code: "base_invalid",
    severity: "info",
    message: `The whole config is shown as new, because the base cannot be built: ${message}`,
    location
  };
}

// src/plan/compare-with-base.ts
async function compareWithBase(request, head, base, ports, redactor) {
  const added2 = new Set(head.nodes.map(({ name }) => name));
  const known = [...head.nodes, ...base.nodes.filter(({ name }) => !added2.has(name))];
  const options = desireOptions(ports, selectNodes(request.cluster.name, known, request.selectors).length);
  const render = async (revision) => {
    const { cluster, nodes, context } = chooseNodes(revision, request, known);
    return new Map((await desireNodes(cluster, nodes, context, options)).map((one) => [one.name, one]));
  };
  const [now, old] = await Promise.all([render(head), render(base)]);
  return [.../* @__PURE__ */ new Set([...now.keys(), ...old.keys()])].map(
    (name) => compareRevisionsOf(name, now.get(name), old.get(name), redactor)
  );
}
function compareRevisionsOf(name, head, base, redactor) {
  if (head?.kind === "failed") return invalid(name, head.error);
  if (head === void 0 && base?.kind === "failed") return invalid(name, base.error);
  for (const one of [head, base]) {
    if (one?.kind !== "built") continue;
    redactor.addSource(one.desired.config, "git");
    redactor.learn(one.desired.config);
  }
  return {
    diff: compareRevisions(head?.desired, base?.kind === "failed" ? base.error : base?.desired),
    evidence: { name, ...head && { desired: head.desired } }
  };
}

// src/diff/mark-pending.ts
function markPending(diff, head, base) {
  if (diff.kind !== "changed" && diff.kind !== "unchanged" || head.node.address !== base.node.address) return diff;
  const isUpgradePending = head.image === base.image && head.schematic?.id === base.schematic?.id;
  if (diff.kind === "unchanged") return { ...diff, isUpgradePending };
  const edited = compareConfigs(head.config, base.config);
  const documents = diff.documents.map((document) => {
    const edits = edited.filter((other) => mayBeSame(document, other)).flatMap(({ changes }) => changes);
    const isOwn = (change) => isEncrypted(change) || edits.some((edit) => overlaps(change, edit));
    return { ...document, changes: document.changes.map((change) => ({ ...change, isPending: !isOwn(change) })) };
  });
  return { ...diff, documents, isUpgradePending };
}
function mayBeSame({ id }, { id: unresolved }) {
  return unresolved.name?.includes("://") ? id.kind === unresolved.kind : documentKey(id) === documentKey(unresolved);
}
function isEncrypted({ desired }) {
  return desired !== void 0 && canonicalText(desired, "names").includes("ref+sops:");
}
function overlaps({ path }, { path: other }) {
  const fork = path.findIndex((step, index) => typeof step === "number" || step !== other[index]);
  return typeof path[fork] !== "string" || fork >= other.length || String(other[fork]).includes("://");
}

// src/plan/compare-with-live.ts
async function compareWithLive(request, { cluster, nodes, context }, ports, redactor) {
  const { openAccess } = ports;
  if (openAccess === void 0) throw new Error("a live plan needs access to nodes");
  const first = Promise.withResolvers();
  const building = desireNodes(cluster, nodes, context, desireOptions(ports, nodes.length, first.resolve));
  const isNeeded = await Promise.race([first.promise.then(() => true), building.then((built) => built.some(isBuilt))]);
  const followsNodes = followsRunningVersion(request);
  if (!isNeeded && !followsNodes) return (await building).map((one) => compareLiveNode(one, void 0, redactor));
  const access = openAccess();
  try {
    const [forGit, readings, earlier] = await Promise.all([
      building,
      access.then(({ liveNodes }) => readLiveNodes(nodes, liveNodes, ports, context.signal)),
      access.then(({ stores }) => learnEarlier(request, stores, ports, redactor, context.signal))
    ]);
    const built = followsNodes ? await desireForRunning(request, { cluster, nodes, context }, forGit, readings) : forGit;
    const desired = await resolveDesired(built, (await access).stores, context.signal);
    for (const config of configsOf(built)) redactor.addSource(config, "git");
    const compared = desired.map((one, index) => compareLiveNode(one, readings[index], redactor));
    for (const config of configsOf(desired)) redactor.learn(config);
    return earlier && request.marksPending ? await withPending(compared, built, earlier, request) : compared;
  } finally {
    access.then(({ close }) => close()).catch(() => void 0);
  }
}
var isBuilt = ({ kind }) => kind === "built";
async function learnEarlier({ earlier, ...request }, stores, ports, redactor, signal) {
  if (earlier === void 0) return void 0;
  try {
    const { cluster, nodes, context } = await openBase(request.cluster, earlier, ports, signal);
    const built = await desireNodes(cluster, nodes, context, { concurrency: concurrencyOf(ports) });
    for (const config of configsOf(built)) {
      redactor.addSource(config, "git");
      redactor.learn(markReferences(config, stores));
    }
    return { cluster, nodes, context, built };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return void 0;
  }
}
async function withPending(compared, heads, earlier, request) {
  const readings = new Map(
    compared.map(({ evidence: { name, live } }) => [name, live && { kind: "read", live }])
  );
  const bases = followsRunningVersion(request) ? await desireForRunning(
    request,
    earlier,
    earlier.built,
    earlier.nodes.map(({ name }) => readings.get(name))
  ) : earlier.built;
  return compared.map(({ diff, evidence }) => {
    const [head, base] = [heads, bases].map((all) => all.find(({ name }) => name === evidence.name));
    const isRendered = head?.kind === "built" && base?.kind === "built";
    return { diff: isRendered ? markPending(diff, head.desired, base.desired) : diff, evidence };
  });
}
function configsOf(desired) {
  return desired.flatMap((one) => one.kind === "built" ? [one.desired.config] : []);
}
async function readLiveNodes(nodes, liveNodes, ports, signal) {
  const read = async (node) => {
    if ("error" in node) return void 0;
    const reading = await liveNodes.read(node, { signal });
    ports.onProgress?.({ step: "read", node: node.name, total: nodes.length });
    return reading;
  };
  return pMap(nodes, read, { concurrency: concurrencyOf(ports), signal });
}
function compareLiveNode(one, reading, redactor) {
  if (one.kind === "failed") return invalid(one.name, one.error);
  const { name, desired } = one;
  if (reading === void 0) throw new Error(`${name} was not read`);
  if (reading.kind === "problem") {
    const { node, notes } = desired;
    return { diff: { kind: "unreachable", node, problem: reading.problem, notes }, evidence: { name, desired } };
  }
  try {
    const { live } = reading;
    const liveConfig = parseLiveConfig(desired.node, live);
    for (const config of [liveConfig.config, liveConfig.persistent].filter((one2) => one2 !== void 0)) {
      redactor.addSource(config, "live");
      redactor.learn(config);
    }
    return { diff: compareNode(desired, live, liveConfig), evidence: { name, desired, live } };
  } catch (error) {
    if (error instanceof UserError) return invalid(name, error);
    throw error;
  }
}

// src/plan.ts
async function planChanges(request, ports, { signal }) {
  const { files, base, command, cluster } = request;
  const redactor = createRedactor({ key: ports.redactionKey });
  const head = await openRevision(cluster, files, ports, signal);
  const compared = base === void 0 ? await compareWithLive(request, chooseNodes(head, request, head.nodes), ports, redactor) : await compareWithBase(request, head, await openBase(cluster, base, ports, signal), ports, redactor);
  const evidence = compared.map((one) => one.evidence);
  const plan = {
    cluster: cluster.name,
    revision: files.revision,
    command,
    mode: base === void 0 ? "live" : "offline",
    nodes: compared.map(({ diff }) => diff),
    digest: digestPlan({ revision: files.revision, command, nodes: evidence }),
    notes: templateNotes(cluster, head.context)
  };
  return { plan, safe: redactor.plan(plan), evidence, redactor };
}

export {
  openRevision,
  followsRunningVersion,
  planChanges
};
