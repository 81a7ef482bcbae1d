import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  desiredTarget
} from "./chunk-M4GCB5EK.mjs";
import {
  isBlocking,
  terminalFindings
} from "./chunk-RZDRTR3K.mjs";
import "./chunk-R7ZAIHCU.mjs";
import {
  alignColumns,
  joinSections,
  logLine,
  paint,
  wrapText
} from "./chunk-RMW5XAXI.mjs";
import {
  clusterOptions,
  openFactory,
  openInspectAccess,
  openRepository,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import {
  bytesText,
  logText,
  plural,
  roleText
} from "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import {
  gateBudgets,
  gateKubernetesApi,
  gateNodeHealth,
  gateSkew,
  gateUnlistedNodes,
  runChecks,
  skippedChecks
} from "./chunk-2XSUA2P2.mjs";
import {
  asWarning,
  countVotes,
  errorsFirst,
  etcdMembers,
  etcdSources,
  findEtcdOutage,
  findKubernetesNode,
  gateAccess,
  gateEtcdHealth,
  gateRedundancy,
  newestRaftIndex,
  nodeState,
  observeCluster,
  publicTokens,
  quorumOf,
  unhealthyServices,
  unlessEtcdIsDown
} from "./chunk-VK4GBK5I.mjs";
import "./chunk-QWOI7GJM.mjs";
import {
  createRedactor
} from "./chunk-3EYLYSNH.mjs";
import {
  desireNodes
} from "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  openRenderContext,
  selectNodes
} from "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-M6YPHHBI.mjs";
import "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/inspect.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/health/describe-cluster.ts
function describeCluster(observation, options) {
  const { cluster, chosen, findings, checks, lock, invalid = [] } = options;
  const isChosen = (name) => chosen === void 0 || chosen.has(name);
  const { endpoints, roles, daysLeft } = observation.access;
  const members = etcdMembers(observation.nodes);
  const nodes = [
    ...observation.nodes.filter(({ node }) => isChosen(node.name)).map((observed) => describeNode(observed, observation, members, options.targets?.get(observed.node.name))).map((node) => withSkew(node, findings)),
    ...invalid.filter(({ name }) => isChosen(name)).map(describeInvalid)
  ];
  return {
    cluster,
    healthy: nodes.every(({ healthy }) => healthy) && findings.every(({ severity }) => severity === "warning"),
    nodes,
    etcd: describeEtcd(observation, members),
    kubernetes: describeKubernetes(observation),
    credential: { endpoints, roles, daysLeft },
    ...lock && { lock },
    checks,
    findings
  };
}
function withSkew(node, findings) {
  const skew = findings.find((finding) => finding.code === "kubernetes_skew" && finding.node === node.name);
  if (skew === void 0) return node;
  const notes = [...node.notes, ...skew.evidence];
  if (!node.healthy) return { ...node, notes };
  return { ...node, notes, healthy: false, state: "version-skew", states: ["version-skew", ...node.states] };
}
function describeInvalid({ name, reason }) {
  return { name, state: "invalid", states: ["invalid"], healthy: false, notes: [reason] };
}
var healthyStates = /* @__PURE__ */ new Set([
  "ready",
  "running-old",
  "running-target",
  "running-target-wrong-schematic"
]);
function describeNode(observed, { kubernetes, nodes }, members, target) {
  const { node, reading } = observed;
  const known = findKubernetesNode(observed, kubernetes);
  const { primary, all } = nodeState(observed, known, target);
  const etcd = node.role === "controlplane" ? etcdRole(node.name, members, nodes) : void 0;
  const base = {
    name: node.name,
    state: primary,
    states: all,
    healthy: all.every((state) => healthyStates.has(state)) && (etcd === void 0 || etcd === "leader" || etcd === "member"),
    role: node.role,
    address: node.address,
    ...target?.version !== void 0 && { desiredVersion: target.version },
    ...target?.schematicId !== void 0 && { desiredSchematicId: target.schematicId },
    ...known && { kubernetesVersion: known.kubeletVersion },
    ...etcd && { etcd }
  };
  if (reading.kind === "maintenance") return { ...base, notes: ["has no config"] };
  if (reading.kind === "problem") return { ...base, notes: [reading.problem.message] };
  const { facts } = reading;
  return {
    ...base,
    version: facts.version,
    stage: facts.stage,
    ...facts.schematicId !== void 0 && { schematicId: facts.schematicId },
    notes: notesOn(facts)
  };
}
function notesOn(facts) {
  return [
    ...facts.stage === "running" ? [] : [`stage ${facts.stage}`],
    ...facts.unmetConditions.map(({ name, reason }) => `${name}: ${reason}`),
    ...unhealthyServices(facts).map(({ id, state }) => `${id} is ${state}`),
    ...facts.stagedConfig ? ["another config is staged"] : [],
    ...facts.virtualAddresses.length === 0 ? [] : [`holds ${facts.virtualAddresses.join(", ")}`]
  ];
}
function etcdRole(name, members, nodes) {
  const member = members.find(({ node }) => node?.name === name);
  const outage = findEtcdOutage(nodes)?.code;
  if (outage === "etcd_split") return "split";
  if (member === void 0) return outage === void 0 || outage === "etcd_not_bootstrapped" ? "none" : "unknown";
  if (member.isLearner) return "learner";
  if (member.problem !== void 0) return "unhealthy";
  return member.facts?.leaderId === member.id ? "leader" : "member";
}
function describeEtcd({ nodes }, members) {
  const sources = etcdSources(nodes);
  const newest = newestRaftIndex(sources);
  const alarms = sources.flatMap(({ facts }) => facts.alarms ?? []);
  const votes = countVotes(members);
  const isListed = sources.some(({ facts }) => facts.members !== void 0);
  const voters = isListed ? votes.voters : nodes.filter(({ node }) => node.role === "controlplane").length;
  return {
    members: members.map(({ id, hostname, node, facts, isLearner, problem }) => ({
      id,
      name: node?.name ?? hostname,
      leader: sources.some((source) => source.facts.leaderId === id),
      learner: isLearner,
      healthy: problem === void 0,
      ...problem !== void 0 && { problem },
      ...facts && {
        databaseBytes: facts.databaseBytes,
        raftIndex: String(facts.raftIndex),
        unapplied: Number(facts.raftIndex - facts.raftAppliedIndex),
        behind: Number(newest - facts.raftIndex)
      },
      alarms: [...new Set(alarms.filter(({ memberId }) => memberId === id).map(({ kind }) => kind))]
    })),
    voters,
    healthy: votes.healthy,
    quorum: quorumOf(voters)
  };
}
function describeKubernetes({ kubernetes }) {
  if (kubernetes.kind === "problem") {
    return { nodes: 0, ready: 0, pods: 0, budgets: 0, problem: kubernetes.problem.message };
  }
  const { version, nodes, pods, budgets } = kubernetes.facts;
  const ready = nodes.filter((node) => node.ready).length;
  return { version, nodes: nodes.length, ready, pods: pods.length, budgets: budgets.length };
}

