/** Operations other than one `apply`. Those that change the version come last, because they are the hardest to undo. */
import assert from "node:assert/strict";
import { staticPods, versionOf } from "../../src/talos/images/kubernetes-images.ts";
import { kubeletConfig, labels, lockOutRunner, nodeHas } from "./config-scenarios.ts";
import { type Change, failWith } from "./judge-config.ts";
import { type SuiteNode, valueAt } from "./open-throwaway.ts";
import { assertOriginalConfigs, assertSucceeded, type Scenario, type ScenarioContext } from "./scenario.ts";
import { waitUntil } from "./wait-until.ts";

export const operationScenarios: readonly Scenario[] = [
  { name: "status-of-refused-config", run: nameRefusedConfig },
  { name: "interrupted-apply", run: resumeApply },
  { name: "reboot-worker", role: "worker", needs: ["machine"], run: reboot },
  { name: "reboot-control-plane", role: "controlplane", needs: ["machine"], run: reboot },
  { name: "network-with-reboot", role: "controlplane", needs: ["machine"], run: tryNetworkBeforeReboot },
  { name: "upgrade-k8s", run: upgradeKubernetesAndReturn },
  { name: "upgrade-and-rollback", role: "worker", needs: ["machine", "second-version"], run: upgradeAndRollBack },
  { name: "staged-upgrade", role: "worker", needs: ["machine", "second-version", "separate-install"], run: stage },
  { name: "interrupted-upgrade", role: "worker", needs: ["machine", "second-version"], run: resumeUpgrade },
];

/** Applies a config with a typo behind the CLI's back. */
async function nameRefusedConfig({ cluster, repository, node }: ScenarioContext): Promise<void> {
  await repository.patch([node], kubeletConfig({ maxPod: 200 }));
  const config = await repository.readPatched(node);
  await repository.patch([]);
  await cluster.apply(node, config);
  await waitUntil("a controller refuses the config", async () => {
    return (await cluster.failingControllers(node)).length > 0;
  });

  const { nodes = [] } = await repository.run("status");
  const named = nodes.filter(({ state }) => state === "config-refused").map(({ name }) => name);
  assert(named.join() === node.name, `status names [${named}] instead of ${node.name}`);

  assertSucceeded(await repository.run(`apply ${node.name} --yes`));
  await assertOriginalConfigs(cluster);
}

/** Kills the CLI while the first node tries the config. */
async function resumeApply(scene: ScenarioContext): Promise<void> {
  const { cluster, repository, nodes } = scene;
  const label = "example.com/resumed";
  await repository.patch(nodes, labels({ [label]: "yes" }));
  await killAndContinue(scene, "apply all --yes", /: verify/);

  for (const node of nodes) {
    assert(await nodeHas("metadata.labels", label)(node, cluster), `${node.name} lacks the label`);
    assert((await cluster.read(node)).persistentConfig === undefined, `${node.name} hasn't saved its config`);
  }
}

async function reboot(scene: ScenarioContext): Promise<void> {
  const { repository, node } = scene;
  const before = await readBoot(scene);
  assertSucceeded(await repository.run(`reboot ${node.name} --yes --accept-downtime`));

  assert((await readBoot(scene)) !== before, `${node.name} hasn't rebooted`);
  await assertInService(scene, node.original.version);
}

/** The flag of etcd needs a reboot. If the firewall were staged with it, Talos wouldn't undo the firewall. */
async function tryNetworkBeforeReboot(scene: ScenarioContext): Promise<void> {
  const etcd = { cluster: { etcd: { extraArgs: { "snapshot-count": "9000" } } } };
  const change: Change = { patch: (_, cluster) => [etcd, ...lockOutRunner(cluster)] };
  const readBoots = () => Promise.all(scene.nodes.map((node) => readBoot({ ...scene, node })));
  const before = await readBoots();

  const { result, reached } = await failWith(change, "sync --yes --accept-downtime", scene);

  assert(reached.length === 1, `the config has reached ${reached.length} nodes instead of one`);
  assert(result.reason?.code === "canary_failed", `the command ended with ${result.reason?.code}`);
  assert.deepEqual(await readBoots(), before, "a node has rebooted");
}

