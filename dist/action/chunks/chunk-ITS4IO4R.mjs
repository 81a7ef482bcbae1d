import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  findKubernetesNode,
  matchesLabels,
  runningComponents,
  unhealthyServices
} from "./chunk-UYZ55EK4.mjs";
import {
  changeText,
  describeKubernetesChanges
} from "./chunk-QFKU2AF2.mjs";
import {
  kubernetesRange
} from "./chunk-WHYOHV7F.mjs";
import {
  durationSeconds
} from "./chunk-PEQXALIC.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  checkVersionPath,
  minorDistance,
  parseTalosVersion
} from "./chunk-EDCMZW7G.mjs";

// src/health/gates/gate-versions.ts
function gateTalosVersion({ kubernetes }, observed, facts, { version }) {
  if (version === void 0 || version === facts.version) return [];
  const { name } = observed.node;
  const path = gateTalosPath(name, facts.version, version);
  const nodeName = findKubernetesNode(observed, kubernetes)?.name;
  if (kubernetes.kind === "problem" || nodeName === void 0) return path;
  const unsupported = runningComponents(kubernetes.facts).filter(
    (one) => one.node === nodeName && !supports(version, one.version)
  );
  const [first] = unsupported;
  return first ? [...path, { ...mismatch(name, version, first.version, unsupported), node: name }] : path;
}
function gateTalosPath(name, running, version) {
  if (running === version) return [];
  return checkVersionPath(running, version).map(
    ({ severity, message, hint }) => ({
      code: "version_path",
      severity: severity === "error" ? "error" : "warning",
      message: `${name}: ${message}`,
      evidence: [`${name}: ${running} \u2192 ${version}`],
      ...hint !== void 0 && { hint },
      node: name
    })
  );
}
function gateKubernetesVersion({ nodes, kubernetes }, target) {
  if (target === void 0) return [];
  const running = kubernetes.kind === "read" ? allVersions(kubernetes.facts) : [];
  const talos = nodes.flatMap(
    ({ node, reading }) => reading.kind === "read" ? [{ name: node.name, version: reading.facts.version }] : []
  );
  const tooOld = talos.filter(({ version }) => !supports(version, target));
  const names = tooOld.map(({ name }) => name).join(", ");
  return [...gatePath(running, target), ...tooOld[0] ? [mismatch(names, tooOld[0].version, target, tooOld)] : []];
}
function gatePath(running, target) {
  const to = parseTalosVersion(target);
  const evidence = running.map(({ name, version }) => `${name}: ${version} \u2192 ${target}`);
  const refuse2 = (message, hint) => [
    { code: "kubernetes_version", severity: "error", message, evidence, hint }
  ];
  if (to === void 0) return refuse2(`${target} isn't a Kubernetes version`, "Write it as v1.34.1.");
  const steps = running.flatMap(({ version }) => {
    const distance = minorsBetween(version, target);
    return distance === void 0 ? [] : [{ version, distance }];
  });
  const skipping = steps.find(({ distance }) => distance > 1);
  if (skipping !== void 0) {
    const message = `Upgrading Kubernetes from ${skipping.version} to ${target} skips a minor version`;
    return refuse2(message, "Upgrade to each minor version in turn.");
  }
  const back = steps.find(({ distance }) => distance < 0);
  if (back === void 0) return [];
  return refuse2(
    `Cannot downgrade Kubernetes from ${back.version} to ${target}`,
    "Choose this or the next minor version."
  );
}
function minorsBetween(from, to) {
  const [old, next] = [parseTalosVersion(from), parseTalosVersion(to)];
  return old && next && minorDistance(old, next);
}
function allVersions({ version, nodes }) {
  return [
    { name: "kube-apiserver", version },
    ...nodes.map(({ name, kubeletVersion }) => ({ name: `kubelet of ${name}`, version: kubeletVersion }))
  ];
}
function supports(talosVersion, kubernetesVersion) {
  const range = kubernetesRange(talosVersion);
  const version = parseTalosVersion(kubernetesVersion);
  if (range === void 0 || version === void 0 || version.major !== 1) return true;
  return version.minor >= range.oldest && version.minor <= range.newest;
}
function mismatch(name, talos, kubernetes, found) {
  const range = kubernetesRange(talos);
  const supported = range === void 0 ? "" : `, it supports 1.${range.oldest} to 1.${range.newest}`;
  return {
    code: "kubernetes_version",
    severity: "error",
    message: `${name}: Talos ${talos} does not run Kubernetes ${kubernetes}${supported}`,
    evidence: found.map((component) => `${component.name}: ${component.version}`),
    hint: "Upgrade Kubernetes and Talos in steps that both support."
  };
}

