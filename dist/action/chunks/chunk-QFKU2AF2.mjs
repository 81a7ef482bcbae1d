import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  components,
  imagePlace,
  isProxyDisabled,
  versionOf
} from "./chunk-OPPG5E4O.mjs";
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";
import {
  atLeast,
  parseTalosVersion
} from "./chunk-EDCMZW7G.mjs";

// src/diff/compare-kubernetes.ts
function compareKubernetes({ node, config }, liveConfig) {
  return componentsOf({ node, config }).filter((component) => component !== "kube-proxy" || !isProxyDisabled(liveConfig)).map((component) => {
    const image = imagePlace(config, component).node;
    const live = readVersion(imagePlace(liveConfig, component).node);
    return { component, live, desired: readVersion(image), origin: image?.origin };
  }).filter(({ live, desired }) => live !== desired);
}
function componentsOf({ node, config }) {
  if (node.role === "worker") return ["kubelet"];
  return components.filter((component) => component !== "kube-proxy" || !isProxyDisabled(config));
}
function readVersion(image) {
  if (image === void 0) return void 0;
  const tag = versionOf(image.value instanceof Secret ? image.value.reveal() : image.text) ?? "";
  return /^v?\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?/.exec(tag)?.[0] ?? "unknown";
}
function describeKubernetesChanges(changes) {
  return changes.filter((change) => change === changes.find((other) => changeText(other) === changeText(change))).map((change) => ({
    code: "kubernetes_change",
    severity: "warning",
    message: changeText(change),
    hint: nextStep(change),
    location: change.origin
  }));
}
function changeText({ live, desired }) {
  return `Kubernetes ${[live, desired].map((version) => version?.replace(/^v/, "") ?? "Talos default").join(" \u2192 ")}`;
}
function nextStep({ live, desired = "" }) {
  const isUpgrade = parseTalosVersion(desired) !== void 0 && (live === void 0 || atLeast(desired, live));
  return isUpgrade ? `Run \`sync\`, or \`upgrade-k8s ${desired}\` before you apply.` : "Set the images in the repository to the live version. To change the version, use `upgrade-k8s`.";
}

export {
  compareKubernetes,
  componentsOf,
  readVersion,
  describeKubernetesChanges,
  changeText
};
