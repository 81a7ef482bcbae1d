import { describe, expect, onTestFinished, test } from "vitest";
import { minimalConfig } from "../../simulators/talos/state/minimal-config.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { operate, prepareOperation } from "../../src/operations/operate.ts";
import { openOperator } from "../support/open-operator.ts";
import { imageOf, placeOf, signals } from "../support/operator-fixtures.ts";
import { startCluster, type TestClusterOptions } from "../support/start-cluster.ts";

const upgradeTo = (version: string) => `upgrade w1 --image ${imageOf(version)} --allow kubernetes-version`;

const config = minimalConfig("worker").replace("machine:\n", "machine:\n    install: { disk: /dev/nvme0n1 }\n");

/** Starts a control plane node and the worker w1. Each command runs with new adapters, as in a new process. */
async function startScene(
  version: string,
  { enforcesSelinux, ...options }: TestClusterOptions & { enforcesSelinux?: boolean } = {},
) {
  const nodes = [
    { name: "m1", role: "controlplane", version },
    { name: "w1", role: "worker", version, enforcesSelinux, config },
  ] as const;
  const cluster = await startCluster({ nodes, ...options });
  const open = async () => {
    const operator = await openOperator(await placeOf(cluster), "laptop");
    onTestFinished(operator.close);
    return operator;
  };

  return {
    cluster,
    node: cluster.node("w1"),
    machine: cluster.node("w1").machine,
    async run(line: string) {
      const { request, ports } = await open();
      return (await operate(request(line), ports, undefined, signals)).progress;
    },
    async refusalsOf(line: string) {
      const { request, ports } = await open();
      return errorsOf((await prepareOperation(request(line), ports, signals)).findings).map(({ code }) => code);
    },
    bootWrites: () =>
      cluster
        .writes()
        .flatMap(({ method }) => /^(?:LifecycleService\.)?(Upgrade|Reboot|Rollback)$/.exec(method)?.[1] ?? []),
  };
}

describe.each([
  { from: "v1.13.14", to: "v1.14.9" },
  { from: "v1.14.9", to: "v1.15.0" },
  { from: "v1.15.0", to: "v1.15.1" },
])("from $from to $to", ({ from, to }) => {
  test("a node is upgraded and rolled back", async () => {
    const { run, machine } = await startScene(from);

    expect([(await run(upgradeTo(to))).reason, machine.version]).toEqual([undefined, to]);
    expect([(await run("rollback w1")).reason, machine.version]).toEqual([undefined, from]);
  });

  test("an image that doesn't boot falls back", async () => {
    const { run, node, machine } = await startScene(from);
    await node.setFault({ kind: "rolled-back" });

    expect([(await run(upgradeTo(to))).reason?.code, machine.version]).toEqual(["node_rolled_back", from]);
  });
});

test("another process discards a staged upgrade without booting it", async () => {
  const { run, machine, bootWrites } = await startScene("v1.14.9");
  await run(`${upgradeTo("v1.15.0")} --stage`);

  expect((await run(`${upgradeTo("v1.15.0")} --stage`)).reason).toBeUndefined();
  expect([(await run("rollback w1")).reason, machine.version]).toEqual([undefined, "v1.14.9"]);
  expect(bootWrites()).toEqual(["Upgrade", "Rollback"]);
});

test("an installer that fails before it has set the fallback needs consent for any reboot", async () => {
  const { run, refusalsOf, node } = await startScene("v1.14.9", { violations: ["boot-entry-lost"] });
  await node.setFault({ kind: "installer-exit", code: 7, selectsEntry: true });

  expect((await run(upgradeTo("v1.15.0"))).reason?.code).toBe("install_failed");

  expect(await refusalsOf(upgradeTo("v1.15.0"))).toEqual(["fallback_lost"]);
  expect(await refusalsOf("reboot w1")).toEqual(["fallback_lost"]);
  expect(await refusalsOf("reboot w1 --allow lose-fallback")).toEqual([]);
});

test("with SELinux enforcing, a node installs from memory, also after a reboot for a staged upgrade", async () => {
  const { run, machine } = await startScene("v1.15.0", { enforcesSelinux: true });
  expect((await run(`${upgradeTo("v1.15.1")} --stage`)).reason).toBeUndefined();

  expect([(await run(upgradeTo("v1.15.2"))).reason, machine.version]).toEqual([undefined, "v1.15.2"]);
});
