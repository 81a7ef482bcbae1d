import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  parseCommand
} from "./chunk-22753Q46.mjs";
import {
  formatCommand
} from "./chunk-46ODJMBA.mjs";
import {
  composeFindings,
  isBlocking
} from "./chunk-OMVYFLHJ.mjs";
import "./chunk-H3CZWQ7T.mjs";
import {
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import {
  authorizeCommand
} from "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import {
  chooseClusters
} from "./chunk-HDKDPZAP.mjs";
import {
  openFactory,
  openInspectAccess
} from "./chunk-MOWSGWAF.mjs";
import "./chunk-2N5CZWJR.mjs";
import {
  paragraph,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  escapeMarkdown,
  hintText
} from "./chunk-CLBPKZDL.mjs";
import "./chunk-XT6VOLEE.mjs";
import {
  bytesText,
  plural,
  roleText
} from "./chunk-PHGQARF4.mjs";
import {
  desiredTarget
} from "./chunk-UDUF6ZSP.mjs";
import {
  gateBudgets,
  gateKubernetesApi,
  gateNodeHealth,
  gateSkew,
  gateUnlistedNodes,
  runChecks,
  skippedChecks
} from "./chunk-ITS4IO4R.mjs";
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
} from "./chunk-UYZ55EK4.mjs";
import {
  desireNodes
} from "./chunk-MKXWBNA5.mjs";
import "./chunk-QFKU2AF2.mjs";
import {
  selectNodes
} from "./chunk-RLKUKFCG.mjs";
import {
  identifyNodes,
  openRenderContext
} from "./chunk-WHYOHV7F.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-OPPG5E4O.mjs";
import "./chunk-WPU3XYCU.mjs";
import {
  decideEach,
  decidePermission,
  minRoleOf
} from "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import {
  isRuled
} from "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import {
  commandTable,
  isApprovable,
  riskOf,
  selectorsOf
} from "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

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

// src/chatops/explain-permission.ts
function explainPermission(command, person, cluster, nodeRoles) {
  return {
    decision: decidePermission(command, person, cluster.rules, nodeRoles),
    rules: findDeciding(command, person, cluster.rules, nodeRoles),
    approval: approvalOf(command, cluster)
  };
}
function findDeciding(command, person, rules, nodeRoles) {
  const subject = { name: command.name, risk: riskOf(command) };
  if (!isRuled(subject)) return [];
  const decisions = decideEach(subject, person, rules, nodeRoles);
  return rules.flatMap((rule, index) => {
    const own = decisions.filter(({ decision }) => decision.rule === index + 1);
    if (own.length === 0) return [];
    const role = minRoleOf(rule);
    return [
      {
        number: index + 1,
        nodes: own.flatMap(({ nodes }) => nodes === void 0 ? [] : [nodes]),
        lets: own.every(({ decision }) => decision.kind === "allowed"),
        ...role !== void 0 && { role },
        users: rule.users ?? [],
        teams: rule.teams ?? []
      }
    ];
  });
}
function approvalOf(command, cluster) {
  if (command.name === "continue") return { kind: "as-before" };
  if (!isApprovable(command)) return { kind: "none" };
  return neededApproval(riskOf(command) === "destroy" ? "destroy" : "change", cluster);
}
function neededApproval(risk, { approvals, environment }) {
  const kind = approvals[risk];
  if (kind === "none" || kind === "cli") return { kind };
  if (kind === "comment") return { kind, byAnother: true };
  return { kind, ...environment !== void 0 && { environment }, byAnother: risk === "destroy" };
}
function describeRights(person, cluster) {
  const { rules } = cluster;
  const rights = commandTable.filter(isRuled).map(({ name, risk, args }) => {
    const may = (role) => decidePermission({ name }, person, rules, [role]).kind === "allowed";
    const isForNodes = args.some(({ kind }) => kind === "node" || kind === "nodes");
    const whole = decidePermission({ name }, person, rules, []).kind === "allowed";
    return isForNodes ? { name, risk, controlplane: may("controlplane"), worker: may("worker") } : { name, risk, controlplane: whole, worker: whole };
  });
  const names = (wants) => rights.filter(({ controlplane, worker }) => controlplane === wants.controlplane && worker === wants.worker).map(({ name }) => name);
  return {
    everywhere: names({ controlplane: true, worker: true }),
    controlPlanes: names({ controlplane: true, worker: false }),
    workers: names({ controlplane: false, worker: true }),
    approvals: ["change", "destroy"].filter((risk) => rights.some((right) => right.risk === risk && (right.controlplane || right.worker))).map((risk) => ({ risk, approval: neededApproval(risk, cluster) }))
  };
}

