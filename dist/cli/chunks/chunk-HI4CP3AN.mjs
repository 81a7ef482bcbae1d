import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  identifyNodes,
  openRenderContext,
  selectNodes
} from "./chunk-NX4RGMCM.mjs";
import {
  require_node_os
} from "./chunk-53EUKHB5.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  defaultSettingsPath,
  readSettings
} from "./chunk-DIRM6V4L.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cluster/choose-cluster.ts
function chooseCluster(settings, request) {
  const [named, other] = namesIn(request);
  if (other !== void 0) {
    throw new UserError(`Cannot work on two clusters at once: ${named} and ${other}`, {
      code: "cluster_unknown",
      hint: "Run one command for each cluster."
    });
  }
  if (named !== void 0) return findCluster(settings, named);
  const [only, another] = settings.clusters;
  if (only !== void 0 && another === void 0) return only;
  throw new UserError(`Cannot choose a cluster: ${settings.path} has ${settings.clusters.length}`, {
    code: "cluster_unknown",
    hint: `Name one of ${listNames(settings)}: before a node, as <cluster>/<node>, or with --cluster.`
  });
}
function namesIn(request) {
  const prefixes = (request.selectors ?? []).flatMap((selector) => selector.split(",")).filter((selector) => selector.includes("/")).map((selector) => selector.slice(0, selector.indexOf("/")));
  return [.../* @__PURE__ */ new Set([...request.name === void 0 ? [] : [request.name], ...prefixes])];
}
function findCluster(settings, name) {
  const found = settings.clusters.find((cluster) => cluster.name === name);
  if (found !== void 0) return found;
  const nearest = nearestName(
    name,
    settings.clusters.map((cluster) => cluster.name)
  );
  throw new UserError(`Cannot find cluster ${JSON.stringify(name)} in ${settings.path}`, {
    code: "cluster_unknown",
    hint: nearest === void 0 ? `It has ${listNames(settings)}.` : `Did you mean ${nearest}?`
  });
}
function listNames(settings) {
  return settings.clusters.map((cluster) => cluster.name).join(", ");
}
function hasNodes({ name, nodes }, selectors) {
  try {
    return selectNodes(name, nodes, selectors).length > 0;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

// src/open-cluster.ts
async function openCluster(cluster, files, options) {
  const [factory, stores] = await Promise.all([openFactory(cluster), openStores(cluster, files, options)]);
  const identified = await identifyNodes(cluster, await openRenderContext(files, { signal: options.signal, factory }));
  const nodes = identified.flatMap((node) => "error" in node ? [] : [node]);
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  const snapshots = lazySnapshots(cluster, options);
  const registry = toRegistry(factory);
  const openHelmfile = async () => (await import("./create-helmfile-NNNPXHAM.mjs")).createHelmfile(options.environment);
  return {
    factory,
    read: {
      liveNodes: talos.liveNodes,
      stores,
      nodes: talos.nodes,
      machines: talos.machines,
      kubernetes: kubernetes.probe,
      lock: kubernetes.lock,
      registry,
      helmVersions: async (program, waiting) => (await openHelmfile()).version(program, waiting),
      storedSnapshots: snapshots,
      close
    },
    write: { nodes: talos.control, kubernetes: kubernetes.control, openHelmfile, lock: kubernetes.lock, snapshots },
    close
  };
}
async function openPlanAccess(cluster, files, options) {
  const [talos, stores] = await Promise.all([openTalos(cluster, options), openStores(cluster, files, options)]);
  return { liveNodes: talos.liveNodes, stores, close: () => talos.close() };
}
async function openInspectAccess(cluster, nodes, options) {
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  return { nodes: talos.nodes, kubernetes: kubernetes.probe, lock: kubernetes.lock, close };
}
async function openFactory(cluster) {
  const { createImageFactory } = await import("./create-image-factory-A5FNKD7Q.mjs");
  return createImageFactory({ url: cluster.factory });
}
async function openStores(cluster, files, options) {
  const { createSecretStores } = await import("./create-secret-stores-OHMRAPGT.mjs");
  const configured = createSecretStores(cluster.secrets, options);
  const isGenerated = cluster.config.topf !== void 0 || cluster.config.generate !== void 0;
  return configured.toSpliced(isGenerated ? 0 : configured.length, 0, openSopsStore(files, options.environment)).map((store) => ({
    ...store,
    async read(references, waiting) {
      const lookups = await store.read(references, waiting);
      for (const lookup of lookups) if (lookup.kind === "found") options.onSecret?.(lookup.value);
      return lookups;
    }
  }));
}
function openSopsStore(planned, environment) {
  return {
    scheme: "ref+sops",
    async read(references, { signal, files = planned }) {
      const { readAgeKeys } = await import("./read-age-keys-XE7X463S.mjs");
      const { lookUpSops } = await import("./look-up-sops-EXHWMUPR.mjs");
      return lookUpSops(references, { files, keys: await readAgeKeys(environment), signal });
    }
  };
}
async function openTalos({ context, maintenanceAddresses }, { talosconfig }) {
  const { connectTalos } = await import("./connect-talos-CHNABO7N.mjs");
  return connectTalos({ talosconfig, context, maintenanceAddresses, now: () => /* @__PURE__ */ new Date() });
}
async function issueTalosconfig(cluster, nodes, request, options) {
  const talos = await openTalos(cluster, options);
  const issue = (node) => talos.issueTalosconfig(node, request, options);
  return fromControlPlane("a talosconfig", nodes, issue, options.signal).finally(() => talos.close());
}
async function connect(cluster, nodes, options) {
  const { connectKubernetes } = await import("./connect-kubernetes-JWYNWKYV.mjs");
  const talos = await openTalos(cluster, options);
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const kubernetes = connectKubernetes({
    kubeconfig: () => readKubeconfig(talos, controlPlane, options),
    servers: controlPlane.map(({ address }) => address),
    lockNamespace: cluster.operations.lockNamespace,
    now: () => /* @__PURE__ */ new Date()
  });
  const close = () => {
    kubernetes.close();
    talos.close();
  };
  return { talos, kubernetes, close };
}
async function readKubeconfig(talos, nodes, { onSecret, signal }) {
  const text = await fromControlPlane("a kubeconfig", nodes, (node) => talos.kubeconfig(node, { signal }), signal);
  for (const [, key = ""] of text.matchAll(/(?:client-key-data|token):\s*(\S{20,})/g)) onSecret?.(key);
  return text;
}
async function fromControlPlane(what, nodes, issue, signal) {
  let failure;
  for (const node of nodes.filter(({ role }) => role === "controlplane")) {
    try {
      return await issue(node);
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof UserError)) throw error;
      failure ??= error;
    }
  }
  throw failure ?? new UserError(`Cannot get ${what}: no control plane node found`, { code: "settings_invalid" });
}
function lazySnapshots(cluster, options) {
  const open = async () => (await import("./open-snapshots-NLIY7OGX.mjs")).openSnapshots(cluster, options);
  return {
    keep: async (...args) => (await open()).keep(...args),
    list: async (...args) => (await open()).list(...args),
    find: async (...args) => (await open()).find(...args),
    fetch: async (...args) => (await open()).fetch(...args)
  };
}
function toRegistry(factory) {
  return {
    hasImage: (reference, waiting) => factory.hasImage(reference, waiting).catch((error) => {
      if (error instanceof UserError && !waiting.signal.aborted) return void 0;
      throw error;
    })
  };
}

