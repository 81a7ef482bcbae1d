// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the recipes are shell scripts
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { proposeSettings } from "../../../src/cli/init/propose-settings.ts";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { renderNode } from "../../../src/desired/layouts/render-node.ts";
import { pairClusters } from "../../../src/desired/settings/pair-clusters.ts";
import { readProposed } from "../../../src/desired/settings/propose-clusters.ts";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { checkRunOutput } from "../../../src/report/plan/check-run-output.ts";
import { renderComment } from "../../../src/report/plan/render-comment.ts";
import { encodeMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../../support/memory-files.ts";

type Files = Record<string, string>;

const { signal } = new AbortController();
const open = (files: Files) => openRenderContext(memoryFiles(files), { signal });
const propose = async (files: Files) => proposeSettings(await open(files));
const configOf = async (files: Files) => parse(await propose(files)).clusters.orchard.config;

/** Renders each node's documents, as an offline diff does. A node without a role has only the type `open`. */
async function render(files: Files) {
  const context = { ...(await open(files)), allowsPlaceholders: true };
  const clusters = await readProposed(await propose(files), context.files);
  const rendered = clusters.flatMap((cluster) =>
    cluster.nodes.map(async ({ name, role }) => {
      const desired = role && (await renderNode(cluster, { name, role, address: "192.0.2.1" }, context));
      const text = desired ? encodeMachineConfig(desired.config, { secrets: "reveal" }) : "machine: {type: open}";
      const documents = parseAllDocuments(text);
      return [name, documents.map((document) => document.toJS())] as const;
    }),
  );
  return Object.fromEntries(await Promise.all(rendered));
}

/** Each patch appends its name to a list. So the result has each node's role, then its patches in order. */
async function layersOf(files: Files) {
  const nodes = Object.entries(await render(files));
  return Object.fromEntries(
    nodes.map(([name, [{ machine }]]) => [name, [machine.type, ...(machine.certSANs ?? [])].join(" ")]),
  );
}

const patch = (name: string) => `machine:\n  certSANs: [${name}]\n`;
const patches = (...paths: string[]) =>
  Object.fromEntries(paths.map((path) => [`talos/patches/${path}.yaml`, patch(path.replace(/.*\//, ""))]));
const bareScript = (...lines: string[]) => ({ "talos/generate.sh": ["#!/bin/bash", ...lines].join("\n") });
const script = (...lines: string[]) => bareScript(...lines, "echo Now set up each worker.");
const fenced = (...lines: string[]) => ["Run this:", "```sh", ...lines, "```", ""].join("\n");

const gen = "talosctl gen config orchard https://192.0.2.10:6443";
const genAll = `${gen} --config-patch @patches/all.yaml`;
const twoNodes = patches("all", "nodes/cp1", "nodes/w1");
const withRoles = {
  ...patches("all"),
  "talos/patches/nodes/cp1.yaml": `${patch("cp1")}  type: controlplane\n`,
  "talos/patches/nodes/w1.yaml": `${patch("w1")}  type: worker\n`,
};
const applyEach = [
  "talosctl apply-config -f controlplane.yaml -p @patches/nodes/cp1.yaml",
  "talosctl apply-config -f worker.yaml -p @patches/nodes/w1.yaml",
];
const twoNodeLayers = { cp1: "controlplane all cp1", w1: "worker all w1" };
const byRole = { "control-plane": "controlplane all", worker: "worker all" };

describe("proposeSettings() places the patches of talosctl gen config", () => {
  test.each<[string, Files, Files]>([
    ["by role, if no node has a file", { ...patches("all"), ...script(genAll) }, byRole],
    [
      "on no worker, if nothing names one",
      { ...patches("all"), ...bareScript(genAll) },
      { "control-plane": "controlplane all" },
    ],
    [
      "shared patches first, whatever the order of the flags",
      {
        ...patches("all", "oidc", "gpu"),
        ...script(
          `${gen} --config-patch-control-plane @patches/oidc.yaml --config-patch-worker=@patches/gpu.yaml -p --config-patch @patches/all.yaml`,
        ),
      },
      { "control-plane": "controlplane all oidc", worker: "worker all gpu" },
    ],
    [
      "only for the types that it writes",
      { ...patches("all"), ...script(`${genAll} -t controlplane,talosconfig`) },
      { "control-plane": "controlplane all" },
    ],
    [
      "although the script stops without its keys",
      { ...patches("all"), ...script("[ -f secrets.yaml ] || exit 1", genAll) },
      byRole,
    ],
    [
      "from a loop with a glob",
      {
        ...patches("all/a", "all/b"),
        ...script(
          "args=()",
          'for f in patches/all/*.yaml; do args+=(--config-patch "@$f"); done',
          `${gen} "\${args[@]}"`,
        ),
      },
      { "control-plane": "controlplane a b", worker: "worker a b" },
    ],
    [
      "with the role that a loop gives, whatever the node's name",
      {
        ...patches("all", "nodes/ash", "nodes/cp-old", "nodes/retired-worker"),
        ...script(
          genAll,
          "talosctl machineconfig patch controlplane.yaml -p @patches/nodes/ash.yaml -o ash.yaml",
          "for n in cp-old; do talosctl mc patch worker.yaml -p @patches/nodes/$n.yaml -o $n.yaml; done",
        ),
      },
      { ash: "controlplane all ash", "cp-old": "worker all cp-old" },
    ],
    [
      "through renamed files",
      {
        ...patches("all", "dns", "nodes/cp1"),
        ...script(
          genAll,
          "talosctl mc patch controlplane.yaml -p @patches/dns.yaml -o next.yaml && mv next.yaml controlplane.yaml",
          "talosctl apply-config -f controlplane.yaml -p @patches/nodes/cp1.yaml",
        ),
      },
      { cp1: "controlplane all dns cp1", worker: "worker all" },
    ],
    [
      "for a node that is an option of the script",
      {
        ...withRoles,
        ...script(
          "while getopts n:t: flag; do case $flag in n) NODE=$OPTARG;; t) TYPE=$OPTARG;; esac; done",
          `${gen} -t $TYPE -o $NODE.yaml --config-patch @patches/nodes/$NODE.yaml --config-patch @patches/all.yaml`,
        ),
      },
      { cp1: "controlplane cp1 all", w1: "worker w1 all" },
    ],
    ["behind a subcommand", { ...patches("all"), ...script("case $1 in", `  generate) ${genAll};;`, "esac") }, byRole],
    [
      "across two recipes of just",
      {
        ...withRoles,
        "talos/justfile": `generate:\n  ${genAll} -o out\napply node role:\n  talosctl apply-config -f out/{{role}}.yaml -p @patches/nodes/{{node}}.yaml\n`,
      },
      twoNodeLayers,
    ],
    [
      "without a patch that only one of two recipes gives a node",
      {
        ...withRoles,
        ...patches("gpu"),
        "talos/justfile": [
          `generate:\n  ${genAll}`,
          "apply node role:\n  talosctl apply-config -f {{role}}.yaml -p @patches/nodes/{{node}}.yaml",
          "apply-gpu node:\n  talosctl apply-config -f worker.yaml -p @patches/gpu.yaml -p @patches/nodes/{{node}}.yaml",
        ].join("\n"),
      },
      twoNodeLayers,
    ],
    [
      "with no role that only a node's name suggests",
      { ...twoNodes, ...script(`${genAll} -t $KIND --config-patch @patches/nodes/$1.yaml`) },
      { cp1: "open", w1: "open" },
    ],
    [
      "with no role from a task that takes any node",
      {
        ...twoNodes,
        "talos/Taskfile.yaml": JSON.stringify({
          tasks: {
            generate: { cmd: genAll },
            a: { desc: "For cp1", cmd: "talosctl apply-config -f controlplane.yaml -p @patches/nodes/{{.HOST}}.yaml" },
            b: { desc: "For w1", cmd: "talosctl apply-config -f worker.yaml -p @patches/nodes/{{.HOST}}.yaml" },
          },
        }),
      },
      { cp1: "open", w1: "open" },
    ],
    [
      "on no node, if it can follow the recipe for only one of the roles",
      {
        ...twoNodes,
        "talos/justfile": [
          `generate:\n  ${genAll}`,
          "first node:\n  talosctl apply-config -f controlplane.yaml -p @patches/nodes/{{node}}.yaml",
          "join node:\n  talosctl apply-config -f worker.yaml -p @$(./find-patch {{node}})",
        ].join("\n"),
      },
      byRole,
    ],
    [
      "on control plane nodes, if the recipe knows no other role",
      {
        ...patches("all", "nodes/ash"),
        ...bareScript(`${genAll} -t controlplane --config-patch @patches/nodes/$1.yaml`),
      },
      { ash: "controlplane all ash" },
    ],
    [
      "from a Makefile",
      { ...patches("all"), "talos/Makefile": `P := patches\nconfig:\n\t${gen} --config-patch @$(P)/all.yaml\n` },
      { "control-plane": "controlplane all" },
    ],
    [
      "by the script, if the README differs",
      {
        ...patches("all", "old"),
        ...script(genAll),
        "README.md": fenced(`${genAll} --config-patch @patches/old.yaml`),
      },
      byRole,
    ],
    [
      "without a patch that only some machines of a role get",
      {
        ...patches("all", "gpu"),
        ...script(
          genAll,
          "talosctl apply-config -n a -f worker.yaml -p @patches/gpu.yaml",
          "talosctl apply-config -n b -f worker.yaml",
        ),
      },
      byRole,
    ],
    [
      "without a patch that depends on the environment",
      {
        ...patches("all", "gpu"),
        ...script(genAll, '[ -z "$GPU" ] || talosctl mc patch worker.yaml -p @patches/gpu.yaml -o worker.yaml'),
      },
      byRole,
    ],
    [
      "for the nodes that the output files name",
      {
        ...patches("all", "gpu"),
        "talos/Makefile": [
          "OUT := out",
          `$(OUT)/ash1.yaml:\n\t${genAll} -t controlplane -o $(OUT)/ash1.yaml`,
          `$(OUT)/elm1.yaml:\n\t${genAll} --config-patch @patches/gpu.yaml -t worker -o $(OUT)/elm1.yaml`,
        ].join("\n"),
      },
      { ash1: "controlplane all", elm1: "worker all gpu" },
    ],
    [
      "from several folders",
      {
        ...patches("all"),
        "talos/disks/data.yaml": patch("data"),
        ...script(`${genAll} --config-patch-worker @disks/data.yaml`),
      },
      { ...byRole, worker: "worker all data" },
    ],
    [
      "without an encrypted patch",
      {
        ...patches("all"),
        "talos/patches/vpn.yaml": `${patch("vpn")}sops: {}\n`,
        ...script(`${genAll} --config-patch @patches/vpn.yaml`),
      },
      byRole,
    ],
    [
      "with an inline patch",
      { ...patches("all"), ...script(`${genAll} --config-patch-worker '{"machine":{"certSANs":["inline"]}}'`) },
      { ...byRole, worker: "worker all inline" },
    ],
    [
      "with braces that aren't a template",
      { "talos/patches/all.yaml": patch('"{{ .Name }}"'), ...script(`${genAll} -t worker -o worker.yaml`) },
      { worker: "worker {{ .Name }}" },
    ],
  ])("%s", async (_, files, expected) => {
    expect(await layersOf(files)).toEqual(expected);
  });
});

test("proposeSettings() takes the options of talosctl gen config from the script", async () => {
  const config = await configOf({
    ...patches("all"),
    "talos/keys.sops.yaml": "trustdinfo: {}\n",
    "talos/versions.env": "KUBERNETES=1.35.2\n",
    ...script(
      'cd "$(dirname "$0")" && source versions.env',
      "TALOS=v1.12.6",
      `${genAll} --with-secrets <(sops -d keys.sops.yaml) --talos-version $TALOS --kubernetes-version=$KUBERNETES \\`,
      "  --install-image ghcr.io/siderolabs/installer:$TALOS --install-disk /dev/vda --additional-sans a,b --additional-sans c",
    ),
  });

  expect(config.generate).toEqual({
    secretsBundle: "talos/keys.sops.yaml",
    clusterName: "orchard",
    endpoint: "https://192.0.2.10:6443",
    talosVersion: "v1.12.6",
    kubernetesVersion: "{{ files['talos/versions.env'].KUBERNETES }}",
    installImage: "ghcr.io/siderolabs/installer:v1.12.6",
    installDisk: "/dev/vda",
    additionalSans: ["a", "b", "c"],
  });
});

test("proposeSettings() keeps an option that differs between nodes", async () => {
  const nodes = await render({
    ...twoNodes,
    ...script(
      `${gen} -t controlplane --install-disk /dev/vda --config-patch @patches/nodes/cp1.yaml`,
      `${gen} -t worker --config-patch @patches/nodes/w1.yaml`,
    ),
  });

  expect(Object.values(nodes).map(([root]) => root.machine.install.disk)).toEqual(["/dev/vda", "/dev/sda"]);
});

test("proposeSettings() deletes the generated host name if the script does", async () => {
  const { cp1 } = await render({
    "talos/patches/cp1.yaml": "apiVersion: v1alpha1\nkind: HostnameConfig\nhostname: cp1\n",
    ...script(
      gen,
      `yq -i 'select(.kind != "HostnameConfig")' controlplane.yaml`,
      "talosctl apply-config -f controlplane.yaml -p @patches/cp1.yaml",
    ),
  });

  expect(cp1?.at(-1)).toEqual({ apiVersion: "v1alpha1", kind: "HostnameConfig", hostname: "cp1" });
});

test("proposeSettings() generates a single document for a JSON patch", async () => {
  const { worker } = await render({
    "talos/worker.patch.json": '[{"op": "add", "path": "/machine/install/wipe", "value": true}]',
    ...script(`${gen} --config-patch-worker @worker.patch.json`),
  });

  expect(worker).toMatchObject([{ machine: { install: { wipe: true } } }]);
});

test("proposeSettings() says what it left out", async () => {
  const { todo } = await configOf({
    ...twoNodes,
    ...patches("gpu", "nodes/elm"),
    ...script(`${genAll} --with-kubespan`),
  });

  expect(todo).toEqual(
    expect.arrayContaining([
      expect.stringContaining("No recipe tells the role and the patches of cp1, elm, w1"),
      expect.stringContaining("--with-kubespan"),
      expect.stringContaining("No node uses talos/patches/gpu.yaml"),
    ]),
  );
});

test("proposeSettings() never lets a role pass for a machine", async () => {
  const files = { ...patches("all"), ...script(genAll) };
  const context = await open(files);
  const [cluster] = await readProposed(await propose(files), context.files);
  const node = { name: "worker", role: "worker", address: "worker.invalid" } as const;

  expect(cluster?.nodes).toContainEqual(expect.objectContaining(node));
  await expect(cluster && renderNode(cluster, node, context)).rejects.toThrow(/roles, not nodes/);
});

test.each([
  ["none", false],
  ["clusterName", true],
  ["endpoint", true],
  ["kubernetesVersion", true],
  ["installImage", true],
])("renderNode() outside an offline diff, with the unknown option %s, has errors: %s", async (name, hasErrors) => {
  const options = {
    clusterName: "orchard",
    endpoint: "https://192.0.2.10:6443",
    kubernetesVersion: "--kubernetes-version=1.36.2",
    installImage: "--install-image=ghcr.io/siderolabs/installer:v1.13.2",
  };
  const args = Object.entries(options).map(([key, value]) => (key === name ? "$UNKNOWN" : value));
  const files = {
    ...patches("all"),
    ...script(`talosctl gen config ${args.join(" ")} --config-patch @patches/all.yaml`),
    "talos/secrets.yaml": readFileSync("test/talos/generate/secrets.yaml", "utf8"),
  };
  const context = await open(files);
  const clusters = await readProposed(await propose(files), context.files);

  const answered = clusters.map((cluster) => ({ ...cluster, config: { ...cluster.config, todo: [] } }));
  const node = { name: "worker", role: "worker", address: "192.0.2.1" } as const;
  const [rendered] = await Promise.all(answered.map((cluster) => renderNode(cluster, node, context)));

  expect(rendered?.notes.some(({ severity }) => severity === "error")).toBe(hasErrors);
});

test.each<[string, Files]>([
  ["two clusters share a folder", { ...patches("all"), ...script(genAll, genAll.replace("orchard", "meadow")) }],
  ["the command has no patches", { ...patches("all"), ...script(gen) }],
  ["nothing points to talosctl", patches("common")],
  [
    "the patches are for kustomize",
    { "apps/web/patches/common.yaml": "- {op: remove, path: /spec/a}", ...script(gen) },
  ],
])("proposeSettings() proposes nothing if %s", async (_, files) => {
  await expect(propose(files)).rejects.toMatchObject({ code: "layout_unknown" });
});

test("proposeSettings() guesses no second cluster from patches next to another layout", async () => {
  const talconfig = "clusterName: meadow\nnodes: [{hostname: ash, ipAddress: 192.0.2.1}]\n";
  const text = await propose({ ...twoNodes, "cluster/talconfig.yaml": talconfig });

  expect(Object.keys(parse(text).clusters)).toEqual(["meadow"]);
});

describe("a diff without settings", () => {
  async function diff(baseTexts: Files, changes: Files, kept = baseTexts) {
    const base = memoryFiles(baseTexts, "a".repeat(40));
    const files = memoryFiles({ ...kept, ...changes }, "b".repeat(40));
    const [pair] = await pairClusters({ base, head: files }, { selectors: ["all"], signal });
    if (pair === undefined) throw new Error("there is no cluster");

    const { safe } = await planChanges(
      { ...pair, files, base, selectors: ["all"], command: "diff all" },
      {},
      { signal },
    );
    return {
      conclusion: checkRunOutput(safe, {}).conclusion,
      comment: renderComment(safe, {}).join(),
      nodes: safe.nodes.map((node) => `${node.name} ${(node.kind === "changed" && node.presence) || node.kind}`),
      files: safe.files?.map(({ path }) => path) ?? [],
    };
  }

  const swappiness = (value: number) => ({
    "talos/patches/all.yaml": `machine:\n  sysctls:\n    vm.swappiness: "${value}"\n`,
  });

  const ofNode = "talos/patches/nodes/w1.yaml";
  const nodeFlag = "--config-patch @talos/patches/all.yaml --config-patch @talos/patches/nodes/$NODE.yaml";

  test.each<[string, Files]>([
    ["there is no command", patches("controlplane")],
    ["a README has the command and the roles", { "README.md": `| w1 | worker |\n${fenced(`${gen} ${nodeFlag}`)}` }],
    ["PowerShell has the command", { "talos/build.ps1": `${gen} ${nodeFlag}` }],
    ["Python has the command", { "tools/build.py": `run(f"${gen} ${nodeFlag}")` }],
    ["a playbook has the command", { "ansible/site.yaml": `- name: Generate\n  command: ${gen} ${nodeFlag}\n` }],
    ["a program lists the patches", script(`${gen} $(ls patches/*.yaml | sed 's/^/--config-patch @/')`)],
    ["a program gives each node its flags", script(`${gen} -t worker -o out/w1.yaml $(flags w1)`)],
    ["no recipe passes the nodes' patches", script(genAll)],
    ["only an inventory has them", { ...script(genAll), "talos/inventory.yaml": "nodes: {w1: {patches: [w1]}}\n" }],
    ["no recipe generates the base", script(...applyEach)],
    ["the roles are unknown", script(`${gen} -t $KIND ${nodeFlag}`)],
  ])("compares the patches one by one if %s", async (_, files) => {
    const result = await diff(
      { ...twoNodes, ...swappiness(10), ...files },
      { ...swappiness(20), [ofNode]: patch("other") },
    );

    expect(result).toMatchObject({ conclusion: "success", nodes: [], files: ["talos/patches/all.yaml", ofNode] });
    expect(result.comment).toContain('+vm.swappiness: "20"');
    expect(result.comment).not.toMatch(/no changes/i);
  });

  test("shows a changed patch for each role, and asks for no secrets bundle", async () => {
    const result = await diff(
      { ...swappiness(10), ...script(`${genAll} --with-secrets secrets.yaml`) },
      swappiness(20),
    );

    expect(result).toMatchObject({
      conclusion: "success",
      nodes: ["control-plane changed", "worker changed"],
      files: [],
    });
    expect(result.comment).toContain('+vm.swappiness: "20"');
    expect(result.comment).not.toMatch(/bundle|\.invalid/);
  });

  test.each([
    ["a host name", "machine:\n  network:\n    hostname: quince\n"],
    ["a document of Talos 1.14", "apiVersion: v1alpha1\nkind: KubeNodeConfig\nlabels: { site: cellar }\n"],
  ])("shows no changed defaults if only the head has %s", async (_, text) => {
    const files = { ...swappiness(10), ...script(`${genAll} --config-patch @patches/more.yaml`) };
    const more = "talos/patches/more.yaml";

    const { comment } = await diff({ ...files, [more]: patch("more") }, { [more]: text });

    expect(comment).toMatch(/^\+.*(quince|cellar)/m);
    expect(comment).not.toMatch(/^[-+].*(stableHostname|kubePrism|KubePrismConfig|HostnameConfig)/m);
  });

  test("finds no conflict of stableHostname with a form that it only guesses", async () => {
    const files = { "talos/patches/all.yaml": "machine:\n  features:\n    stableHostname: true\n", ...script(genAll) };
    const { comment } = await diff(files, script(`${genAll} --install-disk /dev/vda`));

    expect(comment).toContain("+disk: /dev/vda");
    expect(comment).not.toContain("can't be used together");
  });

  test("guesses no form that is too new for the install image", async () => {
    const files = { ...swappiness(10), ...script(`${genAll} --install-image ghcr.io/siderolabs/installer:v1.10.2`) };
    const { comment } = await diff(files, swappiness(20));

    expect(comment).toContain("all nodes change");
    expect(comment).not.toContain("Already in the base");
  });

  test("doesn't remove a field that moves to a patch that the script writes", async () => {
    const result = await diff(
      { ...swappiness(10), ...script(genAll) },
      { ...patches("all"), ...script("./tune > tuned.yaml", `${genAll} --config-patch @tuned.yaml`) },
    );

    expect(result).toMatchObject({ nodes: [], files: ["talos/generate.sh", "talos/patches/all.yaml"] });
  });

  test("shows a version bump in the script", async () => {
    const bump = (version: string) => script(`${genAll} --kubernetes-version ${version}`, ...applyEach);
    const { comment, nodes } = await diff({ ...twoNodes, ...bump("1.35.1") }, bump("1.35.2"));

    expect(nodes).toEqual(["cp1 changed", "w1 changed"]);
    expect(comment).toContain("Kubernetes 1.35.1 → 1.35.2");
  });

  test("shows a new Talos version, although only the factory knows the schematic", async () => {
    const bump = (version: string) =>
      script(`${genAll} --install-image factory.talos.dev/installer/$(./upload):${version}`);
    const { comment } = await diff({ ...twoNodes, ...bump("v1.12.5") }, bump("v1.12.6"));

    expect(comment).toContain("Talos 1.12.5 → 1.12.6");
  });

  test("shows a patch that the script now passes", async () => {
    const head = script(`${genAll} --config-patch-worker @patches/gpu.yaml`, ...applyEach);
    const { nodes } = await diff({ ...twoNodes, ...patches("gpu"), ...script(genAll, ...applyEach) }, head);

    expect(nodes).toEqual(["cp1 unchanged", "w1 changed"]);
  });

  test("names the script if an edit is in a part that it can't follow", async () => {
    const writing = (disk: string) =>
      script(
        "cat > disk.yaml <<EOF",
        `machine: {install: {disk: ${disk}}}`,
        "EOF",
        `${genAll} --config-patch @disk.yaml`,
      );
    const { files, comment } = await diff({ ...patches("all"), ...writing("/dev/sda") }, writing("/dev/sdb"));

    expect(files).toEqual(["talos/generate.sh"]);
    expect(comment).not.toMatch(/^## .*no changes/m);
  });

  test("names a script in another language if an edit is outside its flags", async () => {
    const build = (version: string) => ({
      "talos/build.ps1": `$version = "${version}"\n${genAll} --kubernetes-version $version\n`,
    });

    expect((await diff({ ...patches("all"), ...build("1.35.1") }, build("1.35.2"))).files).toEqual(["talos/build.ps1"]);
  });

  test("doesn't call a node unchanged next to a patch that it can't place", async () => {
    const files = { ...twoNodes, ...patches("gpu"), ...script(genAll, ...applyEach) };
    const { comment } = await diff(files, { "talos/patches/gpu.yaml": patch("other") });

    expect(comment).toContain("+- other");
    expect(comment).not.toMatch(/🟢|no changes|unchanged/i);
  });

  test("compares no guessed patches with those that a script passes", async () => {
    const base = { ...patches("dns"), ...script(`${gen} --config-patch @patches/dns.yaml`) };
    const head = { ...patches("all"), ...script(`${gen} $(./flags)`) };

    expect((await diff(base, head, {})).nodes).toEqual([]);
  });

  test("adds no nodes for the first patch of a role", async () => {
    const result = await diff(script(gen), { ...swappiness(10), ...script(genAll) });

    expect(result).toMatchObject({ nodes: [], files: ["talos/generate.sh", "talos/patches/all.yaml"] });
  });

  test("adds no cluster that only file names suggest", async () => {
    expect(await diff({}, twoNodes)).toMatchObject({ nodes: [], files: Object.keys(twoNodes) });
  });

  test("doesn't add a node just because its role is now known", async () => {
    const result = await diff(
      { ...twoNodes, ...patches("nodes/elm"), ...script(genAll, ...applyEach) },
      script(genAll, ...applyEach, "talosctl apply-config -f worker.yaml -p @patches/nodes/elm.yaml"),
    );

    expect(result).toMatchObject({ nodes: [], files: ["talos/generate.sh"] });
  });

  test("doesn't remove a patch's fields because it is now encrypted", async () => {
    const result = await diff(
      { ...patches("all", "vpn"), ...script(`${genAll} --config-patch @patches/vpn.yaml`) },
      { "talos/patches/vpn.yaml": `${patch("secret")}sops: {}\n` },
    );

    expect(result).toMatchObject({ nodes: [], files: ["talos/patches/vpn.yaml"] });
  });
});

test("readSettings() refuses a node's patches together with topf", async () => {
  const text = "clusters: {main: {config: {topf: topf.yaml}, nodes: {ash: {patches: [a.yaml]}}}}";

  await expect(readProposed(text, memoryFiles({}))).rejects.toThrow(/together with topf/);
});