// src/health/gates/gate-cluster.ts
function gateCluster(observation) {
  const { nodes, access } = observation;
  return errorsFirst([
    ...gateNodeHealth(nodes, observation),
    ...gateUnlistedNodes(observation),
    ...gateEtcdHealth(nodes),
    ...gateRedundancy(nodes),
    ...gateKubernetesApi(observation, "error"),
    ...gateSkew(observation),
    ...nodes.flatMap((observed) => gateBudgets(observation, observed).map(asWarning)),
    ...gateAccess(access, nodes)
  ]);
}

// src/inspect.ts
var concurrency = 8;
async function inspectCluster({ cluster, files, selectors, runsChecks }, { openAccess, factory, redactor }, { signal }) {
  const context = await openRenderContext(files, { signal, ...factory && { factory } });
  const identified = await identifyNodes(cluster, context);
  const chosen = new Set(selectNodes(cluster.name, identified, selectors).map(({ name }) => name));
  const nodes = identified.filter((one) => !("error" in one));
  const access = await openAccess(nodes);
  try {
    const checks = runsChecks ? cluster.checks : [];
    const observing = observeCluster(nodes, access, { signal });
    const [observation, checked = skippedChecks(checks), targets, lock] = await Promise.all([
      observing,
      unlessEtcdIsDown(observing, (waiting) => runChecks(checks, access.kubernetes, waiting), { signal }),
      readTargets(cluster, identified, context, redactor),
      unlessEtcdIsDown(observing, (waiting) => readLock(access.lock, waiting.signal), { signal })
    ]);
    for (const token of publicTokens(observation, [...targets.values()])) redactor.allow(token);
    const findings = [...checked, ...gateCluster(observation)];
    const invalid = identified.flatMap(
      (one) => "error" in one ? [{ name: one.name, reason: one.error.message }] : []
    );
    const options = { cluster: cluster.name, chosen, targets, findings, checks: checks.length, invalid };
    return redactor.data(describeCluster(observation, { ...options, ...lock && { lock } }));
  } finally {
    access.close();
  }
}
async function readLock(lock, signal) {
  try {
    const state = await lock.read({ signal });
    const command = "record" in state && state.record !== void 0 ? state.record.command : void 0;
    if (state.kind === "free") return { kind: "free", ...command !== void 0 && { unfinished: command } };
    const base = { by: state.holder.name, since: state.since };
    if (state.kind === "person") {
      return { kind: "person", ...base, ...state.reason !== void 0 && { reason: state.reason } };
    }
    return { kind: "operation", ...base, expired: state.expired, ...command !== void 0 && { command } };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof UserError) return { kind: "unknown" };
    throw error;
  }
}
async function readTargets(cluster, nodes, context, redactor) {
  const built = await desireNodes(cluster, nodes, context, { concurrency });
  const targets = built.flatMap((one) => {
    if (one.kind === "failed") return [];
    redactor.learn(one.desired.config);
    return [[one.name, desiredTarget(one.desired)]];
  });
  return new Map(targets);
}

