import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  getIDToken
} from "./chunk-VJADHFKF.mjs";
import {
  talosconfigPlaces
} from "./chunk-AC4ITCVB.mjs";
import {
  require_promises
} from "./chunk-UYJFSMS7.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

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

// src/action/job/connector.ts
var import_node_fs2 = __toESM(require_node_fs(), 1);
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

// src/action/job/connector.ts
function createConnector(input, environment, { log, signal, openArtifacts }) {
  const talosconfig = locateTalosconfig(input, environment);
  const optionsFor = (cluster) => {
    if (talosconfig === void 0) throw talosconfigMissing(cluster);
    return {
      talosconfig,
      environment: withoutRunnerVariables(environment),
      root: environment["GITHUB_WORKSPACE"] ?? process.cwd(),
      temporaryFolder: temporaryFolder(),
      jobFolders: [environment["RUNNER_TEMP"] ?? ".", environment["GITHUB_WORKSPACE"] ?? "."],
      openArtifacts,
      getIdToken: getIDToken,
      onSecret: log.addSecret,
      signal
    };
  };
  return {
    hasTalosconfig: talosconfig !== void 0,
    optionsFor,
    async withCluster(cluster, files, work) {
      const { openCluster } = await import("./open-cluster-GJ52Z6YF.mjs");
      const { read, write, factory, close } = await openCluster(cluster, files, optionsFor(cluster));
      try {
        const runner = findRunnerPlace(environment);
        return await work({ access: read, write, factory, runner, pace: realPace, redactionKey: log.redactionKey });
      } finally {
        close();
      }
    }
  };
}
function talosconfigMissing({ name }) {
  return new UserError(`Cannot reach ${name}: the run has no talosconfig`, {
    code: "talosconfig_invalid",
    hint: "Set the input talosconfig or the variable TALOSCONFIG. Reading a machine config needs the role os:admin."
  });
}
function temporaryFolder() {
  return (0, import_node_path.join)(process.env["RUNNER_TEMP"] ?? ".", "talos-chatops");
}
function locateTalosconfig(input, { TALOSCONFIG, TALOS_HOME, HOME }) {
  if (input !== void 0) return input.includes("\n") ? { text: input } : { path: input };
  const search = { TALOSCONFIG, TALOS_HOME, home: HOME };
  return talosconfigPlaces(search).some((place) => (0, import_node_fs2.existsSync)(place)) ? search : void 0;
}
function withoutRunnerVariables(environment) {
  const reserved = /^(ACTIONS|GITHUB|INPUT|RUNNER)_/i;
  return Object.fromEntries(Object.entries(environment).filter(([name]) => !reserved.test(name)));
}

export {
  realPace,
  createConnector,
  talosconfigMissing,
  temporaryFolder
};
