// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the recipes are shell scripts
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { desireNodes } from "../../../src/desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../../src/desired/layouts/identify-nodes.ts";
import { readProposed } from "../../../src/desired/settings/propose-clusters.ts";
import { encodeMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { proposeConfigs } from "../../support/propose-configs.ts";

type Files = Record<string, string>;

const open = (files: Files) =>
  openRenderContext(memoryFiles({ ".minijinja.toml": 'autoescape = "none"', ...files }), {
    signal: new AbortController().signal,
  });
const propose = async (files: Files) => proposeConfigs(await open(files));
const clusterOf = async (files: Files) => parse(await propose(files)).clusters.main;

/** Each node's config or error. The settings come from `files`, the templates from `changes` over them. */
async function render(files: Files, changes: Files = {}, edit = (settings: string) => settings) {
  const context = await open({ ...files, ...changes });
  const clusters = await readProposed(edit(await propose(files)), context.files);
  const built = await Promise.all(
    clusters.map(async (cluster) =>
      desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 1 }),
    ),
  );
  return Object.fromEntries(
    built
      .flat()
      .map((node) => [
        node.name,
        node.kind === "built"
          ? parse(encodeMachineConfig(node.desired.config, { secrets: "reveal" })).machine
          : node.error.message,
      ]),
  );
}

/** The same, after you have removed the open questions. */
const renderAnswered = (files: Files) => render(files, {}, (text) => text.replace(/^ +todo:\n( +- .*\n)+/gm, ""));

const layer = (name: string) => `machine:\n  certSANs: ["${name}"]\n`;
const base = (value: string) => ({ "talos/cluster.yaml.j2": `version: v1alpha1\n${layer(value)}` });
const withToken = (value: string) => ({ "talos/cluster.yaml.j2": `machine:\n  token: ${value}\n` });
const nodes = {
  "talos/nodes/ash.yaml": `${layer("ash")}  type: controlplane\n`,
  "talos/nodes/elm.yaml": `${layer("elm")}  type: worker\n`,
};
const justfile = (...lines: string[]) => ({ justfile: ["push node:", "#!/bin/bash", ...lines].join("\n  ") });
const apply = "talosctl -n {{ node }} apply-config -f /dev/stdin -p @talos/nodes/{{ node }}.yaml";
const template = "minijinja-cli talos/cluster.yaml.j2";