// src/report/health/health-tables.ts
var nodeColumns = [
  { title: "Node", text: (node) => node.name, isCode: true },
  { title: "Role", text: (node) => roleText(node.role) },
  { title: "State", text: describeStates, tone: (node) => stateWords[node.state].tone },
  { title: "Talos", text: (node) => change(node.version, node.desiredVersion), isCode: true },
  { title: "Schematic", text: schematicText, isCode: true },
  { title: "Kubernetes", text: (node) => node.kubernetesVersion, isCode: true },
  {
    title: "etcd",
    text: ({ etcd }) => etcd === "none" ? "not a member" : etcd,
    tone: ({ etcd }) => etcd === "none" || etcd === "split" || etcd === "unhealthy" ? "bad" : void 0
  }
];
var memberColumns = [
  { title: "Member", text: (member) => member.name || "not started", isCode: true },
  { title: "ID", text: (member) => member.id, isCode: true },
  { title: "State", text: memberState, tone: (member) => member.healthy ? "good" : "bad" },
  { title: "Database", text: ({ databaseBytes }) => databaseBytes === void 0 ? "" : bytesText(databaseBytes) },
  { title: "Index", text: (member) => member.raftIndex },
  { title: "Not applied", text: (member) => member.unapplied?.toString() },
  { title: "Behind", text: (member) => member.behind?.toString() },
  {
    title: "Alarms",
    text: ({ alarms }) => alarms.join(", "),
    tone: ({ alarms }) => alarms.length > 0 ? "bad" : void 0
  }
];
function nonEmptyColumns(columns, rows) {
  return columns.filter((column) => rows.some(column.text));
}
var stateWords = {
  booting: { words: "booting", tone: "bad" },
  "cordoned-by-other": { words: "cordoned by someone else", tone: "bad" },
  "cordoned-by-us": { words: "cordoned by an operation", tone: "bad" },
  "installed-not-rebooted": { words: "installed, not rebooted", tone: "bad" },
  invalid: { words: "invalid", tone: "bad" },
  maintenance: { words: "maintenance mode", tone: "bad" },
  "not-ready": { words: "not ready", tone: "bad" },
  ready: { words: "ready", tone: "good" },
  "running-old": { words: "different version", tone: "notice" },
  "running-target": { words: "ready", tone: "good" },
  "running-target-wrong-schematic": { words: "different schematic", tone: "notice" },
  unreachable: { words: "unreachable", tone: "bad" },
  "version-skew": { words: "version skew", tone: "bad" }
};
function describeStates({ states }) {
  const words = (tone) => states.filter((state) => stateWords[state].tone === tone).map((state) => stateWords[state].words);
  const bad = words("bad");
  return (bad.length > 0 ? bad : ["ready", ...words("notice")]).join(", ");
}
function schematicText({ schematicId, desiredSchematicId, version }) {
  const live = schematicId?.slice(0, 8) ?? (version === void 0 ? void 0 : "none");
  return change(live, schematicId === desiredSchematicId ? void 0 : desiredSchematicId?.slice(0, 8));
}
function change(live, desired) {
  if (live === void 0) return desired === void 0 ? "" : `? \u2192 ${desired}`;
  return desired === void 0 || desired === live ? live : `${live} \u2192 ${desired}`;
}
function memberState({ healthy, leader, learner, problem }) {
  const role = leader ? "leader" : learner ? "learner" : "member";
  return healthy ? role : `${role}: ${problem ?? "not healthy"}`;
}

