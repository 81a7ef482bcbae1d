import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import type { OperationPlan } from "../../../src/operations/operate.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

interface System {
  readonly talos?: string;
  readonly inConfig?: string;
  readonly inSchematic?: string;
  readonly usesImageArguments?: boolean;
  readonly documents?: string;
}

interface Case {
  readonly name: string;
  readonly live: System;
  readonly desired: System;
  /** The running arguments apart from Talos' own. Null if the node doesn't report them. Default: `live`'s. */
  readonly running?: string | null;
  readonly bootsUki?: boolean;
  readonly line?: string;
}

const defaults =
  "BOOT_IMAGE=/A/vmlinuz talos.platform=metal talos.config=none console=ttyS0 console=tty0 init_on_alloc=1 " +
  "slab_nomerge pti=on consoleblank=0 nvme_core.io_timeout=4294967295 printk.devkmsg=on selinux=1 " +
  "module.sig_enforce=1 proc_mem.force_override=never";

const schematicOf = ({ inSchematic }: System) =>
  inSchematic ? `customization:\n    extraKernelArgs:\n        - ${inSchematic}\n` : "customization: {}\n";
const idOf = (system: System) => createHash("sha256").update(schematicOf(system)).digest("hex");

function configOf(system: System): string {
  const { talos, inConfig, usesImageArguments, documents } = system;
  const machine = [
    "    disk: /dev/sda\n",
    inConfig ? `    extraKernelArgs: ["${inConfig}"]\n` : "",
    usesImageArguments ? "    grubUseUKICmdline: true\n" : "",
  ];
  return versionedConfig({ talos, machine: machine.join(""), documents })
    .replace(/a{64}/, idOf(system))
    .replace("cluster:\n", "$&  controlPlane: { endpoint: 'https://10.0.0.10:6443' }\n");
}

async function start({ live, desired, running, bootsUki = false }: Omit<Case, "name">) {
  const commandLine =
    running === null ? undefined : `${defaults} ${running ?? live.inConfig ?? live.inSchematic ?? ""}`;
  const scene = await operateScene({
    version: live.talos,
    schematicId: idOf(live),
    kernel: { bootsUki, commandLine },
    config: configOf(live),
    desired: configOf({ talos: "v1.13.9", ...desired }),
    settings: "      schematic: talos/schematic.yaml\n",
    files: { "talos/schematic.yaml": schematicOf(desired) },
  });
  for (const system of [live, desired]) scene.world.schematics.set(idOf(system), schematicOf(system));
  return scene;
}

const errorsIn = ({ findings }: OperationPlan) =>
  findings.flatMap(({ severity, consent, code }) => (severity === "error" ? (consent ?? code) : []));

const argument = "nvme_core.multipath=N";
const inConfig = { inConfig: argument };
const inSchematic = { inSchematic: argument };
const moved = { ...inSchematic, usesImageArguments: true };
const since114 = "---\napiVersion: v1alpha1\nkind: SysctlConfig\nparams:\n  vm.swappiness: '1'\n";

