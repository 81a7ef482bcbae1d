import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { openRenderContext } from "../../src/desired/config/open-render-context.ts";
import { diff, diffAll, edit, type Files } from "../support/diff-without-settings.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { proposeConfigs } from "../support/propose-configs.ts";

const patch = "talos/all/sysctls.yaml";
const sysctls = { [patch]: 'machine:\n  sysctls:\n    vm.swappiness: "10"\n' };
const versions = "clusterName: orchard\ntalosVersion: v1.13.4\nkubernetesVersion: v1.35.2\n";

const talhelper = {
  "talos/talconfig.yaml": `${versions}endpoint: https://192.0.2.10:6443
nodes:
  - { hostname: apple, ipAddress: 192.0.2.11, controlPlane: true, installDisk: /dev/vda }
patches: ["@./all/sysctls.yaml"]
`,
};
const topf = {
  "talos/topf.yaml": `${versions}clusterEndpoint: https://192.0.2.10:6443
nodes:
  - { host: apple, ip: 192.0.2.11, role: control-plane }
`,
};
const templates = (folder: string) => ({
  [`${folder}/machineconfig.yaml.j2`]: "version: v1alpha1\nmachine:\n  install:\n    disk: /dev/vda\n",
  [`${folder}/nodes/192.0.2.21.yaml.j2`]: "machine:\n  type: controlplane\n",
});
const withRecipe = (folder: string) => ({
  ...templates(folder),
  "Taskfile.yaml": 'version: "3"\nincludes:\n  talos: .taskfiles/talos\n',
  ".taskfiles/talos/Taskfile-old.yaml": `version: "3"
tasks:
  apply:
    cmds:
      - talosctl machineconfig patch <(minijinja-cli ${folder}/machineconfig.yaml.j2) -p @<(minijinja-cli ${folder}/nodes/{{.IP}}.yaml.j2) | talosctl apply-config --nodes {{.IP}} --file /dev/stdin
`,
});

async function listQuestions(files: Files) {
  const context = await openRenderContext(memoryFiles(files), { signal: new AbortController().signal });
  const clusters: Record<string, { config: { todo?: string[] } }> = parse(await proposeConfigs(context)).clusters;
  return Object.values(clusters).map(({ config }) => config.todo?.[0]);
}

describe.each<[string, Files, string, string]>([
  ["a talconfig and an old recipe", { ...talhelper, ...withRecipe("talos") }, "talconfig", "machineconfig"],
  ["a talconfig and templates", { ...talhelper, ...templates("talos") }, "talconfig", "machineconfig"],
  ["a topf file and an old recipe", { ...topf, ...withRecipe("talos") }, "topf", "machineconfig"],
  ["a topf file and a talconfig", { ...topf, ...talhelper }, "topf", "talconfig"],
])("if one folder has %s", (_, files, ...sources) => {
  const base = { ...files, ...sysctls };

  test("the diff names no node", async () => {
    expect(await diff(base, edit(base, patch, "10", "20"))).toMatchObject({ nodes: [], files: [patch] });
  });

  test("init writes both, and asks which one is used", async () => {
    const namesBoth = expect.stringMatching(sources.map((name) => `(?=.*talos/${name}\\.yaml)`).join(""));

    expect(await listQuestions(base)).toEqual([namesBoth, namesBoth]);
  });
});

test("deleting one of two layouts removes no node", async () => {
  const kept = { ...talhelper, ...sysctls };

  expect(await diff({ ...kept, ...withRecipe("talos") }, kept)).toMatchObject({ nodes: [] });
});

test("layouts in different folders are different clusters", async () => {
  const base = { ...talhelper, ...sysctls, ...withRecipe("lab") };
  const results = await diffAll(base, edit(base, patch, "10", "20"));

  expect(results.flatMap(({ nodes }) => nodes)).toEqual([
    "192.0.2.21 unchanged",
    expect.stringMatching(/^apple machine/),
  ]);
});

test.each([
  ["talhelper", talhelper],
  ["topf", topf],
])("plain patches next to the file of %s are no second layout", async (_, tool) => {
  const patches = { "talos/controlplane.yaml": sysctls[patch], "talos/nodes/apple.yaml": sysctls[patch] };

  expect(await listQuestions({ ...tool, ...sysctls, ...patches })).toEqual([undefined]);
});
