/** What changes nothing on a node asks for nothing, and reboots nothing. */
import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { errorsOf } from "../../../src/health/gate.ts";
import { operateScene, type Scene } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

async function expectQuietSync({ operate, prepare, world }: Scene, line = "sync") {
  const result = await operate(line);

  expect(result?.progress.state, result?.progress.reason?.message).toBe("succeeded");
  expect(result?.prepared.findings.filter(({ severity }) => severity !== "info")).toEqual([]);
  expect(world.log.filter((line) => /^(reboot|install|cordon) /.test(line))).toEqual([]);
  for (const diff of (await prepare(line)).safe.nodes)
    expect(diff).toMatchObject({ kind: "unchanged", image: { upgrade: "none" } });
}

describe("a schematic in another order", () => {
  const extensions = (...names: string[]) =>
    `customization:\n    systemExtensions:\n        officialExtensions:\n${names.map((name) => `            - siderolabs/${name}\n`).join("")}`;
  const kernelArguments = (...names: string[]) =>
    `customization:\n    extraKernelArgs:\n${names.map((name) => `        - ${name}\n`).join("")}`;
  const idOf = (text: string) => createHash("sha256").update(text).digest("hex");

  async function reorder(write: typeof extensions, talos?: string) {
    const [before, after] = [write("mei", "i915"), write("i915", "mei")];
    const scene = await operateScene({
      schematicId: idOf(before),
      config: versionedConfig().replace(/a{64}/, idOf(before)),
      desired: versionedConfig({ talos }).replace(/a{64}/, idOf(after)),
      settings: "      schematic: talos/schematic.yaml\n",
      files: { "talos/schematic.yaml": after },
    });
    scene.world.schematics.set(idOf(before), before).set(idOf(after), after);
    return { ...scene, id: idOf(after) };
  }

  test("isn't installed for its extensions", async () => expectQuietSync(await reorder(extensions)));

  test.each([
    ["with the next upgrade", extensions, "v1.13.9"],
    ["for its kernel arguments", kernelArguments, undefined],
  ])("is installed %s", async (_, write, talos) => {
    const { operate, world, id } = await reorder(write, talos);
    await operate("sync w1");

    expect(world.at("w1").runs.schematicId).toBe(id);
  });
});

describe("the image of a disabled kube-proxy", () => {
  const config = `${versionedConfig()}    disabled: true\n`;
  const changesNodes = async (desired: string) =>
    (await (await operateScene({ config, desired })).prepare("sync")).nodes.some(({ unchanged }) => !unchanged);

  test("is no change", async () =>
    expect(await changesNodes(config.replace("proxy:v1.34.1", "proxy:v1.34.2"))).toBe(false));

  test("can't hide other text", async () =>
    expect(await changesNodes(config.replace("proxy:v1.34.1", "proxy:v1.34.1-a"))).toBe(true));

  test("leaves no difference after a Kubernetes update", async () =>
    expectQuietSync(await operateScene({ config, desired: config.replaceAll("v1.34.1", "v1.34.2") })));
});

describe("the subnet of etcd", () => {
  const withEtcd = (fields: string) => `${versionedConfig()}  etcd: { extraArgs: { log-level: info }, ${fields} }\n`;
  const change = (before: string, after: string) =>
    operateScene({ config: withEtcd(before), desired: withEtcd(after) });

  test("can be written down", async () =>
    expectQuietSync(await change("", "advertisedSubnets: [10.0.0.0/16]"), "sync m1 m2 m3"));

  test.each([
    ["", "advertisedSubnets: [0.0.0.0/0]"],
    ["", "advertisedSubnets: [10.9.0.0/16]"],
    ["", "advertisedSubnets: [10.0.0.0/16, 10.9.0.0/16]"],
    ["", 'advertisedSubnets: [10.0.0.0/16, "!10.0.0.0/17"]'],
    ["", "advertisedSubnets: [10.0.0.0/16], listenSubnets: [10.9.0.0/16]"],
    ["advertisedSubnets: [10.0.0.0/16]", ""],
  ])("needs consent and a reboot from {%s} to {%s}", async (before, after) => {
    const { findings, nodes } = await (await change(before, after)).prepare("sync m1");

    expect(errorsOf(findings)).toMatchObject([{ consent: "control-plane" }]);
    expect(nodes).toMatchObject([{ disruptive: true }]);
  });
});
