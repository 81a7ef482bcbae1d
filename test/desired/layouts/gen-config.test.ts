import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { renderNode } from "../../../src/desired/layouts/render-node.ts";
import { readProposed } from "../../../src/desired/settings/propose-clusters.ts";
import { encodeMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { diff, type Files } from "../../support/diff-without-settings.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const patch = (name: string) => `machine:\n  certSANs: [${name}]\n`;
const patches = (...paths: string[]) =>
  Object.fromEntries(paths.map((path) => [`talos/patches/${path}.yaml`, patch(path.replace(/.*\//, ""))]));
const script = (...lines: string[]) => ({ "talos/generate.sh": ["#!/bin/bash", ...lines].join("\n") });

const gen = "talosctl gen config orchard https://192.0.2.10:6443";
const genAll = `${gen} --config-patch @patches/all.yaml`;
const twoNodes = patches("all", "nodes/cp1", "nodes/w1");
const applyEach = [
  "talosctl apply-config -f controlplane.yaml -p @patches/nodes/cp1.yaml",
  "talosctl apply-config -f worker.yaml -p @patches/nodes/w1.yaml",
];

test("renderNode() generates a base from config.generate, and applies the node's own patches in order", async () => {
  const settings = `clusters:
  orchard:
    config:
      generate:
        secretsBundle: talos/secrets.sops.yaml
        clusterName: orchard
        endpoint: https://192.0.2.10:6443
        talosVersion: v1.11
        kubernetesVersion: "{{ files['talos/versions.env'].KUBERNETES }}"
        installImage: ghcr.io/siderolabs/installer:v1.11.5
        installDisk: /dev/vda
      plainPatches: true
    nodes:
      w1:
        patches: [talos/patches/all.yaml, inline: "machine: {certSANs: [inline]}", "talos/patches/nodes/{node}.yaml"]
`;
  const files = memoryFiles({ ...twoNodes, "talos/versions.env": "KUBERNETES=1.34.2\n" });
  const context = await openRenderContext(files, { signal: new AbortController().signal });
  const node = { name: "w1", role: "worker", address: "192.0.2.21" } as const;

  const rendered = (await readProposed(settings, files)).map(async (cluster) => {
    const { config } = await renderNode(cluster, node, { ...context, allowsPlaceholders: true });
    return parseAllDocuments(encodeMachineConfig(config, { secrets: "reveal" }))[0]?.toJS().machine;
  });

  expect(await Promise.all(rendered)).toMatchObject([
    {
      type: "worker",
      certSANs: ["all", "inline", "w1"],
      install: { disk: "/dev/vda" },
      kubelet: { image: "ghcr.io/siderolabs/kubelet:v1.34.2" },
    },
  ]);
});

test("readSettings() refuses a node's patches together with topf", async () => {
  const text = "clusters: {main: {config: {topf: topf.yaml}, nodes: {ash: {patches: [a.yaml]}}}}";

  await expect(readProposed(text, memoryFiles({}))).rejects.toThrow(/together with topf/);
});

describe("without settings, a repository that runs talosctl gen config", () => {
  const ofNode = "talos/patches/nodes/w1.yaml";
  const nodeFlag = "--config-patch @talos/patches/all.yaml --config-patch @talos/patches/nodes/$NODE.yaml";
  const change = (base: Files, changes: Files) => diff(base, { ...base, ...changes });

  test.each<[string, Files]>([
    ["there is no command", patches("controlplane")],
    ["a script passes all of them", script(genAll, ...applyEach)],
    ["a script passes only the shared one", script(genAll)],
    ["a justfile passes them", { justfile: `generate NODE:\n    ${gen} ${nodeFlag}\n` }],
    ["Python has the command", { "tools/build.py": `run(f"${gen} ${nodeFlag}")` }],
    ["a program lists them", script(`${gen} $(ls patches/*.yaml | sed 's/^/--config-patch @/')`)],
    ["no recipe generates the base", script(...applyEach)],
  ])("has its patches compared one by one if %s", async (_, files) => {
    const result = await change(
      { ...twoNodes, ...files },
      { "talos/patches/all.yaml": patch("fig"), [ofNode]: patch("other") },
    );

    expect(result).toMatchObject({ conclusion: "success", nodes: [], files: ["talos/patches/all.yaml", ofNode] });
    expect(result.comment).toContain("+- fig");
  });

  test.each([
    ["passes another patch", `${genAll} --config-patch-worker @patches/@.yaml`],
    ["has another option", `${genAll} --install-disk /dev/@`],
    ["writes another patch", "cat > disk.yaml <<EOF\nmachine: {install: {disk: /dev/@}}\nEOF"],
  ])("never gets 'no changes' if the script %s", async (_, line) => {
    const withWord = (word: string) => script(line.replace("/@", `/${word}`), genAll, ...applyEach);
    const result = await change({ ...twoNodes, ...withWord("sda") }, withWord("sdb"));

    expect(result).toMatchObject({ conclusion: "neutral", nodes: [], files: ["talos/generate.sh"] });
  });

  test("gets the new version in its script", async () => {
    const bump = (version: string) => script(`${genAll} --kubernetes-version ${version}`, ...applyEach);
    const { headline } = await change({ ...twoNodes, ...bump("1.35.1") }, bump("1.35.2"));

    expect(headline).toBe("Kubernetes 1.35.1 → 1.35.2");
  });

  test("gets no cluster that only file names suggest", async () => {
    expect(await diff({}, twoNodes)).toMatchObject({ nodes: [], files: Object.keys(twoNodes) });
  });
});