// src/health/gates/gate-kubernetes.ts
function gateKubernetesApi({ kubernetes }, severity) {
  if (kubernetes.kind === "read") return [];
  const { message: cause, hint } = kubernetes.problem;
  const message = "Kubernetes cannot be read";
  return [{ code: "kubernetes_unreadable", severity, message, evidence: [cause], ...hint && { hint } }];
}
function gateSkew({ nodes, kubernetes }) {
  if (kubernetes.kind === "problem") return [];
  const running = runningComponents(kubernetes.facts).filter(({ name }) => name !== "kube-proxy");
  const servers = running.filter(({ name }) => name === "kube-apiserver");
  return [...Map.groupBy(running, ({ node }) => node)].flatMap(([nodeName, components]) => {
    const skews = components.flatMap((component) => servers.flatMap((server) => describeSkew(component, server) ?? []));
    if (skews.length === 0) return [];
    const node = nodes.find((one) => findKubernetesNode(one, kubernetes)?.name === nodeName)?.node.name ?? nodeName;
    const message = `${node} has a version skew that Kubernetes doesn't support`;
    const hint = "Run `upgrade-k8s`. If it refuses, commit the right version and run `apply --allow-kubernetes-change`.";
    return [{ code: "kubernetes_skew", severity: "error", message, evidence: [...new Set(skews)], hint, node }];
  });
}
function describeSkew({ name, version }, server) {
  const behind = minorsBetween(version, server.version);
  if (behind === void 0) return void 0;
  if (behind < 0 && name !== server.name) return `${name} ${version} is newer than ${server.name} ${server.version}`;
  if (behind <= (name === "kubelet" ? 3 : 1)) return void 0;
  return `${name} ${version} is ${behind} minor versions behind ${server.name} ${server.version}`;
}
function gateKubernetesChange(observation, diffs, { allowKubernetesChange }) {
  const changes = findChanges(observation, diffs);
  return describeKubernetesChanges(changes).map(({ message, hint }) => {
    const byNode = Map.groupBy(
      changes.filter((change) => changeText(change) === message),
      ({ node }) => node
    );
    return {
      code: "kubernetes_change",
      severity: allowKubernetesChange ? "warning" : "error",
      message: `This config changes ${message}`,
      evidence: [...byNode].map(([node, found]) => `${node}: ${found.map(({ component }) => component).join(", ")}`),
      ...hint && { hint }
    };
  });
}
function findChanges({ nodes, kubernetes }, diffs) {
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  return nodes.flatMap((observed) => {
    const diff = diffs.get(observed.node.name);
    if (diff?.kind !== "changed") return [];
    const nodeName = findKubernetesNode(observed, kubernetes)?.name;
    return (diff.kubernetes ?? []).flatMap((change) => {
      const live = change.live ?? running.find(({ node, name }) => node === nodeName && name === change.component)?.version;
      return live === change.desired ? [] : [{ ...change, live, node: observed.node.name }];
    });
  });
}

