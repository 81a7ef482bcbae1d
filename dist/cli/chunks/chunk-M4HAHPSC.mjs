import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  gateBudgets,
  gateKubernetesApi,
  gateKubernetesVersion,
  gateNodeHealth,
  gateTalosVersion,
  gateUnlistedNodes,
  runChecks
} from "./chunk-2XSUA2P2.mjs";
import {
  gateIdentity,
  gateImageChange,
  gateNodeRole,
  poll
} from "./chunk-VO5I4PXE.mjs";
import {
  asWarning,
  describeMember,
  errorsFirst,
  errorsOf,
  etcdMembers,
  etcdSources,
  factsIn,
  findEtcdOutage,
  gateAccess,
  gateEtcdHealth,
  gateRole,
  observeCluster,
  quorumOf
} from "./chunk-VK4GBK5I.mjs";
import {
  hasStarted
} from "./chunk-JZ3KENT4.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/health/gates/gate-etcd-loss.ts
function gateEtcdLoss(nodes, planned, intent) {
  if (planned.node.role !== "controlplane") return [];
  const condition = gateEtcdHealth(nodes);
  const members = etcdMembers(nodes);
  if (intent.removedMember === planned.node.name && !members.some(({ node }) => node?.name === planned.node.name)) {
    return gateEtcdHealth(nodes.filter(({ node }) => node.name !== planned.node.name));
  }
  const isLearner = members.some((member) => member.isLearner && member.node?.name === planned.node.name);
  if (isLearner || findEtcdOutage(nodes) !== void 0) return condition;
  const voters = members.filter((member) => !member.isLearner);
  return [...condition, ...gateLoss(voters, planned, intent)];
}
function gateLoss(voters, { node, leavesEtcd }, intent) {
  if (voters.length <= 1) return leavesEtcd ? [lastMember(node)] : gateDowntime(node, intent);
  const evidence = voters.map(describeMember);
  if (voters.length === 2) {
    const message = `etcd has two voting members: without ${node.name} it has no quorum`;
    const hint = "Add a third control plane node first.";
    return [{ code: "etcd_two_members", severity: "error", message, evidence, hint, node: node.name }];
  }
  const left = voters.filter((member) => member.node?.name !== node.name && member.problem === void 0).length;
  const needed = quorumOf(voters.length);
  if (left < needed) {
    const message = `Without ${node.name} etcd has ${left} of ${voters.length} members, its quorum is ${needed}`;
    const hint = "Bring the other members back first.";
    return [{ code: "etcd_quorum", severity: "error", message, evidence, hint, node: node.name }];
  }
  return leavesEtcd && left <= quorumOf(voters.length - 1) ? [noneToSpare(node, left, evidence)] : [];
}
function gateDowntime(node, { kind, consents }) {
  const message = `${node.name} is the only control plane node: etcd and the Kubernetes API go down with it`;
  const evidence = [`${node.name}: 1 of 1 members`];
  if (consents.acceptDowntime)
    return [{ code: "downtime_not_accepted", severity: "warning", message, evidence, node: node.name }];
  const setting = kind === "sync" ? " For every sync, set `acceptDowntime: true` in the settings." : "";
  const hint = `Add --accept-downtime to proceed.${setting}`;
  return [{ code: "downtime_not_accepted", severity: "error", message, evidence, hint, node: node.name }];
}
function lastMember({ name }) {
  const message = `${name} is etcd's only member: without it the cluster's data is lost`;
  return { code: "etcd_quorum", severity: "error", message, evidence: [`${name}: 1 of 1 members`], node: name };
}
function noneToSpare(node, left, evidence) {
  const message = `After ${node.name} leaves etcd, the remaining ${left} members can't survive a failure`;
  return { code: "etcd_quorum", severity: "warning", message, evidence, node: node.name };
}

