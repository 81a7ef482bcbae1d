import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitGates,
  gateOperation,
  refuse,
  transientCodes
} from "./chunk-WFK2J556.mjs";
import {
  findUnlistedNodes,
  gateKubernetesApi,
  minorsBetween,
  runChecks
} from "./chunk-ITS4IO4R.mjs";
import {
  findRunnerNode,
  orderNodes,
  snapshotOnce
} from "./chunk-HXVP2OM3.mjs";
import {
  bind,
  bindParts,
  checkStop,
  fail,
  gateUnidentified,
  intentOf,
  isNode,
  poll,
  retryKubernetes,
  setState,
  toPrepared,
  unplannable,
  waitWhile,
  withTimeout
} from "./chunk-IUVJNCI5.mjs";
import {
  componentOf,
  errorsOf,
  findKubernetesNode,
  observeCluster,
  publicTokens,
  runningComponents
} from "./chunk-UYZ55EK4.mjs";
import {
  openRevision
} from "./chunk-Q5OLEL7S.mjs";
import {
  desireNodes
} from "./chunk-MKXWBNA5.mjs";
import {
  componentsOf,
  readVersion
} from "./chunk-QFKU2AF2.mjs";
import {
  components,
  imageOf,
  imagePlace,
  isProxyDisabled,
  staticPods,
  versionOf
} from "./chunk-OPPG5E4O.mjs";
import {
  defaultSettingsPath
} from "./chunk-WPU3XYCU.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  valueFiles
} from "./chunk-7Y4X7OSY.mjs";
import {
  parseMachineConfig
} from "./chunk-FU67CD5M.mjs";
import {
  parseDocuments
} from "./chunk-WZLZ75XA.mjs";
import {
  equalNodes
} from "./chunk-GXZPFVKY.mjs";
import {
  isMap,
  isScalar
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  compareTalosVersions,
  formatTalosVersion,
  parseTalosVersion
} from "./chunk-EDCMZW7G.mjs";

// src/lifecycle/upgrade-kubernetes/desired-version.ts
function desiredKubernetesVersion(nodes) {
  const images = nodes.flatMap(
    (desired) => componentsOf(desired).map((component) => {
      const { title, node } = imagePlace(desired.config, component);
      const version = readVersion(node) ?? "not set";
      const place = node?.origin ? ` (${node.origin.file}:${node.origin.line})` : "";
      return { version, text: `${title} of ${desired.node.name} is ${version}${place}` };
    })
  );
  const [first] = images;
  const other = images.find(({ version }) => version !== first?.version);
  if (first !== void 0 && other === void 0 && parseTalosVersion(first.version)) return first.version;
  const found = [first, other].flatMap((image) => image?.text ?? []).join(", but ");
  throw new UserError(`Cannot take the Kubernetes version from the repository: ${found}`, {
    code: "config_invalid",
    hint: "Set the same version in the images of all Kubernetes components."
  });
}

// src/lifecycle/upgrade-kubernetes/removed-features.ts
var removedFeatures = {
  28: {
    featureGates: [
      ...["AdvancedAuditing", "CSIMigrationGCE", "CSIStorageCapacity", "DelegateFSGroupToCSIDriver", "DevicePlugins"],
      ...["DisableAcceleratorUsageMetrics", "EndpointSliceTerminatingCondition", "KubeletCredentialProviders"],
      ...["MixedProtocolLBService", "ServiceIPStaticSubrange", "ServiceInternalTrafficPolicy"],
      "WindowsHostProcessContainers"
    ]
  },
  29: { apis: [{ apiVersion: "networking.k8s.io/v1alpha1", kind: "ClusterCIDR" }] },
  30: {
    featureGates: [
      ...["ExpandedDNSConfig", "ExperimentalHostUserNamespaceDefaultingGate", "IPTablesOwnershipCleanup"],
      ...["KubeletPodResources", "KubeletPodResourcesGetAllocatable", "MinimizeIPTablesRestore"],
      ...["ProxyTerminatingEndpoints", "RemoveSelfLink"]
    ],
    admissionPlugins: ["SecurityContextDeny"]
  },
  31: {
    featureGates: [
      ...["APIPriorityAndFairness", "CSINodeExpandSecret", "ConsistentHTTPGetHandlers"],
      ...["DefaultHostNetworkHostPortsInPodTemplates", "ServiceNodePortStaticSubrange", "SkipReadOnlyValidationGCE"]
    ],
    flags: {
      kubelet: ["iptables-drop-bit", "iptables-masquerade-bit", "keep-terminated-pod-volumes"],
      "kube-controller-manager": [
        ...["horizontal-pod-autoscaler-downscale-delay", "horizontal-pod-autoscaler-upscale-delay"],
        ...["volume-host-allow-local-loopback", "volume-host-cidr-denylist"]
      ]
    }
  },
  32: {
    featureGates: [
      ...["AllowServiceLBStatusOnNonLB", "CloudDualStackNodeIPs", "DRAControlPlaneController", "HPAContainerMetrics"],
      ...["KMSv2", "KMSv2KDF", "LegacyServiceAccountTokenCleanUp", "MinDomainsInPodTopologySpread"],
      ...["NewVolumeManagerReconstruction", "NodeOutOfServiceVolumeDetach", "ServerSideApply"],
      ...["ServerSideFieldValidation", "StableLoadBalancerNodeSet", "ValidatingAdmissionPolicy"],
      "ZeroLimitedNominalConcurrencyShares"
    ],
    apis: [{ apiVersion: "resource.k8s.io/v1alpha3", kind: "PodSchedulingContext" }]
  },
  33: {
    featureGates: [
      ...["AppArmor", "AppArmorFields", "CPUManager", "DisableCloudProviders"],
      ...["DisableKubeletCloudCredentialProviders", "JobPodFailurePolicy", "KubeProxyDrainingTerminatingNodes"],
      ...["PDBUnhealthyPodEvictionPolicy", "PersistentVolumeLastPhaseTransitionTime", "VolumeCapacityPriority"]
    ],
    flags: { "kube-apiserver": ["cloud-config"] }
  },
  34: {
    featureGates: ["DevicePluginCDIDevices", "LegacySidecarContainers", "PodDisruptionConditions"],
    flags: { kubelet: ["cloud-config"] }
  },
  35: {
    featureGates: ["SizeMemoryBackedVolumes", "UserNamespacesHostNetworkSupport"],
    flags: { kubelet: ["pod-infra-container-image"] }
  },
  36: {
    featureGates: [
      ...["CSIMigrationPortworx", "HonorPVReclaimPolicy", "InTreePluginPortworxUnregister"],
      "WatchFromStorageWithoutResourceVersion"
    ]
  },
  37: {
    featureGates: [
      ...["AnyVolumeDataSource", "DeclarativeValidationTakeover", "GangScheduling", "PreventStaticPodAPIReferences"],
      "WorkloadAwarePreemption"
    ],
    flags: {
      kubelet: [
        ...["application-metrics-count-limit", "boot-id-file", "container-hints", "containerd", "containerd-namespace"],
        ...["enable-load-reader", "event-storage-age-limit", "event-storage-event-limit"],
        ...["global-housekeeping-interval", "log-cadvisor-usage", "machine-id-file", "storage-driver-buffer-duration"],
        ...["storage-driver-db", "storage-driver-host", "storage-driver-password", "storage-driver-secure"],
        ...["storage-driver-table", "storage-driver-user"]
      ]
    },
    apis: [
      { apiVersion: "scheduling.k8s.io/v1alpha2", kind: "Workload" },
      { apiVersion: "scheduling.k8s.io/v1alpha2", kind: "PodGroup" }
    ]
  }
};