// src/health/gates/run-checks.ts
var pauseMs = 5e3;
var defaultSeconds = 600;
var concurrency = 8;
var maxEvidence = 10;
async function runChecks(checks, probe, options) {
  return (await pMap(checks, (check) => awaitCheck(check, probe, options), { concurrency, signal: options.signal })).flat();
}
var timeoutSeconds = ({ timeout = "" }) => durationSeconds(timeout) ?? defaultSeconds;
async function awaitCheck(check, probe, { pace, signal }) {
  if (pace === void 0) return runCheck(check, probe, signal);
  const deadline = pace.now() + timeoutSeconds(check) * 1e3;
  for (; ; ) {
    const findings = await runCheck(check, probe, signal);
    const leftMs = deadline - pace.now();
    if (findings.length === 0 || leftMs <= 0) return findings;
    await pace.sleep(Math.min(pauseMs, leftMs), signal);
  }
}
async function runCheck(check, probe, signal) {
  const { parseExpression } = await import("./check-expression-HP3H2PKH.mjs");
  const expression = parseExpression(check.expr);
  if (expression.kind === "invalid") return [failed(check, [`expression ${expression.reason}`])];
  try {
    const objects = await find(check, probe, signal);
    if (objects.length === 0) return [matchesNothing(check)];
    const checked = objects.map((object) => ({ name: nameOf(object), result: expression.evaluate(object) }));
    const errors = checked.flatMap(
      ({ name, result }) => result.kind === "error" ? [`${name}: ${result.reason}`] : []
    );
    if (errors.length > 0) return [failed(check, errors)];
    const wrong = checked.flatMap(({ name, result }) => {
      if (result.kind !== "false") return [];
      const values = check.kind === "Secret" ? [] : result.values.map(({ path, value }) => `${path} is ${value}`);
      return [values.length === 0 ? name : `${name}: ${values.join(", ")}`];
    });
    return wrong.length === 0 ? [] : [isFalse(check, wrong, objects.length)];
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof UserError) return [failed(check, [error.message], error.hint)];
    throw error;
  }
}
async function find(check, probe, signal) {
  const { apiVersion, kind, name, namespace, labelSelector } = check;
  const query = { apiVersion, kind, ...name !== void 0 && { name }, ...namespace && { namespace } };
  const objects = await probe.resources(query, { signal });
  return labelSelector === void 0 ? objects : objects.filter((object) => isChosen(object, labelSelector));
}
function isChosen(object, { matchLabels = {}, matchExpressions = [] }) {
  const selector = {
    matchLabels,
    matchExpressions: matchExpressions.map(({ values = [], ...rest }) => ({ ...rest, values }))
  };
  return matchesLabels(selector, textsOf(field(field(object, "metadata"), "labels")));
}
function nameOf(object) {
  const { name = "an object without a name", namespace } = textsOf(field(object, "metadata"));
  return namespace === void 0 ? name : `${namespace}/${name}`;
}
function field(value, key) {
  if (typeof value !== "object" || value === null) return void 0;
  return Object.entries(value).find(([name]) => name === key)?.[1];
}
function textsOf(value) {
  if (typeof value !== "object" || value === null) return {};
  return Object.fromEntries(Object.entries(value).filter((entry) => typeof entry[1] === "string"));
}
function isFalse(check, wrong, total) {
  const message = `The check ${titleOf(check)} is false${total === 1 ? "" : ` for ${wrong.length} of ${total}`}`;
  return refuse("check_false", message, [check.expr, ...wrong]);
}
function failed(check, reasons, hint) {
  const message = `Cannot evaluate the check ${titleOf(check)}`;
  return refuse(
    "check_error",
    message,
    [check.expr, ...reasons],
    hint ?? "Use has(\u2026) for a field that may be missing."
  );
}
function matchesNothing(check) {
  const message = `The check ${titleOf(check)} matches no objects`;
  const hint = "Compare apiVersion, kind, name, namespace and labels with the cluster.";
  return refuse("check_matches_nothing", message, [`${check.apiVersion} ${check.kind}`], hint);
}
function refuse(code, message, evidence, hint) {
  const more = evidence.length - maxEvidence;
  const shown = more > 0 ? [...evidence.slice(0, maxEvidence), `and ${more} more`] : evidence;
  return { code, severity: "error", message, evidence: shown, ...hint !== void 0 && { hint } };
}
function titleOf({ description, kind, name, namespace }) {
  if (description !== void 0) return JSON.stringify(description);
  const place = [namespace, name].filter((part) => part !== void 0).join("/");
  return place === "" ? `of every ${kind}` : `of ${kind} ${place}`;
}
function skippedChecks(checks) {
  const message = "Cannot run the checks while etcd is down";
  return checks.length === 0 ? [] : [{ code: "check_error", severity: "error", message, evidence: [] }];
}

