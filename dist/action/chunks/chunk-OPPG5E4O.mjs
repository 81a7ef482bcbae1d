import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  parseImageReference
} from "./chunk-LMDZFEGK.mjs";
import {
  rootDocument
} from "./chunk-FU67CD5M.mjs";
import {
  scalarAt
} from "./chunk-GXZPFVKY.mjs";

// src/config/images/kubernetes-images.ts
var staticPods = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];
var components = [...staticPods, "kube-proxy", "kubelet"];
var componentPlaces = {
  kubelet: { kind: "KubeletConfig", section: "machine.kubelet" },
  "kube-apiserver": { kind: "KubeAPIServerConfig", section: "cluster.apiServer" },
  "kube-controller-manager": { kind: "KubeControllerManagerConfig", section: "cluster.controllerManager" },
  "kube-proxy": { kind: "KubeProxyConfig", section: "cluster.proxy" },
  "kube-scheduler": { kind: "KubeSchedulerConfig", section: "cluster.scheduler" }
};
function imagePlace(config, component) {
  const { kind, section } = componentPlaces[component];
  const own = config.documents.find(({ id }) => id.kind === kind);
  if (own !== void 0) {
    const node2 = scalarAt(own.root, "image");
    return { kind, path: ["image"], title: `${kind} image`, ...node2 && { node: node2 } };
  }
  const title = `${section}.image`;
  const node = scalarAt(rootDocument(config)?.root, title);
  return { path: title.split("."), title, ...node && { node } };
}
function isProxyDisabled(config) {
  const own = config.documents.find(({ id }) => id.kind === componentPlaces["kube-proxy"].kind);
  if (own !== void 0) return scalarAt(own.root, "enabled")?.value === false;
  return scalarAt(rootDocument(config)?.root, "cluster.proxy.disabled")?.value === true;
}
function imageOf(component, version, current) {
  const parsed = current === void 0 ? void 0 : parseImageReference(current);
  const registry = component === "kubelet" ? "ghcr.io/siderolabs" : "registry.k8s.io";
  const flavour = component === "kubelet" ? /-(?:fat|slim)$/.exec(parsed?.tag ?? "")?.[0] ?? "" : "";
  return `${parsed?.repository ?? `${registry}/${component}`}:${version}${flavour}`;
}
function versionOf(image) {
  return image === void 0 ? void 0 : parseImageReference(image)?.tag?.replace(/-(?:fat|slim)$/, "");
}

export {
  staticPods,
  components,
  componentPlaces,
  imagePlace,
  isProxyDisabled,
  imageOf,
  versionOf
};