// src/adapters/workspace/open-workspace.ts
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
var defaultMaxBytes = 4 * 1024 * 1024;
var maxListed = 1e5;
var skipped = /* @__PURE__ */ new Set([".git", "node_modules"]);
async function openWorkspace(folder, options = {}) {
  const root = await realFolder(folder);
  const maxBytes = options.maxBytes ?? defaultMaxBytes;
  return {
    revision: "working-tree",
    read: (path, { signal } = {}) => readText(root, path, maxBytes, signal),
    list: (directory, listing = {}) => listFiles(root, directory, listing)
  };
}
async function realFolder(folder) {
  const root = await (0, import_promises.realpath)((0, import_node_path.resolve)(folder)).catch(ignoreMissing);
  if (root !== void 0 && (await (0, import_promises.stat)(root)).isDirectory()) return root;
  throw new UserError(`Cannot open ${folder}: there is no such folder`, {
    code: "input_invalid",
    hint: "Set --root to the repository root."
  });
}
async function readText(root, path, maxBytes, signal) {
  signal?.throwIfAborted();
  const file = await (0, import_promises.realpath)(inside(root, path)).catch(ignoreMissing);
  if (file === void 0) return void 0;
  if (!isInside(root, file)) throw refused(path, "it links to a file outside the folder");
  if ((0, import_node_path.relative)(root, file).split(import_node_path.sep).includes(".git")) throw refused(path, "it is inside .git");
  const stats = await (0, import_promises.stat)(file);
  if (!stats.isFile()) return void 0;
  if (stats.size > maxBytes) throw refused(path, `it is larger than ${maxBytes} bytes`);
  return decode(path, await (0, import_promises.readFile)(file, { signal }));
}
function decode(path, bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw refused(path, "it isn't UTF-8 text");
  }
}
async function listFiles(root, directory, { signal, links }) {
  const found = [];
  const folders = [inside(root, directory)];
  for (let folder = folders.pop(); folder !== void 0; folder = folders.pop()) {
    signal?.throwIfAborted();
    for (const entry of await readFolder(root, folder)) {
      const path = (0, import_node_path.join)(folder, entry.name);
      if (entry.isDirectory() && !skipped.has(entry.name)) folders.push(path);
      const name = (0, import_node_path.relative)(root, path).split(import_node_path.sep).join("/");
      if (entry.isFile() || entry.isSymbolicLink() && await isFileInside(root, path)) found.push(name);
      else if (links && entry.isSymbolicLink()) found.push(`${name}/`);
    }
    if (found.length > maxListed) throw refused(directory, `it contains more than ${maxListed} files`);
  }
  return found.sort();
}
async function readFolder(root, folder) {
  const real = await (0, import_promises.realpath)(folder).catch(ignoreMissing);
  if (real === void 0 || !isInside(root, real)) return [];
  return await (0, import_promises.readdir)(folder, { withFileTypes: true }).catch(ignoreMissing) ?? [];
}
async function isFileInside(root, path) {
  const file = await (0, import_promises.realpath)(path).catch(ignoreMissing);
  return file !== void 0 && isInside(root, file) && (await (0, import_promises.stat)(file)).isFile();
}
function inside(root, path) {
  const file = (0, import_node_path.resolve)(root, path);
  if ((0, import_node_path.isAbsolute)(path) || !isInside(root, file)) throw refused(path, "it is outside the folder");
  return file;
}
function isInside(root, file) {
  return file === root || file.startsWith(root.endsWith(import_node_path.sep) ? root : root + import_node_path.sep);
}
function refused(path, reason) {
  return new UserError(`Cannot read ${path}: ${reason}`, { code: "input_invalid", location: { file: path } });
}
function ignoreMissing(error) {
  const code = systemErrorCode(error);
  if (code === "ENOENT" || code === "ENOTDIR") return void 0;
  throw error;
}