// src/health/gates/gate-node-health.ts
var essential = /* @__PURE__ */ new Set(["apid", "containerd", "cri", "etcd", "kubelet", "machined", "trustd", "udevd"]);
function gateNodeHealth(nodes, cluster) {
  return nodes.flatMap((observed) => findProblems(observed, cluster.kubernetes));
}
function findUnlistedNodes({ nodes, kubernetes }) {
  const listed = new Set(nodes.map((observed) => findKubernetesNode(observed, kubernetes)?.name));
  return kubernetes.kind === "read" ? kubernetes.facts.nodes.filter(({ name }) => !listed.has(name)) : [];
}
function gateUnlistedNodes(observation) {
  const notReady = findUnlistedNodes(observation).filter(({ ready }) => !ready);
  if (notReady.length === 0) return [];
  const message = `Kubernetes has nodes that are not Ready and not in the settings: ${notReady.map(({ name }) => name).join(", ")}`;
  const evidence = notReady.map(({ name }) => `${name}: not Ready`);
  return [{ code: "node_not_ready", severity: "warning", message, evidence }];
}
function findProblems(observed, kubernetes) {
  const known = findKubernetesNode(observed, kubernetes);
  const { node, reading } = observed;
  if (reading.kind === "problem") {
    const { message, hint } = reading.problem;
    const problem = { message: `${node.name} cannot be read`, evidence: [message], node: node.name };
    return [
      { code: "node_unreachable", severity: "error", ...problem, ...hint && { hint } },
      ...gateCordon(node.name, known)
    ];
  }
  if (reading.kind === "maintenance") return [gateMaintenance(observed, known)];
  return [
    ...gateReadiness(node.name, reading.facts, known, kubernetes.kind === "read"),
    ...gateServices(node.name, reading.facts),
    ...gateCordon(node.name, known)
  ];
}
function gateMaintenance({ node }, known) {
  const isNew = known === void 0 && node.role === "worker";
  const message = `${node.name} is in maintenance mode${isNew ? ", and Kubernetes does not know it yet" : ""}`;
  const evidence = [`${node.name}: reachable, but has no config`];
  return { code: "node_unreachable", severity: isNew ? "warning" : "error", message, evidence, node: node.name };
}
function gateReadiness(name, facts, known, kubernetesRead) {
  const unmet = facts.unmetConditions.map((condition) => `${name}: ${condition.name}: ${condition.reason}`);
  const reasons = [
    ...facts.stage === "running" ? [] : [`${name}: stage ${facts.stage}`],
    ...facts.stage === "running" && !facts.ready ? [`${name}: Talos is not ready`, ...unmet] : [],
    ...known?.ready === false ? [`${name}: Kubernetes node ${known.name} is not Ready`] : [],
    ...kubernetesRead && known === void 0 && facts.kubernetesName !== void 0 ? [`${name}: Kubernetes has no node ${facts.kubernetesName}`] : []
  ];
  if (reasons.length === 0) return [];
  const message = `${name} is not ready`;
  return [{ code: "node_not_ready", severity: "error", message, evidence: reasons, node: name }];
}
function gateServices(name, facts) {
  const unhealthy = unhealthyServices(facts);
  if (unhealthy.length === 0) return [];
  const severity = unhealthy.some(({ id }) => essential.has(id)) ? "error" : "warning";
  const message = `${name} has unhealthy services: ${unhealthy.map(({ id }) => id).join(", ")}`;
  const evidence = unhealthy.map(({ id, state }) => `${name}: ${id} is ${state}`);
  return [{ code: "services_unhealthy", severity, message, evidence, node: name }];
}
function gateCordon(name, known) {
  if (known?.unschedulable !== true) return [];
  const evidence = [`${known.name}: unschedulable`];
  if (known.cordon === void 0) {
    const message2 = `${name} was cordoned outside talos-chatops and stays cordoned`;
    return [{ code: "cordoned_by_other", severity: "warning", message: message2, evidence, node: name }];
  }
  const { operation, at } = known.cordon;
  const message = `${name} has been cordoned by operation ${operation} since ${at}`;
  const hint = "Run `continue` if that operation was interrupted.";
  return [{ code: "cordoned_by_other", severity: "warning", message, evidence, hint, node: name }];
}

