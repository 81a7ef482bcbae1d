import { execSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { callCli } from "../support/call-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const path = ".github/talos-chatops.yaml";
const settingsWith = (snapshots: string) => `clusters:
  main:
    config: { base: base.yaml }
    nodes: { m1: { address: 192.0.2.1, role: controlplane } }
    snapshots: { ${snapshots} }
`;
const commit = "git add --all && git -c user.name=a -c user.email=a@example.com commit --quiet --no-gpg-sign -m a";

/** Tries to take a snapshot on another branch, and returns the error code. There is no talosconfig. */
async function snapshotOnBranch(main: string, branch: string): Promise<string> {
  const directory = await temporaryFolder({ [path]: settingsWith(main), "base.yaml": "" });
  execSync(`git init --quiet -b main && ${commit} && git checkout --quiet -b stranger`, { cwd: directory });
  await writeFile(join(directory, path), settingsWith(branch));

  const { stdout } = await callCli(["etcd", "snapshot", "--yes", "--json"], { directory });
  return JSON.parse(stdout).error.code;
}

const folder = "directory: /backups";
const bucket = "s3: { url: https://s3.example.com/backups }, recipients: [age1qqqqqqqqqqqq]";
const keep = "keep: { last: 30, days: 90 }";

test.each([
  { name: "adds keep", main: folder, branch: `${folder}, ${keep}` },
  { name: "lowers keep", main: `${bucket}, ${keep}`, branch: `${bucket}, keep: { last: 2, days: 90 }` },
  { name: "removes keep.last", main: `${folder}, ${keep}`, branch: `${folder}, keep: { days: 90 }` },
  { name: "removes keep.days", main: `${folder}, ${keep}`, branch: `${folder}, keep: { last: 30 }` },
  { name: "applies keep to another folder", main: `${folder}, ${keep}`, branch: `directory: /archive, ${keep}` },
  { name: "applies a bucket's keep to a folder", main: `${bucket}, ${keep}`, branch: `${folder}, ${keep}` },
])("confirmBranch() asks if the branch $name", async ({ main, branch }) => {
  expect(await snapshotOnBranch(main, branch)).toBe("confirmation_missing");
});

test.each([
  { name: "has the default settings", main: "", branch: "" },
  { name: "has the same retention", main: `${folder}, ${keep}`, branch: `${folder}, keep: { days: 90, last: 30 }` },
  { name: "keeps all snapshots", main: `${folder}, ${keep}`, branch: folder },
])("confirmBranch() doesn't ask if the branch $name", async ({ main, branch }) => {
  expect(await snapshotOnBranch(main, branch)).toBe("talosconfig_invalid");
});