// src/lifecycle/upgrade-kubernetes/gate-upgrade.ts
function gateUpgrade(observation, { from, to }) {
  return [...gatePath(from, to, observation), ...gateUnlistedNodes(observation), ...gateMissing(observation)];
}
function gatePath(from, to, { kubernetes }) {
  if (kubernetes.kind === "problem" || isStep(from, to) || !isStep(kubernetes.facts.version, to)) return [];
  const message = `Cannot upgrade Kubernetes from ${from} to ${to}: it must be the same or the next minor version`;
  const evidence = [`lowest version of a component: ${from}`];
  const hint = "Upgrade to each minor version in turn.";
  return [{ code: "kubernetes_version", severity: "error", message, evidence, hint }];
}
function isStep(from, to) {
  const distance = minorsBetween(from, to);
  return distance === 0 || distance === 1;
}
function gateUnlistedNodes(observation) {
  return [true, false].flatMap((controlPlane) => {
    const found = findUnlistedNodes(observation).filter((node) => node.controlPlane === controlPlane);
    if (found.length === 0) return [];
    const names = found.map(({ name }) => name).join(", ");
    const message = `Kubernetes has ${controlPlane ? "control plane nodes" : "workers"} that aren't in the settings: ${names}`;
    const evidence = found.map(({ name, kubeletVersion }) => `${name}: ${kubeletVersion}`);
    const hint = controlPlane ? "Add them to the settings, or remove them from the cluster." : "Upgrade their kubelets separately.";
    return [{ code: "kubernetes_nodes_differ", severity: controlPlane ? "error" : "warning", message, evidence, hint }];
  });
}
function gateMissing({ nodes, kubernetes }) {
  if (kubernetes.kind === "problem") return [];
  return nodes.flatMap((observed) => {
    const { node } = observed;
    if (findKubernetesNode(observed, kubernetes) !== void 0) return [];
    const severity = node.role === "controlplane" ? "error" : "warning";
    const message = `Kubernetes has no node for ${node.name}, so nothing is upgraded on it`;
    return [{ code: "kubernetes_nodes_differ", severity, message, evidence: [], node: node.name }];
  });
}
async function checkRemoved(from, to, nodes, probe, waiting2) {
  const [old, desired] = [parseTalosVersion(from), parseTalosVersion(to)];
  const removed = desired && old && desired.minor === old.minor + 1 ? removedFeatures[desired.minor] : void 0;
  if (removed === void 0) return [];
  const settings = nodes.flatMap((node) => removedSettings(node, removed));
  const objects = await Promise.all(
    (removed.apis ?? []).map(async (api) => {
      const { length } = await probe.resources(api, waiting2);
      return length === 0 ? [] : [`${length} of ${api.kind} (${api.apiVersion})`];
    })
  );
  return [
    ...describe(
      settings,
      `Kubernetes ${to} has removed settings that are in use`,
      "Remove them from the config first."
    ),
    ...describe(
      objects.flat(),
      `Kubernetes ${to} has removed APIs that are in use`,
      "Migrate or delete the objects first."
    )
  ];
}
function describe(evidence, message, hint) {
  if (evidence.length === 0) return [];
  return [{ code: "kubernetes_removed_feature", severity: "error", message, evidence, hint }];
}
function removedSettings({ node, facts: { commands }, nextConfig }, removed) {
  const stays = (name) => nextConfig?.includes(name) ?? true;
  const names = [...staticPods, "kubelet"];
  return names.flatMap((component) => {
    const command = commands[component] ?? [];
    const isPod = component !== "kubelet";
    const gates = isPod ? listed(command, "feature-gates", removed.featureGates ?? []) : [];
    const plugins = component === "kube-apiserver" ? listed(command, "enable-admission-plugins", removed.admissionPlugins ?? []) : [];
    const flags = (removed.flags?.[component] ?? []).filter((flag) => hasFlag(command, flag));
    const where = `${node}: ${component}`;
    return [
      ...gates.filter(stays).map((gate) => `${where}: feature gate ${gate}`),
      ...plugins.filter(stays).map((plugin) => `${where}: admission plugin ${plugin}`),
      ...flags.filter(stays).map((flag) => `${where}: flag --${flag}`)
    ];
  });
}
var hasFlag = (command, flag) => command.some((argument) => argument === `--${flag}` || argument.startsWith(`--${flag}=`));
function listed(command, flag, names) {
  const prefix = `--${flag}=`;
  const given = new Set(
    command.filter((argument) => argument.startsWith(prefix)).flatMap((argument) => argument.slice(prefix.length).split(",")).map((entry) => entry.split("=")[0]?.trim())
  );
  return names.filter((name) => given.has(name));
}