// src/health/gates/gate-node.ts
function gateNode(observation, node, intent) {
  const reboot = { node, disrupts: true, drains: true, leavesEtcd: false };
  const planned = intent.nodes.find((one) => one.node.name === node.name) ?? reboot;
  const observed = observation.nodes.find((one) => one.node.name === node.name);
  if (observed === void 0) return [unobserved(node)];
  const facts = factsIn(observation, node.name);
  return [
    ...gateIdentity(observation, observed, intent),
    ...gateNodeRole(observed),
    ...gatePlannedNode(observation, observed, planned, intent),
    ...facts && planned.target ? gateTalosVersion(observation, observed, facts, planned.target) : [],
    ...facts ? gateImageChange(facts, planned, intent.consents) : [],
    ...planned.disrupts ? gateDisruption(observation, observed, planned, intent) : gateLiveApply(observation, planned, intent)
  ];
}
function gateDisruption(observation, observed, planned, intent) {
  const others = observation.nodes.filter((one) => one.node.name !== planned.node.name);
  const etcd = planned.node.role === "controlplane" ? gateEtcdLoss(observation.nodes, planned, intent) : gateEtcdHealth(observation.nodes);
  return [
    ...etcd,
    ...gateNodeHealth(others, observation),
    ...gateUnlistedNodes(observation),
    ...gateKubernetesApi(observation, intent.consents.withoutLock ? "warning" : "error"),
    ...planned.drains ? gateBudgets(observation, observed) : []
  ];
}
function gateLiveApply({ nodes }, planned, intent) {
  if (intent.kind !== "apply" && intent.kind !== "sync") return [];
  const isAboutLoss = ({ code }) => ["etcd_no_leader", "etcd_quorum", "etcd_quorum_lost", "etcd_split", "etcd_two_members"].includes(code);
  return gateEtcdLoss(nodes, planned, intent).filter(isAboutLoss).map(asWarning);
}
function unobserved(node) {
  const message = `${node.name} was not observed`;
  return { code: "node_unreachable", severity: "error", message, evidence: [], node: node.name };
}
var busy = /* @__PURE__ */ new Set(["installing", "rebooting", "resetting", "shutting down", "upgrading"]);
function gatePlannedNode(observation, observed, planned, { kind }) {
  const isBusy = observed.reading.kind === "read" && busy.has(observed.reading.facts.stage);
  const isFatal = ({ code }) => code === "node_unreachable" || code === "node_not_ready" && isBusy;
  return [
    ...gateNodeHealth([observed], observation).map(
      (finding) => isFatal(finding) ? { ...finding, severity: "error" } : asWarning(finding)
    ),
    ...kind === "upgrade" || kind === "sync" && planned.target ? gateOwnEtcd(observation, observed) : [],
    ...planned.disrupts && kind !== "apply" && kind !== "sync" ? gateStaged(observed) : [],
    ...planned.disrupts && planned.target === void 0 ? gateInstalled(observed) : []
  ];
}
function gateOwnEtcd({ nodes }, { node }) {
  const problem = etcdMembers(nodes).find((member) => member.node?.name === node.name)?.problem;
  if (problem === void 0) return [];
  const message = `etcd on ${node.name} is unhealthy`;
  const hint = "Fix etcd first. An upgrade won't repair it.";
  const evidence = [`${node.name}: ${problem}`];
  return [{ code: "services_unhealthy", severity: "error", message, evidence, hint, node: node.name }];
}
function gateStaged({ node, reading }) {
  if (reading.kind !== "read" || !reading.facts.stagedConfig) return [];
  const message = `${node.name} has a different config on disk, which becomes active when it reboots`;
  const evidence = [`${node.name}: the config on disk isn't the active one`];
  const hint = "Run `diff` first to compare them.";
  return [{ code: "staged_config", severity: "warning", message, evidence, hint, node: node.name }];
}
function gateInstalled({ node, reading }) {
  if (reading.kind !== "read" || !reading.facts.fallbackPending) return [];
  const message = `${node.name} has a staged upgrade, which starts at the next reboot`;
  const evidence = [`${node.name}: a new boot entry isn't confirmed yet`];
  const hint = `Run \`upgrade ${node.name}\` instead. It verifies the new version.`;
  return [{ code: "staged_upgrade", severity: "warning", message, evidence, hint, node: node.name }];
}

