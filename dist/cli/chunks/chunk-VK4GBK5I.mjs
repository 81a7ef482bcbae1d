import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  staticPods,
  versionOf
} from "./chunk-NX4RGMCM.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";

// src/health/gate.ts
var errorsOf = (findings) => findings.filter(({ severity }) => severity === "error");
function errorsFirst(findings) {
  return [...errorsOf(findings), ...findings.filter(({ severity }) => severity === "warning")];
}
var asWarning = (finding) => ({ ...finding, severity: "warning" });

// src/health/etcd-members.ts
function etcdSources(nodes) {
  return nodes.flatMap(({ node, reading }) => {
    if (node.role !== "controlplane" || reading.kind !== "read" || reading.facts.etcd === void 0) return [];
    return [{ node, facts: reading.facts.etcd }];
  });
}
function leaderIndex(nodes) {
  const leaders = etcdSources(nodes).filter(({ facts }) => facts.leaderId === facts.memberId);
  return leaders.length === 1 ? Number(leaders[0]?.facts.raftIndex) : void 0;
}
function etcdMembers(nodes) {
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const listed = new Map(listMembers(etcdSources(nodes)).map((member) => [member.id, member]));
  const views = [...listed.values()].map((member) => {
    const owner = controlPlanes.find((one) => isMemberOf(one, member));
    const facts = owner && etcdOf(owner);
    const problem = problemOf(member, owner);
    return {
      id: member.id,
      hostname: member.hostname,
      isLearner: member.isLearner || facts?.isLearner === true,
      ...owner && { node: owner.node },
      ...facts && { facts },
      ...problem !== void 0 && { problem }
    };
  });
  const place = ({ node }) => {
    const index = controlPlanes.findIndex((one) => one.node.name === node?.name);
    return index === -1 ? controlPlanes.length : index;
  };
  return views.sort((a, b) => place(a) - place(b));
}
function listMembers(sources) {
  const listed = sources.flatMap(({ facts }) => facts.members ?? []);
  if (listed.length > 0) return listed;
  return sources.map(({ node, facts: { memberId, isLearner } }) => ({
    id: memberId,
    hostname: node.name,
    peerUrls: [],
    isLearner
  }));
}
function etcdOf({ reading }) {
  return reading.kind === "read" ? reading.facts.etcd : void 0;
}
function isMemberOf(observed, member) {
  const facts = etcdOf(observed);
  if (facts !== void 0) return facts.memberId === member.id;
  const { node, reading } = observed;
  const names = [node.name, ...reading.kind === "read" ? [reading.facts.hostname] : []];
  return names.includes(member.hostname) || hasPeerAddress(member, node);
}
function hasPeerAddress({ peerUrls }, { address }) {
  return peerUrls.some((url) => URL.parse(url)?.hostname.replace(/^\[|\]$/g, "") === address);
}
function problemOf(member, owner) {
  if (owner === void 0) return "not a control plane node of this cluster";
  return whyUnhealthy(owner) ?? (member.isLearner ? "joining" : void 0);
}
function whyUnhealthy(observed) {
  const { reading } = observed;
  if (reading.kind !== "read") return reading.kind === "maintenance" ? "node in maintenance mode" : "node unreachable";
  const [facts, service] = [reading.facts.etcd, etcdService(observed)];
  if (facts === void 0) {
    return service?.state === "Running" ? "etcd doesn't answer" : `etcd service is ${service?.state ?? "not started"}`;
  }
  if (!hasLeader(facts)) return "no leader";
  if (facts.isLearner) return "joining";
  if (service?.healthy === false) return "etcd service is unhealthy";
  if (facts.errors.length > 0) return "etcd reports errors";
  if (facts.members === void 0) return "member list unreadable";
  return facts.alarms === void 0 ? "alarms unreadable" : void 0;
}
function etcdService({ reading }) {
  return reading.kind === "read" ? reading.facts.services.find(({ id }) => id === "etcd") : void 0;
}
function hasLeader({ leaderId }) {
  return !/^0*$/.test(leaderId);
}
function describeMember({ id, hostname, node, problem }) {
  return `${node?.name ?? (hostname || "not started")} (${id}): ${problem ?? "healthy"}`;
}
function countVotes(members) {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const healthy = voters.filter(({ problem }) => problem === void 0).length;
  return { voters: voters.length, healthy, quorum: quorumOf(voters.length) };
}
function newestRaftIndex(sources) {
  return sources.reduce((most, { facts }) => facts.raftIndex > most ? facts.raftIndex : most, 0n);
}
function quorumOf(members) {
  return Math.floor(members / 2) + 1;
}

