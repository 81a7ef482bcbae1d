/** Files as people save and paste them. Each is read like the clean file, or refused with its cause. */
import { cp, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { callCli } from "../support/call-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const settings = ".github/talos-chatops.yaml";
const patch = "talos/all/90-labels.yaml";
const labels = "# Labels\nmachine:\n  nodeLabels:\n    zone: attic\n";

const talconfig = `clusterName: lab
talosVersion: v1.13.6
kubernetesVersion: v1.34.1
endpoint: https://192.0.2.1:6443
nodes:
  - { hostname: m1, ipAddress: 192.0.2.1, controlPlane: true, installDisk: /dev/sda }
`;

const utf16 = (text: string) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");

async function openExample() {
  const directory = await temporaryFolder();
  await cp("examples/topf", directory, { recursive: true });
  await cp("examples/secrets/age.txt", join(directory, "age.txt"));
  await writeFile(join(directory, patch), labels);

  const environment = { SOPS_AGE_KEY_FILE: join(directory, "age.txt") };
  const write = (path: string, content: string | Buffer) => writeFile(join(directory, path), content);
  return {
    directory,
    write,
    edit: async (path: string, change: (text: string) => string | Buffer) =>
      write(path, change(await readFile(join(directory, path), "utf8"))),
    run: (line: string) => callCli(line.split(" "), { directory, environment }),
  };
}

describe("encodings and line ends", () => {
  test.each([
    { name: "UTF-16", save: utf16 },
    { name: "UTF-16BE", save: (text: string) => utf16(text).swap16() },
    { name: "CR line ends", save: (text: string) => text.replaceAll("\n", "\r") },
  ])("render reads files with $name like clean files", async ({ save }) => {
    const { run, edit } = await openExample();
    const clean = await run("render cp-1");
    for (const path of [settings, patch, "talos/topf.yaml", "talos/secrets.sops.yaml", "age.txt"])
      await edit(path, save);

    expect(clean.stdout).toContain("zone: attic");
    expect(await run("render cp-1")).toEqual(clean);
  });

  test("status reads a talosconfig in UTF-16", async () => {
    const { run, write } = await openExample();
    const withoutEndpoints = "context: main\ncontexts:\n  main:\n    endpoints: []\n";
    await write("talosconfig", withoutEndpoints);
    const clean = await run("status --talosconfig talosconfig");

    await write("talosconfig", utf16(withoutEndpoints));
    expect(await run("status --talosconfig talosconfig")).toEqual(clean);
  });

  test.each([settings, patch, "age.txt"])("render refuses %s in UTF-16 without a byte order mark", async (path) => {
    const { run, edit } = await openExample();
    await edit(path, (text) => Buffer.from(text, "utf16le"));
    expect((await run("render cp-1")).stderr).toMatch(/UTF-16/);
  });
});

describe("invisible characters", () => {
  test.each([
    { name: "in an indent", text: "machine:\n\u00a0\u00a0type: worker\n", cause: /no-break space.*line 2/ },
    { name: "after a value", text: "apiVersion: v1alpha1\nkind: HostnameConfig\u00a0\n", cause: /U\+00A0.*line 2/ },
    { name: "before a comment", text: labels.replace("attic", "attic\u00a0# top"), cause: /U\+00A0.*line 4/ },
    { name: "in a key", text: labels.replace("zone", "zo\u200bne"), cause: /U\+200B.*line 4/ },
    { name: "that ends a comment", text: labels.replace("\n", "\u2028"), cause: /U\+2028.*line 1/ },
    { name: "in a block text's indent", text: "a: |\n  b:\n  \u00a0c: d\n", cause: /U\+00A0.*line 3/ },
    { name: "after a block text", text: "a: |\n  b\nc: d\u00a0\n", cause: /U\+00A0.*line 3, column 5/ },
  ])("render refuses one $name", async ({ text, cause }) => {
    const { run, write } = await openExample();
    await write(patch, text);
    expect((await run("render cp-1")).stderr.replace(/\s+/g, " ")).toMatch(cause);
  });

  test.each([settings, "talos/topf.yaml", "talos/schematic.yaml", "talos/all/20-network.yaml.tpl"])(
    "render refuses no-break spaces in the indents of %s",
    async (path) => {
      const { run, edit } = await openExample();
      await edit(path, (text) => text.replace(/^ /gm, "\u00a0"));
      expect((await run("render cp-1")).stderr).toContain("U+00A0");
    },
  );

  test.each([settings, patch, "talos/topf.yaml"])("render names a Markdown code fence around %s", async (path) => {
    const { run, edit } = await openExample();
    await edit(path, (text) => `\`\`\`yaml\n${text}\`\`\`\n`);
    expect((await run("render cp-1")).stderr).toContain("Markdown code fence");
  });

  test("render keeps one in quotes, in a comment, between words and within a block text", async () => {
    const { run, write } = await openExample();
    await write(
      patch,
      'machine: # a\u00a0b\n  nodeAnnotations:\n    a: "b\u00a0"\n    b: 10\u00a0km\n    c: |\n      d\u00a0e\n',
    );
    expect(await run("render cp-1")).toMatchObject({ code: 0, stdout: expect.stringContaining("d\u00a0e") });
  });
});

test.each(["talosVersion", "kubernetesVersion"])("render refuses a talconfig's %s with a capital V", async (key) => {
  const { run, write } = await openExample();
  await write(settings, "clusters:\n  main:\n    config:\n      talhelper: talos/talconfig.yaml\n");
  await write("talos/talsecret.sops.yaml", await readFile("examples/topf/talos/secrets.sops.yaml"));
  await write("talos/talconfig.yaml", talconfig.replace(`${key}: v`, `${key}: V`));
  expect((await run("render m1")).stderr).toContain(`${key} isn't a version`);
});

test.each(["validate", "init", "diff --base ."])("%s points to settings that are named .yml", async (line) => {
  const { run, directory } = await openExample();
  await rename(join(directory, settings), join(directory, ".github/talos-chatops.yml"));
  expect(await run(line)).toMatchObject({ code: 1, stderr: expect.stringContaining("talos-chatops.yml") });
});

test("validate refuses settings with 30,000 keys quickly", async () => {
  const { run, write } = await openExample();
  await write(settings, Array.from({ length: 30_000 }, (_, index) => `k${index.toString(36)}:\n`).join(""));

  const before = process.cpuUsage();
  expect((await run("validate")).stderr).toContain("unknown setting");
  expect(process.cpuUsage(before).user / 1000).toBeLessThan(4000);
});