describe("an install that loses kernel arguments", () => {
  test.each<Case>([
    { name: "a sync", live: inConfig, desired: inConfig },
    { name: "an upgrade", live: inConfig, desired: inConfig, line: "upgrade w1" },
    { name: "a given version", live: inConfig, desired: inConfig, line: "upgrade w1 --version v1.13.9" },
    { name: "a staged upgrade", live: inConfig, desired: inConfig, line: "upgrade w1 --stage" },
    { name: "the schematic's arguments", live: inSchematic, desired: inSchematic },
    { name: "a move without the setting", live: inConfig, desired: inSchematic },
    { name: "the setting without the move", live: inConfig, desired: { usesImageArguments: true } },
    { name: "a move that isn't applied", live: inConfig, desired: moved, line: "upgrade w1" },
    { name: "a new argument in the schematic", live: {}, desired: { ...inSchematic, talos: "v1.13.8" } },
    { name: "an argument that no file has", live: {}, desired: {}, running: argument },
    { name: "another value for a default", live: {}, desired: {}, running: "init_on_alloc=0" },
    { name: "a move back to the config", live: moved, desired: inConfig },
    { name: "a console that no file names", live: {}, desired: {}, running: "console=ttyS1,115200" },
    { name: "a second console", live: { inConfig: "console=ttyS1" }, desired: { inConfig: "console=ttyS1" } },
    { name: "a removed default", live: { inConfig: "-ima_hash" }, desired: { inConfig: "-ima_hash" }, running: "" },
    { name: "an unknown command line", live: inConfig, desired: inConfig, running: null },
    {
      name: "an argument that only GRUB's own command line preserves",
      live: {},
      desired: { usesImageArguments: true },
      running: "net.ifnames=0",
    },
    {
      name: "the second of two upgrades",
      live: { ...inConfig, talos: "v1.12.6" },
      desired: { ...inConfig, talos: "v1.14.0" },
    },
    {
      name: "a move that is only applied after the upgrade",
      live: inConfig,
      desired: { ...moved, talos: "v1.14.0", documents: since114 },
    },
    {
      name: "a command's image on a node with a UKI",
      live: inSchematic,
      desired: inSchematic,
      bootsUki: true,
      line: `upgrade w1 --image factory.talos.dev/metal-installer/${idOf({})}:v1.13.9`,
    },
  ])("requires consent: $name", async ({ line = "sync", ...options }) => {
    const { prepare } = await start(options);

    expect(errorsIn(await prepare(line))).toEqual(["boot"]);
    expect(errorsIn(await prepare(`${line} --allow boot`))).toEqual([]);
  });

  test("can't be ruled out if the new schematic is unknown", async () => {
    const { prepare } = await start({ live: inSchematic, desired: inSchematic, bootsUki: true });
    const image = `factory.talos.dev/metal-installer/${"c".repeat(64)}:v1.13.9`;

    expect(errorsIn(await prepare(`upgrade w1 --image ${image}`))).toContain("boot");
  });

  test("is reported without the running arguments", async () => {
    const { prepare } = await start({ live: {}, desired: {}, running: "door.pin=7391" });
    const { findings, safe } = await prepare("sync");

    expect(findings).toContainEqual(expect.objectContaining({ consent: "boot" }));
    expect(JSON.stringify([findings, safe])).not.toMatch(/door|7391/);
  });
});

describe("an install that keeps the kernel arguments", () => {
  test.each<Case>([
    { name: "no extra arguments", live: {}, desired: {} },
    { name: "a move with the setting", live: inConfig, desired: moved },
    { name: "an upgrade after the move", live: moved, desired: moved, line: "upgrade w1" },
    { name: "a new value", live: moved, desired: { ...moved, inSchematic: "nvme_core.multipath=Y" } },
    { name: "a removal from the schematic", live: moved, desired: { usesImageArguments: true } },
    { name: "a preserved argument", live: { inConfig: "net.ifnames=0" }, desired: { inConfig: "net.ifnames=0" } },
    { name: "arguments that were never active", live: inSchematic, desired: inSchematic, running: "" },
    { name: "the older upgrade API", live: { ...inConfig, talos: "v1.12.6" }, desired: inConfig },
    {
      name: "a move between two upgrades",
      live: { ...inConfig, talos: "v1.11.6" },
      desired: { ...moved, talos: "v1.14.0" },
    },
    { name: "a UKI", live: inSchematic, desired: inSchematic, bootsUki: true },
    { name: "a UKI, which ignores the config", live: inConfig, desired: inConfig, bootsUki: true, running: "" },
  ])("needs no consent: $name", async ({ line = "sync", ...options }) => {
    expect(errorsIn(await (await start(options)).prepare(line))).toEqual([]);
  });

  test("completes the move that the hint describes", async () => {
    const { prepare, operate, world } = await start({ live: inConfig, desired: moved });
    expect((await prepare("sync w1")).findings.map(({ code }) => code)).not.toContain("change_not_active");

    expect((await operate("sync w1"))?.progress.state).toBe("succeeded");
    expect(world.at("w1").runs.schematicId).toBe(idOf(moved));
  });
});