// src/health/etcd-outage.ts
var outages = {
  etcd_not_bootstrapped: {
    message: "etcd is not bootstrapped: no control plane node has started it",
    hint: "If the nodes have just booted, wait. For a new cluster, run `bootstrap`. To bring an old one back, run `restore <snapshot>`."
  },
  etcd_quorum_lost: {
    message: "etcd has lost its quorum",
    hint: "Run `etcd snapshot` before you restart a surviving node. Then bring the other members back, or run `restore <snapshot>`."
  },
  etcd_no_leader: {
    message: "etcd has no leader",
    hint: "Try again in a few seconds. If no leader is elected, check that the members reach each other on port 2380."
  },
  etcd_unreadable: {
    message: "Cannot read the etcd members from any control plane node",
    hint: "Check that the nodes are reachable, then run `talosctl service etcd`."
  }
};
function findEtcdOutage(nodes) {
  const sources = etcdSources(nodes);
  if (sources.some(({ facts }) => facts.members !== void 0)) return findSplit(sources);
  const controlPlanes = nodes.filter(({ node }) => node.role === "controlplane");
  const code = nameOutage(controlPlanes, sources);
  const evidence = controlPlanes.map((one) => `${one.node.name}: ${whyUnhealthy(one)}`);
  return { code, severity: "error", ...outages[code], evidence };
}
function nameOutage(controlPlanes, sources) {
  if (awaitsBootstrap(controlPlanes)) return "etcd_not_bootstrapped";
  if (sources.some(({ facts }) => hasLeader(facts))) return "etcd_unreadable";
  const quorum = quorumOf(controlPlanes.length);
  if (sources.length > 0) {
    return sources.filter(({ facts }) => !facts.isLearner).length < quorum ? "etcd_quorum_lost" : "etcd_no_leader";
  }
  const running = controlPlanes.map(etcdService).filter((service) => service?.state === "Running");
  const isStalled = running.length < quorum && running.some((service) => service?.healthy === false);
  return isStalled ? "etcd_quorum_lost" : "etcd_unreadable";
}
function awaitsBootstrap(controlPlanes) {
  const configured = controlPlanes.filter(({ reading }) => reading.kind !== "maintenance");
  return configured.length > 0 && configured.every((one) => etcdService(one)?.state === "Preparing");
}
function findSplit(sources) {
  const led = sources.filter(({ facts }) => hasLeader(facts));
  const excludes = ({ facts: one }, { facts: other }) => one.leaderId !== other.leaderId && one.members?.every(({ id }) => id !== other.memberId);
  if (!led.some((one) => led.some((other) => excludes(one, other)))) return void 0;
  const clusters = [...Map.groupBy(led, ({ facts }) => facts.leaderId).values()];
  return {
    code: "etcd_split",
    severity: "error",
    message: `The control plane nodes run ${clusters.length} separate etcd clusters`,
    evidence: clusters.map(
      (cluster, index) => `cluster ${index + 1}: ${cluster.map(({ node }) => node.name).join(", ")}`
    ),
    hint: "Check the node addresses. If they are right, save each cluster with `talosctl etcd snapshot` and choose one to keep. Wipe EPHEMERAL on the other nodes, so that they join it."
  };
}
async function unlessEtcdIsDown(observing, read, { signal }) {
  const down = new AbortController();
  const reading = read({ signal: AbortSignal.any([signal, down.signal]) }).catch((error) => {
    if (down.signal.aborted) return void 0;
    throw error;
  });
  const watching = observing.then(({ nodes }) => {
    const code = findEtcdOutage(nodes)?.code;
    if (code === "etcd_not_bootstrapped" || code === "etcd_quorum_lost") down.abort();
  });
  const [value] = await Promise.all([reading, watching]);
  return value;
}

