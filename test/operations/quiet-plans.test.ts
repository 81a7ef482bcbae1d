/** A warning is about this change, and the owner can act on it. So a routine update has none. */

import assert from "node:assert/strict";
import { describe, expect, it } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { defaultSettingsPath } from "../../src/desired/cluster/cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import type { SafePlan } from "../../src/diff/redaction/redacted.ts";
import { openSopsStore } from "../../src/open-cluster.ts";
import { transitionStatus } from "../../src/operations/state/operation-status.ts";
import { type PlanRequest, planChanges } from "../../src/plan/plan-changes.ts";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { renderTerminalOperation } from "../../src/report/operation/render-terminal.ts";
import { collectNotes } from "../../src/report/plan/collect-notes.ts";
import { emptySchematic } from "../../src/talos/images/image-reference.ts";
import { context } from "../report/operation/operation-cases.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { renderFirstNode } from "../support/render-repository.ts";
import {
  replacing,
  smallTalhelper,
  type Texts,
  talconfig,
  talenv,
  talsecret,
} from "../support/talhelper-repository.ts";
import { operateScene, portsOf } from "../support/world/operate-scene.ts";
import { firstVersions, needsNoReboot, versionedConfig } from "../support/world/sync-configs.ts";
import { terraformFiles } from "../support/world/versions-only-cluster.ts";
import { World, type WorldOptions } from "../support/world/world.ts";

interface Layout {
  readonly name: string;
  readonly settings: object;
  readonly files: (versions: typeof firstVersions) => Texts;
  readonly world?: WorldOptions;
}

const base = "talos/base.yaml.j2";
const onlyNode = [{ name: "m1", role: "controlplane" }] as const;
const generated = { nodes: onlyNode, schematicId: emptySchematic };
const deprecated = "  network:\n    interfaces: [{ interface: eth1, cidr: 10.1.0.1/24 }]\n";
const blank = "# {{ missing }}\n";

const template: Layout = {
  name: "a template",
  settings: { config: { base } },
  files: (versions) => ({ [base]: versionedConfig(versions), ".minijinja.toml": 'autoescape = "none"\n' }),
};
const untidy: Layout = {
  ...template,
  name: "files with old warnings",
  files: (versions) => ({
    [base]: versionedConfig({ ...versions, machine: deprecated, documents: blank }),
    ".minijinja.toml": 'autoescape = "none"\ncolour = true\n',
  }),
};
const single: Layout = {
  ...template,
  name: "one node that accepts downtime",
  settings: { config: { base }, acceptDowntime: true },
  world: { nodes: onlyNode },
};

const layouts: readonly Layout[] = [
  template,
  untidy,
  single,
  {
    ...template,
    name: "a disabled kube-proxy",
    files: (versions) => replacing(template.files(versions), base, "  proxy:\n", "  proxy:\n    disabled: true\n"),
  },
  {
    name: "only versions",
    settings: {
      versions: {
        talos: { file: "infra/variables.tf", key: "talos_version" },
        kubernetes: { file: "infra/variables.tf", key: "kubernetes_version" },
      },
    },
    files: terraformFiles,
    world: { config: versionedConfig() },
  },
  {
    name: "talhelper",
    settings: { config: { talhelper: talconfig }, acceptDowntime: true },
    files: ({ talos, kubernetes }) => ({
      ...replacing(smallTalhelper(), talconfig, /^ {2}- hostname: w1.*/ms, ""),
      [talenv]: `talosVersion: ${talos}\nkubernetesVersion: ${kubernetes}\n`,
    }),
    world: generated,
  },
  {
    name: "topf",
    settings: { config: { topf: "talos/topf.yaml" }, acceptDowntime: true },
    files: ({ talos, kubernetes }) => ({
      [talsecret]: smallTalhelper()[talsecret] ?? "",
      "talos/all/disk.yaml": "machine: { install: { disk: /dev/sda } }\n",
      "talos/topf.yaml": `clusterName: lab
clusterEndpoint: https://10.0.0.1:6443
talosVersion: ${talos}
kubernetesVersion: ${kubernetes}
secretsPath: talsecret.sops.yaml
colour: green
nodes: [{ host: m1, ip: 10.0.0.1, role: control-plane }]
`,
    }),
    world: generated,
  },
];

const talosPatch = { ...firstVersions, talos: "v1.13.9" };
const kubernetesPatch = { ...firstVersions, kubernetes: "v1.34.2" };