// src/lifecycle/upgrade-kubernetes/patch-image.ts
function patchImage(text, component, image, node) {
  const file = `the config of ${node}`;
  const before = parseMachineConfig(text, { file });
  const place = imagePlace(before, component);
  const patched = place.node?.text === image ? text : writeImage(text, place, image);
  const after = patched === void 0 ? void 0 : parseMachineConfig(patched, { file });
  const isRight = after?.documents.every(({ id, root }, index) => {
    const old = before.documents[index]?.root;
    const desired = id.kind === place.kind && old !== void 0 ? withValue(old, place.path, image) : old;
    return equalNodes(root, desired);
  });
  if (patched !== void 0 && isRight === true && after?.documents.length === before.documents.length) return patched;
  throw new UserError(`Cannot set ${place.title} in the config of ${node} without changing other values`, {
    code: "config_invalid",
    hint: "Run `apply` first. A rendered config has no YAML anchors."
  });
}
function withValue(root, [key = "", ...rest], value) {
  const inner = root.entries.get(key);
  const map = inner?.kind === "map" ? inner : { kind: "map", entries: /* @__PURE__ */ new Map() };
  const node = rest.length === 0 ? { kind: "scalar", value, text: value, quoted: false } : withValue(map, rest, value);
  return { ...root, entries: new Map([...root.entries, [key, node]]) };
}
function writeImage(text, { kind, path }, image) {
  const { documents, lineCounter: lines } = parseDocuments(text);
  const root = documents.find((one) => kindOf(one) === kind && isMap(one.contents))?.contents;
  const edit2 = isMap(root) ? editOf(root, path, image, { text, lines }) : void 0;
  return edit2 && text.slice(0, edit2.start) + edit2.text + text.slice(edit2.end);
}
function kindOf({ contents }) {
  if (!isMap(contents)) return void 0;
  const kind = contents.get("kind");
  return typeof kind === "string" && kind !== "" ? kind : void 0;
}
function editOf(map, path, image, source) {
  const [key = "", ...rest] = path;
  const { text } = source;
  const pair = map.items.find((item) => isScalar(item.key) && item.key.value === key);
  if (pair === void 0) return insertInto(map, path, image, source);
  const { value } = pair;
  if (rest.length === 0) return isScalar(value) ? replaceScalar(value, image, text) : void 0;
  if (isMap(value)) return editOf(value, rest, image, source);
  return isScalar(value) && value.value === null ? replaceScalar(value, flowMap(rest, image), text) : void 0;
}
function replaceScalar({ range: [start, end] }, value, text) {
  if (start !== end) return { start, end, text: value };
  const before = text[start - 1] === ":" ? " " : "";
  return { start, end, text: `${before}${value}${text[start] === "#" ? " " : ""}` };
}
function insertInto(map, path, image, { lines }) {
  const first = map.items[0]?.key;
  if (map.flow === true) return insertIntoFlow(map, path, image);
  if (first === void 0 || !first?.range) return void 0;
  const [start] = first.range;
  const column = lines.linePos(start).col - 1;
  const written = path.map((key, depth) => `${" ".repeat(column + depth * indentWidth)}${key}:`).join("\n");
  return { start, end: start, text: `${written.trimStart()} ${image}
${" ".repeat(column)}` };
}
function insertIntoFlow({ range: [start], items }, path, image) {
  const written = flowMap(path, image).slice(1, -1);
  return { start: start + 1, end: start + 1, text: items.length === 0 ? written : `${written.trimEnd()},` };
}
function flowMap([key = "", ...rest], image) {
  return `{ ${key}: ${rest.length === 0 ? image : flowMap(rest, image)} }`;
}
var indentWidth = 4;

// src/lifecycle/upgrade-kubernetes/plan-kubernetes.ts
function lowestVersion({ pods }) {
  const found = runningComponents({ nodes: [], pods }).flatMap(({ version: text }) => {
    const version = parseTalosVersion(text);
    return version === void 0 ? [] : [{ text, version }];
  });
  return found.toSorted((a, b) => compareTalosVersions(a.version, b.version))[0]?.text;
}
function planNode(known, to, pods) {
  const { node, kubernetesNode, config } = known;
  const targets = targetsOf(known, to);
  const changed = targets.filter(({ current, image }) => current !== image);
  let text = Buffer.from(config).toString();
  for (const { component, image } of changed) text = patchImage(text, component, image, node.name);
  const waiting2 = targets.filter(({ component, image }) => !isRunning(component, image, kubernetesNode, pods));
  const isControlPlane2 = node.role === "controlplane";
  const unchanged = changed.length === 0 && waiting2.length === 0;
  return {
    intent: { node, disrupts: isControlPlane2 && !unchanged, drains: false, leavesEtcd: false },
    unchanged,
    summary: summarize(changed, waiting2, to.version),
    kubernetesName: kubernetesNode.name,
    targets,
    config
  };
}
function targetsOf({ node, facts, config }, to) {
  const imageFor = (component, current) => {
    const desired = to.desiredImage?.(node, component);
    return desired !== void 0 && versionOf(desired) === to.version ? desired : imageOf(component, to.version, current);
  };
  const parsed = parseMachineConfig(Buffer.from(config).toString(), { file: `the config of ${node.name}` });
  return components.flatMap((component) => {
    if (component === "kube-proxy") {
      if (node.role !== "controlplane" || isProxyDisabled(parsed)) return [];
      const current2 = imagePlace(parsed, component).node?.text;
      return [{ component, current: current2, image: imageFor(component, current2) }];
    }
    const current = facts.images[component];
    return current === void 0 ? [] : [{ component, current, image: imageFor(component, current) }];
  });
}
function isRunning(component, image, { name, kubeletVersion }, pods) {
  if (component === "kube-proxy") return true;
  if (component === "kubelet") return kubeletVersion === versionOf(image);
  return pods.some((pod) => pod.node === name && componentOf(pod) === component && pod.images[component] === image);
}
function summarize(changed, waiting2, to) {
  if (changed.length === 0 && waiting2.length === 0) return `already runs ${to}`;
  if (changed.length === 0)
    return `${waiting2.map(({ component }) => component).join(", ")}: configured, not running yet`;
  const byVersion = Map.groupBy(changed, ({ current }) => versionOf(current) ?? "not set");
  const changes = [...byVersion].map(
    ([from, targets]) => `${targets.map(({ component }) => component).join(", ")}: ${from} \u2192 ${to}`
  );
  return changes.join("; ");
}

