import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  apply,
  createExecute
} from "./chunk-YHEVELLC.mjs";
import {
  statusCall
} from "./chunk-XYYZVNJV.mjs";
import {
  DialError,
  createCallNode,
  createConnection,
  dialUnverified,
  hasMaintenanceName,
  ifPresent,
  listResources,
  parseSpec,
  queryNode,
  versionCall
} from "./chunk-RBCOPQIS.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-L5TPSRCI.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-YL2PQB22.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-RRMS3QLB.mjs";
import "./chunk-XH5YQUDX.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  _default,
  array,
  boolean,
  number,
  object,
  string
} from "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/talos/maintenance.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/adapters/talos/reading/read-machine.ts
var import_node_path = __toESM(require_node_path(), 1);
async function readMachine(callApi) {
  if ((await callApi(statusCall)).stage !== "maintenance") return void 0;
  const [version, disks, volumes, devices, [system]] = await Promise.all([
    // Before Talos 1.13, maintenance mode doesn't answer this call.
    ifPresent(callApi(versionCall)),
    callApi(listCall("Disks", diskSchema)),
    callApi(listCall("DiscoveredVolumes", volumeSchema)),
    callApi(listCall("BlockDevices", deviceSchema)),
    callApi(listCall("SystemDisks", object({ devPath: string() })))
  ]);
  const all = [...volumes, ...undiscovered(devices, volumes)];
  return {
    isContainer: version?.platform === "container",
    disks: disks.map((spec) => ({ spec, volumes: volumesOn(spec.dev_path, all) })),
    systemDisk: system?.devPath
  };
}
var text = _default(string(), "");
var flag = _default(boolean(), false);
var diskSchema = object({
  dev_path: string(),
  size: number(),
  model: text,
  serial: text,
  modalias: text,
  wwid: text,
  uuid: text,
  bus_path: text,
  transport: text,
  rotational: flag,
  readonly: flag,
  cdrom: flag,
  symlinks: _default(array(string()), [])
});
var volumeSchema = object({
  dev_path: string(),
  parent_dev_path: text,
  size: number(),
  name: text,
  label: text,
  uuid: text,
  partition_label: text,
  partition_uuid: text
});
var deviceSchema = object({ devicePath: string(), parent: text });
var listCall = (type, schema) => ({
  action: "read the disks",
  run: async (transport, options) => {
    const resources = await listResources(
      transport,
      { namespace: "runtime", type: `${type}.block.talos.dev` },
      options
    );
    return resources.map((resource) => parseSpec(resource, schema));
  }
});
function undiscovered(devices, volumes) {
  return devices.flatMap(({ devicePath, parent }) => {
    const path = `/dev/${(0, import_node_path.basename)(devicePath)}`;
    if (parent === "" || volumes.some(({ dev_path }) => dev_path === path)) return [];
    return [volumeSchema.parse({ dev_path: path, parent_dev_path: `/dev/${parent}`, size: 0 })];
  });
}
function volumesOn(device, all) {
  const whole = all.find(({ dev_path }) => dev_path === device);
  if (whole === void 0) return void 0;
  const unpartitioned = whole.name === "" || whole.name === "gpt" ? [] : [whole];
  return [...unpartitioned, ...all.filter(({ parent_dev_path }) => parent_dev_path === device)].map((volume) => ({
    device: volume.dev_path,
    label: volume.partition_label || volume.label,
    format: volume.name,
    uuid: volume.uuid || volume.partition_uuid,
    bytes: volume.size
  }));
}

// src/adapters/talos/maintenance.ts
async function inspectMachine(node, options) {
  const { endpoint, limits, signal } = options;
  const socket = await dialUnverified(endpoint, limits.dialMs);
  if (socket === void 0) return { kind: "unreachable", message: `${endpoint.label} doesn't respond` };
  try {
    if (!hasMaintenanceName(socket)) return { kind: "configured" };
    const identity = { endpoint: endpoint.label, fingerprint: fingerprintOf(socket) };
    const result = await callOver(
      socket,
      options,
      (call) => queryNode(node, readMachine, { call, neededRole: "os:reader", nodeMs: limits.nodeMs, signal })
    );
    if (result.kind === "problem") return { kind: "unreachable", message: result.problem.message };
    if (result.value === void 0) return { kind: "unreachable", message: `${endpoint.label} is booting` };
    return { kind: "maintenance", machine: { ...identity, ...result.value } };
  } finally {
    socket.destroy();
  }
}
async function applyFirstConfig(node, { config, fingerprint }, options) {
  const { endpoint, limits, signal } = options;
  const cannot = `Cannot send the config of ${node.name}: ${endpoint.label}`;
  const socket = await dialUnverified(endpoint, limits.dialMs);
  if (socket === void 0) throw new UserError(`${cannot} doesn't respond`, { code: "unreachable" });
  try {
    if (fingerprintOf(socket) !== fingerprint) {
      throw new UserError(`${cannot} has rebooted, or is another machine than in the plan`, {
        code: "plan_changed",
        hint: "Run the command again, and compare the new fingerprint with the machine's console."
      });
    }
    await callOver(
      socket,
      options,
      (call) => apply(node, { config, mode: "auto" }, { execute: createExecute(call, () => ["os:admin"]), signal })
    );
  } finally {
    socket.destroy();
  }
}
function fingerprintOf(socket) {
  const { publicKey } = new import_node_crypto.X509Certificate(socket.getPeerCertificate().raw);
  return (0, import_node_crypto.createHash)("sha256").update(publicKey.export({ type: "spki", format: "der" })).digest("base64");
}
async function callOver(socket, { endpoint, limits }, use) {
  const unused = [socket];
  const connection = createConnection(endpoint, {
    limits,
    createConnection: () => {
      const next = unused.pop();
      if (next === void 0) throw new DialError("silent", endpoint);
      return next;
    }
  });
  const channel = { endpoint, open: async () => connection, close: () => connection.sessions.abort() };
  const call = createCallNode({ channels: [channel], limits, roles: () => [], headers: {} });
  return use((node, ...rest) => call({ ...node, address: endpoint.host }, ...rest)).finally(channel.close);
}
export {
  applyFirstConfig,
  inspectMachine
};
