import { describe, expect, it } from "vitest";
import type { NodeOptions, SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { connectTalos } from "../../src/adapters/talos/connect-talos.ts";
import type { Cluster } from "../../src/desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../src/desired/cluster/repository-files.ts";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { type PlanProgress, planChanges } from "../../src/plan/plan-changes.ts";
import { checkRunOutput } from "../../src/report/plan/check-run-output.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { startCluster } from "../support/start-cluster.ts";

const settings = `
clusters:
  main:
    config:
      base: talos/base.yaml.j2
      patches: ["talos/nodes/{node}.yaml.j2"]
      variables: { IS_CONTROLLER: "{{ 'true' if node.role == 'controlplane' else '' }}" }
    nodes:
      cp: { address: 192.0.2.11, role: controlplane }
      w1: { address: 192.0.2.21, role: worker }
      w2: { address: 192.0.2.22, role: worker }
`;

const base = `version: v1alpha1
machine:
  token: ak://talos/TOKEN
  {% if ENV.IS_CONTROLLER %}
  type: controlplane
  ca: { crt: YWJj, key: ZGVm }
  {% else %}
  type: worker
  ca: { crt: YWJj }
  {% endif %}
  install:
    disk: /dev/sda
    image: ghcr.io/siderolabs/installer:v1.13.8
cluster:
  clusterName: main
  controlPlane: { endpoint: "https://192.0.2.10:6443" }
`;

const repository = {
  ".minijinja.toml": 'autoescape = "none"\ntrim-blocks = true\nlstrip-blocks = true\n',
  ".github/talos-chatops.yaml": settings,
  "talos/base.yaml.j2": base,
  "talos/nodes/cp.yaml.j2": "machine: { network: { hostname: cp } }\n",
  "talos/nodes/w1.yaml.j2": "machine: { network: { hostname: w1 } }\n",
  "talos/nodes/w2.yaml.j2": "machine: { network: { hostname: w2 } }\n",
};

const token = "abcdef.0123456789abcdef";

const live = (type: string, hostname: string, more = "") =>
  `version: v1alpha1
machine:
  type: ${type}
  token: ${token} # as applied
  ca: { crt: YWJj${type === "worker" ? "" : ", key: ZGVm"} }
  install: { disk: /dev/sda, image: "ghcr.io/siderolabs/installer:v1.13.8" }
  network: { hostname: ${hostname} }
${more}cluster: { clusterName: main, controlPlane: { endpoint: "https://192.0.2.10:6443" } }
`;

const nodes: readonly NodeOptions[] = [
  { name: "cp", role: "controlplane", address: "192.0.2.11", config: live("controlplane", "cp") },
  { name: "w1", role: "worker", address: "192.0.2.21", config: live("worker", "w1") },
  { name: "w2", role: "worker", address: "192.0.2.22", config: live("worker", "w2") },
];

function storeOf(values: Readonly<Record<string, string>>, asked: string[] = []): SecretStore {
  return {
    scheme: "ak",
    read: async (references) => {
      asked.push(...references.map(({ text }) => text));
      return references.map(({ path }) => {
        const value = values[path];
        return value === undefined ? { kind: "missing", reason: "unknown name" } : { kind: "found", value };
      });
    },
  };
}

interface Options {
  readonly files?: Readonly<Record<string, string>>;
  readonly base?: RepositoryFiles;
  readonly selectors?: readonly string[];
  readonly stores?: readonly SecretStore[];
  readonly onProgress?: (progress: PlanProgress) => void;
}

async function onlyCluster(files: RepositoryFiles): Promise<Cluster> {
  const [cluster] = (await readSettings(files)).clusters;
  if (cluster === undefined) throw new Error("the settings have no cluster");
  return cluster;
}

async function plan(simulated: SimulatedCluster | undefined, options: Options = {}) {
  const files = memoryFiles(options.files ?? repository);
  const stores = options.stores ?? [storeOf({ "talos/TOKEN": token })];
  const request = {
    cluster: await onlyCluster(files),
    files,
    selectors: options.selectors ?? ["all"],
    command: "diff all",
    ...(options.base && { base: options.base }),
  };
  const ports = {
    ...(simulated && { openAccess: () => openAccess(simulated, stores) }),
    ...(options.onProgress && { onProgress: options.onProgress }),
  };
  return planChanges(request, ports, { signal: AbortSignal.timeout(15_000) });
}

async function openAccess({ talosconfig }: SimulatedCluster, stores: readonly SecretStore[]) {
  const talos = await connectTalos({ talosconfig: { text: talosconfig }, now: () => new Date() });
  return { liveNodes: talos.liveNodes, stores, close: () => talos.close() };
}

const kinds = (result: Awaited<ReturnType<typeof plan>>) =>
  result.plan.nodes.map(({ kind, node }) => `${node.name} ${kind}`);

describe("planChanges() against live nodes", () => {
  it("finds no changes if only comments, order and notation differ", async () => {
    const result = await plan(await startCluster({ nodes }));
    expect(kinds(result)).toEqual(["cp unchanged", "w1 unchanged", "w2 unchanged"]);
  });

  it("shows a change with the template line that caused it", async () => {
    const changed = { ...repository, "talos/nodes/w1.yaml.j2": "machine:\n  network:\n    hostname: w1-new\n" };
    const { plan: made } = await plan(await startCluster({ nodes }), { files: changed });
    const w1 = made.nodes.find(({ node }) => node.name === "w1");
    expect(w1).toMatchObject({
      kind: "changed",
      documents: [{ changes: [{ origin: { file: "talos/nodes/w1.yaml.j2", line: 3 } }] }],
    });
  });

  it("shows what Talos would refuse in the comment and the check run, and doesn't suggest applying it", async () => {
    const path = "talos/nodes/w1.yaml.j2";
    const files = {
      ...repository,
      [path]: "machine:\n  network:\n    hostname: w1\n    nameserver:\n      - 192.0.2.1\n",
    };
    const { safe } = await plan(await startCluster({ nodes }), { files });
    const comment = renderComment(safe, {}).join("\n");
    expect(comment).toContain("nameservers");
    expect(comment).not.toContain("/talos apply");
    const { conclusion, title, annotations } = checkRunOutput(safe, {});
    expect(conclusion).toBe("failure");
    expect(title, "one of three nodes changes, and is invalid").toMatch(/^\D*1\D+3\D+1\D*$/);
    expect(annotations[0]).toMatchObject({ path, startLine: 4, level: "failure" });
  });

  it("resolves each reference once, and never shows its value", async () => {
    const asked: string[] = [];
    const rotated = "fedcba.fedcba9876543210";
    const result = await plan(await startCluster({ nodes }), { stores: [storeOf({ "talos/TOKEN": rotated }, asked)] });
    expect(asked).toEqual(["ak://talos/TOKEN"]);
    expect(kinds(result)).toEqual(["cp changed", "w1 changed", "w2 changed"]);
    const comment = renderComment(result.safe, {}).join("\n");
    expect(comment).toMatch(/-.*<old secret>/);
    expect(comment).not.toContain(rotated);
    expect(comment).not.toContain(token);
    expect(result.redactor.isClean(comment)).toBe(true);
    expect(result.redactor.isClean(`${comment} ${token}`)).toBe(false);
  });

  it("fails only the node with a broken template", async () => {
    const broken = { ...repository, "talos/nodes/w1.yaml.j2": "machine: {{ ENV.X | nosuchfilter }}\n" };
    const result = await plan(await startCluster({ nodes }), { files: broken });
    expect(kinds(result)).toEqual(["cp unchanged", "w1 invalid", "w2 unchanged"]);
    expect(result.plan.nodes[1]).toMatchObject({
      error: { code: "template_invalid", location: { file: "talos/nodes/w1.yaml.j2", line: 1 } },
    });
  });

  it("names a missing reference and fails the nodes that use it", async () => {
    const files = { ...repository, "talos/nodes/w2.yaml.j2": "machine: { env: { X: ak://talos/NOPE } }\n" };
    const result = await plan(await startCluster({ nodes }), { files });
    expect(kinds(result)).toEqual(["cp unchanged", "w1 unchanged", "w2 invalid"]);
    expect(result.plan.nodes[2]).toMatchObject({ error: { code: "secret_missing" } });
  });

  it("plans only the selected nodes, and reports progress", async () => {
    const progress: string[] = [];
    const result = await plan(await startCluster({ nodes }), {
      selectors: ["workers"],
      onProgress: ({ step, node, total }) => progress.push(`${step} ${node} of ${total}`),
    });
    expect(kinds(result)).toEqual(["w1 unchanged", "w2 unchanged"]);
    expect(progress.sort()).toEqual(["read w1 of 2", "read w2 of 2", "rendered w1 of 2", "rendered w2 of 2"]);
  });
});

describe("planChanges() digest", () => {
  it("is stable for the same plan, and identifies what changed in another", async () => {
    const simulated = await startCluster({ nodes });
    const [one, two] = [await plan(simulated), await plan(simulated)];
    expect(two.plan.digest).toEqual(one.plan.digest);
    const changed = await plan(simulated, {
      files: { ...repository, "talos/nodes/w1.yaml.j2": "machine: { network: { hostname: other } }\n" },
    });
    expect(changed.plan.digest.value).not.toBe(one.plan.digest.value);
    const parts = Object.keys(one.plan.digest.parts).filter(
      (part) => changed.plan.digest.parts[part] !== one.plan.digest.parts[part],
    );
    expect(parts).toEqual(["desired/w1"]);
  });
});

describe("planChanges() offline", () => {
  it("compares head with base, without contacting secret stores or nodes", async () => {
    const asked: string[] = [];
    const head = {
      ...repository,
      "talos/nodes/w1.yaml.j2": "machine: { network: { hostname: w1, nameservers: [192.0.2.1] } }\n",
    };
    const result = await plan(undefined, {
      files: head,
      base: memoryFiles(repository, "1".repeat(40)),
      stores: [storeOf({}, asked)],
    });
    expect(kinds(result)).toEqual(["cp unchanged", "w1 changed", "w2 unchanged"]);
    expect(result.plan.mode).toBe("offline");
    expect(asked).toEqual([]);
  });

  it.each([
    // No Kubernetes image is pinned here, and these Talos versions have different defaults.
    { from: "installer:v1.11.5", to: "installer:v1.13.8", codes: ["dangerous_change", "version_skips_minor"] },
    { from: "installer:v1.13.8", to: "installer:v1.13.1", codes: ["dangerous_change", "version_downgrade"] },
    { from: "installer:v1.13.8", to: "installer:v1.13.9", codes: ["dangerous_change"] },
    { from: "installer:latest", to: "installer:v1.13.9", codes: ["dangerous_change"] },
    { from: "installer-secureboot:v1.13.8", to: "installer:v1.13.8", codes: ["secureboot_installer_lost"] },
    { from: "kubelet:v1.34.3", to: "kubelet:v1.35.0", codes: ["kubernetes_change"] },
  ])("checks the step from $from to $to like a live plan", async ({ from, to, codes }) => {
    const withImage = (image: string) => ({
      ...repository,
      "talos/nodes/w1.yaml.j2": `machine: { ${/install|kubelet/.exec(image)}: { image: "ghcr.io/siderolabs/${image}" } }`,
    });
    const result = await plan(undefined, {
      files: withImage(to),
      base: memoryFiles(withImage(from)),
      selectors: ["w1"],
    });
    expect(result.plan.nodes).toMatchObject([{ notes: codes.map((code) => ({ code })) }]);
  });

  it("adds no newline to a block text at the end of a plain YAML file", async () => {
    const withPatch = (value: string) => ({
      ...repository,
      ".github/talos-chatops.yaml": settings.replace("{node}.yaml.j2", "{node}.yaml"),
      "talos/nodes/w1.yaml": `machine:\n  nodeAnnotations:\n    a: ${value}`,
    });
    const result = await plan(undefined, {
      files: withPatch("|\n      b"),
      base: memoryFiles(withPatch("b")),
      selectors: ["w1"],
    });
    expect(kinds(result)).toEqual(["w1 unchanged"]);
  });

  it("shows a changed reference as a reference", async () => {
    const head = { ...repository, "talos/base.yaml.j2": base.replace("ak://talos/TOKEN", "ak://talos/NEW_TOKEN") };
    const result = await plan(undefined, { files: head, base: memoryFiles(repository) });
    expect(renderComment(result.safe, {}).join("\n")).toContain("ak://talos/NEW_TOKEN");
  });

  describe("with nodes found from files", () => {
    const found = { ...repository, ".github/talos-chatops.yaml": settings.replace(/ {4}nodes:[\s\S]*/, "") };
    const own = (name: string, address: string, type = "worker") =>
      `machine: { type: ${type}, network: { hostname: ${name}, interfaces: [{ interface: eth0, addresses: [${address}/24] }] } }\n`;
    const before = {
      ...found,
      "talos/nodes/cp.yaml.j2": own("cp", "192.0.2.11", "controlplane"),
      "talos/nodes/w1.yaml.j2": own("w1", "192.0.2.21"),
      "talos/nodes/w2.yaml.j2": own("w2", "192.0.2.22"),
    };
    const { "talos/nodes/w1.yaml.j2": _, ...without } = before;
    const after = { ...without, "talos/nodes/w3.yaml.j2": own("w3", "192.0.2.23") };

    it("shows a node that only one of the revisions has", async () => {
      const result = await plan(undefined, { files: after, base: memoryFiles(before) });
      expect(kinds(result)).toEqual(["cp unchanged", "w2 unchanged", "w3 changed", "w1 changed"]);
      const [added, removed] = result.plan.nodes.slice(2);
      expect(added).toMatchObject({ documents: [{ kind: "added" }], notes: [{ code: "node_added" }] });
      // Nothing is applied to a removed node.
      expect(removed).toMatchObject({
        documents: [{ kind: "removed" }],
        reboot: { kind: "none" },
        notes: [{ code: "node_removed" }],
      });
    });

    it.each(["w1", "w3"])("selects %s, which exists in only one revision", async (name) => {
      const result = await plan(undefined, { files: after, base: memoryFiles(before), selectors: [name] });
      expect(kinds(result)).toEqual([`${name} changed`]);
    });

    it("treats all nodes as new if the base has none", async () => {
      const result = await plan(undefined, { files: before, base: memoryFiles({}) });
      expect(kinds(result)).toEqual(["cp changed", "w1 changed", "w2 changed"]);
    });
  });

  it("leaves out a node whose base can't be built, and says that it is repaired", async () => {
    const broken = { ...repository, "talos/nodes/w1.yaml.j2": "machine: {% if %}\n" };
    const result = await plan(undefined, { base: memoryFiles(broken) });
    expect(kinds(result)).toEqual(["cp unchanged", "w2 unchanged"]);
    expect(result.plan.notes).toContainEqual(expect.objectContaining({ code: "base_invalid", severity: "info" }));
  });
});