describe("proposeSettings() follows a recipe", () => {
  const files = {
    ...base("{{ ENV.RELEASE }}"),
    ...nodes,
    "talos/vip.yaml": layer("vip"),
    "pins.yaml": "os: v1",
    "pins.env": "RELEASE=v1",
  };
  const push = (node: string) =>
    `${template} | talosctl apply-config -n ${node} -f - -p @talos/nodes/${node}.yaml --config-patch=@talos/vip.yaml`;

  test.each<[string, Files]>([
    [
      "just, with a module",
      {
        ".justfile": "mod talos\nfill path *rest:\n  @minijinja-cli {{ path }} {{ rest }} | op inject",
        "talos/mod.just": `here := justfile_directory() / "talos"
send host:
  just talos::build {{ host }} | talosctl apply-config --nodes {{ host }} --file /dev/stdin
[script]
build host:
  export RELEASE=$(yq .os ../pins.yaml)
  extra=()
  for f in vip.yaml gone.yaml; do [ -f $f ] || continue; extra+=(-p "@$f"); done
  talosctl mc patch <(just fill {{ here }}/cluster.yaml.j2) -p @nodes/{{ host }}.yaml "\${extra[@]}"`,
      },
    ],
    [
      "Task",
      {
        "Taskfile.yml": "dotenv: ['{{.ROOT_DIR}}/pins.env']",
        ".taskfiles/os/Taskfile.yml": `tasks:\n  push:\n    cmd: ${push("{{.HOST}}")} {{if .NEW}}--insecure{{end}}`,
      },
    ],
    [
      "Make",
      { Makefile: `PINS := pins.yaml\nexport RELEASE := $(shell yq .os $(PINS))\npush:\n\t@${push("$(NODE)")}` },
    ],
    ["mise", { "mise.toml": `env._.file = "pins.env"\n[tasks.push]\nrun = '${push('{{arg(name="node")}}')}'` }],
    [
      "a script that passes a patch's text",
      {
        "push.sh": `set -a; . pins.env\n${push("$1").replace("=@talos/vip.yaml", ' "$(op inject -i talos/vip.yaml)"')}`,
      },
    ],
    [
      "a script",
      { "bin/push.sh": `cd "$(dirname "$0")/.."\nset -a; . pins.env\nsend() { ${push("$1")}; }\nsend "\${1:?}"` },
    ],
  ])("of %s, and reads versions from the planned commit", async (_, recipes) => {
    expect(await render({ ...files, ...recipes }, { "pins.yaml": "os: v2", "pins.env": "RELEASE=v2" })).toEqual({
      ash: { type: "controlplane", certSANs: ["v2", "ash", "vip"] },
      elm: { type: "worker", certSANs: ["v2", "elm", "vip"] },
    });
  });

  test("with typed definitions, data files and values for single nodes", async () => {
    const recipe = justfile(
      "case {{ node }} in e*) export GPU=true ;; esac",
      `${template} talos/site.yaml -D is_worker:=$(yq '.machine.type == "worker"' talos/nodes/{{ node }}.yaml) | ${apply}`,
    );
    const { ash, elm } = await render({
      ...base("{{ zones[1] }}{{ '-w' if is_worker }}{{ '-gpu' if ENV.GPU }}"),
      ...nodes,
      ...recipe,
      "talos/site.yaml": "zones: [a, b]",
    });
    expect([ash.certSANs[0], elm.certSANs[0]]).toEqual(["b", "b-w-gpu"]);
  });

  test("with conditions, for two clusters that share a base", async () => {
    const { clusters } = parse(
      await propose({
        ...base("{{ net }}{{ '{{ op://a/b/c }}' }}"),
        "talos/lab/ash.yaml": nodes["talos/nodes/ash.yaml"],
        "talos/prod/elm.yaml": nodes["talos/nodes/elm.yaml"],
        "Taskfile.yaml": `tasks:\n  push:\n    cmd: ${template} -D net={{if eq .CLUSTER "lab"}}a{{else}}b{{end}} | talosctl apply-config -f - -p @talos/{{.CLUSTER}}/{{.NODE}}.yaml`,
      }),
    );
    expect([clusters.lab.config, clusters.prod.config]).toEqual([
      { base: "talos/cluster.yaml.j2", patches: ["talos/lab/{node}.yaml"], definitions: { net: "a" } },
      { base: "talos/cluster.yaml.j2", patches: ["talos/prod/{node}.yaml"], definitions: { net: "b" } },
    ]);
  });

  test("with a patch among the nodes that only one of them uses", async () => {
    const recipe = justfile('p=""; [ {{ node }} = elm ] && p="-p @talos/nodes/gpu.yaml"', `${template} | ${apply} $p`);
    const cluster = await clusterOf({ ...base("a"), ...nodes, ...recipe, "talos/nodes/gpu.yaml": layer("gpu") });
    expect(cluster.config.patches).toContain("talos/nodes/gpu.yaml?");
    expect(cluster.config.todo).toEqual([expect.stringMatching(/^ash is built from/)]);
  });

  test("without copying values of dotenv files", async () => {
    const recipe = justfile("source local.env", `${template} -D site=$(lookup --as $LOGIN) | ${apply}`);
    const text = await propose({
      ...base("{{ site }}{{ ENV.TOKEN }}"),
      ...nodes,
      ...recipe,
      "local.env": "LOGIN=hunter2\nTOKEN=hunter2",
    });
    expect(text).toMatch(/TOKEN: # TODO.*lookup --as/s);
    expect(text).not.toContain("hunter2");
  });

  test.each([
    ["a function's local variable", "", "S=right; log() { local S=wrong; }; log"],
    ["just's dotenv file", "set dotenv-load", "S=${SITE:-wrong}"],
  ])("with %s", async (_, setting, line) => {
    const recipe = `${setting}\n${justfile(line, `${template} -D site=$S | ${apply}`).justfile}`;
    const { ash } = await render({ ...base("{{ site }}"), ...nodes, justfile: recipe, ".env": "SITE=right" });
    expect(ash.certSANs[0]).toBe("right");
  });

  const withFill = (...lines: string[]) => ({
    ...base("a"),
    ...nodes,
    justfile: [`push node:\n  just fill | ${apply}\nfill:`, "#!/bin/bash", `text=$(${template})`, ...lines].join(
      "\n  ",
    ),
  });

  test.each([
    ["prints", 'if grep -q op: <<< "$text"; then echo "$text" | op inject; else echo "$text"; fi'],
    [
      "renders",
      `case $STORE in op) ${template} | op inject ;; vals) ${template} | vals eval ;; *) ${template} ;; esac`,
    ],
    ["assigns", '[[ $text = *op:* ]] && text=$(echo "$text" | op inject); echo "$text"'],
    ["writes", 'f=$(mktemp); echo "$text" > $f; if op whoami > /dev/null; then op inject -i $f -o $f; fi; cat $f'],
  ])("that %s the same config whether or not it injects secrets", async (_, line) => {
    const { ash } = await render(withFill(line));
    expect(ash).toEqual({ type: "controlplane", certSANs: ["a", "ash"] });
  });

  test.each([
    ["another file", 'if ping nas; then echo "$text"; else cat talos/other.yaml; fi'],
    ["other values", `if ping nas; then ${template} -D zone=1; else ${template} -D zone=2; fi`],
    ["nothing", 'if ping nas; then echo "$text"; fi'],
    ["an edited config", 'if ping nas; then echo "$text" | sed s/a/b/; else echo "$text"; fi'],
    ["a changed variable", 'ping nas && text=$(cat talos/other.yaml); echo "$text"'],
  ])("and names the called recipe that may print %s", async (_, line) => {
    const { ash } = await render(withFill(line));
    expect(ash).toMatch(/Cannot interpret.* fill in justfile/);
  });

  test("and names the called recipe that computes a value", async () => {
    const recipe = justfile(`${template} -D packed=$(just pack) | ${apply}`).justfile;
    const pack = "pack:\n  cat talos/early.txt | zstd | base64";
    const text = await propose({ ...base("{{ packed }}"), ...nodes, justfile: `${recipe}\n${pack}` });
    expect(text).toMatch(/packed: # TODO: .* pack in justfile .*zstd/);
  });

  test("with secrets from the environment, and a role that it doesn't pass", async () => {
    const { config, secrets } = await clusterOf({
      ...withToken("{{ ENV.JOIN }}\n  type: {{ ENV['MACHINE_TYPE'] }}"),
      ...nodes,
      ...justfile(`doppler run -- ${template} | ${apply}`),
    });
    expect(config.variables).toEqual({ JOIN: "env://JOIN", MACHINE_TYPE: "{{ node.role }}" });
    expect(secrets).toEqual({ environment: ["JOIN"] });
  });

  test("that asks the node for its role, if there are no workers", async () => {
    const files = {
      "talos/controlplane.yaml": nodes["talos/nodes/ash.yaml"],
      "talos/nodes/ash.yaml": layer("own"),
      ...justfile(`cat talos/$(talosctl get machinetypes).yaml | ${apply}`),
    };
    expect(await render(files)).toEqual({ ash: expect.stringContaining("Cannot detect the role of ash") });
    expect(await renderAnswered(files)).toEqual({ ash: { type: "controlplane", certSANs: ["ash", "own"] } });
    expect(await propose({ ...files, "talos/worker.yaml": layer("worker") })).toContain("Cannot interpret");
  });

  test("with a schematic for one node", async () => {
    const { ash, elm, ...others } = await render({
      ...base("{{ id }}"),
      ...nodes,
      "talos/schematic.yaml": "customization: {}",
      "talos/nodes/elm-schematic.yaml": "customization: { extraKernelArgs: [quiet] }",
      ...justfile(
        "f=talos/nodes/{{ node }}-schematic.yaml; if [[ ! -f $f ]]; then f=talos/schematic.yaml; fi",
        `${template} -D id=$(curl --data-binary @$f https://factory.talos.dev/schematics | jq -r .id) | ${apply}`,
      ),
    });
    expect(ash.certSANs[0]).toMatch(/^376567988ad3/);
    expect(elm.certSANs[0]).toMatch(/^(?!376567988ad3)[\da-f]{64}$/);
    expect(others).toEqual({});
  });
});

describe("proposeSettings() lets no node render", () => {
  test.each<[string, Files, RegExp]>([
    ["a patch that the recipe doesn't use", { "talos/bond.yaml": layer("bond") }, /talos\/bond.yaml/],
    ["an unset variable", base("{{ ENV.SITE }}"), /variables.SITE/],
    [
      "a variable in an include",
      { ...base("{% include 'site.j2' %}"), "talos/site.j2": "{{ ENV.SITE }}" },
      /variables.SITE/,
    ],
    ["a variable that is only tested for", base("{{ 'a' if 'SITE' in ENV }}"), /variables.SITE/],
    ["another name for ENV", base("{% set e = ENV %}{{ e.SITE }}"), /Cannot tell which values/],
    ["a name that is also a loop variable", base("{% for s in [] %}{% endfor %}{{ s }}"), /definitions.s/],
    ["a secret that the template changes", withToken("{{ ENV.JOIN | upper }}"), /variables.JOIN/],
    ["a secret that the template tests", withToken("{{ ENV.JOIN }}\n{% if ENV.JOIN %}{% endif %}"), /variables.JOIN/],
    ["an edit of the template", justfile("sed -i s/a/b/ talos/cluster.yaml.j2", `${template} | ${apply}`), /sed -i/],
    ["a later patch", justfile(`${template} | ${apply}`, "talosctl patch mc -p 'debug: true'"), /debug: true/],
    ["a computed variable", base("{{ ENV['SI' ~ 'TE'] }}"), /Cannot tell which values/],
    [
      "a value from a program",
      { ...base("{{ site }}"), ...justfile(`${template} -D site=$(hostname) | ${apply}`) },
      /definitions.site/,
    ],
    [
      "a value under an unknown condition",
      { ...base("{{ site }}"), ...justfile("s=a; ping nas && s=b", `${template} -D site=$s | ${apply}`) },
      /definitions.site/,
    ],
    [
      "an export in an earlier shell",
      { ...base("{{ ENV.A }}"), justfile: `push node:\n  export A=1\n  ${template} | ${apply}` },
      /variables.A/,
    ],
    [
      "a version in the recipe",
      { ...base("{{ os }}"), ...justfile(`${template} -D os=v1.13.2 | ${apply}`) },
      /copy of the version/,
    ],
    ["a filter", justfile(`${template} | sed s/a/b/ | ${apply}`), /sed s\/a\/b\//],
    ["an edit in place", justfile(`t=$(mktemp); ${template} > $t; yq -i .a=1 $t; ${apply} < $t`), /yq -i/],
    ["an inline patch", justfile(`${template} | ${apply} -p 'debug: true'`), /debug: true/],
    [
      "an edited patch's text",
      justfile(`${template} | ${apply} -p "$(cat talos/x.yaml | sed s/a/b/)"`),
      /sed s\/a\/b\//,
    ],
    ["unknown arguments", justfile(`${template} | ${apply} $(list-patches)`), /list-patches/],
    ["other template options", justfile(`${template} --trim-blocks | ${apply}`), /trim-blocks/],
    [
      "two ways to build a node",
      justfile(`if ping nas; then ${template} | ${apply}; else ${template} | ${apply} -p @x.yaml; fi`),
      /x.yaml/,
    ],
    ["talhelper's input in the same folder", { "talos/talconfig.yaml": "nodes: []" }, /talconfig.yaml/],
  ])("with %s", async (_, files, message) => {
    const all = { ...base("a"), ...nodes, ...justfile(`${template} | ${apply}`), ...files };
    expect(await render(all)).toEqual({ ash: expect.stringMatching(message), elm: expect.stringMatching(message) });
  });
});

describe("proposeSettings() guesses from file names", () => {
  test("role layers, the schematic, common names and secret stores", async () => {
    expect(
      await clusterOf({
        ...base("{{ schematic }} {{ ENV.MACHINE_TYPE }} op://a/b/c ref+exec://id"),
        "talos/controlplane/controlplane.yaml": layer("role"),
        "talos/controlplane/192.0.2.1.yaml": layer("one"),
        "talos/workers/192.0.2.2.yaml": layer("two"),
        "talos/schematic.yaml": "customization: {}",
      }),
    ).toEqual({
      environment: "talos-main",
      config: {
        base: "talos/cluster.yaml.j2",
        patches: ["talos/{role}/{role}.yaml?", "talos/{role}/{node}.yaml"],
        roleNames: { worker: "workers" },
        schematic: "talos/schematic.yaml",
        variables: { MACHINE_TYPE: "{{ node.role }}" },
        definitions: { schematic: "{{ node.schematic }}" },
        todo: [expect.stringContaining("Each node's files were guessed")],
      },
      secrets: { commands: { op: ["op", "inject"] } },
    });
  });

  test("several clusters, with the role in the base", async () => {
    const files = ["lab", "prod", ".archive"].flatMap((name, index) => [
      [`${name}/machineconfig.yaml`, `version: v1alpha1\n${layer(name)}  type: controlplane`],
      [`${name}/nodes/192.0.2.${index}.yaml`, "machine: {}"],
    ]);
    expect(await renderAnswered(Object.fromEntries(files))).toEqual({
      "192.0.2.0": { type: "controlplane", certSANs: ["lab"] },
      "192.0.2.1": { type: "controlplane", certSANs: ["prod"] },
    });
  });

  test("and asks about a recipe that calls itself", async () => {
    const { config } = await clusterOf({ ...base("a"), ...nodes, ...justfile(`just push {{ node }} | ${apply}`) });
    expect(config.todo).toEqual([expect.stringContaining("push in justfile")]);
  });
});

test("proposeSettings() leaves no open question about an address that topf keeps secret", async () => {
  const topf = "nodes:\n  - { host: elm, role: worker, ip: ref+sops://ips.yaml#elm }\n";
  expect((await clusterOf({ "topf.yaml": topf })).config).toEqual({ topf: "topf.yaml" });
});