// src/health/observe-cluster.ts
async function observeCluster(nodes, probes, { signal, concurrency = 32 }) {
  const observe = async (node) => ({
    node,
    reading: await probes.nodes.observe(node, { signal })
  });
  const observing = pMap(nodes, observe, { concurrency, signal }).then((observed) => ({ nodes: observed }));
  const kubernetes = await unlessEtcdIsDown(observing, (waiting) => probes.kubernetes.observe(waiting), { signal });
  return { ...await observing, kubernetes: kubernetes ?? withoutEtcd, access: probes.nodes.access };
}
var withoutEtcd = {
  kind: "problem",
  problem: { kind: "unreachable", message: "The Kubernetes API is unavailable while etcd is down" }
};
function factsIn({ nodes }, name) {
  const reading = nodes.find(({ node }) => node.name === name)?.reading;
  return reading?.kind === "read" ? reading.facts : void 0;
}
function publicTokens({ nodes, kubernetes }, targets = []) {
  const schematics = [
    ...nodes.map(({ reading }) => reading.kind === "read" ? reading.facts.schematicId : void 0),
    ...targets.map(({ schematicId }) => schematicId)
  ];
  const names = nodes.map(({ node }) => node.name);
  const ofKubernetes = kubernetes.kind === "problem" ? [] : [
    ...kubernetes.facts.pods.flatMap(({ namespace, name }) => [namespace, name]),
    ...kubernetes.facts.budgets.flatMap(({ namespace, name }) => [namespace, name]),
    ...kubernetes.facts.nodes.flatMap(({ name, cordon }) => [name, cordon?.operation])
  ];
  const isName = (text) => text !== void 0 && /^[a-z0-9.-]{1,253}$/.test(text);
  return [...new Set([...schematics, ...names, ...ofKubernetes].filter(isName))];
}

// src/health/kubernetes-objects.ts
function findKubernetesNode({ node, reading }, kubernetes) {
  if (kubernetes.kind === "problem") return void 0;
  const { nodes } = kubernetes.facts;
  const registered = reading.kind === "read" ? reading.facts.kubernetesName : void 0;
  if (registered !== void 0) return nodes.find(({ name }) => name === registered);
  return nodes.find(({ internalAddress }) => internalAddress === node.address) ?? nodes.find(({ name }) => name === node.name);
}
function matchesLabels(selector, labels) {
  const labelOf = (key) => Object.hasOwn(labels, key) ? labels[key] : void 0;
  return Object.entries(selector.matchLabels).every(([key, value]) => labelOf(key) === value) && selector.matchExpressions.every(({ key, operator, values }) => {
    const value = labelOf(key);
    if (operator === "Exists") return value !== void 0;
    if (operator === "DoesNotExist") return value === void 0;
    const isIn = value !== void 0 && values.includes(value);
    return operator === "In" ? isIn : !isIn;
  });
}
function runningComponents({
  nodes,
  pods
}) {
  return [
    ...nodes.map(({ name, kubeletVersion }) => ({ name: "kubelet", node: name, version: kubeletVersion })),
    ...pods.flatMap((pod) => {
      const name = componentOf(pod);
      const version = name && versionOf(pod.images[name]);
      return name && version && pod.node ? [{ name, node: pod.node, version }] : [];
    })
  ];
}
function componentOf({ namespace, name, node, mirror, owner, labels }) {
  if (namespace !== "kube-system") return void 0;
  if (owner === "DaemonSet" && labels["k8s-app"] === "kube-proxy") return "kube-proxy";
  return staticPods.find((component) => mirror && name === `${component}-${node}`);
}

