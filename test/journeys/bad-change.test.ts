import { expect, it, onTestFinished } from "vitest";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { minimalConfig } from "../../simulators/talos/state/minimal-config.ts";
import { operate } from "../../src/operations/operate.ts";
import { openOperator } from "../support/open-operator.ts";
import { placeOf, signals } from "../support/operator-fixtures.ts";
import { startCluster } from "../support/start-cluster.ts";

const config = minimalConfig("controlplane");
const flag = "{ extraArgs: { no-such-flag: x } }";
const nodesOf = (length: number) =>
  Array.from({ length }, (_, index) => ({ name: `m${index + 1}`, role: "controlplane" as const, config }));

/** Skips ahead while the operation waits for a broken node, until it gives up. */
async function run(cluster: SimulatedCluster, line: string, desired = config) {
  let [isWaiting, skippedMs] = [false, 0];
  const operator = await openOperator({ ...(await placeOf(cluster)), desired }, "laptop", {
    onOperation: ({ nodes }) => {
      isWaiting = nodes.every(({ steps }) => steps.every(({ name }) => name !== "revert"));
    },
  });
  onTestFinished(operator.close);

  const sleep = (ms: number, signal: AbortSignal) => {
    const isBroken = cluster.nodes.some(({ machine }) => machine.broken.size > 0 && machine.stage === "running");
    if (isWaiting && isBroken) skippedMs += 60_000;
    return operator.ports.clock.sleep(ms <= 5000 ? 100 : ms, signal);
  };
  const ports = { ...operator.ports, clock: { now: () => Date.now() + skippedMs, sleep } };
  return (await operate(operator.request(line), ports, undefined, signals)).progress.reason;
}

it.each([
  { program: "kube-apiserver", size: 1, desired: `${config}    apiServer: ${flag}\n` },
  { program: "kubelet", size: 3, desired: config.replace("cluster:", `    kubelet: ${flag}\ncluster:`) },
])("an unknown flag of $program is reverted on the first of $size machines", async ({ program, size, desired }) => {
  const cluster = await startCluster({ nodes: nodesOf(size) });
  const reason = await run(cluster, "apply all", desired);

  expect(reason?.code, reason?.message).toBe("canary_failed");
  expect(reason?.log).toContain(`Starting ${program}\nError: unknown flag: --no-such-flag`);
  expect(cluster.nodes.filter(({ machine }) => machine.configVersion > 1)).toHaveLength(1);
  for (const node of cluster.nodes) expect(Buffer.from(node.config ?? []).toString()).toBe(config);
});

it.each([
  { name: "log-level", code: undefined, changed: 3 },
  { name: "no-such-flag", code: "canary_failed", changed: 1 },
])("etcd's flag $name on Talos 1.15 restarts $changed members, one at a time", async ({ name, code, changed }) => {
  const withEtcd = (flags: string) => `${config}    etcd: { ca: { crt: YQ==, key: Yg== }, extraArgs: { ${flags} } }\n`;
  const nodes = nodesOf(3).map((node) => ({ ...node, version: "v1.15.0", config: withEtcd("") }));
  const cluster = await startCluster({ nodes });
  const { etcd } = cluster.node("m1").machine;
  const [restarted, boots] = [new Set<string>(), cluster.nodes.map(({ machine }) => machine.bootId)];
  let hasKeptQuorum = true;
  etcd.onChange(() => {
    hasKeptQuorum &&= etcd.hasQuorum;
    for (const node of nodes) if (!etcd.isRunning(node.name)) restarted.add(node.name);
  });

  const reason = await run(cluster, "apply all", withEtcd(`${name}: debug`));

  expect(reason?.code, reason?.message).toBe(code);
  expect([restarted.size, hasKeptQuorum]).toEqual([changed, true]);
  expect(cluster.nodes.map(({ machine }) => machine.bootId)).toEqual(boots);
  expect(nodes.filter((node) => etcd.isActive(node.name))).toHaveLength(3);
});

it("an API server that runs but doesn't listen is reverted on the first machine", async () => {
  const cluster = await startCluster({ nodes: nodesOf(3) });
  const desired = `${config}    apiServer: { extraArgs: { test: breaks-api } }\n`;
  const reason = await run(cluster, "apply all --mode no-reboot", desired);

  expect(reason?.code, reason?.message).toBe("canary_failed");
  expect(cluster.nodes.filter(({ machine }) => machine.configVersion > 1)).toHaveLength(1);
});

it("a machine that its config has cut off answers again with its previous config", async () => {
  const cluster = await startCluster({ nodes: nodesOf(1), operated: false });
  const node = cluster.node("m1");
  const operator = await openOperator(await placeOf(cluster), "laptop");
  onTestFinished(operator.close);
  const observe = async () => (await operator.ports.access.nodes.observe(node, signals)).kind;

  node.setConfig(`${config}# breaks-network\n`);
  await expect.poll(observe).toBe("problem");

  node.setConfig(config);
  await expect.poll(observe).toBe("read");
});