// src/lifecycle/upgrade-kubernetes/suggest-change.ts
function outdatedImages({ to, nodes }, desired) {
  const configs = new Map(desired.map((one) => [one.name, one.kind === "built" ? one.desired.config : void 0]));
  return nodes.flatMap(
    ({ intent: { node }, targets }) => targets.flatMap(({ component, image }) => {
      const config = configs.get(node.name) ?? { documents: [] };
      const { title, node: written } = imagePlace(config, component);
      if (versionOf(written?.text) === to) return [];
      const after = written === void 0 ? image : imageOf(component, to, written.text);
      const { file, line } = written?.origin ?? {};
      return [{ path: title, before: written?.text, after, file, line }];
    })
  );
}
async function suggestChange(plan, repository) {
  const outdated = outdatedImages(plan, repository.desired);
  if (outdated.length === 0) return void 0;
  const changes = await findChanges(plan.to, outdated, repository);
  const left = outdatedImages(plan, await tryChanges(plan.to, changes, outdated, repository));
  const values = new Map(left.map(({ path, after }) => [`${path} ${after}`, { path, value: after }]));
  return { changes, unplaced: [...values.values()] };
}
async function findChanges(to, outdated, { cluster, files, desired }) {
  const texts = /* @__PURE__ */ new Map();
  const linesOf = async (file) => {
    const lines = texts.get(file) ?? (await files.read(file) ?? "").split("\n");
    texts.set(file, lines);
    return lines;
  };
  const dataFiles = [...valueFiles(cluster.config), ...cluster.config.definitionFiles ?? []];
  const values = { ...cluster.config.variables, ...cluster.config.definitions };
  const candidates = [.../* @__PURE__ */ new Set([...desired.flatMap(filesOf), ...dataFiles, defaultSettingsPath])];
  const changes = /* @__PURE__ */ new Map();
  const add = (file, line, before, old) => {
    const after = withVersion(before, old, to);
    if (after !== before) changes.set(`${file}:${line}`, { file, line, before, after });
  };
  for (const { file, line, before: value } of outdated) {
    const old = versionOf(value);
    if (file === void 0 || line === void 0 || old === void 0) continue;
    const written = (await linesOf(file))[line - 1] ?? "";
    if (withVersion(written, old, to) !== written) {
      add(file, line, written, old);
      continue;
    }
    const names = variablesIn(written).flatMap((name) => [name, ...variablesIn(String(values[name])).slice(-1)]);
    for (const candidate of candidates) {
      for (const [index, text] of (await linesOf(candidate)).entries()) {
        if (names.some((name) => hasWord(text, name))) add(candidate, index + 1, text, old);
      }
    }
  }
  return [...changes.values()].toSorted((a, b) => a.file.localeCompare(b.file) || a.line - b.line);
}
function filesOf(one) {
  if (one.kind === "failed") return [];
  const found = /* @__PURE__ */ new Set();
  const walk = (node) => {
    if (node.origin !== void 0) found.add(node.origin.file);
    if (node.kind === "list") for (const item of node.items) walk(item);
    if (node.kind === "map") for (const item of node.entries.values()) walk(item);
  };
  for (const { root } of one.desired.config.documents) walk(root);
  return [...found];
}
function withVersion(text, old, to) {
  const from = old.replace(/^v/, "").replaceAll(/[.+]/g, "\\$&");
  const pattern = new RegExp(`(?<![\\d.])${from}(?![\\d]|\\.\\d)(@sha256:[0-9a-f]{64})?`, "g");
  return text.replaceAll(pattern, to.replace(/^v/, ""));
}
function variablesIn(line) {
  return [...line.matchAll(/\{\{(.*?)\}\}/g)].flatMap(
    ([, expression = ""]) => [...expression.matchAll(/[A-Za-z_]\w*/g)].map(([name]) => name).filter((name) => name !== "ENV")
  );
}
var hasWord = (text, word) => new RegExp(`(?<!\\w)${word}(?!\\w)`).test(text);
async function tryChanges(to, changes, outdated, { cluster, files, render }) {
  const changed = {
    revision: files.revision,
    read: async (path, options) => {
      const text = await files.read(path, options);
      return text === void 0 ? void 0 : edit(text, changes, path);
    },
    list: (directory, options) => files.list(directory, options)
  };
  const settings = changes.filter(({ file }) => file === defaultSettingsPath);
  if (settings.length === 0) return render(cluster, changed);
  const old = new Set(outdated.flatMap(({ before }) => versionOf(before) ?? []));
  const replaceIn = (values) => Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      const isNamed = settings.some(({ before }) => hasWord(before, name));
      if (!isNamed || typeof value !== "string") return [name, value];
      return [name, [...old].reduce((text, version) => withVersion(text, version, to), value)];
    })
  );
  const { variables, definitions } = cluster.config;
  const config = { ...cluster.config, variables: replaceIn(variables), definitions: replaceIn(definitions) };
  const nodes = cluster.nodes.map((node) => ({ ...node, variables: replaceIn(node.variables) }));
  return render({ ...cluster, config, nodes }, changed);
}
function edit(text, changes, path) {
  const own = new Map(changes.filter(({ file }) => file === path).map(({ line, after }) => [line, after]));
  return text.split("\n").map((line, index) => own.get(index + 1) ?? line).join("\n");
}

// src/lifecycle/upgrade-kubernetes/inventory.ts
var inventoryName = {
  group: "",
  version: "v1",
  kind: "ConfigMap",
  namespace: "kube-system",
  name: "talos-bootstrap-manifests-inventory"
};
var ownerAnnotation = "config.k8s.io/owning-inventory";
function readInventory(object) {
  const data = object?.["data"];
  return typeof data === "object" && data !== null ? Object.keys(data) : [];
}
function objectName({ apiVersion, kind, metadata: { name, namespace } }) {
  const slash = apiVersion.indexOf("/");
  const group = slash === -1 ? "" : apiVersion.slice(0, slash);
  return { group, version: apiVersion.slice(slash + 1), kind, name, ...namespace !== void 0 && { namespace } };
}
function objectKey(object) {
  const { namespace = "", name, group, kind } = objectName(object);
  return [namespace, name.replaceAll(":", "__"), group, kind].join("_");
}
function parseObjectKey(key) {
  const match = /^([^_]*)_(.+)_([^_]*)_([^_]+)$/.exec(key);
  if (match === null) return void 0;
  const [, namespace = "", name = "", group = "", kind = ""] = match;
  return { group, kind, name: name.replaceAll("__", ":"), ...namespace !== "" && { namespace } };
}
function sameObject({ group, kind, name, namespace }, object) {
  const own = objectName(object);
  return group === own.group && kind === own.kind && name === own.name && (namespace ?? own.namespace) === own.namespace;
}