async function upgradeKubernetesAndReturn(scene: ScenarioContext): Promise<void> {
  const { repository, node, kubernetesTo } = scene;
  const original = await readKubeletVersion(scene, node);

  for (const version of [kubernetesTo ?? neighbourOf(original), original]) {
    assertSucceeded(await repository.run(`upgrade-k8s ${version} --yes --accept-downtime --allow downgrade`));
    for (const one of scene.nodes) await assertKubernetes(scene, one, version);
  }
}

/** Prefers the patch version before, because the next one may not exist yet. */
const neighbourOf = (version: string) => version.replace(/\d+$/, (patch) => String(Math.abs(Number(patch) - 1)));

async function readKubeletVersion({ cluster }: ScenarioContext, { name }: SuiteNode): Promise<string> {
  const object = await cluster.object({ apiVersion: "v1", kind: "Node", name });
  return String(valueAt(object, "status.nodeInfo.kubeletVersion"));
}

async function assertKubernetes(scene: ScenarioContext, node: SuiteNode, expected: string): Promise<void> {
  const kubelet = await readKubeletVersion(scene, node);
  assert(kubelet === expected, `the kubelet of ${node.name} runs ${kubelet} instead of ${expected}`);
  if (node.role === "worker") return;

  for (const component of staticPods) {
    const name = `${component}-${node.name}`;
    const pod = await scene.cluster.object({ apiVersion: "v1", kind: "Pod", namespace: "kube-system", name });
    const image = String(valueAt(pod, "spec.containers.0.image"));
    assert(versionOf(image) === expected, `${name} runs ${image} instead of ${expected}`);
  }
}

async function upgradeAndRollBack(scene: ScenarioContext): Promise<void> {
  const { repository, node, upgradeTo } = scene;
  assertSucceeded(await repository.run(upgradeOf(node, upgradeTo)));
  await assertInService(scene, upgradeTo);

  assertSucceeded(await repository.run(`rollback ${node.name} --yes --allow downgrade`));
  await assertInService(scene, node.original.version);
}

async function stage(scene: ScenarioContext): Promise<void> {
  const { repository, node, upgradeTo } = scene;
  const before = await readBoot(scene);
  assertSucceeded(await repository.run(`${upgradeOf(node, upgradeTo)} --stage`));
  assert((await readBoot(scene)) === before, `${node.name} has rebooted`);

  const { nodes: [shown] = [] } = await repository.run(`status ${node.name}`);
  assert(shown?.state === "installed-not-rebooted", `status shows ${node.name} as ${shown?.state}`);

  assertSucceeded(await repository.run(upgradeOf(node, upgradeTo)));
  await assertInService(scene, upgradeTo);
}

/** Kills the CLI after the install. A second install would delete the old Talos, so the rollback would fail. */
async function resumeUpgrade(scene: ScenarioContext): Promise<void> {
  const { repository, node, upgradeTo } = scene;
  await killAndContinue(scene, upgradeOf(node, upgradeTo), /: (install done|wait)/);
  await assertInService(scene, upgradeTo);

  assertSucceeded(await repository.run(`rollback ${node.name} --yes --allow downgrade`));
  await assertInService(scene, node.original.version);
}

/** The command that gives a node another version, which may be an older one. */
export const upgradeOf = ({ name }: SuiteNode, version: string | undefined) =>
  `upgrade ${name} --version ${version} --yes --allow downgrade`;

async function killAndContinue({ repository }: ScenarioContext, command: string, killAt: RegExp): Promise<void> {
  const { exitCode } = await repository.run(command, killAt);
  assert(exitCode === null, `the command exited with ${exitCode} before it could be killed`);
  assertSucceeded(await repository.run("continue --yes"));
}

/** Returns a value that changes with each boot. Talos creates this resource once in each boot. */
export async function readBoot({ cluster, node }: ScenarioContext): Promise<number | undefined> {
  return (await cluster.resources(node, "runtime/MachineStatuses.runtime.talos.dev"))[0]?.createdAt;
}

/** Checks that the node runs this version, is ready and isn't cordoned. */
export async function assertInService({ cluster, node }: ScenarioContext, expected: string | undefined): Promise<void> {
  const { version } = await cluster.read(node);
  assert(version === expected, `${node.name} runs ${version} instead of ${expected}`);

  const [status] = await cluster.resources(node, "runtime/MachineStatuses.runtime.talos.dev");
  assert(valueAt(status, "spec.status.ready") === true, `${node.name} isn't ready`);
  assert(!(await nodeHas("spec.unschedulable", "true")(node, cluster)), `${node.name} is still cordoned`);
}
