import { describe, expect, it } from "vitest";
import { findUnaffected } from "../../../src/action/plan-phase/find-unaffected.ts";
import type { RepositoryFiles } from "../../../src/desired/cluster/repository-files.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { nodeFile, orchard, orchardSettings, release } from "../../support/orchard.ts";
import { smallTalhelper } from "../../support/talhelper-repository.ts";

type Texts = Readonly<Record<string, string>>;
/** Null removes a file. */
type Edits = Readonly<Record<string, string | null>>;

const { signal } = new AbortController();
const choice = { cluster: undefined, selectors: ["all"], settingsPath: ".github/talos-chatops.yaml" };

function changesOf(files: Texts, edits: Edits, settings: string | undefined) {
  const kept = Object.entries({ ...files, ...edits }).flatMap(([path, text]) => (text === null ? [] : [[path, text]]));
  const paths = Object.keys(edits);
  return {
    base: memoryFiles(files),
    head: memoryFiles(Object.fromEntries(kept)),
    before: paths.filter((path) => path in files),
    after: paths.filter((path) => edits[path] !== null),
    settings,
  };
}

const find = (files: Texts, edits: Edits, settings?: string) =>
  findUnaffected(changesOf(files, edits, settings), choice, signal);

const edit = (path: keyof typeof orchard, from: string, to: string) => ({ [path]: orchard[path].replace(from, to) });

const appUpdate = { "kubernetes/apps/web/helmrelease.yaml": release("2.1.0") };

const unrelated: readonly (readonly [string, Edits])[] = [
  ["an app's update", appUpdate],
  ["a new app", { "kubernetes/apps/mail/values.yaml": "cluster: { name: mail }\n" }],
  ["a removed app", { "kubernetes/apps/web/helmrelease.yaml": null }],
  ["a workflow", { ".github/workflows/talos-diff.yaml": "on: pull_request\n" }],
  ["notes among the nodes", { "metal/nodes/README.md": "# Nodes\n" }],
  ["a tool's version", edit(".mise.toml", "1.11.1", "1.11.2")],
];

const related: readonly (readonly [string, Edits])[] = [
  ["a node's file", { "metal/nodes/fig.yaml": nodeFile("date") }],
  ["a new, empty node", { "metal/nodes/date.yaml": "" }],
  ["a removed node", { "metal/nodes/fig.yaml": null }],
  ["a patch that nothing reads", { "spare/talos-patch.yaml": nodeFile("spare") }],
  ["an included template", edit("metal/tuning/sysctls.txt", "10", "20")],
  ["a removed include", { "metal/tuning/sysctls.txt": null }],
  ["an inlined manifest", { "metal/dns/helmrelease.yaml": release("1.1.0") }],
  ["a version among the apps", edit("kubernetes/apps/upgrades/versions.yaml", "1.11.1", "1.11.2")],
  ["the template settings", { ".minijinja.toml": "trim-blocks = true\n" }],
  ["the settings", { ".github/talos-chatops.yaml": "" }],
];

it("findUnaffected() without settings asks for a diff of an env file for Talos, but not of an app's", async () => {
  expect(await find(orchard, { "shell.env": "TALOS_VERSION=v1.11.2\n" })).toBeUndefined();
  expect(await find(orchard, { "shell.env": "ZONE=a\n" })).toMatchObject({ isProven: true });
});

it("findUnaffected() asks for a diff if mise changes a variable that a placeholder stands for", async () => {
  const mise = (disk: string, zone: string) => ({ ".mise.toml": `[env]\nDISK = "${disk}"\nZONE = "${zone}"\n` });
  const files = { ...smallTalhelper("worker: { nodeLabels: { disk: $DISK } }"), ...mise("sda", "a") };

  expect(await find(files, mise("sdb", "a"))).toBeUndefined();
  expect(await find(files, mise("sda", "b"))).toMatchObject({ isProven: true });
});

describe.each([
  { name: "with settings", settings: orchardSettings("main") },
  { name: "without settings", settings: undefined },
])("findUnaffected() $name", ({ settings }) => {
  it.each(unrelated)("names the cluster for %s", async (_, edits) => {
    expect(await find(orchard, edits, settings)).toMatchObject({ isProven: true });
  });

  it.each(related)("asks for a diff of %s", async (_, edits) => {
    expect(await find(orchard, edits, settings)).toBeUndefined();
  });

  it("asks for a diff of a SOPS file that a config refers to, but not of an app's", async () => {
    const token = edit("metal/machineconfig.yaml.j2", "op://orchard/talos/token", "ref+sops://keys/a.sops.yaml#/token");
    const files = { ...orchard, ...token, "keys/a.sops.yaml": "token: ENC[1]\n", "keys/b.sops.yaml": "a: ENC[1]\n" };

    expect(await find(files, { "keys/a.sops.yaml": "token: ENC[2]\n" }, settings)).toBeUndefined();
    expect(await find(files, { "keys/b.sops.yaml": "a: ENC[2]\n" }, settings)).toMatchObject({ isProven: true });
  });

  it("doesn't blame an app for a broken base, but can't tell what the base would read", async () => {
    const broken = { ...orchard, ...edit("metal/machineconfig.yaml.j2", "  sysctls:", "{% if %}") };

    expect(await find(broken, appUpdate, settings)).toMatchObject({ isProven: true });
    expect(await find(broken, { "talos/motd.txt": "hello" }, settings)).toBeUndefined();
  });

  it("asks for a diff if GitHub doesn't return a file", async () => {
    const changes = changesOf(orchard, { "metal/dns/helmrelease.yaml": release("1.1.0") }, settings);
    const read: RepositoryFiles["read"] = async (path) => {
      if (path.endsWith("sysctls.txt")) throw new UserError("Cannot read it", { code: "github_failed" });
      return changes.head.read(path);
    };

    expect(await findUnaffected({ ...changes, head: { ...changes.head, read } }, choice, signal)).toBeUndefined();
  });
});

describe("findUnaffected()", () => {
  const unknownLayout = { "deploy.sh": "talosctl apply-config\n", "one/patch.yaml": nodeFile("one") };

  it.each<readonly [string, Edits]>([
    ["a recipe", edit("justfile", "-n {{node}}", "-n {{node}} --mode staged")],
    ["mise's variables", edit(".mise.toml", "[env]", '[env]\nTALOS_VERSION = "v1.12.0"')],
  ])("asks for a diff of %s if there are no settings", async (_, edits) => {
    expect(await find(orchard, edits)).toBeUndefined();
  });

  it("finds the version that a recipe reads among hundreds of apps", async () => {
    const apps = Array.from({ length: 300 }, (_, index) => [`kubernetes/apps/a${index}/app.yaml`, release("1.0.0")]);
    const large = { ...orchard, ...Object.fromEntries(apps) };

    expect(await find(large, appUpdate)).toMatchObject({ names: ["orchard"], isProven: true });
    expect(await find(large, edit("kubernetes/apps/upgrades/versions.yaml", "1.11.1", "1.11.2"))).toBeUndefined();
  });

  it("tells an app from a Talos file in an unknown layout", async () => {
    expect(await find(unknownLayout, appUpdate)).toMatchObject({ names: ["main"], isProven: false });
    expect(await find(unknownLayout, { "one/patch.yaml": null })).toBeUndefined();
  });

  it("names no cluster if the settings are broken", async () => {
    expect(await find(orchard, appUpdate, "clusters: [")).toMatchObject({ names: [], isProven: false });
  });
});
