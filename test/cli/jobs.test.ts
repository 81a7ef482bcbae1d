import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startCliScene } from "../support/cli-scene.ts";
import { jobManifest } from "../support/job-manifest.ts";
import { runCli } from "../support/run-cli.ts";

async function startWithJobs(times: readonly string[]) {
  const scene = await startCliScene();
  const jobs = times.map((when) => ({ file: `${when}.yaml`, when }));
  await appendFile(join(scene.root, ".github/talos-chatops.yaml"), `    jobs: ${JSON.stringify(jobs)}\n`);
  for (const when of times) {
    await writeFile(join(scene.root, `${when}.yaml`), jobManifest(when));
    scene.cluster.kubernetes.setProgram(`${when}:v1`, () => ({ exitCode: 0, log: [`${when} is fine`] }));
  }
  return scene;
}

test("shows the redacted log of a failed Job, and continue runs the fixed one", async () => {
  const { cluster, root, secretValues, run } = await startWithJobs(["check", "before", "after"]);
  const token = secretValues.find((value) => /^[\w.+/=-]{20,60}$/.test(value));
  await writeFile(join(root, "after.yaml"), jobManifest("broken"));
  cluster.kubernetes.setProgram("broken:v1", () => ({ exitCode: 2, log: [`refused ${token} at last`] }));

  const failed = await run("reboot", "gpu-1", "--yes");
  expect(failed.stdout).toContain("default/before (before:v1)");
  expect(failed.stderr).toMatch(/job-before done.*: default\/before/);
  expect(failed.stdout + failed.stderr).not.toContain("is fine");
  expect(failed.stdout).toMatch(/default\/broken .*\(.* 2\)/);
  expect(failed.stdout).toMatch(/\| refused <\w+> at last/);
  expect(failed.code).toBe(1);

  await writeFile(join(root, "after.yaml"), jobManifest("after"));
  const resumed = await run("continue", "--yes");
  expect([resumed.code, resumed.stderr]).toEqual([0, expect.stringContaining("job-after done")]);
  expect(cluster.writes().filter(({ method }) => method === "Reboot")).toHaveLength(1);
  expect(cluster.kubernetes.list("jobs")).toEqual([]);
});

test("hides the run's credentials in the log of a failed Job, but not a node's name", async () => {
  const { cluster, reach } = await startWithJobs(["before"]);
  cluster.kubernetes.setProgram("before:v1", () => ({ exitCode: 1, log: ["gpu-1 uses opensesame"] }));

  const environment = { AKEYLESS_ACCESS_KEY: "opensesame" };
  const { stdout } = await runCli(["reboot", "gpu-1", "--yes", ...reach], { environment });

  expect(stdout).toContain("gpu-1 uses <value>");
});

test("a simulated Job without a program passes", async () => {
  const { root, run } = await startWithJobs(["before"]);
  await writeFile(join(root, "before.yaml"), jobManifest("busybox"));

  expect((await run("reboot", "gpu-1", "--yes")).code).toBe(0);
});

test("health says that it hasn't run a check Job, and validate reads its manifest", async () => {
  const { cluster, root, run } = await startWithJobs(["check"]);
  const { findings } = JSON.parse((await run("health", "--json")).stdout);
  expect(findings).toContainEqual(
    expect.objectContaining({ code: "check_not_run", message: expect.stringContaining("check.yaml") }),
  );
  expect(cluster.kubernetes.list("jobs")).toEqual([]);

  await writeFile(join(root, "check.yaml"), "kind: Pod\n");
  const { code, stdout } = await runCli(["validate", "--root", root, "--json"]);
  expect([code, stdout]).toEqual([1, expect.stringMatching(/"message": ".*\bkind\b.*\bJob\b/)]);
});
