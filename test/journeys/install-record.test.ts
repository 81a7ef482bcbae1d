import { expect, onTestFinished, test } from "vitest";
import { errorsOf } from "../../src/health/gate.ts";
import { factsIn } from "../../src/health/observe-cluster.ts";
import { operate, prepareOperation } from "../../src/operations/operate.ts";
import { records, stored } from "../formats/samples.ts";
import { openOperator } from "../support/open-operator.ts";
import { imageOf, placeOf, signals } from "../support/operator-fixtures.ts";
import { startCluster } from "../support/start-cluster.ts";

const upgrade = `upgrade w1 --image ${imageOf("v1.13.9")} --allow kubernetes-version`;

async function withMeta(keys: readonly number[], value: string) {
  const cluster = await startCluster({
    nodes: [
      { name: "m1", role: "controlplane" },
      { name: "w1", role: "worker" },
    ],
  });
  const { machine } = cluster.node("w1");
  for (const key of keys) machine.writeMeta(key, value);

  const { ports, request, close } = await openOperator(await placeOf(cluster), "laptop");
  onTestFinished(close);
  const refusalsOf = async (line: string) =>
    errorsOf((await prepareOperation(request(line), ports, signals)).findings).map(({ code }) => code);
  const readRecord = async () =>
    factsIn((await prepareOperation(request("reboot w1"), ports, signals)).observation, "w1")?.install;
  return { machine, readRecord, refusalsOf, run: (line: string) => operate(request(line), ports, undefined, signals) };
}

test("the plan refuses an install that no META key is free for", async () => {
  const { refusalsOf } = await withMeta([0x0c, 0x0d, 0x0e], "another tool");
  expect([await refusalsOf(upgrade), await refusalsOf("reboot w1")]).toEqual([["meta_full"], []]);
});

test("a damaged record counts as an unknown install, which an upgrade settles", async () => {
  const { machine, refusalsOf, run } = await withMeta([0x0e], "talos-chatops {oops");
  expect(await refusalsOf("rollback w1")).toEqual(["rollback_unsafe"]);
  expect(await refusalsOf(`${upgrade} --stage`)).toEqual(["staged_upgrade"]);

  expect([(await run(upgrade)).progress.reason, machine.version]).toEqual([undefined, "v1.13.9"]);
  expect([(await run("rollback w1")).progress.reason, machine.version]).toEqual([undefined, "v1.13.8"]);
});

test("the sample of format version 1 is readable", async () => {
  const { readRecord } = await withMeta([0x0e], stored.install);
  expect(await readRecord()).toEqual(records.install);
});

test("a record in a newer format stops operations on its node only", async () => {
  const { machine, refusalsOf, run } = await withMeta([0x0e], 'talos-chatops {"formatVersion":2}');
  await expect(run(upgrade)).rejects.toMatchObject({ code: "format_newer" });
  expect(machine.version).toBe("v1.13.8");
  await expect(refusalsOf("reboot m1")).resolves.toBeDefined();
});