// src/lifecycle/upgrade-kubernetes/rollout-status.ts
function rolloutStatus(workload) {
  if (workload === void 0) return waiting("it doesn't exist");
  const { kind, metadata, status: { observedGeneration = 0 } = {} } = workload;
  if (observedGeneration < Number(metadata["generation"] ?? 0)) return waiting("its controller hasn't seen the change");
  return kind === "DaemonSet" ? daemonSetStatus(workload) : deploymentStatus(workload);
}
function deploymentStatus({ spec: { replicas: desired = 1 } = {}, status = {} }) {
  const { conditions = [], replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0 } = status;
  if (conditions.some(({ reason }) => reason === "ProgressDeadlineExceeded")) {
    return { kind: "failed", reason: "it exceeded its progress deadline" };
  }
  if (updated < desired) return waiting(`${updated} of ${desired} pods are updated`);
  if (replicas > updated) return waiting("old pods are still running");
  return available < updated ? waiting(`${available} of ${updated} pods are available`) : { kind: "done" };
}
function daemonSetStatus({ spec, status = {} }) {
  const { desiredNumberScheduled: desired = 0, updatedNumberScheduled: updated = 0, numberAvailable = 0 } = status;
  const replacesPods = spec?.updateStrategy?.type !== "OnDelete";
  if (replacesPods && updated < desired) return waiting(`${updated} of ${desired} pods are updated`);
  return numberAvailable < desired ? waiting(`${numberAvailable} of ${desired} pods are available`) : { kind: "done" };
}
var waiting = (reason) => ({ kind: "waiting", reason });

// src/lifecycle/upgrade-kubernetes/sync-manifests.ts
var kindSeconds = 60;
var rolloutSeconds = 300;
async function syncManifests(objects, control, options) {
  const sync = { ...options, control };
  const summary = options.applies ? await applyAndPrune(objects, sync) : await writeAll(objects, sync);
  for (const object of objects.filter(isWorkload)) await waitForRollout(object, sync);
  options.detail(summary);
}
async function applyAndPrune(objects, sync) {
  const known = readInventory(await read(inventoryName, sync));
  const desired = objects.map(objectKey);
  const all = [.../* @__PURE__ */ new Set([...known, ...desired])];
  await writeInventory(known, all, sync);
  const summary = await writeAll(
    objects.toSorted((a, b) => stageOf(a) - stageOf(b)),
    sync
  );
  let removed = 0;
  for (const name of known.flatMap((key) => parseObjectKey(key) ?? [])) {
    if (objects.some((object) => sameObject(name, object)) || !await readOwned(name, sync)) continue;
    await underLock(() => sync.control.removeObject(name, sync), sync);
    removed += 1;
  }
  await writeInventory(all, [...desired, ...known.filter((key) => parseObjectKey(key) === void 0)], sync);
  return removed === 0 ? summary : `${summary}, ${removed} removed`;
}
async function writeAll(objects, sync) {
  let changed = 0;
  for (const object of objects) if (await write(object, sync) === "changed") changed += 1;
  return `${changed} of ${objects.length} objects changed`;
}
async function write(object, sync) {
  const { control, applies } = sync;
  if (applies) await readOwned(objectName(object), sync);
  const annotations = { ...object.metadata.annotations, [ownerAnnotation]: inventoryName.name };
  const owned = { ...object, metadata: { ...object.metadata, annotations } };
  const send = () => applies ? control.applyObject(owned, sync) : control.putObject(object, sync);
  const attempt = () => underLock(send, sync).then((outcome) => outcome === "unknown-kind" ? void 0 : outcome);
  sync.detail(titleOf(object));
  const written = await poll(attempt, sync, kindSeconds);
  if (written !== void 0) return written;
  throw new UserError(`Cannot apply ${titleOf(object)}: unknown kind`, { code: "kubernetes_failed" });
}
async function readOwned(name, sync) {
  const found = await read(name, sync);
  const owner = found?.metadata.annotations?.[ownerAnnotation];
  if (owner === void 0 || owner === inventoryName.name) return found;
  throw new UserError(`Cannot apply ${name.kind} ${name.name}: it belongs to another inventory`, {
    code: "operation_refused",
    hint: `Remove its annotation ${ownerAnnotation}, or remove the object from the machine config.`
  });
}
async function writeInventory(before, after, sync) {
  if (before.length === after.length && after.every((key) => before.includes(key))) return;
  const { name, namespace } = inventoryName;
  const data = Object.fromEntries(after.map((key) => [key, ""]));
  const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data };
  await underLock(() => sync.control.putObject(object, sync), sync);
}
async function waitForRollout(object, sync) {
  const { name, namespace = "default" } = object.metadata;
  const hint = `Find the cause with \`kubectl -n ${namespace} describe ${object.kind} ${name}\`. Fix it, then run \`continue\`.`;
  const whyWaiting = async () => {
    const status = rolloutStatus(await read(objectName(object), sync));
    if (status.kind === "done") return void 0;
    const reason = `${titleOf(object)}: ${status.reason}`;
    if (status.kind === "waiting") return reason;
    throw new UserError(`Cannot roll out ${reason}`, { code: "kubernetes_failed", hint });
  };
  const problem = await waitWhile(whyWaiting, sync, rolloutSeconds, sync.detail);
  if (problem === void 0) return;
  throw new UserError(`Cannot roll out ${problem} after ${rolloutSeconds} seconds`, { code: "node_timeout", hint });
}
var read = (name, sync) => retryKubernetes(() => sync.control.readObject(name, sync), sync);
var underLock = (send, sync) => retryKubernetes(() => sync.holdLock().then(send), sync);
function stageOf({ kind }) {
  if (["Namespace", "CustomResourceDefinition", "ClusterRole"].includes(kind) || kind.endsWith("Class")) return 0;
  return ["ConfigMap", "Secret", "ServiceAccount"].includes(kind) ? 1 : 2;
}
function isWorkload({ apiVersion, kind }) {
  return apiVersion.startsWith("apps/") && (kind === "Deployment" || kind === "DaemonSet");
}
var titleOf = ({ kind, metadata }) => `${kind} ${metadata.name}`;

