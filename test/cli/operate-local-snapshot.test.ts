import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { startCliScene } from "../support/cli-scene.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

test.each([
  { line: "reboot k8s-1", stays: false },
  { line: "etcd snapshot", stays: true },
])("after $line, the temporary snapshot stays: $stays", async ({ line, stays }) => {
  const { reach } = await startCliScene();
  const environment = { TMPDIR: await temporaryFolder() };
  const { stdout } = await runCli([...line.split(" "), "--yes", "--json", ...reach], { environment });

  const { location } = JSON.parse(stdout).snapshot;
  const files = [location, `${location}.sig`];
  expect(files.map(existsSync)).toEqual([stays, stays]);
});

test("runCli() gives each process its own folder for temporary snapshots, and removes it", async () => {
  const { reach } = await startCliScene();
  const { stdout } = await runCli(["etcd", "snapshot", "--yes", "--json", ...reach]);

  expect(existsSync(dirname(JSON.parse(stdout).snapshot.location))).toBe(false);
});
