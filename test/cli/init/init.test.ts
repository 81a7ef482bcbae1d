import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { callCli } from "../../support/call-cli.ts";
import { startCluster } from "../../support/start-cluster.ts";
import { replacing, smallTalhelper, talconfig } from "../../support/talhelper-repository.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const path = ".github/talos-chatops.yaml";
const node = (address: string) =>
  `machine:\n  type: controlplane\n  network: { interfaces: [{ interface: eth0, addresses: [${address}/24], routes: [{ gateway: 192.0.2.254 }] }] }\n`;

const hostname = (name: string) => `machine:\n  network:\n    hostname: ${name}\n`;

const simple = {
  ".minijinja.toml": 'autoescape = "none"\n',
  "talos/machineconfig.yaml.j2": "cluster: { clusterName: main }\nmachine: { token: 'ak://talos/TOKEN' }\n",
  "talos/nodes/m1.yaml.j2": node("192.0.2.1"),
};

async function draftOf(directory: string): Promise<string> {
  return JSON.parse((await callCli(["init", "--dry-run", "--json"], { directory })).stdout).alternative.text;
}

describe("talos-chatops init", () => {
  test("writes settings", async () => {
    const directory = await temporaryFolder(simple);
    const first = await callCli(["init"], { directory });
    expect(first).toMatchObject({ code: 0, stdout: `wrote ${path}\n` });
    const text = await readFile(join(directory, path), "utf8");
    expect(text).toContain("base: talos/machineconfig.yaml.j2");
    expect(text).not.toContain("m1");
    expect(first.stderr).toContain("set AKEYLESS_ACCESS_ID and AKEYLESS_ACCESS_KEY");
  });

  test("writes nothing with --dry-run", async () => {
    const directory = await temporaryFolder(simple);
    const { code, stdout } = await callCli(["init", "--dry-run"], { directory });
    expect({ code, stdout }).toMatchObject({ code: 0, stdout: expect.stringMatching(/^# Written by/) });
    await expect(readFile(join(directory, path))).rejects.toMatchObject({ code: "ENOENT" });
  });

  test("writes to --config below --root", async () => {
    const root = await temporaryFolder(simple);
    expect(await callCli(["init", "--root", root, "--config", "ops/settings.yaml"])).toMatchObject({ code: 0 });
    expect(await readFile(join(root, "ops/settings.yaml"), "utf8")).toMatch(/^# Written by/);
  });

  test("renders every node and lists what is missing, which fails validate", async () => {
    const directory = await temporaryFolder({
      ...simple,
      "talos/schematic.yaml.j2": "{{ ENV.SITE }}\n",
      "talos/networking.yaml": "machine: {}\n",
      "talos/nodes/m2.yaml.j2": "machine: { type: worker }\n",
    });
    const { stderr } = await callCli(["init"], { directory });
    expect(stderr).toMatch(/failed +m1.*failed +m2.*variables.SITE.*todo: .*networking.yaml.*isn't complete/s);
    expect(stderr.match(/^clusters:/gm)).toHaveLength(1);
    expect(await callCli(["validate"], { directory })).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("SITE"),
    });
  });

  test("proposes a talconfig as it is, and lists only the variables that no env file sets", async () => {
    const patch = "machine: { env: { A: $DOMAIN, B: $PROXY_TOKEN } } # not $OTHER";
    const directory = await temporaryFolder({ ...smallTalhelper("patches: ['@./env.yaml']"), "talos/env.yaml": patch });

    const { stdout } = await callCli(["init", "--json"], { directory });

    expect(JSON.parse(stdout)).toMatchObject({ complete: true });
    expect(await readFile(join(directory, ".github/talos-chatops.yaml"), "utf8")).toContain(
      `config:\n      talhelper: ${talconfig}\n    secrets:\n      environment: [ PROXY_TOKEN ]\n`,
    );
  });

  test("completes the settings for a node with an encrypted address, and warns that its name is used", async () => {
    const files = replacing(smallTalhelper(), talconfig, "ipAddress: 10.0.0.1", "ipAddress: $DOMAIN");

    const { stderr } = await callCli(["init"], { directory: await temporaryFolder(files) });

    expect(stderr).toMatch(/ok +m1.*contacted by its name.*Every node renders/s);
  });

  test("takes no role from a README or a node's name, and contacts no node until you have answered", async () => {
    const directory = await temporaryFolder({
      "README.md": "| Shelf | Control plane | Worker |\n|---|---|---|\n| top | cp1 | media1 |\n",
      "talos/controlplane.yaml":
        "version: v1alpha1\nmachine: { type: controlplane }\ncluster:\n  clusterName: meadow\n",
      "talos/worker.yaml": "version: v1alpha1\nmachine: { type: worker }\ncluster:\n  clusterName: meadow\n",
      "talos/nodes/cp1.yaml": hostname("cp1"),
      "talos/nodes/media1.yaml": hostname("media1"),
    });

    const text = await draftOf(directory);
    await callCli(["init"], { directory });

    expect(parse(text).clusters.meadow.nodes).toEqual({ cp1: {}, media1: {} });

    await writeFile(join(directory, path), text.replaceAll("{}", "{ role: controlplane, address: 127.0.0.1 }"));
    await writeFile(join(directory, "talosconfig"), "");
    for (const command of [["status"], ["reboot", "cp1", "--yes"]]) {
      const { stdout } = await callCli([...command, "--talosconfig", "talosconfig", "--json"], { directory });
      expect(stdout).toContain("The settings have an open question: Cannot detect the role");
    }
  });

  test("takes nothing from a README's example, and asks about the files that it guesses", async () => {
    const directory = await temporaryFolder({
      "README.md": "```sh\ntalosctl gen config my-cluster https://192.0.2.99:6443 --config-patch @node/ash.yaml\n```\n",
      "home/controlplane.yaml": "version: v1alpha1\nmachine: { type: controlplane }\ncluster:\n  clusterName: meadow\n",
      "home/worker.yaml": "version: v1alpha1\nmachine: { type: worker }\ncluster:\n  clusterName: meadow\n",
      "home/node/ash.yaml": hostname("ash"),
      "home/node/elm.yaml": hostname("elm"),
    });

    const text = await draftOf(directory);

    expect(Object.keys(parse(text).clusters)).toEqual(["meadow"]);
    expect(parse(text).clusters.meadow).toMatchObject({ config: { base: "home/{role}.yaml" } });
    expect(parse(text).clusters.meadow.nodes).toEqual({ ash: {}, elm: {} });
    expect(parse(text).clusters.meadow.config.todo).toEqual([
      expect.stringContaining("role of ash, elm"),
      expect.stringContaining("Each node's files were guessed"),
    ]);
  });

  test("gives a start in a repository of any kind, and contacts no node until you have answered", async () => {
    const directory = await temporaryFolder({ "README.md": "" });

    const { code, stdout } = await callCli(["init", "--json"], { directory });

    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ complete: false, newFiles: [{ path: "talos/versions.yaml" }] });
    expect(await readFile(join(directory, "talos/versions.yaml"), "utf8")).toContain("# renovate:");
    expect((await callCli(["status", "--json"], { directory })).stdout).toContain("open question");
    expect((await callCli(["validate", "--json"], { directory })).stdout).toContain("open question");
  });

  test("reads the nodes and their versions from the cluster", async () => {
    const cluster = await startCluster();
    const directory = await temporaryFolder({ talosconfig: cluster.talosconfig });

    const { stdout } = await callCli(["init", "--json", "--talosconfig", join(directory, "talosconfig")], {
      directory,
    });

    const { text, complete, newFiles } = JSON.parse(stdout);
    const nodes = cluster.nodes.map(({ name, role, address }) => [name, { role, address }]);
    expect(parse(text).clusters.main.nodes).toEqual(Object.fromEntries(nodes));
    expect(parse(newFiles[0].text).talosVersion).toBe("v1.13.8");
    expect(complete).toBe(true);
  });
});
