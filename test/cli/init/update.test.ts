import { execSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { callCli } from "../../support/call-cli.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

type Files = Readonly<Record<string, string>>;

const path = ".github/talos-chatops.yaml";

const settings = `# My cluster
clusters:
  home:
    onMerge: sync   # since March
    config:
      base: talos/machineconfig.yaml.j2
      patches:
        # Not in any recipe.
        - talos/extra/ntp.yaml
        - "talos/nodes/{node}.yaml.j2" # last
      variables:
        SITE: "{{ files['talos/site.json'].name }}"

    approvals: {change: none, destroy: cli}
    windows: [{ days: [sun], from: "02:00", to: "05:00", timezone: UTC }]
`;

const base = "cluster: { clusterName: lab }\nmachine: { nodeLabels: { site: {{ ENV.SITE }} } }\n";
const node = "machine: { type: controlplane }\n";
const talconfig = (name: string) =>
  `clusterName: ${name}\nendpoint: https://192.0.2.10:6443\nnodes: [{ hostname: m1, ipAddress: 192.0.2.1, controlPlane: true }]\n`;

const filesIn = (folder: string, nodes = "nodes"): Files => ({
  [`${folder}/machineconfig.yaml.j2`]: base,
  [`${folder}/extra/ntp.yaml`]: "machine: { time: { servers: [ntp.lan] } }\n",
  [`${folder}/site.json`]: '{ "name": "attic" }',
  [`${folder}/${nodes}/m1.yaml.j2`]: node,
});

const commit = "git add --all && git -c user.name=a -c user.email=a@example.com commit --quiet --no-gpg-sign -m a";

/** @param change a shell command that runs after a first commit */
async function run(files: Files, args = ["init"], change?: string) {
  const directory = await temporaryFolder({ [path]: settings, ...files });
  if (change) execSync(`git init --quiet && ${commit} && ${change}`, { cwd: directory });
  const { code, stdout, stderr } = await callCli(args, { directory });
  const text = await readFile(join(directory, path), "utf8");
  return { code, output: stdout + stderr, text, home: parse(text).clusters.home };
}

describe("init on existing settings", () => {
  test("changes nothing while they fit", async () => {
    expect(await run(filesIn("talos"))).toMatchObject({ code: 0, text: settings });
  });

  test.each([
    ["as written", settings],
    ["with four spaces", settings.replace(/^ +/gm, "$&$&")],
    ["with CRLF", settings.replaceAll("\n", "\r\n")],
  ])("changes only the paths after a move, %s", async (_, old) => {
    const { text, output } = await run({ ...filesIn("infra/talos"), [path]: old });

    expect(text).toBe(old.replaceAll("talos/", "infra/talos/"));
    expect(output).toMatch(/^- +base: talos.*^\+ +base: infra/ms);
  });

  test("only shows the diff with --dry-run", async () => {
    const { text, output } = await run(filesIn("infra"), ["init", "--dry-run"]);
    expect({ text, output }).toEqual({ text: settings, output: expect.stringMatching(/^\+ +base: infra/m) });
  });

  test("keeps the owner's patch in its place when the nodes' files move", async () => {
    const { home } = await run(filesIn("talos", "nodes/controlplane"));

    expect(home.config.patches).toEqual(["talos/extra/ntp.yaml", "talos/nodes/{role}/{node}.yaml.j2"]);
    expect(home.config.todo).toBeUndefined();
  });

  test("adds a new variable, and asks only for one that has no default", async () => {
    const uses = "{% if ENV.IS_CONTROLPLANE %}# {{ ENV.RACK }} {{ ENV.ROOM | default('a') }}{% endif %}\n";
    const { home, text } = await run({ ...filesIn("talos"), "talos/machineconfig.yaml.j2": base + uses });

    expect(Object.keys(home.config.variables).sort()).toEqual(["IS_CONTROLPLANE", "RACK", "SITE"]);
    expect(text).toMatch(/RACK: +# TODO/);
  });

  test("keeps the owner's value until --force", async () => {
    const files = {
      ...filesIn("talos"),
      "talos/nodes/m1.yaml.j2": `${node}# {{ ENV.HOSTNAME }}\n`,
      [path]: settings.replace("SITE:", "HOSTNAME: mine\n        SITE:"),
    };

    expect(await run(files)).toMatchObject({ text: files[path], output: expect.stringContaining("--force") });
    expect((await run(files, ["init", "--force"])).text).toBe(files[path].replace("mine", '"{{ node.name }}"'));
  });

  test("follows a change of tool, and keeps the rest and every comment", async () => {
    const { home, text } = await run({ "talos/talconfig.yaml": talconfig("lab") });

    expect(home).toEqual({ ...parse(settings).clusters.home, config: { talhelper: "talos/talconfig.yaml" } });
    expect(text.match(/#.*/g)).toEqual(settings.match(/#.*/g));
  });

  test.each([
    ["ak", {}, { akeyless: expect.anything() }],
    ["ref+vault", { commands: { pass: ["pass"] } }, { commands: { pass: ["pass"], "ref+vault": expect.anything() } }],
    ["ak", { akeyless: { accessId: "p-1" } }, {}],
    ["ak", { commands: { ak: ["mine"] } }, {}],
    ["op", { commands: { op: ["mine"] } }, {}],
    ["op", { onepassword: { host: "https://connect.lan" } }, {}],
  ])("after a change of tool, %s:// has one store, if the secrets were %j", async (scheme, secrets, added) => {
    const old = JSON.stringify({ clusters: { home: { config: { talhelper: "talos/talconfig.yaml" }, secrets } } });
    const withToken = `machine: { type: controlplane, token: "${scheme}://home/talos/token" }\n`;
    const { home } = await run({ ...filesIn("talos"), "talos/nodes/m1.yaml.j2": withToken, [path]: old });

    expect(home.secrets).toEqual({ ...secrets, ...added });
  });

  test.each([
    ["controlplane/schematic.yaml", "controlplane/schematic.yaml", "{role}/schematic.yaml"],
    ["{role}/schematic.yaml", "schematic.yaml", "schematic.yaml"],
    ["mine.yaml", "controlplane/schematic.yaml", "mine.yaml"],
  ])("with a worker's own schematic, the setting %s and the file %s give %s", async (own, other, expected) => {
    const schematics = ["mine.yaml", "worker/schematic.yaml", other].map((file) => [
      `talos/${file}`,
      "customization: {}\n",
    ]);
    const { home } = await run({
      ...filesIn("talos"),
      ...Object.fromEntries(schematics),
      "talos/nodes/gpu.yaml.j2": "machine: { type: worker }\n",
      [path]: settings.replace("      variables:", `      schematic: talos/${own}\n$&`),
    });

    expect(home.config.schematic).toBe(`talos/${expected}`);
  });

  test("adds a new node to a list, and keeps the addresses", async () => {
    const listed = `${settings}    nodes:\n      m1: { address: 192.0.2.1 }\n`;
    const { text } = await run({ ...filesIn("talos"), "talos/nodes/m2.yaml.j2": node, [path]: listed });

    expect(text).toBe(`${listed}      m2: {}\n`);
  });

  test("never gives a cluster the files of another", async () => {
    const two =
      "clusters:\n  home: { config: { talhelper: a/talconfig.yaml } }\n  lab: { config: { talhelper: b/talconfig.yaml } }\n";

    expect(await run({ [path]: two, "b/talconfig.yaml": talconfig("lab") })).toMatchObject({ code: 1, text: two });
    const moved = await run({
      [path]: two,
      "c/talconfig.yaml": talconfig("lab"),
      "d/talconfig.yaml": talconfig("home"),
    });
    expect(moved.text).toBe(two.replace("a/", "d/").replace("b/", "c/"));
  });

  test("keeps the version key that the owner has named, and follows its file", async () => {
    const versions = `clusters:
  home:
    versions: { talos: { file: tofu/nodes.tfvars, key: upgrade_to } }
    nodes: { m1: { role: controlplane, address: 192.0.2.1 } }
`;
    const { text } = await run({ [path]: versions, "infra/nodes.tfvars": 'upgrade_to = "v1.13.8"\n' });

    expect(text).toBe(versions.replace("tofu/", "infra/"));
  });

  test.each([
    ['["talos/**"]', true],
    ['["infra/**", "!**/nodes/*"]', true],
    ['["infra/**"]', false],
    ['["**.j2", "**/*.ya?ml", "*/site.jso[a-z]"]', false],
  ])("compares the new folder with a workflow's paths %s", async (paths, warns) => {
    const workflow = `on: { push: { paths: ${paths} } }\njobs: { diff: { steps: [{ uses: o/talos-chatops@v0 }] } }\n`;
    const { output } = await run({ ...filesIn("infra"), ".github/workflows/talos.yaml": workflow }, ["init", "--json"]);

    expect(output.includes("paths_outdated")).toBe(warns);
  });
});

describe("init with Git's history", () => {
  const old = `${settings.replace("      variables:", "        - talos/disks/{node}.yaml?\n$&")}    nodes: { m1: { schematic: talos/gpu.yaml } }\n`;
  const files = {
    ...filesIn("talos"),
    "talos/gpu.yaml": "customization: {}\n",
    "talos/disks/m1.yaml": "machine: {}\n",
    [path]: old,
  };

  test.each([
    ["talos/extra/ntp.yaml", "time.yaml", "true"],
    ["talos/site.json", "values.json", commit],
    ["talos/gpu.yaml", "talos/extra/image.yaml", commit],
    ["talos/disks", "talos/storage", "true"],
    ["talos/nodes", "hosts", commit],
  ])("follows %s to %s", async (from, to, then) => {
    expect((await run(files, ["init"], `git mv ${from} ${to} && ${then}`)).text).toBe(old.replace(from, to));
  });

  test("warns of a deleted patch", async () => {
    const { text, output } = await run(files, ["init", "--json"], "git rm --quiet talos/extra/ntp.yaml");

    expect(text).not.toContain("ntp.yaml");
    expect(output).toContain("path_dropped");
  });

  test.each(["mv talos production", "git rm --quiet -r talos"])(
    "doesn't adopt another cluster after %s",
    async (change) => {
      expect(await run({ ...files, ...filesIn("staging") }, ["init"], change)).toMatchObject({ code: 1, text: old });
    },
  );

  test("doesn't adopt another cluster's version when tuppr's file is deleted", async () => {
    const tuppr =
      "apiVersion: tuppr.home-operations.com/v1alpha1\nkind: TalosUpgrade\nspec:\n  talos:\n    version: v1.13.8\n";
    const versions = `clusters:
  home:
    versions: { talos: { file: apps/upgrade.yaml, key: spec.talos.version } }
    nodes: { m1: { role: controlplane, address: 192.0.2.1 } }
`;
    const { home } = await run(
      { [path]: versions, "apps/upgrade.yaml": tuppr, "lab/upgrade.yaml": tuppr },
      ["init"],
      "git rm --quiet -r apps",
    );

    expect(home.versions).toEqual({ talos: { file: "talos/versions.yaml", key: "talosVersion" } });
    expect(home.config.todo).toHaveLength(1);
  });

  test("keeps generate, although its patches look like a base", async () => {
    const options = "clusterName: a, endpoint: b, talosVersion: v1.13, kubernetesVersion: v1.35.0, installImage: c";
    const generated = settings.replace(/base: .*/, `generate: { secretsBundle: talos/secrets.yaml, ${options} }`);
    const { text } = await run(
      { ...filesIn("talos"), "talos/secrets.yaml": "a: b\n", [path]: generated },
      ["init", "--force"],
      "git mv talos infra",
    );

    expect(text).toBe(generated.replaceAll("talos/", "infra/"));
  });

  test("an offline diff calls a node new that init has just listed", async () => {
    const listed = { ...filesIn("talos"), [path]: `${settings}    nodes: { m1: {}, m2: {} }\n` };
    const { output } = await run(
      listed,
      ["diff", "--base", "HEAD"],
      "cp talos/nodes/m1.yaml.j2 talos/nodes/m2.yaml.j2",
    );

    expect(output).toMatch(/1 new node.*join\s+m2/s);
  });
});

describe("an error names init", () => {
  test.each(Object.keys(filesIn("talos")))("if %s has moved", async (moved) => {
    const { [moved]: _, ...files } = filesIn("talos");
    expect(await run(files, ["validate"])).toMatchObject({ code: 1, output: expect.stringContaining("chatops init") });
  });

  test("if join gets a node that the settings don't list", async () => {
    const files = { ...filesIn("talos"), "talos/nodes/m2.yaml.j2": node, [path]: `${settings}    nodes: { m1: }\n` };
    const { output } = await run(files, ["join", "m2", "--dry-run", "--trust-branch"]);

    expect(output).toContain("chatops init");
    expect(output).not.toContain("m1");
  });
});

test("a first init doesn't list nodes with DHCP, so that a new file is a new node", async () => {
  const directory = await temporaryFolder(filesIn("talos"));
  const { stdout } = await callCli(["init", "--dry-run"], { directory });

  expect(parse(stdout).clusters.main.nodes).toBeUndefined();
  expect(stdout).toContain("by name: m1");
});
