import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  desiredTarget
} from "./chunk-M4GCB5EK.mjs";
import {
  gateImages,
  matchesName,
  memberOf,
  poll,
  unplannable,
  waitWhile
} from "./chunk-VO5I4PXE.mjs";
import {
  countVotes,
  describeMember,
  etcdMembers,
  etcdService,
  factsIn,
  findEtcdOutage,
  findKubernetesNode,
  gateQuorum,
  whyUnhealthy
} from "./chunk-VK4GBK5I.mjs";
import {
  canonicalText
} from "./chunk-OGQJXIQX.mjs";
import {
  desireNodes,
  resolveDesired
} from "./chunk-2CK5HYML.mjs";
import {
  matchGlob
} from "./chunk-NX4RGMCM.mjs";
import {
  parseByteSize
} from "./chunk-I7QBXICL.mjs";
import {
  Environment,
  UnsignedInt
} from "./chunk-OHXPG3OW.mjs";
import {
  encodeMachineConfig,
  rootDocument
} from "./chunk-B3676QJQ.mjs";
import {
  Secret,
  nodeAt,
  scalarAt
} from "./chunk-MIKBBPY2.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/lifecycle/bootstrap-etcd.ts
function firstControlPlane(nodes) {
  const [first] = nodes.filter(({ role }) => role === "controlplane").sort((a, b) => a.name < b.name ? -1 : 1);
  if (first !== void 0) return first;
  throw new UserError("Cannot bootstrap etcd: no control plane node found", { code: "settings_invalid" });
}
async function bootstrapEtcd(execution, detail, send) {
  const node = firstControlPlane(execution.nodes);
  let isSent = false;
  const attempt = async () => {
    const start = await confirmStart(execution);
    if (start.kind !== "waiting") return start.kind === "unknown" ? start.why : void 0;
    detail(`bootstrapping etcd on ${node.name}`);
    try {
      await send(node);
    } catch (error) {
      if (error instanceof UserError && error.code === "node_busy") return error.message;
      if (!await wasReceived(error, execution)) throw error;
    }
    isSent = true;
    return void 0;
  };
  const problem = await waitWhile(attempt, execution, execution.cluster.operations.rebootSeconds, detail);
  if (problem === void 0) return isSent;
  const hint = "All control plane nodes must answer and wait for etcd. Fix that, then run the command again.";
  throw new UserError(`etcd was not bootstrapped: ${problem}`, { code: "node_timeout", hint });
}
async function confirmStart(execution) {
  const first = await observeStart(execution);
  if (first.kind !== "waiting") return first;
  const kubernetes = await execution.ports.probes.kubernetes.observe(execution);
  const start = await observeStart(execution);
  if (start.kind !== "waiting" || kubernetes.kind !== "read") return start;
  throw new UserError("etcd was not bootstrapped: the Kubernetes API answers, so other machines run etcd", {
    code: "gate_refused",
    hint: "Add all control plane nodes to the repository, or power the old ones off."
  });
}
var receiptSeconds = 60;
async function wasReceived(error, execution) {
  if (!(error instanceof UserError) || error.code !== "unreachable" && error.code !== "timeout") return false;
  const isStarted = async () => (await observeStart(execution)).kind === "started" || void 0;
  return await poll(isStarted, execution, receiptSeconds) ?? false;
}
async function observeStart({ nodes, ports, signal }) {
  const observe = async (node) => ({ node, reading: await ports.probes.nodes.observe(node, { signal }) });
  return findEtcdStart(await Promise.all(nodes.map(observe)), ports.machines, { signal });
}
async function findEtcdStart(nodes, machines, waiting) {
  const candidates = nodes.filter((one) => one.node.role === "controlplane" || etcdService(one) !== void 0);
  const starts = await Promise.all(candidates.map((one) => startOf(one, machines, waiting)));
  const find = (kind) => starts.find((start) => start.kind === kind);
  return find("started") ?? find("unknown") ?? { kind: "waiting" };
}
async function startOf(observed, machines, waiting) {
  const { node, reading } = observed;
  const state = etcdService(observed)?.state;
  if (state === "Running") return { kind: "started", node };
  if (reading.kind === "problem") return { kind: "unknown", why: `${node.name}: ${reading.problem.message}` };
  const unknown = { kind: "unknown", why: `${node.name}: ${whyUnhealthy(observed)}` };
  if (state === void 0) return unknown;
  try {
    if (await machines.hasEtcdData(node, waiting)) return { kind: "started", node };
    return state === "Preparing" ? { kind: "waiting" } : unknown;
  } catch (error) {
    if (error instanceof UserError) return { kind: "unknown", why: error.message };
    throw error;
  }
}