// src/report/health/summarize-cluster.ts
function nodesHeadline({ nodes }) {
  const count = nodes.filter(({ healthy }) => !healthy).length;
  if (nodes.length === 0) return "no nodes selected";
  if (count > 0) return `${count} of ${plural(nodes.length, "node")} ${count === 1 ? "is" : "are"} unhealthy`;
  return nodes.length === 1 ? "1 node is healthy" : `${nodes.length} nodes are healthy`;
}
function healthHeadline(report) {
  const errors = knownProblems(report).length;
  const warnings = report.findings.filter((finding) => !isBlocking(finding)).length;
  const counts = [errors && plural(errors, "problem"), warnings && plural(warnings, "warning")].filter(Boolean);
  if (errors > 0) return `not healthy: ${counts.join(", ")}`;
  if (report.nodes.some((node) => !node.healthy)) return ["not healthy", ...counts].join(": ");
  return [report.healthy ? "healthy" : "health unknown without the role os:admin", ...counts].join(", ");
}
function lacksKubernetesAccess({ kubernetes, credential }) {
  return kubernetes.problem !== void 0 && !credential.roles.some((role) => role === "os:admin");
}
function knownProblems(report) {
  const unknown = lacksKubernetesAccess(report) ? ["kubernetes_unreadable", "check_error"] : [];
  return report.findings.filter((finding) => isBlocking(finding) && !unknown.includes(finding.code));
}
function statusRemarks(report, healthCommand) {
  const unknown = `Unknown: Kubernetes versions, readiness, cordons and the cluster lock. ${report.kubernetes.problem}.`;
  const unhealthy = `The cluster is ${healthHeadline(report)}. Run \`${healthCommand}\` for details.`;
  return [
    ...lacksKubernetesAccess(report) ? [{ tone: "notice", text: unknown }] : [],
    ...knownProblems(report).length > 0 ? [{ tone: "bad", text: unhealthy }] : []
  ];
}
function etcdHeadline(report) {
  return outageOf(report) ?? describeVotes(report);
}
var outageNames = {
  etcd_no_leader: "no leader",
  etcd_not_bootstrapped: "not bootstrapped",
  etcd_quorum_lost: "quorum lost",
  etcd_split: "split into separate clusters",
  etcd_unreadable: "members unknown"
};
function outageOf({ findings }) {
  return findings.flatMap(({ code }) => outageNames[code] ?? [])[0];
}
function describeVotes({ etcd: { members, healthy, voters, quorum } }) {
  const learners = members.filter(({ learner }) => learner).length;
  return `${healthy} of ${plural(voters, "member")} healthy, quorum ${quorum}${learners > 0 ? `, ${learners} joining` : ""}`;
}
function isEtcdFinding({ code }) {
  return code.startsWith("etcd_");
}
function lockText(report) {
  const { lock } = report;
  if (lock === void 0) return void 0;
  switch (lock.kind) {
    case "unknown":
      return lacksKubernetesAccess(report) ? void 0 : "Cannot read the cluster lock";
    case "free":
      return lock.unfinished === void 0 ? void 0 : `${lock.unfinished} was interrupted and can be resumed`;
    case "person":
      return `Locked by ${lock.by} since ${lock.since}${lock.reason === void 0 ? "" : `: ${lock.reason}`}`;
    case "operation":
      return lock.expired ? `${lock.command ?? "An operation"} by ${lock.by} was interrupted and can be resumed` : `${lock.command ?? "An operation"} by ${lock.by} has been running since ${lock.since}`;
    default:
      return lock;
  }
}
var areaCodes = {
  nodes: (code) => code.startsWith("node_") || ["services_unhealthy", "cordoned_by_other", "kubernetes_skew"].includes(code),
  etcd: (code) => code.startsWith("etcd_"),
  Kubernetes: (code) => code.startsWith("kubernetes_") || code === "budget_blocks_drain",
  checks: (code) => code.startsWith("check_"),
  access: (code) => code.startsWith("credential_") || code === "virtual_ip_endpoint"
};
function describeAreas(report) {
  const { nodes, etcd, kubernetes, credential, checks, findings } = report;
  const leader = etcd.members.find((member) => member.leader)?.name;
  const texts = {
    nodes: `${nodes.filter(({ healthy }) => healthy).length} of ${nodes.length} healthy`,
    etcd: outageOf(report) ?? `${describeVotes(report)}${leader === void 0 ? "" : `, leader ${leader}`}`,
    Kubernetes: kubernetes.problem ?? `${kubernetes.version}, ${kubernetes.ready} of ${plural(kubernetes.nodes, "node")} Ready, ${plural(kubernetes.pods, "pod")}, ${plural(kubernetes.budgets, "disruption budget")}`,
    checks: `${checks || "none"} configured`,
    access: `${plural(credential.endpoints.length, "endpoint")}, ${credential.roles.join(", ")}, certificate expires in ${credential.daysLeft < 1 ? "less than a day" : plural(credential.daysLeft, "day")}`
  };
  return Object.entries(texts).map(([name, text]) => {
    const isInArea = ({ code }) => areaCodes[name]?.(code);
    return {
      name,
      text,
      tone: knownProblems(report).some(isInArea) ? "bad" : findings.some(isInArea) ? "notice" : "good"
    };
  });
}

