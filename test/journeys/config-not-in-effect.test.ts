/** Configs that another tool has applied. The operations on such configs are in the suite of `test:talos`. */
import { expect, it, onTestFinished } from "vitest";
import { minimalConfig } from "../../simulators/talos/state/minimal-config.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { describeMismatches } from "../../src/health/effects/describe-mismatches.ts";
import { effectNames } from "../../src/talos/changes/effect-table.ts";
import { startCliScene } from "../support/cli-scene.ts";
import { openOperator } from "../support/open-operator.ts";
import { placeOf, signals } from "../support/operator-fixtures.ts";
import { startFreeCluster } from "../support/start-cluster.ts";

const config = minimalConfig("controlplane");
const inMachine = (line: string) => config.replace("cluster:", `    ${line}\ncluster:`);
const inCluster = (line: string) => `${config}    ${line}\n`;
const withDocument = (kind: string, lines: string) => `${config}---\napiVersion: v1alpha1\nkind: ${kind}\n${lines}\n`;
const pod = (spec: string) => inMachine(`pods: [{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: ${spec} }]`);
const file = (name: string) => withDocument("EtcFileConfig", `name: ${name}\ncontents: a`);
const volume = (model: string) =>
  withDocument(
    "UserVolumeConfig",
    `name: a\nprovisioning: { diskSelector: { match: 'disk.model != "${model}"' }, minSize: 1GiB }`,
  );
const link = (which: string) =>
  inMachine(
    `network: { interfaces: [{ ${which}, mtu: 9000, addresses: [10.9.0.1/24], routes: [{ network: 0.0.0.0/0, gateway: 10.9.0.2 }] }] }`,
  );

it.each([
  {
    good: inMachine("kubelet: { extraConfig: { maxPods: 200 } }"),
    bad: inMachine("kubelet: { extraConfig: { maxPod: 200 } }"),
    names: /unknown field "maxPod"/,
  },
  {
    good: inMachine("kubelet: { nodeIP: { validSubnets: [0.0.0.0/0] } }"),
    bad: inMachine("kubelet: { nodeIP: { validSubnets: [203.0.113.0/24] } }"),
    names: /^nodeIP 203\.0\.113\.0\/24/m,
  },
  {
    good: inCluster("apiServer: { extraArgs: { v: '1' } }"),
    bad: inCluster("apiServer: { extraArgs: { tls-cert-file: /a } }"),
    names: /^kube-apiserver$/m,
  },
  { good: pod("{ containers: [{ name: a, image: a }] }"), bad: pod("{}"), names: /^default-a$/m },
  {
    good: pod("{ containers: [{ name: a, image: a }] }"),
    bad: pod("{ containers: [{ name: a, image: 'registry.k8s.io/no-such:missing' }] }"),
    names: /^default-a\b/m,
  },
  { good: link("interface: eth0"), bad: link("interface: no-such0"), names: /^no-such0$/m },
  { good: link("interface: eth0"), bad: link("interface: no-such0"), names: /^default .* 10\.9\.0\.2 /m },
  {
    good: link("deviceSelector: { driver: igb }"),
    bad: link("deviceSelector: { driver: no-such }"),
    names: /^10\.9\.0\.1\/24$/m,
  },
  { good: volume("a"), bad: volume("no-such").replace("name: a", "name: b"), names: /^u-b:/m },
  {
    good: inMachine("sysctls: { vm.swappiness: '1' }"),
    bad: inMachine("sysctls: { vm.no_such: '1' }"),
    names: /^proc\.sys\.vm\.no_such$/m,
  },
  {
    good: inMachine("kernel: { modules: [{ name: nbd }] }"),
    bad: inMachine("kernel: { modules: [{ name: no-such }] }"),
    names: /runtime\.KernelModuleSpecController/,
  },
  {
    good: withDocument("ExtensionServiceConfig", "name: nut-client\nenvironment: [A=b]"),
    bad: withDocument("ExtensionServiceConfig", "name: nut-clint\nenvironment: [A=b]"),
    names: /^ext-nut-clint$/m,
  },
  {
    good: inCluster("extraManifests: [https://example.test/a.yaml]"),
    bad: inCluster("extraManifests: [https://example.test/no-such.yaml]"),
    names: /^https:\/\/example\.test\/no-such\.yaml$/m,
  },
  {
    good: inMachine("nodeLabels: { zone: a }"),
    bad: inMachine("nodeLabels: { kubernetes.io/os: plan9 }"),
    names: /^kubernetes\.io\/os$/m,
  },
  { version: "v1.14.9", good: file("a.conf"), bad: file("no-such/a.conf"), names: /^no-such\/a\.conf$/m },
  { version: "v1.15.0", good: file("a.conf"), bad: file("no-such/a.conf"), names: /^no-such\/a\.conf$/m },
  { version: "v1.15.0", good: file("a.conf"), bad: file("no-such/a.conf"), names: /files\.EtcFileController fails/ },
  {
    version: "v1.15.0",
    good: inCluster("etcd: { advertisedSubnets: [127.0.0.0/8] }"),
    bad: inCluster("etcd: { advertisedSubnets: [203.0.113.0/24], listenSubnets: [127.0.0.0/8] }"),
    names: /^advertisedSubnets 203\.0\.113\.0\/24$/m,
  },
  {
    version: "v1.15.0",
    good: inCluster("etcd: { extraArgs: { log-level: debug } }"),
    bad: inCluster("etcd: { extraArgs: { feature-gates: A=true } }"),
    names: /ServiceController fails.*"feature-gates" is not allowed\netcd still has its old config/,
  },
])("describeMismatches() names $names only for the bad config", async ({ version, good, bad, names }) => {
  const extensions = [{ name: "nut-client", version: "1" }];
  const cluster = await startFreeCluster({
    nodes: [{ name: "m1", role: "controlplane", config, extensions, ...(version && { version }) }],
  });
  const operator = await openOperator(await placeOf(cluster), "laptop");
  onTestFinished(operator.close);

  const { access } = operator.ports;
  const node = cluster.node("m1");
  const describe = async () => {
    const observed = { node, reading: await access.nodes.observe(node, signals) };
    const reports = await describeMismatches([observed], effectNames, {
      ...access,
      ...signals,
      redactor: createRedactor(),
    });
    const details = reports.flatMap(({ mismatches }) => mismatches.map(({ detail }) => detail));
    return [...reports.flatMap(({ finding }) => finding.evidence), ...details].join("\n");
  };

  node.setConfig(good);
  await expect.poll(describe).toBe("");

  node.setConfig(bad);
  await expect.poll(describe).toMatch(names);
});

it("status and health name a node whose kubelet config Talos refuses", async () => {
  const { cluster, run } = await startCliScene();
  const node = cluster.node("k8s-2");
  const live = Buffer.from(node.config ?? []).toString();
  node.setConfig(live.replace(/^( +)extraConfig:\n( +)/m, "$&maxPod: 200\n$2"));

  await expect.poll(async () => (await run("health")).stdout).toContain('unknown field "maxPod"');
  const { stdout, code } = await run("status");

  expect(stdout).toMatch(/k8s-2.*config refused/);
  expect(code).toBe(2);
});