// src/lifecycle/send-first-config.ts
var identityOf = (machine) => JSON.stringify(machine);
var answerSeconds = 60;
async function sendFirstConfig(install, execution) {
  const { ports, journal, signal } = execution;
  const { node, config, machine } = install;
  await requireSameMachine(install, execution);
  await journal.hold({ signal });
  try {
    await ports.nodeControl.applyFirstConfig(node, { config, fingerprint: machine.fingerprint }, { signal });
  } catch (error) {
    if (!(error instanceof UserError) || error.code !== "unreachable" && error.code !== "timeout") throw error;
    if (!await hasReceived(node, execution)) throw error;
  }
}
async function requireSameMachine({ node, machine }, execution) {
  const inspect = async () => {
    const reading2 = await execution.ports.machines.inspect(node, execution);
    return reading2.kind === "unreachable" ? void 0 : reading2;
  };
  const reading = await poll(inspect, execution, answerSeconds);
  if (reading?.kind === "maintenance" && identityOf(reading.machine) === identityOf(machine)) return;
  const why = reading === void 0 ? "no longer answers" : "or its disks have changed since the plan";
  throw new UserError(`Cannot set up ${node.name}: the machine at ${machine.endpoint} ${why}`, {
    code: reading === void 0 ? "unreachable" : "plan_changed",
    hint: "Run the command again, and check the new plan."
  });
}
async function hasReceived(node, execution) {
  const { ports, cluster, pace } = execution;
  const settlesAt = pace.now() + 1e4;
  const check = async () => {
    const { kind } = await ports.machines.inspect(node, execution);
    if (kind === "maintenance") return pace.now() < settlesAt ? void 0 : false;
    return kind === "configured" || (await ports.probes.nodes.observe(node, execution)).kind === "read" || void 0;
  };
  return await poll(check, execution, cluster.operations.rebootSeconds) ?? false;
}

// src/operate/match-install-disks.ts
function matchInstallDisks(config, disks) {
  const unattended = config.documents.find(({ id }) => id.kind === "UnattendedInstallConfig")?.root;
  const expression = textAt(unattended, "provisioning.diskSelector.match");
  const install = nodeAt(rootDocument(config)?.root, "machine.install");
  const [selector, path] = [nodeAt(install, "diskSelector"), textAt(install, "disk")];
  return disks.filter(({ spec }) => {
    if (expression !== void 0) return matchesExpression(expression, spec);
    if (selector !== void 0) return matchesSelector(selector, spec);
    return path !== void 0 && [spec.dev_path, ...spec.symlinks].includes(path);
  });
}
function textAt(root, path) {
  const scalar = scalarAt(root, path);
  return scalar?.value instanceof Secret ? scalar.value.reveal() : scalar?.text;
}
function matchesSelector(selector, disk) {
  const { model, serial, modalias, uuid, wwid, bus_path: busPath, transport, rotational } = disk;
  if (transport === "" || disk.readonly || disk.cdrom) return false;
  const types = {
    nvme: transport === "nvme",
    sd: transport === "mmc",
    hdd: rotational,
    ssd: !rotational
  };
  const [type, size] = [textAt(selector, "type"), textAt(selector, "size")];
  return Object.entries({ model, serial, modalias, uuid, wwid, busPath }).every(
    ([key, value]) => glob(textAt(selector, key) ?? "*", value)
  ) && (type === void 0 || types[type] === true) && (size === void 0 || matchesSize(size, disk.size));
}
var glob = (pattern, text) => matchGlob(pattern.replaceAll("?", "\0"), text.replaceAll("?", "\0"));
function matchesSize(condition, bytes) {
  const [, operator = "==", size = ""] = /^(>=|<=|==|>|<)?\s*(.*)$/.exec(condition.trim()) ?? [];
  const limit = parseByteSize(size);
  return limit !== void 0 && operator.includes("<=>".charAt(Math.sign(bytes - Math.floor(limit)) + 1));
}
var units = "kB MB GB TB PB EB KiB MiB GiB TiB PiB EiB".split(" ");
function matchesExpression(expression, disk) {
  const environment = new Environment({ unlistedVariablesAreDyn: true }).registerFunction(
    "glob(string, string): bool",
    glob
  );
  try {
    return environment.evaluate(expression, {
      ...Object.fromEntries(units.map((unit) => [unit, new UnsignedInt(parseByteSize(`1${unit}`) ?? 0)])),
      disk: { ...disk, size: new UnsignedInt(disk.size) },
      system_disk: false
    }) === true;
  } catch (cause) {
    const hint = "Select the disk by its serial, model, wwid, size or path.";
    throw new UserError("Cannot evaluate the disk selector of UnattendedInstallConfig", {
      code: "config_invalid",
      hint,
      cause
    });
  }
}

