import { expect, test } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { describeNotice } from "../../src/report/operation/render-merge-notice.ts";
import { clusterToRecover } from "../support/world/cluster-to-recover.ts";
import { mergeScene } from "../support/world/merge-scene.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import type { WorldNode } from "../support/world/world.ts";

const manifest = (text: string) => `  inlineManifests: [{ name: a, contents: ${text} }]\n`;
const config = versionedConfig({ documents: manifest("one") });

test.each(["sync m2", "apply m2"])("%s reboots for etcd's arguments, although the node sees no need", async (line) => {
  const scene = await operateScene(
    syncing({ documents: "  etcd: { extraArgs: { a: b } }\n" }, { documents: "  etcd: { extraArgs: { a: c } }\n" }),
  );

  expect(await scene.operate(line)).toHaveProperty("progress.state", "succeeded");
  expect(scene.world.log).toContain("reboot m2");
});

test.each([
  { line: "sync", field: "cluster.inlineManifests", desired: config.replace("one", "two") },
  { line: "apply m2", field: "cluster.inlineManifests", desired: config.replace("one", "two") },
  { line: "sync", field: "extraKernelArgs", desired: config.replace("install:\n", "$&    extraKernelArgs: [a]\n") },
])("$line reports $field as not yet active", async ({ line, field, desired }) => {
  const scene = await operateScene({ config, desired });

  const result = await scene.operate(line);

  const finding = expect.objectContaining({ code: "change_not_active", message: expect.stringContaining(field) });
  expect(result?.prepared.findings).toContainEqual(finding);
  expect(result?.progress).toMatchObject({ state: "succeeded", findings: expect.arrayContaining([finding]) });
});

test("sync doesn't warn of a manifest that its Kubernetes upgrade applies", async () => {
  const scene = await operateScene({
    config,
    desired: versionedConfig({ kubernetes: "v1.34.2", documents: manifest("two") }),
  });

  expect((await scene.prepare("sync")).findings.map(({ code }) => code)).not.toContain("change_not_active");
});

test.each<{ name: string; change: Partial<WorldNode> }>([
  { name: "its old config", change: { config: Buffer.from(versionedConfig()) } },
  { name: "a staged config", change: { staged: Buffer.from(config) } },
  { name: "another Talos", change: { runs: { version: "v1.13.7", schematicId: "a".repeat(64) } } },
])("sync fails if a node gets $name after its turn", async ({ change }) => {
  const scene = await operateScene(syncing({}, { machine: needsNoReboot }));

  const result = await scene.operate("sync", {
    onOperation: ({ steps }) => steps.at(-1)?.name === "diff" && Object.assign(scene.world.at("w1"), change),
  });

  expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "plan_changed" } });
});

test("reset isn't done before the machine is in maintenance mode", async () => {
  const scene = await operateScene();
  const process = scene.world.process("laptop");
  process.afterWrite = (what) => what === "reset w1" && scene.world.goDown(scene.world.at("w1"), "down");

  expect(await scene.operate("reset w1", { process })).toHaveProperty("progress.reason.code", "node_timeout");

  scene.world.at("w1").phase = "maintenance";
  expect(await scene.continue()).toHaveProperty("progress.state", "succeeded");
});

test("join names the installed version if the repository has another", async () => {
  const scene = await operateScene(syncing({ machine: "  type: worker\n" }, { talos: "v1.13.9" }));
  scene.world.swapMachine(scene.world.at("w1"), ["EFI", "META"]);

  const { findings } = await scene.prepare("join w1 --confirm w1");

  expect(findings.find(({ code }) => code === "version_kept")?.message).toMatch(/v1\.13\.8.*v1\.13\.9/);
});

test.each([
  { reboot: true, warns: false },
  { reboot: false, warns: true },
])("join with `reboot: $reboot` warns about the ISO's version: $warns", async ({ reboot, warns }) => {
  const desired = `machine: { type: {{ ENV.ROLE }} }
---
apiVersion: v1alpha1
kind: UnattendedInstallConfig
installer: { image: "ghcr.io/siderolabs/installer:v1.14.2" }
provisioning: { diskSelector: { match: 'disk.dev_path == "/dev/sda"' } }
reboot: ${reboot}
`;
  const scene = await clusterToRecover({ lost: ["w1"], version: "v1.14.1", desired });

  const { findings } = await scene.prepare("join w1 --confirm w1");

  expect(findings.some(({ code }) => code === "version_kept")).toBe(warns);
});

test.each([
  { version: "v1.14.1", refused: ["w1"] },
  { version: "v1.15.0", refused: [] },
])("bootstrap without an installer image expects the trustd of the ISO's $version", async ({ version, refused }) => {
  const desired = `cluster: { controlPlane: { endpoint: "https://10.0.0.10:6443" } }
machine:
  type: {{ ENV.ROLE }}
  features: { {% if ENV.ROLE == "worker" %}trustdCheckExtKeyUsage: true{% endif %} }
---
apiVersion: v1alpha1
kind: UnattendedInstallConfig
provisioning: { diskSelector: { match: 'disk.dev_path == "/dev/sda"' } }
`;
  const scene = await clusterToRecover({ lost: ["m1", "m2", "m3", "w1"], version, desired });

  const { findings } = await scene.prepare("bootstrap --confirm main");

  const refusals = findings.filter(({ message }) => message.includes("only after the control plane runs"));
  expect(refusals.map(({ node }) => node)).toEqual(refused);
});

test("a merge whose change isn't active yet doesn't say that the nodes match", async () => {
  const scene = await mergeScene();
  const pull = await scene.open({ documents: "    mode: ipvs\n" });
  scene.merge(pull);
  await scene.run();

  const context = {
    cluster: "main",
    mention: "alice",
    command: "sync",
    redactor: createRedactor(),
  };
  expect(pull.outcome).toBe("not-active");
  expect(pull.notice && describeNotice(pull.notice, context).text).toMatch(
    /some changes haven't taken effect.*`\/talos upgrade-k8s`/s,
  );
});
