import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { proposeSettings } from "../../../src/cli/init/propose-settings.ts";
import type { LiveCluster } from "../../../src/cli/init/propose-versions.ts";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { terraformFiles } from "../../support/world/versions-scene.ts";

const live: LiveCluster = {
  context: "orchard",
  nodes: [{ name: "apple", role: "controlplane", address: "192.0.2.11" }],
  versions: { Talos: "v1.13.8", Kubernetes: "v1.34.1" },
};

async function propose(files: Record<string, string>, cluster?: LiveCluster) {
  const context = await openRenderContext(memoryFiles(files), { signal: new AbortController().signal });
  const start = await proposeSettings(context, async () => cluster);
  return { ...start, main: parse(start.text).clusters.main };
}

describe("proposeSettings() without configs", () => {
  it("names Terraform's variables, and takes the nodes from the cluster", async () => {
    const { main, newFiles } = await propose(terraformFiles(), live);

    expect(newFiles).toEqual([]);
    expect(main).toEqual({
      environment: "talos-main",
      versions: {
        talos: { file: "infra/variables.tf", key: "talos_version" },
        kubernetes: { file: "infra/variables.tf", key: "kubernetes_version" },
      },
      nodes: { apple: { role: "controlplane", address: "192.0.2.11" } },
    });
  });

  it("prefers a value to the default that it overrides, and asks without a cluster", async () => {
    const { main } = await propose({ ...terraformFiles(), "infra/terraform.tfvars": 'talos_version = "v1.13.9"\n' });

    expect(main.versions.talos.file).toBe("infra/terraform.tfvars");
    expect(main.config.todo).toEqual([expect.stringContaining("nodes"), expect.stringContaining("infra/variables.tf")]);
  });

  it.each([
    ["no version", { justfile: "gen:\n  talosctl gen config orchard https://192.0.2.10:6443\n" }],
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
