/** Git has only the versions. The same plan and engine bring them to the nodes, and leave the configs to their owner. */

import { describe, expect, it } from "vitest";
import { errorsOf } from "../../src/health/gate.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { resultJson } from "../../src/report/plan/result-json.ts";
import { isBroken, summarizePlan } from "../../src/report/plan/summarize-plan.ts";
import { memoryFiles } from "../support/memory-files.ts";
import type { Scene } from "../support/world/operate-scene.ts";
import { versionedConfig } from "../support/world/sync-configs.ts";
import { terraformFiles, versionsOnlyCluster } from "../support/world/versions-only-cluster.ts";

const newTalos = terraformFiles({ talos: "v1.13.9" });
const newBoth = terraformFiles({ talos: "v1.13.9", kubernetes: "1.34.2" });

const configsOf = ({ world }: Scene) => new Set(world.nodes.map(({ config }) => Buffer.from(config).toString()));
const codesOf = (all: readonly { readonly code: string }[]) => all.map(({ code }) => code);

describe("the diff of a cluster without configs", () => {
  it("names the new versions, and what Terraform finds afterwards", async () => {
    const plan = await (await versionsOnlyCluster(newBoth)).diff();

    expect(summarizePlan(plan).headline).toBe("Talos 1.13.8 → 1.13.9, Kubernetes 1.34.1 → 1.34.2, 4 nodes reboot");
    expect(plan.notes.map(({ message }) => message)).toEqual([
      "The Talos upgrade doesn't change the machine configs, so Terraform won't see any drift",
      "The Kubernetes upgrade writes new images into the machine configs, and Terraform may overwrite them with the old images",
    ]);
  });

  it("says nothing of the configs if the versions match", async () => {
    const plan = await (await versionsOnlyCluster(terraformFiles())).diff();

    expect(resultJson(plan)).toMatchObject({ changed: false, headline: "no new version" });
    expect(renderComment(plan, {}).join()).not.toMatch(/config|unchanged|no changes/i);
  });

  it("counts another Kubernetes version as a difference", async () => {
    const plan = await (await versionsOnlyCluster(terraformFiles({ kubernetes: "1.34.2" }))).diff();
    expect(resultJson(plan)).toMatchObject({ changed: true, headline: "Kubernetes 1.34.1 → 1.34.2" });
  });

  it("shows the new version of a component that has no image in the live config", async () => {
    const config = versionedConfig().replace(/ {2}kubelet:\n.*\n/, "");
    const plan = await (await versionsOnlyCluster(terraformFiles(), { config })).diff();
    expect(resultJson(plan)).toMatchObject({ changed: true, headline: "Kubernetes Talos default → 1.34.1" });
  });

  it("names a changed patch that it doesn't compare", async () => {
    const files = { ...terraformFiles(), "talos/patches/sysctls.yaml": "machine:\n  sysctls: { a: b }\n" };
    const plan = await (await versionsOnlyCluster(files)).diff({ changedPaths: ["talos/patches/sysctls.yaml"] });
    expect(codesOf(plan.notes)).toEqual(["file_unused", "versions_followed"]);
  });

  it.each([
    ["pxe/main.tf", 'variable "talos_version" {\n  default = "v1.13.8"\n}\n'],
    ["talos/install.yaml", "machine:\n  install:\n    image: ghcr.io/siderolabs/installer:v1.13.8\n"],
  ])("names the file that the nodes follow, and no upgrade, for a new version in %s", async (path, text) => {
    const base = memoryFiles({ ...terraformFiles(), [path]: text });
    const scene = await versionsOnlyCluster({ ...terraformFiles(), [path]: text.replace("1.13.8", "1.13.9") });

    for (const request of [{ base }, { defaultBranch: base, changedPaths: [path] }, {}]) {
      const plan = await scene.diff(request);
      expect(plan.notes).toMatchObject([
        { message: expect.stringMatching(/(version comes|versions come) from .*infra\/variables.tf/) },
      ]);
      expect(summarizePlan(plan).headline).toMatch(/^(no new version|1 .*file not evaluated)$/);
    }
  });

  it("names the new version offline", async () => {
    const plan = await (await versionsOnlyCluster(newTalos)).diff({ base: memoryFiles(terraformFiles()) });
    expect(summarizePlan(plan).headline).toBe("Talos 1.13.8 → 1.13.9, 1 Terraform file not evaluated");
  });

  it("fails offline if the change makes a version unreadable", async () => {
    const scene = await versionsOnlyCluster(terraformFiles({ talos: "latest" }));
    const plan = await scene.diff({ base: memoryFiles(terraformFiles()) });

    expect(isBroken(plan)).toBe(true);
    expect(plan.notes).toMatchObject([{ code: "version_invalid", location: { file: "infra/variables.tf", line: 2 } }]);
  });
});

