import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { startCliScene } from "../support/cli-scene.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

test.each([
  { line: "reboot k8s-1", stays: false },
  { line: "etcd snapshot", stays: true },
])("after $line, the snapshot stays in the user's folder: $stays", async ({ line, stays }) => {
  const { reach } = await startCliScene();
  const environment = { HOME: await temporaryFolder(), XDG_DATA_HOME: "" };
  const { stdout } = await runCli([...line.split(" "), "--yes", "--json", ...reach], { environment });

  const { location } = JSON.parse(stdout).snapshot;
  expect(dirname(location)).toBe(join(environment.HOME, ".local/share/talos-chatops/snapshots"));
  const files = [location, `${location}.sig`];
  expect(files.map(existsSync)).toEqual([stays, stays]);
});

test("runCli() gives each process its own folder for snapshots, and removes it", async () => {
  const { reach } = await startCliScene();
  const { stdout } = await runCli(["etcd", "snapshot", "--yes", "--json", ...reach]);

  expect(existsSync(dirname(JSON.parse(stdout).snapshot.location))).toBe(false);
});
