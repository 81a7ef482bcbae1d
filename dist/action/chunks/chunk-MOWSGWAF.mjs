import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  identifyNodes,
  openRenderContext
} from "./chunk-WHYOHV7F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/open-cluster.ts
async function openCluster(cluster, files, options) {
  const [factory, stores] = await Promise.all([openFactory(cluster), openStores(cluster, files, options)]);
  const identified = await identifyNodes(cluster, await openRenderContext(files, { signal: options.signal, factory }));
  const nodes = identified.flatMap((node) => "error" in node ? [] : [node]);
  const { talos, kubernetes, close } = await connect(cluster, nodes, options);
  const snapshots = lazySnapshots(cluster, options);
  const registry = toRegistry(factory);
  const openHelmfile = async () => (await import("./create-helmfile-FE4FM3ZH.mjs")).createHelmfile(options.environment);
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
  const { createImageFactory } = await import("./create-image-factory-3MN7LJBF.mjs");
  return createImageFactory({ url: cluster.factory });
}
async function openStores(cluster, files, options) {
  const { createSecretStores } = await import("./create-secret-stores-BSTZRVNO.mjs");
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
      const { readAgeKeys } = await import("./read-age-keys-HAFDJIQH.mjs");
      const { lookUpSops } = await import("./look-up-sops-CI33G26Q.mjs");
      return lookUpSops(references, { files, keys: await readAgeKeys(environment), signal });
    }
  };
}
async function openTalos({ context, maintenanceAddresses }, { talosconfig }) {
  const { connectTalos } = await import("./connect-talos-NMZ5EOSE.mjs");
  return connectTalos({ talosconfig, context, maintenanceAddresses, now: () => /* @__PURE__ */ new Date() });
}
async function issueTalosconfig(cluster, nodes, request, options) {
  const talos = await openTalos(cluster, options);
  const issue = (node) => talos.issueTalosconfig(node, request, options);
  return fromControlPlane("a talosconfig", nodes, issue, options.signal).finally(() => talos.close());
}
async function connect(cluster, nodes, options) {
  const { connectKubernetes } = await import("./connect-kubernetes-MJAF336V.mjs");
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
  const open = async () => (await import("./open-snapshots-D56RBBX3.mjs")).openSnapshots(cluster, options);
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

export {
  openCluster,
  openPlanAccess,
  openInspectAccess,
  openFactory,
  openStores,
  openSopsStore,
  openTalos,
  issueTalosconfig
};
