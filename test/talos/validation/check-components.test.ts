/** The verdicts on keys and types were compared with the Kubernetes libraries of Talos 1.9 to 1.14. */
import { expect, test } from "vitest";
import { findNewFileErrors } from "../../../src/diff/files/find-file-errors.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { isRefusedByTalos } from "../../../src/talos/validation/finding.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";

async function notesOf(text: string, talosVersion = "v1.13.8") {
  const notes = await validateConfig(parseMachineConfig(text, { file: "a.yaml" }), { talosVersion });
  return notes.filter(({ code }) => ["controller_refuses", "worker_restricted"].includes(code));
}

const ratingOf = async (text: string, talosVersion?: string) =>
  (await notesOf(text, talosVersion)).map(({ severity }) => severity).join() || "fine";

const kubelet = (config: string) => `machine: {kubelet: {extraConfig: {${config}}}}`;
const flag = (component: string, name: string) => `cluster: {${component}: {extraArgs: {${name}: x}}}`;
const document = (kind: string, content: string) => `{apiVersion: v1alpha1, kind: ${kind}, ${content}}`;
const worker = (machine: string) => `machine: {type: worker, ${machine}}`;

test("validateConfig() names the line of a misspelled kubelet key, and the right key", async () => {
  const notes = await notesOf("machine:\n  kubelet:\n    extraConfig:\n      maxPod: 200\n");

  expect(notes).toMatchObject([{ severity: "error", location: { line: 4 }, hint: "Did you mean maxPods?" }]);
  expect(notes.some(isRefusedByTalos)).toBe(false);
});

test.each([
  ["maxPods: 200", "fine"],
  ["maxPods: 2e2", "fine"],
  ["maxPods: 1_000", "fine"],
  ["maxPods: null", "fine"],
  ["maxPods: 1.5", "error"],
  ['maxPods: "200"', "error"],
  ["MaxPods: 200", "error"],
  ["teleport: null", "error"],
  ["featureGates: {Anything: true}", "fine"],
  ["featureGates: {Anything: yes}", "error"],
  ["systemReserved: {cpu: 1}", "error"],
  ["systemReserved: {cpu: '1', memory: 1Gi, pid: !!str 100}", "fine"],
  ["shutdownGracePeriod: 1m30s", "fine"],
  ["shutdownGracePeriod: 0", "error"],
  ["imageMaximumGCAge: 7d", "error"],
  ["logging: {flushFrequency: 5000000000}", "fine"],
  ["reservedMemory: [{numaNode: 0, limits: {memory: 1Gi, other: 5}}]", "fine"],
  ["reservedMemory: [{limits: {memory: 1GB}}]", "error"],
  ["registerWithTaints: [{key: a, efect: NoSchedule}]", "error"],
  ["clusterDNS: 10.96.0.10", "error"],
  ["maxPods: op://vault/item/pods", "fine"],
  ["featureGates: ref+unknown://GATES+", "fine"],
  ["ref+unknown://KEY+: 1", "fine"],
])("validateConfig() rates the kubelet config {%s} as %s", async (config, rating) => {
  expect(await ratingOf(kubelet(config))).toBe(rating);
});

