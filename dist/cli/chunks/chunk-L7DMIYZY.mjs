import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  progressLine
} from "./chunk-LV4DPX2M.mjs";
import {
  readHead
} from "./chunk-ATYGOZKX.mjs";
import {
  commandError
} from "./chunk-SPZ7ZZU4.mjs";
import {
  clusterOptions,
  hasNodes,
  openCluster,
  openRepository,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  require_node_os
} from "./chunk-53EUKHB5.mjs";
import {
  require_promises
} from "./chunk-UYJFSMS7.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/io/with-cluster.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_node_os = __toESM(require_node_os(), 1);
var import_node_path = __toESM(require_node_path(), 1);

// src/adapters/workspace/find-runner-place.ts
var import_node_fs = __toESM(require_node_fs(), 1);
function findRunnerPlace(environment) {
  const first = (...names) => names.map((name2) => environment[name2]).find((value) => value);
  const inCluster = first("KUBERNETES_SERVICE_HOST") !== void 0;
  const fallback = inCluster && !first("NODE")?.includes("/") && first("NODE");
  const node = first("TALOS_CHATOPS_NODE", "NODE_NAME", "K8S_NODE_NAME", "KUBERNETES_NODE_NAME") ?? fallback;
  const place = { inCluster, ...node && { node } };
  if (!inCluster) return place;
  const name = first("ACTIONS_RUNNER_POD_NAME", "POD_NAME", "HOSTNAME");
  const namespace = first("POD_NAMESPACE") ?? readNamespace();
  return name && namespace ? { ...place, pod: { namespace, name } } : place;
}
function readNamespace() {
  const file = "/var/run/secrets/kubernetes.io/serviceaccount/namespace";
  return (0, import_node_fs.existsSync)(file) ? (0, import_node_fs.readFileSync)(file, "utf8").trim() : void 0;
}

// src/cluster/check-nodes.ts
function checkNodes({ command, selectors }, clusters) {
  for (const placed of selectors) {
    const problem = checkSelector(placed, command.cluster, clusters);
    if (problem !== void 0) return problem;
  }
  return void 0;
}
function checkSelector(placed, ofCommand, clusters) {
  const { selector, offset, length } = placed;
  const slash = selector.indexOf("/");
  const clusterName = slash === -1 ? ofCommand : selector.slice(0, slash);
  const candidates = clusterName === void 0 ? clusters : clusters.filter(({ name }) => name === clusterName);
  if (candidates.length === 0) {
    const at2 = slash === -1 ? { offset, length } : { offset, length: slash };
    return {
      code: "node_unknown",
      message: "There is no such cluster",
      ...at2,
      ...suggest(clusterName ?? "", clusters)
    };
  }
  if (candidates.some((cluster) => hasNodes(cluster, [selector]))) return void 0;
  const names = candidates.flatMap(({ nodes }) => nodes);
  const start = slash + 1;
  const suggestion = suggest(selector.slice(start), names, ["all", "controlplane", "workers"]);
  const at = { offset: offset + start, length: length - start };
  return { code: "node_unknown", message: "Unknown node", ...at, ...suggestion };
}
function suggest(text, known, groups = []) {
  const nearest = nearestName(text, [...known.map(({ name }) => name), ...groups]);
  if (nearest !== void 0) return { nearest };
  const names = known.slice(0, 10).map(({ name }) => name);
  const more = known.length > names.length ? ` and ${known.length - names.length} more` : "";
  return { hint: `There are ${names.join(", ")}${more}.` };
}

// src/real-pace.ts
var import_promises = __toESM(require_promises(), 1);
var realPace = {
  now: () => Date.now(),
  sleep: async (ms, signal) => {
    try {
      await (0, import_promises.setTimeout)(ms, void 0, { signal });
    } catch {
      signal.throwIfAborted();
    }
  }
};

// src/cli/io/with-cluster.ts
async function withCluster(call, given, work) {
  const { repository, isChanged } = await atCommit(await openRepository(call));
  const selectors = given.selectors.map(({ selector }) => selector);
  const cluster = await readCluster(call, repository, selectors);
  const unknown = checkNodes(given, [cluster]);
  if (unknown !== void 0) throw commandError(call, given.line, unknown);
  const options = clusterOptions(call, repository);
  const { read, write, factory, close } = await openCluster(withOutput(cluster, call), repository.files, options);
  const ports = {
    access: read,
    write,
    factory,
    redactionKey: (0, import_node_crypto.randomBytes)(32),
    onProgress: progressLine(call.output),
    holder: holderOf(call),
    runner: findRunnerPlace(call.environment),
    pace: realPace,
    onQueued: ({ name }) => call.output.say(`Waiting for the cluster lock, held by ${name}. Press Ctrl-C to cancel.`)
  };
  return work({ cluster, repository, isChanged, ports }).finally(close);
}
async function atCommit({ root, files }) {
  const head = await readHead(root);
  const revision = head === void 0 || head.isChanged ? files.revision : head.commit;
  return { repository: { root, files: { ...files, revision } }, isChanged: head?.isChanged ?? false };
}
function withOutput(cluster, { options, directory }) {
  const output = options.text("output");
  if (output === void 0) return cluster;
  const { recipients, beforeControlPlanes } = cluster.snapshots;
  return { ...cluster, snapshots: { recipients, beforeControlPlanes, directory: (0, import_node_path.resolve)(directory, output) } };
}
function requesterOf({ environment }) {
  return `${userName(environment)}@${(0, import_node_os.hostname)()}`;
}
function userName(environment) {
  try {
    return (0, import_node_os.userInfo)().username;
  } catch {
    return environment["USER"] ?? "unknown";
  }
}
var processId = (0, import_node_crypto.randomUUID)().slice(0, 8);
function holderOf(call) {
  return { name: requesterOf(call), identity: `${(0, import_node_os.hostname)()}-${process.pid}-${processId}` };
}

export {
  withCluster,
  requesterOf,
  holderOf
};
