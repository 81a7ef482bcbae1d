import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { compareSettings } from "../../src/diff/compare-forms.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { callCli } from "../support/call-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

/** For each document: where its old fields are, a value that isn't Talos' default, and one that is. */
const sections = [
  ["HostnameConfig", "machine.network.hostname", "m1"],
  ["ResolverConfig", "machine.features.hostDNS", { enabled: true }, { enabled: false }],
  ["TimeSyncConfig", "machine.time", { servers: ["192.0.2.9"], bootTimeout: "2m" }, { disabled: false }],
  ["SysctlConfig", "machine.sysctls", { "vm.swappiness": "1" }],
  ["SysfsConfig", "machine.sysfs", { "kernel.mm.ksm.run": "1" }],
  ["UdevRulesConfig", "machine.udev.rules", ['KERNEL=="a"']],
  ["KubePrismConfig", "machine.features.kubePrism", { enabled: true, port: 7445 }],
  [
    "KubeTalosAPIAccessConfig",
    "machine.features.kubernetesTalosAPIAccess",
    { enabled: true, allowedRoles: ["os:reader"] },
  ],
  [
    "KubeNetworkConfig",
    "cluster.network",
    { cni: { name: "none" }, podSubnets: ["10.42.0.0/16"], serviceSubnets: ["10.43.0.0/16"] },
  ],
  ["KubeControllerManagerConfig", "cluster.controllerManager", { image: "a:v1.36.0", extraArgs: { v: "2" } }],
  ["KubeSchedulerConfig", "cluster.scheduler", { image: "a:v1.36.0", config: { parallelism: 2 } }],
  ["KubeCoreDNSConfig", "cluster.coreDNS", { disabled: true }, { disabled: false }],
] as const;

const choices = fc.tuple(...sections.map(() => fc.constantFrom("absent", "set", "default")));

function withValue(parent: object, [key = "", ...rest]: readonly string[], value: unknown): object {
  return { ...parent, [key]: rest.length === 0 ? value : withValue(Reflect.get(parent, key) ?? {}, rest, value) };
}

const minimal = {
  version: "v1alpha1",
  machine: { type: "controlplane", ca: { crt: "op://lab/os/crt", key: "op://lab/os/key" } },
  cluster: { controlPlane: { endpoint: "https://192.0.2.1:6443" } },
};
const nodes = { m1: { role: "controlplane", address: "192.0.2.1" } };
const settings = JSON.stringify({
  clusters: { lab: { talosVersion: "v1.14.1", config: { base: "base.yaml" }, nodes } },
});
const parse = (text: string) => parseMachineConfig(text, { file: "base.yaml" });

test("a move by migrate changes nothing, and each document that says more than a default is missed", async () => {
  const property = fc.property(choices, async (chosen) => {
    const used = sections.flatMap(([kind, path, value, usual], index) => {
      const isDefault = chosen[index] === "default" && usual !== undefined;
      return chosen[index] === "absent" ? [] : { kind, path, value: isDefault ? usual : value, isDefault };
    });
    const text = stringify(
      used.reduce<object>((all, { path, value }) => withValue(all, path.split("."), value), minimal),
    );
    const directory = await temporaryFolder({ "base.yaml": text, ".github/talos-chatops.yaml": settings });

    expect(await callCli(["migrate"], { directory })).toMatchObject({ code: 0 });

    const [before, after] = [parse(text), parse(readFileSync(join(directory, "base.yaml"), "utf8"))];
    expect(after.documents.flatMap(({ id }) => id.kind ?? [])).toEqual(used.map(({ kind }) => kind));
    expect(compareSettings(after, before)).toEqual([]);
    for (const { kind, isDefault } of used) {
      const documents = after.documents.filter(({ id }) => id.kind !== kind);
      expect(compareSettings({ documents }, before).length === 0, kind).toBe(isDefault);
    }
  });
  await fc.assert(property, { numRuns: 15 });
});