// src/lifecycle/upgrade-kubernetes/update-component.ts
var runningSeconds = 300;
async function updateComponent(plan, target, update) {
  const { node } = plan.intent;
  const { progress, ports, signal } = update.execution;
  const config = await readConfig(node, update);
  const isConfigured = await configuredImage(node, target.component, config, update) === target.image;
  if (isConfigured && await whyNotRunning(plan, target, update.execution) === void 0) return;
  const step = steps[target.component];
  if (!isConfigured) {
    await checkGates(node, update);
    await snapshotOnce(update.observation, update.execution);
  }
  await beginStep(node, step, update);
  await progress.step(node.name, step, async (detail) => {
    const title = `${target.component} ${versionOf(target.image) ?? ""}`;
    detail(title);
    if (!isConfigured) {
      const text = Buffer.from(await readConfig(node, update)).toString();
      const patched = Buffer.from(patchImage(text, target.component, target.image, node.name));
      update.execution.journal.check();
      await ports.nodeControl.apply(node, { config: patched, mode: "no-reboot" }, { signal });
      update.configs.set(node.name, patched);
    }
    const report = (problem2) => detail(`${title}: ${problem2}`);
    const problem = await waitWhile(
      () => whyNotRunning(plan, target, update.execution),
      update.execution,
      runningSeconds,
      report
    );
    if (problem !== void 0) throw notRunning(node, target, problem);
    detail(title);
  });
}
var steps = {
  "kube-apiserver": "static-pods",
  "kube-controller-manager": "static-pods",
  "kube-scheduler": "static-pods",
  "kube-proxy": "proxy",
  kubelet: "kubelet"
};
async function beginStep({ name }, step, { execution, started }) {
  await execution.journal.write(name, { state: "running", step }, { signal: execution.signal });
  started.add(name);
  execution.progress.node(name, "running");
}
async function readConfig(node, { execution, configs }) {
  const reading = await execution.ports.liveNodes.read(node, { signal: execution.signal });
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    throw new UserError(`Cannot upgrade Kubernetes on ${node.name}: ${message}`, { code: "unreachable", hint });
  }
  const { config, persistentConfig } = reading.live;
  const known = configs.get(node.name);
  if (known !== void 0 && Buffer.compare(config, known) === 0 && persistentConfig === void 0) return config;
  throw new UserError(`Cannot upgrade Kubernetes on ${node.name}: its config has changed since the plan`, {
    code: "plan_changed",
    hint: "Review the change with `diff`, then run `continue`."
  });
}
async function configuredImage(node, component, config, { execution }) {
  if (component !== "kube-proxy") {
    const { images } = await execution.ports.components.components(node, { signal: execution.signal });
    return images[component];
  }
  const file = `the config of ${node.name}`;
  return imagePlace(parseMachineConfig(Buffer.from(config).toString(), { file }), component).node?.text;
}
async function checkGates(node, { execution, started }) {
  const waitSeconds = started.size > 0 ? execution.cluster.operations.rebootSeconds : 0;
  await execution.progress.step(node.name, "check", (detail) => awaitGates(execution, node, { waitSeconds, detail }));
}
function notRunning({ name }, { component, image }, problem) {
  return new UserError(`${component} on ${name} does not run ${image} after ${runningSeconds} seconds: ${problem}`, {
    code: "node_timeout",
    hint: "Check its log with `talosctl logs -k` or `talosctl logs kubelet`. Run `continue` when it is healthy."
  });
}
async function whyNotRunning(plan, { component, image }, execution) {
  if (component === "kube-proxy") return void 0;
  if (component === "kubelet") return whyKubeletNotRunning(plan.intent.node, image, execution);
  const { ports, signal } = execution;
  const pods = await retryKubernetes(() => ports.kubernetesControl.podsOn(plan.kubernetesName, { signal }), execution);
  const own = pods.filter((pod) => componentOf(pod) === component);
  const current = own.find(({ images, deleting }) => images[component] === image && !deleting);
  if (current === void 0) return own.length === 0 ? "its pod is missing" : "its pod has the old image";
  return current.ready ? void 0 : "its pod is not Ready";
}
async function whyKubeletNotRunning(node, image, { ports, signal }) {
  const { images } = await ports.components.components(node, { signal });
  if (images.kubelet !== image) return "Talos hasn't applied the image yet";
  const reading = await ports.probes.nodes.observe(node, { signal });
  if (reading.kind !== "read") return "the node does not answer";
  const service = reading.facts.services.find(({ id }) => id === "kubelet");
  if (service?.state !== "Running" || !service.healthy) return "its service is starting";
  const kubernetes = await ports.probes.kubernetes.observe({ signal });
  if (kubernetes.kind === "problem") return "the Kubernetes API does not answer";
  const found = findKubernetesNode({ node, reading }, kubernetes);
  if (found?.kubeletVersion !== versionOf(image)) return `its node reports ${found?.kubeletVersion ?? "no version"}`;
  return found?.ready ? void 0 : "its node is not Ready";
}
async function pullImages(plan, update) {
  const { node } = plan.intent;
  const desired = plan.targets.filter(
    ({ component, current, image }) => component !== "kube-proxy" && current !== image
  );
  if (desired.length === 0) return;
  const { ports, cluster, progress } = update.execution;
  const seconds = cluster.operations.installSeconds;
  await beginStep(node, "pull", update);
  await progress.step(node.name, "pull", async (detail) => {
    for (const { component, image } of desired) {
      detail(component);
      const store = component === "kubelet" ? "system" : "cri";
      const onProgress = (percent) => detail(`${component} ${Math.floor(percent)} %`);
      await withTimeout(
        `Pulling ${component} on ${node.name}`,
        update.execution,
        seconds,
        (limited) => ports.nodeControl.pullImage(node, image, { signal: limited, store, onProgress }).catch(skipUnsupported)
      );
    }
    detail(desired.map(({ component }) => component).join(", "));
  });
}
function skipUnsupported(error) {
  if (error instanceof UserError && error.code === "operation_unsupported") return void 0;
  throw error;
}