/** Nodes that run the layout's first versions, and a repository with `files`. */
async function start(layout: Layout, files: Texts) {
  const nodes = new World(layout.world).nodes.map(({ node: { name, address, role } }) => [name, { address, role }]);
  const main = { ...layout.settings, nodes: Object.fromEntries(nodes) };
  const before = memoryFiles(layout.files(firstVersions));
  const head = memoryFiles({ ...files, [defaultSettingsPath]: JSON.stringify({ clusters: { main } }) });
  const cluster = chooseCluster(await readSettings(head), {});
  const config = layout.world?.config ?? (await renderFirstNode(before, main)).text;
  const scene = await operateScene({
    ...layout.world,
    version: firstVersions.talos,
    config,
    repository: { cluster, files },
  });

  const stores = [openSopsStore(head, { SOPS_AGE_KEY_FILE: "examples/secrets/age.txt" })];
  const { access } = portsOf(scene.world, scene.world.process("reader"), { stores });
  const warningsOf = async (more: Partial<PlanRequest>) => {
    const request = { cluster, files: head, selectors: ["all"], command: "diff all", ...more };
    return warningsIn((await planChanges(request, { openAccess: async () => access }, new AbortController())).safe);
  };

  return {
    scene,
    diffWarnings: async () => ({
      live: await warningsOf({}),
      pullRequest: await warningsOf({ defaultBranch: before, marksPending: true }),
      offline: await warningsOf({ base: before }),
    }),
    plan: async (commandText: string) => {
      const details = { commandText, requester: "octocat", risk: "change", next: { kind: "starts" } } as const;
      return buildPlanView(await scene.prepare(commandText, { stores }), details);
    },
  };
}

function warningsIn(plan: SafePlan) {
  return collectNotes(plan)
    .flatMap(({ note }) => (note.severity === "warning" ? note.code : []))
    .toSorted();
}

describe.each([
  { product: "Talos", versions: talosPatch, command: "upgrade all --accept-downtime" },
  { product: "Kubernetes", versions: kubernetesPatch, command: "upgrade-k8s --accept-downtime" },
])("a patch of $product", ({ versions, command }) => {
  it.each(layouts)("has no warning with $name", async (layout) => {
    const { plan, diffWarnings } = await start(layout, layout.files(versions));

    expect(await diffWarnings()).toEqual({ live: [], pullRequest: [], offline: [] });
    for (const view of [await plan("sync"), await plan(command)]) {
      expect(view.nodes.map(({ unchanged }) => unchanged)).not.toContain(true);
      expect(view.findings.filter(({ severity }) => severity !== "info")).toEqual([]);
      expect(warningsIn(view.plan)).toEqual([]);
    }
  });
});

describe("a warning about the files", () => {
  const all = ["key_deprecated", "template_setting_unknown", "variable_undefined"];

  it("is shown for the change that brings it", async () => {
    const { plan, diffWarnings } = await start(template, untidy.files(talosPatch));
    const shown = expect.arrayContaining(all);

    expect(await diffWarnings()).toEqual({ live: shown, pullRequest: shown, offline: shown });
    expect(warningsIn((await plan("sync")).plan)).toEqual(shown);
  });

  it("is shown for a new line that changes no node", async () => {
    const { diffWarnings } = await start(template, replacing(template.files(firstVersions), base, /$/, blank));
    const shown = ["variable_undefined"];
    expect(await diffWarnings()).toEqual({ live: shown, pullRequest: shown, offline: shown });
  });

  it("isn't repeated for another edit, if the base or the node shows that it is old", async () => {
    const files = replacing(untidy.files(firstVersions), base, "machine:\n", `machine:\n${needsNoReboot}`);
    const { diffWarnings } = await start(untidy, files);
    const inDoubt = ["template_setting_unknown", "variable_undefined"];
    expect(await diffWarnings()).toEqual({ live: inDoubt, pullRequest: [], offline: [] });
  });
});

it.each([
  { layout: template, versions: { ...firstVersions, kubernetes: "v1.35.2" }, line: "the operation starts elections." },
  { layout: single, versions: talosPatch, line: "the Kubernetes API go down with it." },
])("a plan says $line as a plain line", async ({ layout, versions, line }) => {
  const view = await (await start(layout, layout.files(versions))).plan("sync");

  for (const text of [
    renderOperationPlan(view, context).join(),
    renderTerminalOperation(view, { color: false, width: 200 }),
  ]) {
    expect(text).toContain(line);
    expect(text).not.toMatch(/warning/i);
  }
});

it("a plan no longer warns of an unfinished operation after `abort`", async () => {
  const { scene } = await start(template, template.files(talosPatch));
  const stop = new AbortController();
  await scene.operate("sync", {
    stop: stop.signal,
    onOperation: ({ nodes }) => nodes.some(({ state }) => state === "done") && stop.abort(),
  });
  expect((await scene.prepare("sync")).findings).toMatchObject([{ code: "operation_unfinished", severity: "warning" }]);

  assert(scene.world.record);
  scene.world.record = transitionStatus(scene.world.record, { kind: "discard", by: "octocat" });
  expect((await scene.prepare("sync")).findings).toMatchObject([{ code: "operation_unfinished", severity: "info" }]);
});