test.each([
  [kubelet("serverCertificateKeyAlgorithm: x"), "v1.15.0", "fine"],
  [kubelet("memoryReservationPolicy: None"), "v1.13.0", "warning"],
  [kubelet("memoryReservationPolicy: None"), "v1.13.1", "fine"],
  [kubelet("teleport: true"), "v1.14.99", "warning"],
  [kubelet("maxPod: 1"), "v1.14.1", "error"],
  [kubelet("maxPod: 1"), "v1.14.99", "warning"],
  [kubelet("maxPod: 1"), "v1.99.0", "warning"],
  ["machine: {kubelet: {extraArgs: {cert-dir: x, node-ip: x}}}", "v1.13.8", "error"],
  [flag("apiServer", "tls-cert-file"), "v1.13.8", "error"],
  [flag("apiServer", "tls-cert-file"), "v1.99.0", "warning"],
  [flag("apiServer", "tls-min-version"), "v1.13.8", "fine"],
  [flag("apiServer", "tls-min-version"), "v1.14.0", "error"],
  [flag("controllerManager", "root-ca-file"), "v1.13.8", "error"],
  [flag("controllerManager", "kubeconfig"), "v1.13.8", "fine"],
  [flag("scheduler", "config"), "v1.13.8", "error"],
  [flag("proxy", "kubeconfig"), "v1.14.0", "error"],
  [flag("etcd", "listen-client-urls"), "v1.13.8", "error"],
  [flag("etcd", "listen-metrics-urls"), "v1.13.8", "fine"],
  [flag("etcd", "feature-gates"), "v1.13.8", "fine"],
  [flag("etcd", "feature-gates"), "v1.14.0", "error"],
  [flag("etcd", "experimental-initial-corrupt-check"), "v1.13.8", "error"],
  [`${worker("")}\n${flag("apiServer", "tls-cert-file")}`, "v1.13.8", "fine"],
  [`machine: {controlPlane: {scheduler: {disabled: true}}}\n${flag("scheduler", "config")}`, "v1.13.8", "fine"],
  ["cluster: {apiServer: {auditPolicy: {kind: Policy, rules: [{level: None, verbs: [get]}]}}}", "v1.13.8", "fine"],
  ["cluster: {apiServer: {auditPolicy: {rules: [{resources: [{resource: [pods]}]}]}}}", "v1.13.8", "error"],
  ["cluster: {scheduler: {config: {teleport: true}}}", "v1.13.8", "fine"],
  ["cluster: {scheduler: {config: {parallelism: many}}}", "v1.13.8", "error"],
  [document("KubeletConfig", "config: {maxPod: 1}, extraArgs: {config: x}"), "v1.14.0", "error,error"],
  [document("KubeAPIServerConfig", "extraArgs: {etcd-servers: x}"), "v1.14.0", "error"],
  [document("KubeAuditPolicyConfig", "configuration: {rule: []}"), "v1.14.0", "error"],
  [document("KubeControllerManagerConfig", "extraArgs: {root-ca-file: x}"), "v1.14.0", "error"],
  [document("KubeSchedulerConfig", "extraArgs: {kubeconfig: x}"), "v1.14.0", "error"],
  [document("KubeProxyConfig", "extraArgs: {config: x, kubeconfig: x}"), "v1.14.0", "error"],
  [document("KubeProxyConfig", "enabled: false, extraArgs: {config: x}"), "v1.14.0", "fine"],
])("validateConfig() rates %s on %s as %s", async (text, version, rating) => {
  expect(await ratingOf(text, version)).toBe(rating);
});

const taint = "nodeTaints: {gpu: NoSchedule}";

test.each([
  [worker("nodeLabels: {node-role.kubernetes.io/worker: ''}"), "v1.13.8", "warning"],
  [worker("nodeLabels: {node-restriction.kubernetes.io/a: b, k8s.io/a: b}"), "v1.13.8", "warning,warning"],
  [worker("nodeLabels: {topology.kubernetes.io/zone: a, x.node.kubernetes.io/a: b, x-k8s.io/a: b}"), "v1.13.8", "fine"],
  ["machine: {type: controlplane, nodeLabels: {node-role.kubernetes.io/worker: ''}}", "v1.13.8", "fine"],
  [`${worker("")}\n---\n${document("KubeNodeConfig", "labels: {kubernetes.io/role: a}")}`, "v1.14.0", "warning"],
  [worker(taint), "v1.13.8", "warning"],
  [worker(taint), "v1.14.0", "fine"],
  [worker(`${taint}, kubelet: {extraArgs: {register-with-taints: 'a:NoSchedule'}}`), "v1.14.0", "warning"],
  [worker(`${taint}, kubelet: {extraArgs: {register-with-taints: 'a=b:NoExecute,gpu:NoSchedule'}}`), "v1.13.8", "fine"],
  [worker(`${taint}, kubelet: {extraConfig: {registerWithTaints: [{key: gpu}]}}`), "v1.13.8", "fine"],
  [worker(`${taint}, kubelet: {skipNodeRegistration: true}`), "v1.13.8", "fine"],
])("validateConfig() rates the labels and taints of %s on %s as %s", async (text, version, rating) => {
  expect(await ratingOf(text, version)).toBe(rating);
});

test.each([
  { name: "a new mistake", head: kubelet("maxPod: 1"), base: "", severities: ["error"] },
  { name: "an old mistake", head: kubelet("maxPod: 2"), base: kubelet("maxPod: 1"), severities: [] },
  { name: "a key that may be new", head: kubelet("teleport: 1"), base: "", severities: ["warning"] },
  { name: "a blank for a script", head: kubelet("maxPods: MAX_PODS"), base: "", severities: [] },
  { name: "a deletion", head: kubelet("maxPods: {$patch: delete}"), base: "", severities: [] },
])("findNewFileErrors() rates $name in a patch as $severities", async ({ head, base, severities }) => {
  expect((await findNewFileErrors("a.yaml", head, base)).map(({ severity }) => severity)).toEqual(severities);
});
