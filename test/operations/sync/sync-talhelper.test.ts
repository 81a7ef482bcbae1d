import { describe, expect, test } from "vitest";
import { chooseCluster } from "../../../src/desired/cluster/choose-cluster.ts";
import { defaultSettingsPath } from "../../../src/desired/cluster/cluster.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { openSopsStore } from "../../../src/open-cluster.ts";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { emptySchematic } from "../../../src/talos/images/image-reference.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { renderFirstNode } from "../../support/render-repository.ts";
import { replacing, smallTalhelper, type Texts, talconfig, talenv } from "../../support/talhelper-repository.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";

const { signal } = new AbortController();
const main = { config: { talhelper: talconfig }, acceptDowntime: true };
const environment = { SOPS_AGE_KEY_FILE: "examples/secrets/age.txt" };
const oneNode = (more = "") => replacing(smallTalhelper(more), talconfig, /^ {2}- hostname: w1.*?\.53\n/ms, "");
const live = oneNode();

/** A node that runs what `live` gives, and a repository with `files`. */
async function start(files: Texts, version = "v1.11.5") {
  const repository = memoryFiles({ ...files, [defaultSettingsPath]: JSON.stringify({ clusters: { main } }) });
  const cluster = chooseCluster(await readSettings(repository), {});
  const scene = await operateScene({
    nodes: [{ name: "m1", role: "controlplane" }],
    version,
    schematicId: emptySchematic,
    config: (await renderFirstNode(memoryFiles(live), main)).text,
    repository: { cluster, files },
  });

  const stores = [openSopsStore(repository, environment)];
  const { access } = portsOf(scene.world, scene.world.process("reader"), { stores });
  const request = { cluster, files: repository, selectors: ["all"], command: "diff all" };
  const diff = () => planChanges(request, { openAccess: async () => access }, { signal });
  const config = () => Buffer.from(scene.world.at("m1").config).toString();
  return { ...scene, stores, diff, config };
}

describe("a talhelper repository with its age key", () => {
  test("diff hides a secret of talenv.sops.yaml, and sync gives it to the node", async () => {
    const { diff, operate, stores, config } = await start(
      oneNode("patches: ['machine: { sysctls: { a: $VPN_KEY } }']"),
    );

    const { safe } = await diff();
    await operate("/talos sync", { stores });

    const [, secret = ""] = / a: "?([\w-]+)/.exec(config()) ?? [];
    expect(secret).toMatch(/^example-/);
    expect(safe.nodes).toMatchObject([{ kind: "changed" }]);
    expect(JSON.stringify(safe)).not.toContain(secret);
    expect((await diff()).plan.nodes).toMatchObject([{ kind: "unchanged" }]);
  });

  test("a node keeps the form of its Talos until sync has upgraded it", async () => {
    const { diff, operate, stores, config, world } = await start(replacing(live, talenv, "v1.11.5", "v1.12.3"));

    const { safe } = await diff();
    await operate("/talos sync", { stores });

    expect(JSON.stringify(safe)).not.toContain("HostnameConfig");
    expect(world.at("m1").runs.version).toBe("v1.12.3");
    expect(config()).toContain("kind: HostnameConfig");
    expect((await diff()).plan.nodes).toMatchObject([{ kind: "unchanged" }]);
  });

  test("a node with a newer Talos than Git keeps the form in Git, as with talhelper", async () => {
    const { diff } = await start(live, "v1.12.3");

    expect(JSON.stringify((await diff()).safe)).not.toContain("HostnameConfig");
  });

  test("upgrade-k8s suggests the line in talenv.yaml", async () => {
    const { operate, stores } = await start(live);

    const result = await operate("/talos upgrade-k8s v1.34.2 --accept-downtime", { stores });

    const changes = [{ file: talenv, line: 2, after: "kubernetesVersion: v1.34.2" }];
    expect(result).toMatchObject({ suggestedChange: { changes, unplaced: [] } });
  });
});
