import { execFileSync } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { base, raise, runCopied, startCliScene } from "../support/cli-scene.ts";
import { editFile } from "../support/example-repository.ts";
import { copyCommand } from "../support/shown-commands.ts";

describe("talos-chatops, changing a cluster", () => {
  test("shows and applies the diff, then has nothing to do", async () => {
    const { root, run, cluster } = await startCliScene();
    await editFile(join(root, base), raise);
    const dry = await run("apply", "gpu-1", "--dry-run", "--json");
    expect(dry.code).toBe(2);
    expect(JSON.parse(dry.stdout)).toMatchObject({ version: 1, kind: "operation", state: "planned", changed: true });
    expect(cluster.writes()).toEqual([]);

    const { code, stdout, stderr } = await run("apply", "gpu-1", "--yes");
    expect(stderr).toMatch(/^gpu-1: apply done/m);
    expect(stdout).toMatch(/-net.core.rmem_max: "67108864"\n\+net.core.rmem_max: "33554432"/);
    expect(stdout).toMatch(/apply gpu-1 on main: done/);
    expect(code).toBe(0);
    expect(await run("apply", "gpu-1", "--dry-run")).toMatchObject({ code: 0 });
    expect(await run("apply", "gpu-1", "--yes")).toMatchObject({ code: 0 });
  });

  test("requires confirmation, and the node's name for a destructive command", async () => {
    const { run, cluster } = await startCliScene();
    for (const args of [
      ["reboot", "gpu-1"],
      ["reset", "gpu-1"],
      ["reset", "gpu-1", "--yes"],
    ]) {
      const { code, stdout } = await run(...args, "--json");
      expect([code, JSON.parse(stdout).error.code]).toEqual([1, "confirmation_missing"]);
    }
    const wrong = await run("reset", "gpu-1", "--yes", "--confirm", "k8s-1", "--json");
    expect(JSON.parse(wrong.stdout).error).toMatchObject({
      code: "command_invalid",
      hint: expect.stringContaining("gpu-1?"),
    });
    expect(cluster.writes()).toEqual([]);
  });

  test("underlines a node that does not exist", async () => {
    const { run } = await startCliScene();
    const { code, stderr } = await run("reboot", "gpu-1,k8s-9", "--yes");
    expect(code).toBe(1);
    expect(stderr).toMatch(/ {2}reboot gpu-1,k8s-9\n {15}\^{5}\nerror: .*k8s-9\nhint: .*k8s-1/);
  });

  test("is blocked by a manual lock", async () => {
    const { run } = await startCliScene();
    expect(await run("lock", "--reason", "switch is being replaced")).toMatchObject({ code: 0 });
    const refused = await run("reboot", "gpu-1", "--yes", "--json");
    expect(refused.code).toBe(1);
    expect(JSON.parse(refused.stdout)).toMatchObject({ state: "refused", reason: { code: "lock_held" } });
    const unlocked = await runCopied(copyCommand(JSON.parse(refused.stdout).findings[0].hint, "unlock"));
    expect(unlocked).toMatchObject({ code: 0, stderr: expect.stringMatching(/switch is being replaced/) });
    const abort = await run("abort", "--json");
    const nothingRuns = { code: "nothing_to_continue", hint: expect.not.stringContaining("unlock") };
    expect([abort.code, JSON.parse(abort.stdout).error]).toMatchObject([1, nothingRuns]);
    expect(await run("reboot", "gpu-1", "--yes")).toMatchObject({ code: 0 });
  });

  test("names the commit if the working tree is clean", async () => {
    const { root, run } = await startCliScene();
    const git = (...args: string[]) =>
      execFileSync("git", ["-C", root, "-c", "user.name=t", "-c", "user.email=t@example.com", ...args], {
        encoding: "utf8",
      });
    git("init", "-q", "-b", "main");
    git("add", "-A");
    git("commit", "-qm", "first");
    const clean = await run("apply", "all", "--dry-run", "--json");
    expect(clean.stderr).toBe("");
    expect(JSON.parse(clean.stdout).revision).toBe(git("rev-parse", "HEAD").trim());
    await editFile(join(root, base), raise);
    const changed = await run("apply", "all", "--dry-run", "--json");
    expect(JSON.parse(changed.stdout).revision).toBe("working-tree");
    // The plan asks each API server at the address that the repository gives its node, which this sandbox blocks.
    const ownOutput = changed.stderr.replace(/^.* 192\.168\.42\.\d+\n/gm, "");
    expect(ownOutput).toMatch(/^.+\n$/);
  });

  test("refuses a file name for a snapshot, instead of making a folder of it", async () => {
    const { root, run } = await startCliScene();
    const { code, stdout } = await run("etcd", "snapshot", "--yes", "--json", "--output", join(root, "etcd.db"));
    const error = { code: "input_invalid", hint: expect.stringContaining(`--output ${root}`) };
    expect([code, JSON.parse(stdout)]).toMatchObject([1, { error }]);
    expect(await readdir(root)).not.toContain("etcd.db");
  });

  test("saves a snapshot to --output and warns that it isn't encrypted", async () => {
    const { root, run } = await startCliScene();
    const folder = join(root, "..", "backup");
    const { code, stdout, stderr } = await run("etcd", "snapshot", "--yes", "--json", "--output", folder);
    expect(code).toBe(0);
    expect(stderr).toMatch(/^warning: .*snapshots\.recipients/m);
    const { snapshot } = JSON.parse(stdout);
    const [file = ""] = await readdir(folder);
    expect(snapshot).toMatchObject({ location: join(folder, file), encrypted: false });
    expect((await readFile(snapshot.location)).length).toBe(snapshot.bytes);
  });
});