// src/lifecycle/upgrade-kubernetes/upgrade-kubernetes.ts
var settleSeconds = 120;
var manifestSeconds = 60;
async function upgradeKubernetes(plan, observation, execution, repositoryNote) {
  const nodes = plan.nodes.map(({ intent }) => intent.node);
  const configs = new Map(plan.nodes.map(({ intent, config }) => [intent.node.name, config]));
  const started = new Set(nodes.map(({ name }) => name).filter((name) => execution.journal.previous(name)?.step));
  const upgrade = { plan, observation, execution, configs, started, finished: /* @__PURE__ */ new Set() };
  const result = await runSteps(upgrade, repositoryNote).catch((error) => {
    if (upgrade.current) upgrade.finished.add(upgrade.current);
    return fail(error, execution, upgrade.current);
  });
  for (const node of nodes) {
    if (!upgrade.finished.has(node) && !started.has(node.name)) setState(node, "not-started", execution);
  }
  return result;
}
async function runSteps(upgrade, repositoryNote) {
  const { plan, execution } = upgrade;
  for (const step of ["pull", ...components]) {
    for (const node of plan.nodes) {
      const stopped2 = checkStop(execution);
      if (stopped2 !== void 0) return stopped2;
      upgrade.current = node.intent.node;
      const changes = node.targets.some(
        (one) => one.current !== one.image && (step === "pull" || step === one.component)
      );
      const reason2 = changes ? await execution.reasonToPause?.({ disrupts: true }) : void 0;
      if (reason2 !== void 0) return { state: "paused", reason: reason2 };
      await (step === "pull" ? pullImages(node, upgrade) : updateOn(node, step, upgrade));
    }
  }
  const stopped = checkStop(execution);
  if (stopped !== void 0) return stopped;
  const reason = await execution.reasonToPause?.({ disrupts: true });
  if (reason !== void 0) return { state: "paused", reason };
  const [first] = plan.nodes;
  if (first) await applyManifests(first, upgrade);
  await verify(upgrade, repositoryNote);
  if (first) finish(first, upgrade);
  return { state: "succeeded" };
}
async function updateOn(node, component, upgrade) {
  const target = node.targets.find((one) => one.component === component);
  if (target !== void 0) await updateComponent(node, target, upgrade);
  if (component === components.at(-1) && node !== upgrade.plan.nodes[0]) finish(node, upgrade);
}
async function applyManifests(source, upgrade) {
  const { progress, journal, ports, pace, signal } = upgrade.execution;
  const { node } = source.intent;
  upgrade.current = node;
  await journal.write(node.name, { state: "running", step: "manifests" }, { signal });
  await progress.step(void 0, "manifests", async (detail) => {
    detail(`from ${node.name}`);
    const objects = await readManifests(source, upgrade.execution);
    const applies = upgrade.observation.nodes.every(
      ({ reading }) => reading.kind !== "read" || atLeast(reading.facts.version, "1.13")
    );
    const holdLock = () => journal.hold({ signal });
    await syncManifests(objects, ports.kubernetesControl, { pace, signal, detail, holdLock, applies });
  });
}
async function readManifests({ intent: { node }, targets }, execution) {
  const proxy = targets.find(({ component }) => component === "kube-proxy");
  const read2 = async () => {
    const objects2 = await execution.ports.components.manifests(node, { signal: execution.signal });
    return proxy === void 0 || JSON.stringify(objects2).includes(JSON.stringify(proxy.image)) ? objects2 : void 0;
  };
  const objects = await poll(read2, execution, manifestSeconds);
  if (objects !== void 0) return objects;
  throw new UserError(`The bootstrap manifests of ${node.name} don't contain ${proxy?.image ?? ""}`, {
    code: "node_failed",
    hint: "Check them with `talosctl get manifests`."
  });
}
async function verify({ plan: { to }, execution }, repositoryNote) {
  const { progress, ports, signal } = execution;
  const findOtherVersion = async () => {
    const reading = await ports.probes.kubernetes.observe({ signal });
    const lowest = reading.kind === "read" ? lowestVersion(reading.facts) : void 0;
    return lowest === to ? void 0 : lowest ?? "an unknown version";
  };
  await progress.step(void 0, "verify", async (detail) => {
    const other = await waitWhile(findOtherVersion, execution, settleSeconds);
    if (other === void 0) return detail(`everything runs ${to}${repositoryNote ? `; ${repositoryNote}` : ""}`);
    throw new UserError(`A Kubernetes component still runs ${other}, not ${to}`, {
      code: "node_timeout",
      hint: "Check the pods in kube-system. Run `continue` when they are Ready."
    });
  });
}
function finish({ intent: { node }, unchanged }, { finished, started, execution }) {
  finished.add(node);
  setState(node, unchanged && !started.has(node.name) ? "unchanged" : "done", execution);
}

