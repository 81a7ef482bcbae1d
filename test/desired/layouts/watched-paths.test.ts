import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { chooseCluster } from "../../../src/desired/cluster/choose-cluster.ts";
import { defaultSettingsPath } from "../../../src/desired/cluster/cluster.ts";
import { watchedPaths } from "../../../src/desired/layouts/watched-paths.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const version = "{{ files['apps/upgrade.yaml'].version }}";
const base = "talos/base.yaml";
const generate = {
  secretsBundle: base,
  clusterName: "a",
  endpoint: "https://a.test",
  installImage: "a",
  talosVersion: "v1.13",
};
const topf = `patchesDir: ../patches/
schematicId: "@../image.yaml"
data: { a: "ref+sops://values.yaml#/registry/password" }
nodes: [{ host: n1, role: worker }]`;

it.each([
  [{ base, variables: { VERSION: version } }, ["apps/upgrade.yaml"]],
  [{ generate: { ...generate, kubernetesVersion: version } }, ["apps/upgrade.yaml"]],
  [{ base, definitionFiles: ["hosts/{node}.yaml"] }, ["hosts"]],
  [{ topf: "talos/topf.yaml", secretsBundle: "keys.yaml" }, ["values.yaml", "patches", "image.yaml", "keys.yaml"]],
  [{ talhelper: "talos/talconfig.yaml", envFiles: ["env.yaml"] }, ["shared/time.yaml", "sites", "env.yaml"]],
])("watchedPaths() includes what the config reads outside its folder (%#)", async (config, outside) => {
  const files = memoryFiles({
    [defaultSettingsPath]: JSON.stringify({ clusters: { main: { config, nodes: { n1: { address: "192.0.2.1" } } } } }),
    "talos/topf.yaml": topf,
    "talos/talconfig.yaml": 'patches: ["@./own.yaml", "@../shared/time.yaml", "@../sites/$SITE.yaml"]',
    "values.yaml": readFileSync("examples/topf/talos/values.sops.yaml", "utf8"),
  });
  const cluster = chooseCluster(await readSettings(files), {});
  expect(await watchedPaths(cluster, files, "settings")).toEqual(["talos", ...outside, "settings", ".minijinja.toml"]);
});
