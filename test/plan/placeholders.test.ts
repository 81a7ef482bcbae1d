import { describe, expect, test } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { UserError } from "../../src/shared/errors.ts";
import { placeholder } from "../../src/talos/tree/placeholder.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { readFolder, renderFirstNode } from "../support/render-repository.ts";

const { signal } = new AbortController();

const settingsOf = (main: object) =>
  memoryFiles({ ".github/talos-chatops.yaml": JSON.stringify({ clusters: { main } }) });

const topfFile = (version: string) => `clusterName: garden
clusterEndpoint: https://192.0.2.10:6443
talosVersion: ${version}
kubernetesVersion: v1.35.2
nodes:
  - { host: fig, ip: 192.0.2.11, role: control-plane }
`;
const sysctl = (value: string) => `machine:\n  sysctls:\n    vm.swappiness: "${value}"\n`;
const disk = "machine:\n  install:\n    disk: /dev/vda\n";
const topf = { config: { topf: "topf.yaml" } };
const generate = {
  secretsBundle: "secrets.yaml",
  clusterName: "garden",
  endpoint: "https://192.0.2.10:6443",
  talosVersion: "v1.14.1",
  kubernetesVersion: "v1.35.2",
  installImage:
    "factory.talos.dev/metal-installer/376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba:v1.14.1",
};
const generated = {
  config: { generate, patches: ["all/sysctl.yaml"] },
  nodes: { fig: { role: "controlplane", address: "192.0.2.11" } },
};
const topfFiles = { "topf.yaml": topfFile("v1.13.4"), "all/disk.yaml": disk };

const repositories = [
  { name: "topf without a bundle", main: topf, files: topfFiles },
  { name: "topf with an unreadable bundle", main: topf, files: { ...topfFiles, "secrets.yaml": "\0GITCRYPT\0: [" } },
  {
    name: "topf with a secrets provider",
    main: topf,
    files: { ...topfFiles, "topf.yaml": `${topfFile("v1.13.4")}secretsProvider: ./fetch\n` },
  },
  { name: "config.generate without a bundle", main: generated, files: {} },
];

describe.each(repositories)("$name", ({ main, files }) => {
  const base = memoryFiles({ ...files, "all/sysctl.yaml": sysctl("10") });
  const head = memoryFiles({ ...files, "all/sysctl.yaml": sysctl("20") });

  test("an offline plan shows only the change, and has no config that an operation could send", async () => {
    const cluster = chooseCluster(await readSettings(settingsOf(main), { nodesFrom: head }), {});
    const request = { cluster, files: head, base, selectors: ["all"], command: "diff all" };

    const { plan, configs } = await planChanges(request, {}, { signal });

    const changes = [{ path: ["machine", "sysctls", "vm.swappiness"] }];
    expect(plan.nodes).toMatchObject([{ kind: "changed", documents: [{ changes }], notes: [] }]);
    expect(configs).toEqual([]);
  });

  test("the config for a node can't be built", async () => {
    await expect(renderFirstNode(head, main)).rejects.toMatchObject({ name: "UserError" });
  });
});

test("an offline plan fails if the head loses the secrets bundle that the settings need", async () => {
  const { "talos/secrets.sops.yaml": _, ...others } = readFolder("examples/topf");
  const [base, files] = [memoryFiles(readFolder("examples/topf")), memoryFiles(others)];
  const cluster = chooseCluster(
    await readSettings(settingsOf({ config: { topf: "talos/topf.yaml" } }), { nodesFrom: files }),
    {},
  );

  const { safe } = await planChanges({ cluster, files, base, selectors: ["all"], command: "diff all" }, {}, { signal });

  expect(safe.nodes[0]?.notes).toContainEqual(expect.objectContaining({ code: "secret_missing", severity: "error" }));
});

test("an offline plan needs no answer to the open questions of the settings, unlike a node's config", async () => {
  const config = { generate, patches: ["sysctl.yaml.j2"], variables: { LEVEL: null }, todo: ["Who uses spare.yaml?"] };
  const main = { ...generated, config };
  const files = memoryFiles({ ".minijinja.toml": 'autoescape = "none"', "sysctl.yaml.j2": sysctl("{{ ENV.LEVEL }}") });
  const cluster = chooseCluster(await readSettings(settingsOf(main)), {});

  const { plan } = await planChanges(
    { cluster, files, base: files, selectors: ["all"], command: "diff all" },
    {},
    { signal },
  );

  expect(plan.nodes).toMatchObject([{ kind: "unchanged", notes: [] }]);
  expect(plan.notes.map(({ message }) => message)).toEqual(["Who uses spare.yaml?", expect.stringContaining("LEVEL")]);
  await expect(renderFirstNode(files, main)).rejects.toMatchObject({ code: "settings_invalid" });
});

test("an offline plan takes a file that GitHub fails to send neither for missing nor for broken", async () => {
  const texts = memoryFiles(topfFiles);
  const failure = new UserError("Cannot read a file", { code: "github_failed" });
  const files = {
    ...texts,
    read: (path: string) => (path === "secrets.yaml" ? Promise.reject(failure) : texts.read(path)),
  };
  const cluster = chooseCluster(await readSettings(settingsOf(topf), { nodesFrom: files }), {});

  const planning = planChanges(
    { cluster, files, base: files, selectors: ["all"], command: "diff all" },
    {},
    { signal },
  );

  await expect(planning).rejects.toBe(failure);
});

test("a placeholder that is copied into a patch stops the node's config", async () => {
  const files = { ...readFolder("examples/topf"), "talos/all/99-copied.yaml": sysctl(placeholder("SWAPPINESS")) };

  const rendering = renderFirstNode(memoryFiles(files), { config: { topf: "talos/topf.yaml" } });

  await expect(rendering).rejects.toMatchObject({
    code: "secret_missing",
    location: { file: "talos/all/99-copied.yaml" },
  });
});
