import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { runCli } from "../../support/run-cli.ts";
import { smallTalhelper, talconfig } from "../../support/talhelper-repository.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const path = ".github/talos-chatops.yaml";
const node = (address: string) =>
  `machine:\n  type: controlplane\n  network: { interfaces: [{ interface: eth0, addresses: [${address}/24], routes: [{ gateway: 192.0.2.254 }] }] }\n`;

const simple = {
  ".minijinja.toml": 'autoescape = "none"\n',
  "talos/machineconfig.yaml.j2": "cluster: { clusterName: main }\nmachine: { token: 'ak://talos/TOKEN' }\n",
  "talos/nodes/m1.yaml.j2": node("192.0.2.1"),
};

describe("talos-chatops init", () => {
  test("writes settings, once", async () => {
    const directory = await temporaryFolder(simple);
    const first = await runCli(["init"], { directory });
    expect(first).toMatchObject({ code: 0, stdout: `wrote ${path}\n` });
    const text = await readFile(join(directory, path), "utf8");
    expect(text).toContain("base: talos/machineconfig.yaml.j2");
    expect(text).not.toContain("m1");
    expect(first.stderr).toContain("set AKEYLESS_ACCESS_ID and AKEYLESS_ACCESS_KEY");

    const again = await runCli(["init", "--json"], { directory });
    expect(again.code).toBe(1);
    expect(JSON.parse(again.stdout).error).toMatchObject({
      code: "input_invalid",
      hint: expect.stringMatching(/--force/),
    });
    expect(await runCli(["init", "--force"], { directory })).toMatchObject({ code: 0 });
  });

  test("writes nothing with --dry-run", async () => {
    const directory = await temporaryFolder(simple);
    const { code, stdout } = await runCli(["init", "--dry-run"], { directory });
    expect({ code, stdout }).toMatchObject({ code: 0, stdout: expect.stringMatching(/^# Written by/) });
    await expect(readFile(join(directory, path))).rejects.toMatchObject({ code: "ENOENT" });
  });

  test("writes to --config below --root", async () => {
    const root = await temporaryFolder(simple);
    expect(await runCli(["init", "--root", root, "--config", "ops/settings.yaml"])).toMatchObject({ code: 0 });
    expect(await readFile(join(root, "ops/settings.yaml"), "utf8")).toMatch(/^# Written by/);
  });

  test("renders every node and lists what is missing, which fails validate", async () => {
    const directory = await temporaryFolder({
      ...simple,
      "talos/schematic.yaml.j2": "{{ ENV.SITE }}\n",
      "talos/networking.yaml": "machine: {}\n",
      "talos/nodes/m2.yaml.j2": "machine: { type: worker }\n",
    });
    const { stderr } = await runCli(["init"], { directory });
    expect(stderr).toMatch(/failed +m1.*variables.SITE.*failed +m2.*address.*todo: .*networking.yaml.*isn't complete/s);
    expect(await runCli(["validate"], { directory })).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("SITE"),
    });
  });

  test("proposes a talconfig as it is, and lists only the variables that no env file sets", async () => {
    const patch = "machine: { env: { A: $DOMAIN, B: $PROXY_TOKEN } } # not $OTHER";
    const directory = await temporaryFolder({ ...smallTalhelper("patches: ['@./env.yaml']"), "talos/env.yaml": patch });

    const { stdout } = await runCli(["init", "--json"], { directory });

    expect(JSON.parse(stdout)).toMatchObject({ complete: true });
    expect(await readFile(join(directory, ".github/talos-chatops.yaml"), "utf8")).toContain(
      `config:\n      talhelper: ${talconfig}\n    secrets:\n      environment: [ PROXY_TOKEN ]\n`,
    );
  });

  test("says what it looked for in a repository of another kind", async () => {
    const directory = await temporaryFolder({ "README.md": "" });
    const { code, stdout } = await runCli(["init", "--json"], { directory });
    expect(code).toBe(1);
    expect(JSON.parse(stdout).error).toMatchObject({ code: "layout_unknown" });
  });
});