// src/operate/gate-hostnames.ts
function gateHostnames(joining, observation) {
  const planned = new Map(joining.map((desired) => [desired.node.name, hostnameOf(desired)]));
  const namesOf = (node) => [node, planned.get(node) ?? factsIn(observation, node)?.hostname ?? node];
  return [...planned].flatMap(([node, hostname]) => {
    if (!hostname) return [];
    const other = observation.nodes.map((one) => one.node.name).find((name) => name !== node && namesOf(name).some((taken) => matchesName(hostname, taken)));
    if (other === void 0) return [];
    const message = `The config of ${node} has the hostname of ${other}`;
    const hint = "Give each node its own hostname.";
    return [{ code: "node_identity", severity: "error", message, evidence: [], hint, node }];
  });
}
function hostnameOf({ config }) {
  const document = config.documents.find(({ id }) => id.kind === "HostnameConfig");
  return textAt(document?.root, "hostname") ?? textAt(rootDocument(config)?.root, "machine.network.hostname");
}

// src/operate/plan-installs.ts
async function planInstalls(observed, source) {
  const {
    access,
    revision: { cluster, context }
  } = source;
  const unread = observed.filter(({ reading }) => reading.kind !== "read");
  const inspected = await Promise.all(
    unread.map(async (one) => ({ ...one, found: await access.machines.inspect(one.node, context) }))
  );
  const bare = inspected.flatMap(
    ({ node, found }) => found.kind === "maintenance" ? [{ node, machine: found.machine }] : []
  );
  const built = await desireNodes(
    cluster,
    bare.map(({ node }) => node),
    context,
    { concurrency: 8 }
  );
  const desired = await resolveDesired(built, access.stores, context.signal);
  const plans = await Promise.all(
    bare.map(async ({ node, machine }, index) => {
      try {
        const one = desired[index];
        if (one?.kind !== "built") throw one?.error;
        return await planInstall(one.desired, machine, source);
      } catch (error) {
        if (!(error instanceof UserError)) throw error;
        return { findings: [unplannable(node.name, error)] };
      }
    })
  );
  const configs = desired.flatMap((one) => one.kind === "built" ? [one.desired] : []);
  const installs = plans.flatMap((plan) => plan.installs ?? []);
  return {
    installs,
    findings: [
      ...plans.flatMap((plan) => plan.findings ?? []),
      ...gateHostnames(configs, source.observation),
      ...gateFingerprints(installs)
    ],
    missing: inspected.flatMap((one) => gateMissing(one, one.found)),
    pending: Object.assign({}, ...plans.map(({ pending }) => pending))
  };
}
async function planInstall(desired, machine, { access, redactor, revision }) {
  const { node, config } = desired;
  const target = desiredTarget(desired);
  redactor.learn(config);
  for (const token of [machine.fingerprint, target.schematicId, ...machine.disks.map(({ spec }) => spec.serial)])
    if (token) redactor.allow(token);
  requireRole(desired);
  const needsInstall = machine.systemDisk === void 0 && !machine.isContainer;
  const matches = needsInstall ? matchInstallDisks(config, machine.disks) : machine.disks.filter(({ spec }) => spec.dev_path === machine.systemDisk);
  const [disk] = matches;
  const findings = [
    ...machine.isContainer ? [] : gateDisks(node, machine, matches),
    ...needsInstall ? await gateImages({ nodes: [{ node, target }] }, access.registry, revision.context) : []
  ];
  if (disk?.volumes === void 0 && !machine.isContainer) return { findings };
  const bytes = Buffer.from(encodeMachineConfig(config, { secrets: "reveal" }));
  return {
    installs: [{ node, config: bytes, machine, disk, ...describeInstall(node, disk, needsInstall) }],
    findings,
    pending: {
      [`machine/${node.name}`]: identityOf(machine),
      [`desired/${node.name}`]: config.documents.map(({ root }) => canonicalText(root, "names")).join("\n")
    }
  };
}
function requireRole({ node, config }) {
  if (scalarAt(rootDocument(config)?.root, "machine.type")?.text === node.role) return;
  throw new UserError(`The config of ${node.name} doesn't match its role`, {
    code: "config_invalid",
    hint: `Set machine.type to ${node.role}.`
  });
}
function gateDisks({ name, role }, machine, matches) {
  const [disk] = matches;
  const evidence = (disk ? matches : machine.disks.filter(({ spec }) => !spec.readonly)).map(describeDisk);
  const report = (code, severity, message, hint) => [
    { code, severity, message, evidence, hint, node: name }
  ];
  const select = "Set `machine.install.diskSelector.serial` to the serial number of the right disk.";
  if (disk === void 0)
    return report("disk_not_found", "error", `The config of ${name} selects none of its disks`, select);
  if (disk.volumes === void 0)
    return report("disk_not_found", "error", `${name} hasn't read its install disk yet`, "Try again in a minute.");
  if (matches.length > 1)
    return report(
      "disk_ambiguous",
      "warning",
      `The config of ${name} selects ${matches.length} disks, and Talos takes the first`,
      select
    );
  const keepsData = machine.systemDisk && disk.volumes.some(({ label, format }) => label === "EPHEMERAL" && format !== "");
  if (!keepsData || role === "worker") return [];
  return report(
    "disk_not_empty",
    "warning",
    `${name} can't join if old etcd data is left on its EPHEMERAL partition`,
    "Boot the ISO and select its reset entry to wipe the disk."
  );
}
function gateFingerprints(installs) {
  if (installs.length === 0) return [];
  const evidence = installs.map(({ node, machine }) => `${node.name} at ${machine.endpoint}: ${machine.fingerprint}`);
  if (new Set(installs.map(({ machine }) => machine.fingerprint)).size < installs.length) {
    const hint2 = "Correct their addresses, or `maintenanceAddresses` in the settings.";
    return [{ code: "node_identity", severity: "error", message: "Two nodes are the same machine", evidence, hint: hint2 }];
  }
  const message = "A machine in maintenance mode can't prove who it is, and its config has the cluster's secrets";
  const hint = "Check the address, and compare the fingerprint with the one on the machine's console.";
  return [{ code: "machine_unverified", severity: "warning", message, evidence, hint }];
}
function gateMissing({ node: { name }, reading }, found) {
  if (found.kind === "maintenance") return [];
  const finding = { code: "machine_not_found", severity: "error", node: name };
  if (found.kind === "unreachable") {
    const hint2 = "Boot the machine from the Talos ISO. If its console shows another address, add that to `maintenanceAddresses` in the settings.";
    return [{ ...finding, message: `No machine answers for ${name}`, evidence: [found.message], hint: hint2 }];
  }
  const evidence = reading.kind === "problem" ? [reading.problem.message] : [];
  const hint = "Wait if it is booting. Otherwise check the address and the talosconfig: it may belong to another cluster.";
  return [{ ...finding, message: `The machine for ${name} has a config, but can't be read`, evidence, hint }];
}
function describeInstall({ name }, disk, needsInstall) {
  if (disk === void 0) return { summary: "gets its config", consequences: [] };
  const [title, volumes] = [describeDisk(disk), disk.volumes?.map(describeVolume).join(", ")];
  if (!needsInstall) {
    const consequences = [`${name} keeps its installed Talos, and takes over ${title}: ${volumes}.`];
    return { summary: `uses the installed Talos on ${title}`, consequences };
  }
  return {
    summary: `installs Talos on ${volumes ? "" : "the empty disk "}${title}`,
    consequences: volumes ? [`${name} loses all data on ${title}: ${volumes}.`] : []
  };
}
function describeDisk({ spec: { dev_path, model, serial, size } }) {
  return `${dev_path} (${[model, serial && `serial ${serial}`, sizeText(size)].filter(Boolean).join(", ")})`;
}
function describeVolume({ device, label, format, bytes }) {
  return `${label || device} (${[format, bytes === 0 ? "unknown content" : sizeText(bytes)].filter(Boolean).join(", ")})`;
}
function sizeText(bytes) {
  return bytes < 1e9 ? `${Math.round(bytes / 1e6)} MB` : `${Math.round(bytes / 1e9)} GB`;
}