// src/lifecycle/await-gates.ts
var transientCodes = /* @__PURE__ */ new Set([
  "etcd_lag",
  "etcd_learner",
  "etcd_members_differ",
  "etcd_no_leader",
  "etcd_not_bootstrapped",
  "etcd_quorum",
  "etcd_quorum_lost",
  "etcd_unreadable",
  "kubernetes_unreadable",
  "node_not_ready",
  "node_unreachable",
  "services_unhealthy"
]);
async function awaitGates(execution, node, options) {
  const { ports, journal, signal } = execution;
  const hasWaited = await awaitChecks(execution, node, options);
  let observation = hasWaited ? void 0 : options.first;
  const records = [journal.previous(node.name), journal.nodes().find(({ name }) => name === node.name)];
  const isRemoved = records.some((record) => hasStarted(record, "leave-etcd"));
  const intent = { ...execution.intent, ...isRemoved && { removedMember: node.name } };
  let refusals = [];
  const attempt = async () => {
    observation ??= await observeCluster(execution.nodes, ports.probes, { signal });
    const checked2 = observation;
    refusals = errorsOf(gateNode(checked2, node, intent));
    if (refusals.length === 0 || !refusals.every(({ code }) => transientCodes.has(code))) return checked2;
    options.detail(`waiting: ${refusals[0]?.message ?? ""}`);
    observation = void 0;
    return void 0;
  };
  const checked = await poll(attempt, execution, options.waitSeconds);
  refuse(refusals);
  if (checked === void 0) throw new Error("the gates timed out without an error");
  return checked;
}
async function awaitChecks(execution, node, { waitSeconds }) {
  const { cluster, intent, ports, signal } = execution;
  if (cluster.checks.length === 0 || !intent.nodes.some((one) => one.node.name === node.name && one.disrupts)) {
    return false;
  }
  const patient = waitSeconds > 0 ? { pace: execution.pace } : {};
  refuse(errorsOf(await runChecks(cluster.checks, ports.probes.kubernetes, { signal, ...patient })));
  return waitSeconds > 0;
}
function refuse(errors) {
  if (errors.length === 0) return;
  const message = errors.map((error) => error.message).join("; and ");
  throw new UserError(message, { code: "gate_refused", hint: errors[0]?.hint });
}

// src/health/gates/gate-operation.ts
function gateOperation(observation, intent) {
  let now = observation;
  const findings = [...gateRole(observation.access, intent.kind), ...gateKind(observation, intent)];
  for (const planned of intent.nodes) {
    findings.push(...gateNode(now, planned.node, intent));
    now = without(now, planned);
  }
  findings.push(...gateAccess(observation.access, observation.nodes));
  return errorsFirst([...new Map(findings.map((one) => [`${one.severity} ${one.code} ${one.message}`, one])).values()]);
}
function gateKind(observation, intent) {
  const { nodes } = observation;
  if (intent.kind === "etcd-snapshot") return gateSnapshot(nodes);
  if (intent.kind !== "upgrade-k8s") return [];
  const version = gateKubernetesVersion(observation, intent.kubernetesVersion);
  return [...gateEtcdHealth(nodes), ...gateNodeHealth(nodes, observation), ...version];
}
function gateSnapshot(nodes) {
  const outage = findEtcdOutage(nodes);
  if (outage === void 0) return [];
  const { code, message, evidence } = outage;
  if (etcdSources(nodes).length > 0) return [{ code, severity: "warning", message, evidence }];
  if (code !== "etcd_quorum_lost") return [outage];
  const hint = "Copy the database file instead: `talosctl copy /var/lib/etcd/member/snap/db .`";
  return [{ ...outage, message: `${message}, and no member can give a snapshot`, hint }];
}
function without(observation, planned) {
  const { node, leavesEtcd, staysAway = false } = planned;
  const member = leavesEtcd ? etcdMembers(observation.nodes).find((one) => one.node?.name === node.name) : void 0;
  if (!staysAway && member === void 0) return observation;
  const nodes = observation.nodes.filter((one) => !leavesEtcd || one.node.name !== node.name).map((one) => one.node.name === node.name ? gone(one) : withoutMember(one, member?.id));
  return { ...observation, nodes };
}
function gone({ node }) {
  return { node, reading: { kind: "problem", problem: { kind: "unreachable", message: "will be down by then" } } };
}
function withoutMember(observed, id) {
  const { node, reading } = observed;
  if (id === void 0 || reading.kind !== "read" || reading.facts.etcd?.members === void 0) return observed;
  const { etcd } = reading.facts;
  const left = { ...etcd, members: reading.facts.etcd.members.filter((one) => one.id !== id) };
  return { node, reading: { kind: "read", facts: { ...reading.facts, etcd: left } } };
}

export {
  transientCodes,
  awaitGates,
  refuse,
  gateOperation
};