// src/health/gates/gate-access.ts
var warnDays = 14;
var allowedRoles = {
  "etcd-snapshot": ["os:admin", "os:operator", "os:etcd:backup"],
  reboot: ["os:admin", "os:operator"],
  shutdown: ["os:admin", "os:operator"]
};
var readingRoles = ["os:admin", "os:operator", "os:reader"];
function gateRole({ roles }, kind) {
  const needed = allowedRoles[kind] ?? ["os:admin"];
  const isAllowed = roles.some((role) => needed.includes(role));
  if (isAllowed && roles.some((role) => readingRoles.includes(role))) return [];
  const missing = isAllowed ? "os:reader too" : needed.join(" or ");
  const message = `${kind} needs the role ${missing}, but the talosconfig has ${roles.join(", ") || "none"}`;
  const hint = "Use a talosconfig with that role.";
  return [{ code: "credential_role", severity: "error", message, evidence: roles, hint }];
}
function gateAccess({ endpoints, daysLeft, shortLived }, nodes) {
  const virtual = virtualEndpoints(endpoints, nodes);
  return [
    ...daysLeft < warnDays && shortLived !== true ? [expiring(daysLeft)] : [],
    ...virtual.length === 0 ? [] : [virtualAddress(virtual, virtual.length === endpoints.length)]
  ];
}
function expiring(daysLeft) {
  const when = daysLeft <= 0 ? "today" : daysLeft === 1 ? "tomorrow" : `in ${daysLeft} days`;
  return {
    code: "credential_expiring",
    severity: "warning",
    message: `The talosconfig's certificate expires ${when}`,
    evidence: [`${daysLeft} days left`],
    hint: "Run `talosctl config new` before it expires."
  };
}
function virtualEndpoints(endpoints, nodes) {
  const addresses = new Set(
    nodes.flatMap(({ reading }) => reading.kind === "read" ? reading.facts.virtualAddresses : [])
  );
  return endpoints.filter((endpoint) => addresses.has(hostOf(endpoint)));
}
function hostOf(endpoint) {
  const bare = endpoint.replace(/^[a-z]+:\/\//, "").replace(/\/.*$/, "");
  const bracketed = /^\[([^\]]+)\]/.exec(bare)?.[1];
  if (bracketed !== void 0) return bracketed;
  return bare.split(":").length === 2 ? bare.split(":", 1)[0] ?? bare : bare;
}
function virtualAddress(virtual, isOnly) {
  return {
    code: "virtual_ip_endpoint",
    severity: "warning",
    message: `The talosconfig's ${isOnly ? "only endpoint" : "endpoint"} ${virtual.join(", ")} is the cluster's virtual IP, which moves when etcd elects a leader`,
    evidence: virtual,
    hint: "Use the addresses of the control plane nodes as endpoints."
  };
}

