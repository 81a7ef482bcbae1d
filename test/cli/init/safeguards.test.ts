// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux's variables

import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { findUpgraders } from "../../../src/cli/init/find-upgraders.ts";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { readProposed } from "../../../src/desired/settings/propose-clusters.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { proposeConfigs } from "../../support/propose-configs.ts";
import { runCli } from "../../support/run-cli.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const { signal } = new AbortController();
const configs = (folder: string) => ({
  [`${folder}/machineconfig.yaml`]: "machine: {}\n",
  [`${folder}/nodes/elm.yaml`]: "machine: { type: worker }\n",
});
const tuppr = (spec: object, kind = "TalosUpgrade") =>
  stringify({ apiVersion: "tuppr.home-operations.com/v1alpha1", kind, metadata: { name: "os" }, spec });
const pool = { apiVersion: "storage.example.test/v1", kind: "Pool", expr: "status.healthy" };

async function propose(texts: Record<string, string>, base = configs("talos")) {
  const files = memoryFiles({ ...base, ...texts });
  const text = await proposeConfigs(await openRenderContext(files, { signal }));
  const clusters = await readProposed(text, files);
  return { text, clusters, cluster: clusters[0], losses: text.match(/(?<=# Not imported: ).*/g) ?? [] };
}

describe("proposeSettings() keeps the owner's safeguards", () => {
  test.for([
    ["talos/mod.just", "restart host:\n  talosctl reboot -n {{host}} --mode powercycle\n", "powercycle"],
    ["Taskfile.yaml", "vars: { MODE: powercycle }\ntasks: { up: 'talosctl upgrade -m {{.MODE}}' }", "powercycle"],
    ["apps/os.yaml", tuppr({ policy: { rebootMode: "powercycle" } }), "powercycle"],
    ["justfile", "restart:\n  # without powercycle\n  talosctl reboot\n", "default"],
  ] as const)("takes the reboot mode from %s", async ([file, text, mode]) => {
    expect((await propose({ [file]: text })).cluster?.operations.rebootMode).toBe(mode);
  });

  test.for([
    "kind: CephCluster\n",
    "spec:\n  url: oci://ghcr.io/rook/rook-ceph-cluster\n",
    "spec:\n  chart:\n    spec:\n      chart: longhorn\n",
    "kind: StorageClass\nprovisioner: driver.longhorn.io\n",
  ])("proposes no check for storage that is protected without settings: %j", async (manifest) => {
    const { cluster, text } = await propose({ "apps/storage.yaml": manifest });
    expect(cluster?.checks).toEqual([]);
    expect(text).not.toContain("apps/storage.yaml");
  });

  test("copies tuppr's check for Longhorn", async () => {
    const own = { apiVersion: "longhorn.io/v1beta2", kind: "Volume", expr: "status.robustness != 'degraded'" };
    const texts = { "apps/storage.yaml": "chart: longhorn\n", "apps/os.yaml": tuppr({ healthChecks: [own] }) };
    expect((await propose(texts)).cluster?.checks).toMatchObject([own]);
  });

  test("copies tuppr's check for Ceph", async () => {
    const own = { apiVersion: "ceph.rook.io/v1", kind: "CephCluster", expr: "status.ceph.health != 'HEALTH_ERR'" };
    const texts = { "apps/storage.yaml": "kind: CephCluster\n", "apps/os.yaml": tuppr({ healthChecks: [own] }) };
    expect((await propose(texts)).cluster?.checks).toMatchObject([own]);
  });

  test("copies each of tuppr's checks once. Only one without a name or selector passes without objects", async () => {
    const named = { ...pool, name: "fast" };
    const selected = { ...pool, labelSelector: { matchLabels: { tier: "a" } } };
    const { cluster, losses } = await propose({
      "apps/os.yaml": tuppr({ talos: { version: "v1.12.6" }, healthChecks: [pool, named] }),
      "apps/k8s.yaml": tuppr({ healthChecks: [pool, selected] }, "KubernetesUpgrade"),
    });
    expect(cluster?.checks).toEqual([{ ...pool, allowEmpty: true }, selected, named]);
    expect(losses).toEqual([]);
  });

  test.for([
    { other: "20m", own: undefined, expected: undefined },
    { other: "45m", own: undefined, expected: "2700s" },
    { other: "1m", own: "20m", expected: "1200s" },
  ])("only shortens our default for Ceph if its own check has a timeout: %o", async ({ other, own, expected }) => {
    const ceph = { apiVersion: "ceph.rook.io/v1", kind: "CephCluster", expr: "status.ceph.health == 'HEALTH_OK'" };
    const healthChecks = [
      { ...ceph, timeout: own },
      { ...pool, timeout: other },
    ];
    const { cluster } = await propose({ "apps/os.yaml": tuppr({ healthChecks }) });
    expect(cluster?.checks.find(({ kind }) => kind === ceph.kind)).toMatchObject(ceph);
    expect(cluster?.checks.find(({ kind }) => kind === ceph.kind)?.timeout).toBe(expected);
  });

  test.for([
    ["1m", undefined],
    ["20m", "1200s"],
  ])("gives all checks the time that tuppr gives them, if one has %s", async ([timeout, expected]) => {
    const healthChecks = [pool, { ...pool, name: "fast", timeout }];
    const { cluster } = await propose({ "apps/os.yaml": tuppr({ healthChecks }) });
    expect(cluster?.checks.map((check) => check.timeout)).toEqual([expected, expected]);
  });

  test.for([
    ["apps/os.json", JSON.stringify(parse(tuppr({ healthChecks: [pool] })), undefined, 2)],
    ["apps/os.yaml", stringify(parse(tuppr({ healthChecks: [pool] })), { collectionStyle: "flow", lineWidth: 0 })],
  ] as const)("copies the checks from %s with braces", async ([file, text]) => {
    const { cluster } = await propose({ [file]: text });
    expect(cluster?.checks).toMatchObject([pool]);
  });

  test.for([
    ["volsync.backube/v1alpha1", "ReplicationSource", "reboots"],
    ["postgresql.cnpg.io/v1", "Backup", "reboots"],
    ["postgresql.cnpg.io/v1", "Cluster", undefined],
    ["ceph.rook.io/v1", "CephCluster", undefined],
  ])("lets only a check for backups guard reboots: %s %s", async ([apiVersion, kind, guards]) => {
    const { cluster } = await propose({ "apps/os.yaml": tuppr({ healthChecks: [{ ...pool, apiVersion, kind }] }) });
    expect(cluster?.checks.map((check) => check.guards)).toEqual([guards]);
  });

  test("keeps the TalosUpgrade's check if the two objects disagree, and names each difference", async () => {
    const disk = { ...pool, kind: "Disk" };
    const { cluster, losses, text } = await propose({
      "apps/os.yaml": tuppr({ healthChecks: [pool] }),
      "apps/k8s.yaml": tuppr({ healthChecks: [{ ...pool, expr: "status.idle" }, disk] }, "KubernetesUpgrade"),
    });
    expect(cluster?.checks).toMatchObject([disk, pool]);
    expect(losses).toEqual([expect.stringContaining("Pool in apps/k8s.yaml")]);
    expect(text).toContain("Talos upgrades also wait for the check of Disk");
  });

  test("copies a check once if only its description and timeout differ", async () => {
    const { cluster } = await propose({
      "apps/os.yaml": tuppr({ healthChecks: [{ ...pool, timeout: "20m" }] }),
      "apps/k8s.yaml": tuppr({ healthChecks: [{ ...pool, description: "pools" }] }, "KubernetesUpgrade"),
    });
    expect(cluster?.checks).toMatchObject([{ ...pool, timeout: "1200s" }]);
  });

  test("copies a check that tuppr skips after its hooks, and says that it isn't skipped", async () => {
    const { cluster, losses } = await propose({
      "apps/os.yaml": tuppr({ healthChecks: [{ ...pool, skipAfterPreHooks: true }] }),
    });
    expect(cluster?.checks).toMatchObject([pool]);
    expect(losses).toEqual([expect.stringContaining("skipAfterPreHooks of health check 1")]);
  });

  test("lists what it can't carry over", async () => {
    const { cluster, losses } = await propose({
      "apps/os.yaml": tuppr({
        healthChecks: [{ ...pool, expr: "status ==" }, pool, { ...pool, namespace: "${STORAGE}" }],
        maintenance: { windows: [{ start: "0 2 * * 0", duration: "4h" }] },
        hooks: { pre: [{ name: "noout", image: "ceph" }] },
        policy: { force: false, stage: true, debug: true },
      }),
      "apps/template.yaml.j2": tuppr({ healthChecks: [{ ...pool, name: "{{ pool }}" }] }),
    });
    expect(cluster?.checks).toHaveLength(1);
    expect(losses).toEqual([
      "health check 1 in apps/os.yaml. Rewrite it under checks.",
      "health check 3 in apps/os.yaml. Rewrite it under checks.",
      "maintenance in apps/os.yaml. Set windows instead.",
      "hooks in apps/os.yaml. Set jobs instead.",
      "policy.stage in apps/os.yaml. There is no such setting.",
      "apps/template.yaml.j2, which isn't a plain tuppr object. Copy its health checks to checks.",
    ]);
  });

  test("lists a tuppr object whose YAML is invalid", async () => {
    const { losses } = await propose({ "apps/os.yaml": `${tuppr({})}status: *unknown\n` });
    expect(losses).toEqual([expect.stringContaining("apps/os.yaml, which isn't a plain tuppr object")]);
  });

  test("gives each cluster its own safeguards, and the shared ones", async () => {
    const { clusters } = await propose(
      { "apps/lab/os.yaml": tuppr({ healthChecks: [pool] }), justfile: "up:\n  talosctl upgrade -m powercycle\n" },
      { ...configs("talos/home"), ...configs("talos/lab") },
    );
    expect(clusters.map(({ name, checks, operations }) => [name, checks.length, operations.rebootMode])).toEqual([
      ["home", 0, "powercycle"],
      ["lab", 1, "powercycle"],
    ]);
  });
});

describe("another controller that upgrades nodes", () => {
  test.for([
    ["apiVersion: upgrade.cattle.io/v1\nkind: Plan\n", ["system-upgrade-controller"]],
    ["apiVersion: v1alpha1\nkind: SideroLinkConfig\n", ["Omni"]],
    ["{ kind: Plan, apiVersion: upgrade.cattle.io/v1 }", ["system-upgrade-controller"]],
    ["kind: TalosControlPlane\n", ["Cluster API"]],
    ["# siderolink.api=https://example.test\n", []],
  ] as const)("is recognized by %j", async ([text, names]) => {
    const notes = await findUpgraders(memoryFiles({ "apps/a.yaml": text }), signal);
    expect(notes.map(({ message }) => message.split(/ also | seems /)[0])).toEqual(names);
  });

  test("gets a warning from init and doctor", async () => {
    const directory = await temporaryFolder({ ...configs("talos"), "apps/os.yaml": tuppr({}) });
    const warning = "tuppr also upgrades nodes (apps/os.yaml)";
    expect((await runCli(["init"], { directory })).stderr).toContain(warning);
    expect((await runCli(["doctor", "--offline"], { directory })).stdout).toContain(warning);
  });
});

describe("findUpgraders() and the installer that gets no new releases", () => {
  const image = "ghcr.io/siderolabs/installer";
  const tag = `image: ${image}:v1.13.8\n`;

  test.for<[string, Record<string, string>, number]>([
    ["an annotation", { "talenv.yaml": `# renovate: datasource=docker depName=${image}\n` }, 1],
    ["a custom manager", { ".github/renovate.json5": `{ depNameTemplate: "${image}" }` }, 1],
    ["a tag", { ".renovaterc.json5": "{}", "a.yaml": tag }, 1],
    ["a tag without Renovate", { "a.yaml": tag }, 0],
    [
      "a tag that follows releases",
      { "renovate.json": "{}", "a.yaml": `# renovate: depName=siderolabs/talos\n${tag}` },
      0,
    ],
    ["a group", { "renovate.json": `{ "matchPackageNames": ["${image}"] }` }, 0],
    ["another image", { "a.yaml": `# renovate: datasource=docker depName=${image}-base\n` }, 0],
  ])("judges %s", async ([, files, count]) => {
    const notes = await findUpgraders(memoryFiles(files), signal);
    expect(notes.filter(({ code }) => code === "installer_retired")).toHaveLength(count);
  });
});