describe("an operation on a cluster without configs", () => {
  it.each(["upgrade all", "sync"])("%s keeps each node's schematic and config", async (line) => {
    const schematicId = "b".repeat(64);
    const scene = await versionsOnlyCluster(newTalos, { schematicId });

    expect((await scene.operate(line))?.progress.state).toBe("succeeded");
    expect(resultJson(await scene.diff()).nodes).toMatchObject(
      scene.world.nodes.map(() => ({ image: { upgrade: "none", liveVersion: "v1.13.9", liveSchematic: schematicId } })),
    );
    expect(scene.world.log.filter((write) => write.startsWith("apply"))).toEqual([]);
  });

  it.each(["upgrade-k8s", "sync"])("%s changes only the Kubernetes images of the configs", async (line) => {
    const scene = await versionsOnlyCluster(terraformFiles({ kubernetes: "1.34.2" }));

    expect((await scene.operate(line))?.progress.state).toBe("succeeded");
    expect(resultJson(await scene.diff()).changed).toBe(false);
    const restored = [...configsOf(scene)].map((config) => config.replaceAll("v1.34.2", "v1.34.1"));
    expect(new Set(restored)).toEqual(new Set([versionedConfig()]));
  });

  it("continues a sync of both versions after a kill", async () => {
    const scene = await versionsOnlyCluster(newBoth);
    const process = scene.world.process("killed");
    process.afterWrite = (write) => {
      process.dead = write === "reboot w1";
    };

    expect(await scene.operate("sync", { process })).toBeUndefined();
    expect((await scene.continue())?.progress.state).toBe("succeeded");
    expect(resultJson(await scene.diff()).changed).toBe(false);
  });

  it("takes the schematic from the file that the settings name", async () => {
    const settings = `    versions:
      talos: { file: infra/variables.tf, key: talos_version }
    config: { schematic: schematic.yaml }
`;
    const scene = await versionsOnlyCluster(
      { ...terraformFiles(), "schematic.yaml": "customization: {}\n" },
      { settings },
    );
    expect((await scene.diff()).nodes[0]).toMatchObject({ image: { upgrade: "schematic" } });
  });

  it("doesn't sync a node on which another tool has staged a config", async () => {
    const scene = await versionsOnlyCluster(newTalos);
    scene.world.at("w1").staged = Buffer.from(versionedConfig({ machine: "  sysctls: { a: b }\n" }));
    expect(errorsOf((await scene.prepare("sync")).findings)).toMatchObject([{ code: "staged_config", node: "w1" }]);
  });

  it("suggests the line to change after an upgrade to another Kubernetes version", async () => {
    const scene = await versionsOnlyCluster(terraformFiles());
    expect(await scene.operate("upgrade-k8s v1.34.2")).toMatchObject({
      suggestedChange: {
        changes: [{ file: "infra/variables.tf", line: 6, after: '  default = "1.34.2"' }],
        unplaced: [],
      },
    });
  });

  it("warns that it can't install a node again after a reset", async () => {
    const scene = await versionsOnlyCluster(newTalos);
    expect(codesOf((await scene.prepare("reset w1 --confirm w1")).findings)).toContain("config_owner");
  });

  it("refuses apply, and says how to add configs", async () => {
    const scene = await versionsOnlyCluster(newTalos);
    await expect(scene.prepare("apply all")).rejects.toMatchObject({ code: "configs_missing" });
  });

  it("gives one reason, and not one for each node, if the settings name no versions", async () => {
    const { findings, nodes } = await (await versionsOnlyCluster({}, { settings: "" })).prepare("sync");
    const messages = errorsOf(findings).map(({ message }) => message);

    expect(messages).toHaveLength(1);
    expect(JSON.stringify(nodes)).not.toContain(messages[0]);
  });

  it("needs no versions for a command that names its own", async () => {
    const scene = await versionsOnlyCluster({}, { settings: "" });

    expect(errorsOf((await scene.prepare("upgrade w1")).findings)).not.toEqual([]);
    expect((await scene.operate("upgrade w1 --version v1.13.9"))?.progress.state).toBe("succeeded");
    expect((await scene.operate("reboot w1"))?.progress.state).toBe("succeeded");
  });
});