// src/health/gates/gate-etcd-health.ts
var maxApplyLag = 1000n;
var maxMemberLag = 5000n;
function gateEtcdHealth(nodes) {
  const outage = findEtcdOutage(nodes);
  if (outage !== void 0) return [outage];
  const [sources, members] = [etcdSources(nodes), etcdMembers(nodes)];
  const listing = sources.filter(({ facts }) => facts.members !== void 0);
  const unlisted = nodes.filter(
    ({ node }) => node.role === "controlplane" && !members.some((member) => member.node?.name === node.name)
  );
  const foreign = unlisted.filter((one) => runsAnotherEtcd(one, listing));
  const listed = etcdSources(nodes.filter((one) => !foreign.includes(one)));
  const missing = unlisted.filter((one) => !foreign.includes(one));
  return [
    ...foreign.map(foreignMember),
    ...gateLearners(members),
    ...gateAgreement(listed),
    ...gateMembers(members, missing),
    ...gateQuorum(members),
    ...gateAlarms(sources, members),
    ...gateLag(listed)
  ];
}
function gateRedundancy(nodes) {
  const members = etcdMembers(nodes);
  const { voters, healthy, quorum } = countVotes(members);
  if (healthy === voters || healthy < quorum || findEtcdOutage(nodes) !== void 0) return [];
  const margin = healthy === quorum ? "can't survive another failure" : `can lose only ${healthy - quorum} more`;
  const message = `etcd has ${healthy} of ${voters} voting members and ${margin}`;
  const evidence = members.filter(({ problem }) => problem !== void 0).map(describeMember);
  const hint = "Repair or replace each unhealthy member before you change another control plane node.";
  return [{ code: "etcd_degraded", severity: "error", message, evidence, hint }];
}
function runsAnotherEtcd(observed, listing) {
  const [own] = etcdSources([observed]);
  return etcdService(observed)?.state === "Running" && listing.every(({ facts }) => facts.leaderId !== own?.facts.leaderId);
}
function foreignMember({ node: { name, address } }) {
  return {
    code: "etcd_foreign_member",
    severity: "error",
    message: `${name} is a member of another etcd cluster, or was removed from this one`,
    evidence: [`${name}: etcd runs, but the other members don't list it`],
    hint: `Check that the other members have the data you want to keep. Then run \`talosctl -n ${address} reset --system-labels-to-wipe EPHEMERAL --graceful=false --reboot\`. It also deletes the node's local volumes.`,
    node: name
  };
}
function gateLearners(members) {
  return members.filter(({ isLearner }) => isLearner).map((member) => ({
    code: "etcd_learner",
    severity: "error",
    message: `${member.node?.name ?? "A node"} is joining etcd as a learner and doesn't vote yet`,
    evidence: [describeMember(member)],
    hint: "Wait until Talos promotes it. That usually takes less than a minute."
  }));
}
function gateAgreement(sources) {
  const idsOf = ({ facts }) => facts.members?.map(({ id }) => id).sort().join(", ");
  const lists = new Set(sources.flatMap((source) => idsOf(source) ?? []));
  const leaders = new Set(sources.map(({ facts }) => facts.leaderId));
  if (lists.size <= 1 && leaders.size <= 1) return [];
  const evidence = sources.map(
    (one) => `${one.node.name}: ${idsOf(one) ?? "members unknown"}; leader ${one.facts.leaderId}`
  );
  const message = "The control plane nodes disagree about etcd's members or leader";
  const hint = "Try again in a few seconds. The leader or the members may have just changed.";
  return [{ code: "etcd_members_differ", severity: "error", message, evidence, hint }];
}
function gateMembers(members, missing) {
  const evidence = [
    ...members.filter(({ node }) => node === void 0).map(describeMember),
    ...missing.map(
      (one) => `${one.node.name}: ${etcdService(one)?.state === "Preparing" ? "waiting to join" : "not a member"}`
    )
  ];
  if (evidence.length === 0) return [];
  const message = "etcd's members don't match the control plane nodes";
  const hint = "Wait for new nodes to join, one at a time. Remove members whose nodes no longer exist.";
  return [{ code: "etcd_members_unexpected", severity: "error", message, evidence, hint }];
}
function gateQuorum(members) {
  const { voters, healthy, quorum } = countVotes(members);
  if (healthy >= quorum) return [];
  const message = `Only ${healthy} of ${voters} voting etcd members are healthy, and the quorum is ${quorum}`;
  const hint = "Wait 20 seconds if a member has just started or joined. Otherwise read its log: `talosctl logs etcd`.";
  return [{ code: "etcd_quorum", severity: "error", message, evidence: members.map(describeMember), hint }];
}
function gateAlarms(sources, members) {
  const nameOf = (id) => members.find((member) => member.id === id)?.node?.name ?? id;
  const alarms = sources.flatMap(
    ({ facts }) => (facts.alarms ?? []).map(({ memberId, kind }) => `${nameOf(memberId)}: ${kind}`)
  );
  if (alarms.length === 0) return [];
  const message = "etcd has raised an alarm";
  const hint = "NOSPACE: defragment, then disarm it. CORRUPT: replace the member.";
  return [{ code: "etcd_alarm", severity: "error", message, evidence: [...new Set(alarms)], hint }];
}
function gateLag(sources) {
  const newest = newestRaftIndex(sources);
  const late = sources.flatMap(({ node, facts }) => {
    const applying = facts.raftIndex - facts.raftAppliedIndex;
    const behind = newest - facts.raftIndex;
    return [
      ...applying > maxApplyLag ? [`${node.name}: ${applying} entries not applied`] : [],
      ...behind > maxMemberLag ? [`${node.name}: ${behind} entries behind`] : []
    ];
  });
  if (late.length === 0) return [];
  const message = "An etcd member is behind the others";
  const hint = "Wait until it catches up. If it doesn't, check for a slow disk.";
  return [{ code: "etcd_lag", severity: "error", message, evidence: late, hint }];
}