// src/lifecycle/recovery/gate-join.ts
function gateJoin(observation, node, replaces) {
  const { nodes, kubernetes } = observation;
  const outage = findEtcdOutage(nodes);
  if (outage !== void 0) return [outage];
  if (kubernetes.kind === "problem") {
    const message = `Cannot check whether ${node.name} still runs: the Kubernetes API doesn't answer`;
    return [{ code: "kubernetes_unreadable", severity: "error", message, evidence: [kubernetes.problem.message] }];
  }
  return [
    ...gateOldMachine(observation, node),
    ...gateOldMember(observation, node, replaces),
    ...node.role === "controlplane" ? gateOtherMembers(observation, node) : []
  ];
}
function oldNodeObject({ kubernetes }, node) {
  return findKubernetesNode({ node, reading: { kind: "maintenance" } }, kubernetes);
}
function gateOldMachine(observation, node) {
  const { name, address } = node;
  const finding = { code: "node_still_running", severity: "error", evidence: [], node: name };
  if (factsIn(observation, name) !== void 0) {
    const hint2 = `Power the old machine off, or use \`reset ${name}\`. If this is the new machine, run \`join ${name}\`.`;
    return [{ ...finding, message: `${name} still answers at ${address}`, hint: hint2 }];
  }
  if (oldNodeObject(observation, node)?.ready !== true) return [];
  const hint = "Power the old machine off. Kubernetes notices that within a minute.";
  return [{ ...finding, message: `Kubernetes still reports ${name} as Ready`, hint }];
}
function gateOldMember(observation, node, replaces) {
  const { name, role } = node;
  const member = memberOf(observation, node);
  if (member === void 0 || replaces && role === "controlplane") return [];
  const hint = role === "worker" ? "Correct the node's role or address." : `Run \`replace ${name}\` instead.`;
  const evidence = [`${member.hostname} (${member.id})`];
  return [
    {
      code: "etcd_old_member",
      severity: "error",
      message: `etcd still has a member for ${name}`,
      evidence,
      hint,
      node: name
    }
  ];
}
function gateOtherMembers(observation, node) {
  const members = etcdMembers(observation.nodes);
  const { healthy, quorum } = countVotes(members);
  if (healthy < quorum) return gateQuorum(members);
  const own = memberOf(observation, node)?.id;
  const evidence = members.filter(({ id, problem }) => id !== own && problem !== void 0).map(describeMember);
  if (evidence.length === 0) return [];
  const message = `etcd may not accept ${node.name} while another member is unhealthy`;
  const hint = "Repair or replace that member next. Then both join.";
  return [{ code: "etcd_degraded", severity: "warning", message, evidence, hint }];
}

export {
  firstControlPlane,
  bootstrapEtcd,
  findEtcdStart,
  gateJoin,
  oldNodeObject,
  gateOldMachine,
  sendFirstConfig,
  requireSameMachine,
  planInstalls
};