// src/cli/io/open-repository.ts
var import_node_fs = __toESM(require_node_fs(), 1);
var import_node_os = __toESM(require_node_os(), 1);
var import_node_path2 = __toESM(require_node_path(), 1);
async function openRepository(call) {
  const given = call.options.text("root");
  const root = given === void 0 ? findRoot(call.directory) : (0, import_node_path2.resolve)(call.directory, given);
  return { root, files: await openWorkspace(root) };
}
async function readCluster(call, { root, files }, selectors) {
  const settings = await readSettings(files, { path: settingsPath(call, root), signal: call.signal });
  const name = call.options.text("cluster");
  const cluster = chooseCluster(settings, { selectors, ...name !== void 0 && { name } });
  const context = call.options.text("context");
  return context === void 0 ? cluster : { ...cluster, context };
}
function settingsPath({ options }, root) {
  const given = options.text("config") ?? defaultSettingsPath;
  return (0, import_node_path2.isAbsolute)(given) ? (0, import_node_path2.relative)(root, given).split(import_node_path2.sep).join("/") : given;
}
function findRoot(directory) {
  return findUpward(directory, defaultSettingsPath) ?? findUpward(directory, ".git") ?? directory;
}
function findUpward(directory, path) {
  for (let folder = directory; ; folder = (0, import_node_path2.dirname)(folder)) {
    if ((0, import_node_fs.existsSync)((0, import_node_path2.join)(folder, path))) return folder;
    if (folder === (0, import_node_path2.dirname)(folder)) return void 0;
  }
}
async function openContext({ signal }, cluster, { files }) {
  return openRenderContext(files, { signal, factory: await openFactory(cluster) });
}
function clusterOptions({ options, environment, directory, signal }, { root }) {
  const { TALOSCONFIG, TALOS_HOME, HOME } = environment;
  const talosconfig = { path: options.text("talosconfig"), TALOSCONFIG, TALOS_HOME, home: HOME };
  return {
    talosconfig,
    environment,
    root,
    currentFolder: directory,
    temporaryFolder: (0, import_node_path2.join)((0, import_node_os.tmpdir)(), "talos-chatops"),
    signal
  };
}

export {
  chooseCluster,
  hasNodes,
  openCluster,
  openPlanAccess,
  openInspectAccess,
  openFactory,
  openStores,
  openTalos,
  issueTalosconfig,
  openWorkspace,
  openRepository,
  readCluster,
  settingsPath,
  findRoot,
  findUpward,
  openContext,
  clusterOptions
};