// src/health/node-state.ts
var bootTimeTolerance = 2;
function hasRebooted(before, now) {
  return Math.abs(now - before) > bootTimeTolerance;
}
function unhealthyServices({ services }) {
  return services.filter(({ healthy, state }) => !healthy && state !== "Finished" && state !== "Skipped");
}
function nodeState({ reading }, kubernetesNode, target) {
  const cordon = cordonStates(kubernetesNode);
  if (reading.kind === "maintenance") return stateOf("maintenance", ...cordon);
  if (reading.kind === "problem") return stateOf(problemState(reading.problem.kind), ...cordon);
  const { facts } = reading;
  if (facts.stage === "maintenance") return stateOf("maintenance", ...cordon);
  if (facts.stage !== "running") return stateOf("booting", ...cordon);
  const reached = target && reachedState(facts, target);
  const isInstalled = facts.fallbackPending && (reached === void 0 ? facts.ready : reached !== "running-target");
  const isReady = facts.ready && kubernetesNode?.ready !== false;
  const isDone = isReady && cordon.length === 0 && (reached ?? "running-target") === "running-target";
  const [first, ...others] = [
    ...isInstalled ? ["installed-not-rebooted"] : [],
    ...isReady ? [] : ["not-ready"],
    ...cordon,
    ...isDone && !isInstalled ? ["ready"] : [],
    ...reached === void 0 ? [] : [reached]
  ];
  return stateOf(first ?? "ready", ...others);
}
function stateOf(primary, ...others) {
  return { primary, all: [primary, ...others] };
}
function problemState(kind) {
  if (kind === "maintenance") return "maintenance";
  return kind === "rebooting" ? "booting" : "unreachable";
}
function cordonStates(node) {
  if (node?.unschedulable !== true) return [];
  return [node.cordon === void 0 ? "cordoned-by-other" : "cordoned-by-us"];
}
function reachedState(facts, target) {
  if (target.version !== void 0 && target.version !== facts.version) return "running-old";
  const isSchematic = target.schematicId === void 0 || target.schematicId === facts.schematicId;
  return isSchematic ? "running-target" : "running-target-wrong-schematic";
}
var runsTarget = (facts, target) => reachedState(facts, target) === "running-target";

export {
  etcdSources,
  leaderIndex,
  etcdMembers,
  etcdOf,
  hasPeerAddress,
  whyUnhealthy,
  etcdService,
  hasLeader,
  describeMember,
  countVotes,
  newestRaftIndex,
  quorumOf,
  errorsOf,
  errorsFirst,
  asWarning,
  findEtcdOutage,
  unlessEtcdIsDown,
  observeCluster,
  factsIn,
  publicTokens,
  findKubernetesNode,
  matchesLabels,
  runningComponents,
  componentOf,
  gateEtcdHealth,
  gateRedundancy,
  gateQuorum,
  hasRebooted,
  unhealthyServices,
  nodeState,
  runsTarget,
  gateRole,
  gateAccess,
  hostOf
};