// src/report/health/render-health-terminal.ts
var colors = { good: "green", notice: "yellow", bad: "red" };
var findingStyle = { errorLabel: "error:", maxEvidence: Number.POSITIVE_INFINITY };
function renderStatusTerminal(report, options) {
  const notes = report.nodes.flatMap(
    ({ name, notes: notes2 }) => notes2.map((note) => note.startsWith(name) ? note : `${name}: ${note}`)
  );
  return joinSections([
    title(report, nodesHeadline(report), options),
    table(nodeColumns, report.nodes, options),
    notes.map((note) => wrapText(logLine(note), options.width)).join("\n"),
    ...terminalFindings(report.findings.filter(isEtcdFinding), options, findingStyle),
    wrapText(paint(logLine(lockText(report) ?? ""), "yellow", options), options.width),
    ...statusRemarks(report, "talos-chatops health").map(
      ({ text, tone }) => paint(wrapText(logLine(text), options.width), colors[tone], options)
    )
  ]);
}
function renderHealthTerminal(report, options) {
  const areas = describeAreas(report).map(({ name, text, tone }) => {
    const mark = { good: "ok", notice: "note", bad: "bad" }[tone];
    return [{ text: mark, color: colors[tone] }, { text: name }, { text: logLine(text) }];
  });
  return joinSections([
    title(report, healthHeadline(report), options),
    alignColumns(areas, options),
    ...terminalFindings(report.findings, options, findingStyle)
  ]);
}
function renderEtcdTerminal(report, options) {
  return joinSections([
    title(report, etcdHeadline(report), options),
    table(memberColumns, report.etcd.members, options),
    ...terminalFindings(report.findings.filter(isEtcdFinding), options, findingStyle)
  ]);
}
function title({ cluster }, headline, options) {
  return paint(`${logText(cluster)}: ${headline}`, "bold", options);
}
function table(all, rows, options) {
  const columns = nonEmptyColumns(all, rows);
  const header = columns.map(({ title: title2 }) => ({ text: title2.toUpperCase(), color: "dim" }));
  return alignColumns([header, ...rows.map((row) => columns.map((column) => cellOf(column, row)))], options);
}
function cellOf(column, row) {
  const tone = column.tone?.(row);
  return { text: logText(column.text(row) ?? ""), color: tone && colors[tone] };
}

// src/report/health/status-json.ts
function statusJson({ cluster, nodes, lock }) {
  const healthy = nodes.every((node) => node.healthy);
  return { version: 1, kind: "status", cluster, healthy, nodes, ...lock && { lock } };
}
function healthJson({ cluster, healthy, nodes, etcd, kubernetes, credential, checks, findings }) {
  return { version: 1, kind: "health", cluster, healthy, nodes, etcd, kubernetes, credential, checks, findings };
}
function etcdStatusJson({ cluster, etcd, findings: all }) {
  const findings = all.filter(isEtcdFinding);
  return { version: 1, kind: "etcd-status", cluster, healthy: !findings.some(isBlocking), etcd, findings };
}

// src/cli/commands/inspect.ts
async function runStatus(call) {
  return inspect(call, { runsChecks: false, toJson: statusJson, toText: renderStatusTerminal });
}
async function runHealth(call) {
  return inspect(call, { runsChecks: true, toJson: healthJson, toText: renderHealthTerminal });
}
async function runEtcdStatus(call) {
  return inspect(call, { runsChecks: false, toJson: etcdStatusJson, toText: renderEtcdTerminal });
}
async function inspect(call, { runsChecks, toJson, toText }) {
  const { args, output, signal } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, args);
  const report = await inspectCluster(
    { cluster, files: repository.files, selectors: args.length === 0 ? ["all"] : args, runsChecks },
    {
      openAccess: (nodes) => {
        output.progress(`reading ${nodes.length} nodes`);
        return openInspectAccess(cluster, nodes, clusterOptions(call, repository));
      },
      factory: await openFactory(cluster),
      redactor: createRedactor({ key: (0, import_node_crypto.randomBytes)(32) })
    },
    { signal }
  );
  const result = toJson(report);
  if (output.json) output.writeJson(result);
  else output.write(toText(report, output.terminal));
  return result.healthy ? 0 : 2;
}
export {
  runEtcdStatus,
  runHealth,
  runStatus
};
