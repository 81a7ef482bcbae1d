import { execFileSync } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { listVersionFiles } from "../../../src/cli/init/find-versions.ts";
import { proposeSettings } from "../../../src/cli/init/propose-settings.ts";
import { type LiveCluster, proposeVersions } from "../../../src/cli/init/propose-versions.ts";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { callCli } from "../../support/call-cli.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { startCluster } from "../../support/start-cluster.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { terraformFiles } from "../../support/world/versions-only-cluster.ts";

const live: LiveCluster = {
  context: "orchard",
  nodes: [{ name: "apple", role: "controlplane", address: "192.0.2.11" }],
  versions: { Talos: "v1.13.8", Kubernetes: "v1.34.1" },
};

async function propose(files: Record<string, string>, cluster?: LiveCluster) {
  const context = await openRenderContext(memoryFiles(files), { signal: new AbortController().signal });
  const start = await proposeSettings(context, async () => cluster);
  const { clusters } = parse(start.text);
  return { ...start, main: clusters.orchard ?? clusters.main };
}

describe("proposeSettings() without configs", () => {
  it("names only Terraform's Kubernetes version, and takes the rest from the cluster", async () => {
    const { main, newFiles } = await propose(terraformFiles(), live);

    expect(newFiles.map(({ text }) => parse(text))).toEqual([{ talosVersion: "v1.13.8" }]);
    expect(main).toEqual({
      environment: "talos-orchard",
      versions: {
        talos: { file: "talos/versions.yaml", key: "talosVersion" },
        kubernetes: { file: "infra/variables.tf", key: "kubernetes_version" },
      },
      nodes: { apple: { role: "controlplane", address: "192.0.2.11" } },
    });
  });

  it("names the cluster after the repository if nothing else has a name", async () => {
    const context = await openRenderContext(memoryFiles(terraformFiles()), { signal: new AbortController().signal });
    const { text } = await proposeSettings(context, async () => undefined, { repositoryName: "home-ops" });

    expect(parse(text).clusters).toMatchObject({ "home-ops": { environment: "talos-home-ops" } });
  });

  it("prefers a value to the default that it overrides", async () => {
    const { main } = await propose({ ...terraformFiles(), "infra/a.tfvars": 'kubernetes_version = "1.34.2"\n' });

    expect(main.versions.kubernetes.file).toBe("infra/a.tfvars");
  });

  it("writes no version that it hasn't read from a node", async () => {
    const { newFiles, text } = await propose(terraformFiles());

    expect(newFiles.map((file) => parse(file.text))).toEqual([{ talosVersion: "TODO" }]);
    expect(text).toContain("not from infra/variables.tf");
  });

  it("keeps its own file, also among Terraform's files", async () => {
    const files = { "talos/main.tf": 'variable "talos_version" {\n  default = "v1.13.8"\n}\n' };
    const first = await propose(files, live);
    const second = await propose({ ...files, "talos/versions.yaml": first.newFiles[0]?.text ?? "" }, live);

    expect(second).toMatchObject({ newFiles: [], main: first.main });
  });

  it("asks about a version in Git that the nodes don't run", async () => {
    const { main } = await propose({ "cluster.env": "TALOS_VERSION=v1.9.5\n" }, live);

    expect(main.config.todo).toEqual([expect.stringMatching(/v1\.9\.5.*v1\.13\.8/)]);
  });

  it.each([
    ["192.0.2.11", "v1.13.8"],
    ["198.51.100.1", "TODO"],
  ])("takes versions only from the repository's own cluster: with a node at %s, %s", async (address, version) => {
    const node = { name: "apple", role: "controlplane", address } as const;
    const known = { name: "main", folder: "", nodes: [node], mentions: [], live, newFile: "versions.yaml" };

    expect(parse(proposeVersions(known).newFile?.text ?? "").talosVersion).toBe(version);
  });

  it.each([
    ["no version", { justfile: "gen:\n  talosctl gen config orchard https://192.0.2.10:6443\n" }],
    ["a key of Ansible", { "group_vars/pxe.yaml": "talos_version: v1.13.8\n" }],
    [
      "a key that Terraform reads",
      {
        "infra/main.tf": 'locals {\n  talos_version = yamldecode(file("../site.yaml")).talos_version\n}\n',
        "site.yaml": "talos_version: v1.13.8\n",
      },
    ],
    ["two keys with one value", { "a.env": "TALOS_VERSION=v1.13.8\n", "b.env": "TALOS_VERSION=v1.13.8\n" }],
    [
      "only tuppr's",
      {
        "a.yaml":
          "apiVersion: tuppr.home-operations.com/v1alpha1\nkind: TalosUpgrade\nspec:\n  talos:\n    version: v1.13.9\n",
      },
    ],
    [
      "only a config's contract",
      { "main.tf": 'data "talos_machine_configuration" "a" {\n  talos_version = "v1.9.0"\n}\n' },
    ],
  ])("writes the running versions into a new file if Git has %s", async (_, files) => {
    const { main, newFiles } = await propose(files, live);

    expect(main.versions.talos).toEqual({ file: "talos/versions.yaml", key: "talosVersion" });
    expect(newFiles.map(({ text }) => parse(text))).toEqual([
      { talosVersion: "v1.13.8", kubernetesVersion: "v1.34.1" },
    ]);
  });
});

describe("init without configs", () => {
  async function createRepository(untracked: Record<string, string> = {}) {
    const directory = await temporaryFolder({ "README.md": "My cluster\n", ...untracked });
    const git = (...args: string[]) => execFileSync("git", args, { cwd: directory });
    git("init", "--quiet");
    git("add", "README.md");
    return { directory, git };
  }

  it.each(["untracked", "tracked"])("fills in its own %s file once it has a talosconfig", async (state) => {
    const { directory, git } = await createRepository();
    await callCli(["init"], { directory });
    if (state === "tracked") git("add", "--all");

    const talosconfig = join(await temporaryFolder(), "talosconfig");
    await writeFile(talosconfig, (await startCluster()).talosconfig);
    const { stdout } = await callCli(["init", "--json", "--talosconfig", talosconfig], { directory });

    expect(JSON.parse(stdout).complete).toBe(true);
    expect(await readdir(join(directory, "talos"))).toEqual(["versions.yaml"]);
    expect(await readFile(join(directory, "talos/versions.yaml"), "utf8")).not.toContain("TODO");
  });

  it("neither uses nor replaces another untracked file of that name", async () => {
    const { directory } = await createRepository({ "talos/versions.yaml": "cilium: 1.18.0\n" });
    const { stdout } = await callCli(["init", "--force", "--json"], { directory });

    expect(JSON.parse(stdout).newFiles).toMatchObject([{ path: "talos/main-versions.yaml" }]);
    expect(await readFile(join(directory, "talos/versions.yaml"), "utf8")).toBe("cilium: 1.18.0\n");
  });

  it("says why it couldn't ask the cluster", async () => {
    const { stderr } = await callCli(["init", "--talosconfig", "/no/such/file"], await createRepository());

    expect(stderr).toMatch(/^warning: .*\/no\/such\/file/m);
  });
});

it("listVersionFiles() also lists the files that the nodes don't follow", async () => {
  const files = memoryFiles({ "pxe/a.tfvars": 'talos_version = "v1.13.8"\n', "app.yaml": "version: 1.13.8\n" });

  expect(await listVersionFiles(files, new AbortController())).toEqual(["pxe/a.tfvars"]);
});