// src/report/answers/answer-permission.ts
function answerRights(cluster, { person, rules }, redactor) {
  return {
    kind: "rights",
    ...personOf(person, redactor),
    cluster: redactor.text(cluster.name),
    rights: redactor.data(describeRights(person, { ...cluster, rules }))
  };
}
function answerCan(command, cluster, { person, rules }, redactor) {
  if (riskOf(command) === "approval") {
    const message = `To ${command.name} a request, you need permission to run its command yourself.`;
    return { kind: "said", message: redactor.text(message) };
  }
  const { nodeRoles } = authorizeCommand(command, cluster, { person, rules });
  return {
    kind: "permission",
    ...personOf(person, redactor),
    cluster: redactor.text(cluster.name),
    line: redactor.text(formatCommand(command)),
    explanation: redactor.data(explainPermission(command, person, { ...cluster, rules }, nodeRoles))
  };
}
function personOf({ login, role, teams }, redactor) {
  return { login: redactor.text(login), role, teams: teams.map((team) => redactor.text(team)) };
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

// src/report/health/compose-health.ts
var signs = { good: "\u{1F7E2}", notice: "\u{1F7E1}", bad: "\u{1F534}" };
function composeStatus(report) {
  const notes = { title: "Notes", text: (node) => node.notes.join("; ") };
  const lock = lockText(report);
  return [
    lead(report, nodesHeadline(report)),
    ...table([...nodeColumns, notes], report.nodes),
    ...composeFindings(report.findings.filter(isEtcdFinding)),
    ...lock === void 0 ? [] : [paragraph(`\u{1F512} ${escapeMarkdown(lock)}.`, "the lock")],
    ...statusRemarks(report, "/talos health").map(({ text }) => paragraph(hintText(text), "the cluster's health"))
  ];
}
function composeHealth(report) {
  const rows = describeAreas(report).map(({ name, text, tone }) => [signs[tone], name, escapeMarkdown(text)]);
  return [
    lead(report, healthHeadline(report)),
    ...tablePieces(["", "Area", "Result"], rows),
    ...composeFindings(report.findings)
  ];
}
function composeEtcd(report) {
  return [
    lead(report, etcdHeadline(report)),
    ...table(memberColumns, report.etcd.members),
    ...composeFindings(report.findings.filter(isEtcdFinding))
  ];
}
function lead({ cluster }, headline) {
  return paragraph(`${bold(cluster)}: ${headline}`, "the cluster's state");
}
function table(all, rows) {
  const columns = nonEmptyColumns(all, rows);
  const header = columns.map(({ title }) => title);
  const cells = rows.map((row) => columns.map((column) => cellText(column, row)));
  return tablePieces(header, cells);
}
function cellText(column, row) {
  const text = (column.isCode ? codeSpan : escapeMarkdown)(column.text(row) ?? "");
  const tone = column.tone?.(row);
  return tone === void 0 ? text : `${signs[tone]} ${text}`;
}

// src/action/plan-phase/read-commands.ts
async function describePermissions(query, context, redactor) {
  const settings = await context.settings();
  const rightsIn = (cluster) => context.rightsOf(context.event.author, cluster);
  if (query.name !== "can") {
    return Promise.all(settings.clusters.map(async (each) => answerRights(each, await rightsIn(each), redactor)));
  }
  const parsed = parseCommand(query.line);
  if (parsed.kind === "problem") throw new Error("the parser accepted `can` with an invalid command");
  const { command } = parsed;
  const name = command.cluster;
  const clusters = chooseClusters(settings, { ...name !== void 0 && { name }, selectors: nodesOf(command) });
  return Promise.all(clusters.map(async (each) => answerCan(command, each, await rightsIn(each), redactor)));
}
async function describeNode2(command, context, redactor) {
  const selection = await selectAuthorized(command, context);
  const { config, image, node, schematic } = await renderSelected(selection, context.repository.signal);
  redactor.addSource(config, "git");
  redactor.learn(config);
  const name = redactor.text(node.name);
  if (command.name === "render") {
    return { kind: "config", node: name, documents: config.documents.map(({ root, id }) => redactor.tree(root, id)) };
  }
  return {
    kind: "schematic",
    node: name,
    ...schematic && { schematic: { id: redactor.text(schematic.id), file: redactor.text(schematic.file) } },
    ...image !== void 0 && { image: redactor.text(image) }
  };
}
async function renderSelected({ clusters, files, selectors }, signal) {
  const cluster = requireOne(clusters);
  const context = await openRenderContext(files, { signal });
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), selectors);
  const rendered = requireOne(await desireNodes(cluster, nodes, context, { concurrency: 1 }));
  if (rendered.kind === "failed") throw rendered.error;
  return rendered.desired;
}
function requireOne(matches) {
  const [only, another] = matches;
  if (only !== void 0 && another === void 0) return only;
  const names = matches.slice(0, 10).map(({ name }) => name);
  throw new UserError("This command needs exactly one node", {
    code: "input_invalid",
    hint: `Specify one of ${names.join(", ")}. With several clusters, use <cluster>/<node>.`
  });
}
var compose = { status: composeStatus, health: composeHealth, "etcd status": composeEtcd };
async function inspect(command, context, connector, redactor) {
  const { filesAt, signal } = context.repository;
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  const { sha, settingsSha, trusted } = await context.target();
  const files = filesAt(trusted ? sha : settingsSha);
  const request = { cluster, files, selectors: nodesOf(command), runsChecks: command.name === "health" };
  const openAccess = async (nodes) => openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  const ports = { openAccess, factory: await openFactory(cluster), redactor };
  return { kind: "pieces", pieces: compose[command.name](await inspectCluster(request, ports, { signal })) };
}
async function selectAuthorized(command, context) {
  const selection = await context.repository.select(await context.target(), nodesOf(command));
  const wanted = command.cluster ?? context.event.cluster;
  const clusters = selection.clusters.filter(({ name }) => name === (wanted ?? name));
  if (clusters.length === 0) {
    const hint = `Specify one of ${selection.clusters.map(({ name }) => name).join(", ")}.`;
    throw new UserError(`Cannot find these nodes in cluster ${wanted}`, { code: "cluster_unknown", hint });
  }
  for (const cluster of clusters) await requirePermission(command, cluster, context);
  return { ...selection, clusters };
}
function nodesOf(command) {
  const selectors = selectorsOf(command);
  return selectors.length === 0 ? ["all"] : selectors;
}
export {
  describeNode2 as describeNode,
  describePermissions,
  inspect,
  selectAuthorized
};
