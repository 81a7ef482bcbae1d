import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { diff, edit, type Files } from "../support/diff-without-settings.ts";
import { encryptedEnv, smallTalhelper } from "../support/talhelper-repository.ts";

const risky = `cluster:
  extraManifests: [https://example.com/cni.yml]
machine:
  install: { wipe: true, extraKernelArgs: [quiet] }
`;
const plainKeys = "machine:\n  token: medlar.0123456789abcdef\n";
const tuppr =
  "apiVersion: tuppr.home-operations.com/v1alpha1\nkind: TalosUpgrade\nspec:\n  talos: { version: v1.13.4 }\n";
const terraform = 'resource "talos_machine_secrets" "lab" {\n  talos_version = "v1.13.4"\n}\n';

const talhelper = { ...smallTalhelper("patches: ['@./a.yaml']"), "talos/a.yaml": risky + plainKeys.slice(9) };
const topf = {
  "talos/topf.yaml": `clusterName: orchard
clusterEndpoint: https://192.0.2.10:6443
talosVersion: v1.13.4
kubernetesVersion: v1.35.2
colour: green
nodes:
  - { host: apple, ip: 192.0.2.11, role: control-plane }
`,
  "talos/secrets.yaml": readFileSync("examples/topf/talos/secrets.sops.yaml", "utf8"),
  "talos/all/a.yaml": risky,
};
const templates = {
  justfile: `apply node:
    talosctl machineconfig patch <(minijinja-cli talos/base.j2) -p @talos/nodes/{{node}}.yaml | talosctl apply-config -f -
`,
  "talos/base.j2": "{# The patches have it all. #}\n",
  "talos/nodes/ash.yaml": `version: v1alpha1\n${risky}  type: controlplane\n  network: { hostname: oak }\n`,
};

/** Renames a file or a folder, also where a file names it. */
function rename(files: Files, from: string, to: string): Files {
  const entries = Object.entries(files).map((entry) => entry.map((text) => text.replaceAll(from, to)));
  return Object.fromEntries(entries);
}

const listWarnings = ({ notes }: { readonly notes: readonly string[] }) =>
  notes.filter((note) => !note.startsWith("info"));

test.each<[string, Files, string, string]>([
  ["a patch with grants and dangers", { "talos/a.yaml": risky }, "a.yaml", "b.yaml"],
  ["a SOPS file", { "talos/a.sops.yaml": smallTalhelper()[encryptedEnv] ?? "" }, "a.sops", "b.sops"],
  ["a patch with plain keys", { "talos/a.yaml": plainKeys }, "a.yaml", "b.yaml"],
  ["a patch with an old mistake", { "talos/a.yaml": "machine:\n  sysctl: {}\n" }, "a.yaml", "b.yaml"],
  ["an object of tuppr", { "apps/tuppr/talos.yaml": tuppr }, "apps/", "system/"],
  ["a Terraform file", { "infra/a.tf": terraform }, "a.tf", "b.tf"],
  ["an input of Terraform", { "infra/main.tf": terraform, "infra/a.txt": risky + plainKeys.slice(9) }, ".txt", ".yaml"],
])("renaming %s warns of nothing, and gets no comment", async (_, base, from, to) => {
  expect(await diff(base, rename(base, from, to))).toMatchObject({ notes: [], getsComment: false });
});

test.each<[string, Files, string, string]>([
  ["a patch of a talconfig", talhelper, "/a.yaml", "/b.yaml"],
  ["the folder of a talconfig", talhelper, "talos/", "metal/"],
  ["the folder of a topf file with an old warning", topf, "talos/", "metal/"],
  ["a base with an old warning", templates, "base.j2", "cluster.j2"],
  ["a node that keeps its hostname", templates, "/ash.", "/elm."],
])("renaming %s warns no node", async (_, base, from, to) => {
  const result = await diff(base, rename(base, from, to));

  expect(result.nodes).not.toEqual([]);
  expect(listWarnings(result)).toEqual([]);
});

test("a renamed file still gets a warning that is new", async () => {
  const head = edit(rename(topf, "talos/", "metal/"), "metal/topf.yaml", "nodes:", "shape: round\nnodes:");

  expect(listWarnings(await diff(topf, head))).toEqual([expect.stringContaining("shape")]);
});

const olderTopf = {
  ...rename(topf, "all/", "patches/"),
  "talos/control-plane/b.yaml": "machine:\n  sysctls: { a: b }\n",
};
const movedTopf = rename(olderTopf, "patches/", "all/");

test("a folder that only an older tool read is shown as moved, and warns of nothing", async () => {
  const result = await diff(olderTopf, movedTopf);

  expect(result).toMatchObject({ nodes: ["apple unchanged"], files: ["talos/all/a.yaml"] });
  expect(listWarnings(result)).toEqual([]);
});

test("an edit during such a move is the only change", async () => {
  const { nodes } = await diff(olderTopf, edit(movedTopf, "talos/all/a.yaml", "wipe: true", "wipe: false"));

  expect(nodes).toEqual(["apple machine.install.wipe"]);
});

test.each<[string, Files, string, string]>([
  ["joins patches that are in use", olderTopf, "patches/", "control-plane/"],
  ["joins them with its subfolder", rename(olderTopf, "patches/", "off/gpu/"), "off/", "control-plane/"],
  ["leaves other unused patches behind", { ...olderTopf, "talos/patches/c.yaml": plainKeys }, "patches/a", "all/a"],
])("a patch that %s is turned on", async (_, base, from, to) => {
  expect(listWarnings(await diff(base, rename(base, from, to)))).not.toEqual([]);
});