// src/operate/prepare-kubernetes.ts
var readConcurrency = 16;
async function prepareKubernetes(request, revision, ports, { signal }) {
  const { command, cluster } = request;
  const { access } = ports;
  const nodes = revision.nodes.filter(isNode);
  const [observation, checks] = await Promise.all([
    observeCluster(nodes, access, { signal, concurrency: ports.concurrency }),
    runChecks(cluster.checks, access.kubernetes, { signal })
  ]);
  const place = findRunnerNode(ports.runner, observation);
  const ordered = orderNodes(nodes, observation, place);
  const desired = await desire(revision);
  const version = command.version ?? desiredKubernetesVersion(desired.map(requireBuilt));
  const { consents } = intentOf(command, []);
  const { plan, intent, gates } = await planAndGate({ version }, ordered, observation, { access, consents, signal });
  const { suggestion, notes, repositoryNote } = await compareWithRepository(plan, request, desired, ports, signal);
  const works = plan.nodes;
  const hasWork = works.some(({ unchanged }) => !unchanged);
  const findings = [...gateUnidentified(revision.nodes), ...gates, ...hasWork ? checks : [], ...notes];
  const images = plan.nodes.map(({ intent: { node }, targets }) => [
    `kubernetes/${node.name}`,
    JSON.stringify(targets.map(({ component, current }) => [component, current]))
  ]);
  const bound = bindParts(bind(request, nodes, ports), [...images, ["version", version]]);
  for (const token of publicTokens(observation, [])) bound.redactor.allow(token);
  return {
    prepared: toPrepared(command, bound, { observation, works, findings }),
    intent,
    nodes,
    own: place.name,
    ...suggestion && { suggestedChange: suggestion },
    changeNodes: (execution) => upgradeKubernetes(plan, observation, execution, repositoryNote)
  };
}
var desire = ({ cluster, nodes, context }) => desireNodes(cluster, nodes, context, { concurrency: 4 });
function requireBuilt(one) {
  if (one.kind === "failed") throw one.error;
  return one.desired;
}
async function planKubernetesRound(target, { access, place }, execution) {
  const { nodes, intent, cluster, signal } = execution;
  const planNow = async () => {
    const observation = await observeCluster(nodes, access, { signal });
    const options = { access, consents: intent.consents, signal };
    return { observation, ...await planAndGate(target, orderNodes(nodes, observation, place), observation, options) };
  };
  const mayClear = ({ code }) => transientCodes.has(code) || code === "kubernetes_removed_feature";
  const attempt = () => planNow().then((round2) => errorsOf(round2.gates).some(mayClear) ? void 0 : round2);
  const round = await poll(attempt, execution, cluster.operations.rebootSeconds) ?? await planNow();
  refuse(errorsOf(round.gates));
  const skipped = nodes.find(({ name }) => !round.intent.nodes.some(({ node }) => node.name === name));
  if (skipped === void 0) return round;
  const hint = "Check the node with `status`, then run `continue`.";
  throw new UserError(`Cannot plan the Kubernetes upgrade for ${skipped.name}`, { code: "gate_refused", hint });
}
async function planAndGate(target, ordered, observation, {
  access,
  consents,
  signal
}) {
  const { plan, failed, known } = await planCluster(target, ordered, observation, access, signal);
  const nodes = plan.nodes.map((work) => work.intent);
  const intent = { kind: "upgrade-k8s", nodes, consents, kubernetesVersion: target.version };
  const components2 = known.map(({ node, facts }) => ({ node: node.name, facts }));
  const gates = [
    ...gateKubernetesApi(observation, "error"),
    ...failed,
    ...gateUpgrade(observation, plan),
    ...gateOperation(observation, intent),
    ...await checkRemoved(plan.from, plan.to, components2, access.kubernetes, { signal })
  ];
  return { plan, intent, gates };
}
async function planCluster({ version, desiredImage }, nodes, observation, access, signal) {
  const parsed = parseTalosVersion(version);
  const to = parsed === void 0 ? version : formatTalosVersion(parsed);
  const { kubernetes } = observation;
  if (kubernetes.kind === "problem" || parsed === void 0) {
    return { plan: { from: to, to, nodes: [] }, known: [], failed: [] };
  }
  const from = lowestVersion(kubernetes.facts) ?? kubernetes.facts.version;
  const inOrder = [...nodes.filter(isControlPlane), ...nodes.filter((node) => !isControlPlane(node))];
  const planOne = async (node) => {
    try {
      const read2 = await readNode(node, observation, access, signal);
      return read2.known ? { ...read2, plan: planNode(read2.known, { version: to, desiredImage }, kubernetes.facts.pods) } : read2;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return { finding: unplannable(node.name, error) };
    }
  };
  const results = await pMap(inOrder, planOne, { concurrency: readConcurrency });
  const plans = results.flatMap(({ plan }) => plan ?? []);
  return {
    plan: { from, to, nodes: withManifests(plans, from, to) },
    known: results.flatMap(({ known }) => known ?? []),
    failed: results.flatMap(({ finding }) => finding ?? [])
  };
}
var isControlPlane = ({ role }) => role === "controlplane";
async function readNode(node, observation, { nodes, liveNodes }, signal) {
  const observed = observation.nodes.find((one) => one.node.name === node.name);
  const kubernetesNode = observed && findKubernetesNode(observed, observation.kubernetes);
  if (observed?.reading.kind !== "read" || kubernetesNode === void 0) return {};
  if (observed.reading.facts.stagedConfig) return { finding: staged(node) };
  const [read2, facts] = await Promise.all([liveNodes.read(node, { signal }), nodes.components(node, { signal })]);
  if (read2.kind !== "read") throw new UserError(read2.problem.message, { code: "unreachable", hint: read2.problem.hint });
  if (read2.live.persistentConfig !== void 0) return { finding: staged(node) };
  return { known: { node, kubernetesNode, facts, config: read2.live.config } };
}
function staged({ name }) {
  const message = `${name} has a different config on disk, which the Kubernetes upgrade would overwrite`;
  const evidence = [`${name}: the config on disk isn't the active one`];
  const hint = "Reboot the node or run `apply` first.";
  return { code: "staged_config", severity: "error", message, evidence, hint, node: name };
}
function withManifests(plans, from, to) {
  const [first, ...others] = plans;
  if (first === void 0 || from === to || plans.some(({ unchanged }) => !unchanged)) return plans;
  return [{ ...first, unchanged: false, summary: `bootstrap manifests: ${from} \u2192 ${to}` }, ...others];
}
async function compareWithRepository(plan, { files, cluster }, desired, { access: _, runner: _runner, ...ports }, signal) {
  const render = async (...edited) => desire(await openRevision(...edited, ports, signal));
  const suggestion = await suggestChange(plan, { cluster, files, desired, render });
  if (suggestion === void 0) return { suggestion, notes: [], repositoryNote: "the repository is up to date" };
  const places = outdatedImages(plan, desired).map(({ path, before, file, line }) => {
    const where = file === void 0 ? "" : ` (${file}${line === void 0 ? "" : `:${line}`})`;
    return `${path} is ${before ?? "not set"}${where}`;
  });
  const note = {
    code: "repository_behind",
    severity: "warning",
    message: `The repository doesn't have ${plan.to} yet: apply is refused until it does`,
    evidence: [...new Set(places)],
    hint: "Commit the suggested change after the upgrade."
  };
  return { suggestion, notes: [note], repositoryNote: "the repository still has to be updated" };
}

export {
  desiredKubernetesVersion,
  gateUpgrade,
  checkRemoved,
  patchImage,
  lowestVersion,
  upgradeKubernetes,
  prepareKubernetes,
  planKubernetesRound
};