// src/health/gates/gate-budgets.ts
function gateBudgets({ kubernetes }, observed) {
  if (kubernetes.kind === "problem") return [];
  const { facts } = kubernetes;
  const name = findKubernetesNode(observed, kubernetes)?.name;
  if (name === void 0) return [];
  const pods = facts.pods.filter((pod) => pod.node === name && isEvicted(pod));
  const budgetsOf = (pod) => facts.budgets.filter((budget) => covers(budget, pod));
  const twice = pods.filter((pod) => budgetsOf(pod).length > 1);
  const blocking = facts.budgets.flatMap((budget) => {
    const blocked = pods.filter((pod) => !twice.includes(pod) && covers(budget, pod) && needs(budget, pod));
    if (blocked.length === 0 || budget.disruptionsAllowed > 0) return [];
    return [noDisruption(observed.node.name, budget, blocked)];
  });
  return [...twice.map((pod) => severalBudgets(observed.node.name, pod, budgetsOf(pod))), ...blocking];
}
function isEvicted({ owner, mirror, deleting, phase }) {
  return owner !== "DaemonSet" && !mirror && !deleting && phase === "Running";
}
function covers(budget, pod) {
  return budget.namespace === pod.namespace && matchesLabels(budget.selector, pod.labels);
}
function needs({ currentHealthy, desiredHealthy }, { ready }) {
  return ready || desiredHealthy === 0 || currentHealthy < desiredHealthy;
}
function noDisruption(node, budget, pods) {
  const { namespace, name, currentHealthy, desiredHealthy, disruptionsAllowed } = budget;
  const names = pods.map((pod) => `${pod.namespace}/${pod.name}`);
  const message = `PodDisruptionBudget ${namespace}/${name} blocks the drain of ${node}: ${currentHealthy} healthy, ${desiredHealthy} needed`;
  const evidence = [
    `${namespace}/${name}: ${disruptionsAllowed} disruptions allowed, ${currentHealthy} healthy, ${desiredHealthy} needed`,
    ...names.map((pod) => `${pod} on ${node}`)
  ];
  const hint = currentHealthy > 0 && currentHealthy <= desiredHealthy ? "Add a replica, or allow one disruption in the budget. Some operators move the pod themselves." : "Wait until its pods are healthy.";
  return { code: "budget_blocks_drain", severity: "warning", message, evidence, hint, node };
}
function severalBudgets(node, pod, budgets) {
  const names = budgets.map(({ name }) => name).join(", ");
  const message = `The pod ${pod.namespace}/${pod.name} on ${node} has ${budgets.length} disruption budgets: it cannot be evicted`;
  const evidence = [`${pod.namespace}/${pod.name}: ${names}`];
  const hint = "Keep one budget for the pod. Kubernetes refuses to evict a pod that has several.";
  return { code: "budget_blocks_drain", severity: "error", message, evidence, hint, node };
}

export {
  gateBudgets,
  gateTalosVersion,
  gateTalosPath,
  gateKubernetesVersion,
  minorsBetween,
  supports,
  gateKubernetesApi,
  gateSkew,
  gateKubernetesChange,
  gateNodeHealth,
  findUnlistedNodes,
  gateUnlistedNodes,
  runChecks,
  timeoutSeconds,
  skippedChecks
};
