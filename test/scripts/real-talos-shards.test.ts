import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { parse } from "yaml";

async function listScenarios(...flags: string[]): Promise<readonly string[]> {
  const { stdout } = await promisify(execFile)(process.execPath, ["test/real-talos/run.ts", "--list", ...flags]);
  return stdout.trim().split("\n");
}

test("the shards of the workflow Real Talos run each scenario once", async () => {
  const { jobs } = parse(readFileSync(".github/workflows/real-talos.yaml", "utf8"));
  const shards: string[] = jobs["real-talos"].strategy.matrix.shard;

  const parts = await Promise.all(shards.map((shard) => listScenarios("--shard", shard)));

  expect(parts.flat().toSorted()).toEqual((await listScenarios()).toSorted());
});
