import { expect, test } from "vitest";
import { matchInstallDisks } from "../../../src/operations/engine/installs/match-install-disks.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { plainDisk } from "../../support/world/machine-ports.ts";

const disks = [
  { dev_path: "dm-0", transport: "" },
  {
    dev_path: "nvme0n1",
    transport: "nvme",
    model: "WD Red",
    serial: "0123",
    size: 1e12,
    symlinks: ["/dev/disk/by-id/wd"],
  },
  { dev_path: "sda" },
  { dev_path: "sdb", rotational: true, size: 4e12, model: "Exos" },
  { dev_path: "sr0", cdrom: true },
].map((spec) => ({ spec: { ...plainDisk, ...spec }, volumes: [] }));

const install = (text: string) => `machine: { install: { ${text} } }`;
const selector = (text: string) => install(`disk: sr0, diskSelector: { ${text} }`);
const unattended = (match: string) =>
  `{ apiVersion: v1alpha1, kind: UnattendedInstallConfig, provisioning: { diskSelector: { match: '${match}' } } }`;
const match = (text: string) =>
  matchInstallDisks(parseMachineConfig(text, { file: "config.yaml" }), disks)
    .map(({ spec }) => spec.dev_path)
    .join(" ");

test.each([
  [install(""), ""],
  [install("disk: sdb"), "sdb"],
  [install("disk: /dev/disk/by-id/wd"), "nvme0n1"],
  [selector(""), "nvme0n1 sda sdb"],
  [selector("model: Samsung*"), "sda"],
  [selector("model: Samsung"), ""],
  [selector("model: Exo?"), ""],
  [selector("serial: 0123"), "nvme0n1"],
  [selector("type: ssd"), "nvme0n1 sda"],
  [selector("type: hdd"), "sdb"],
  [selector("size: '>= 1TB'"), "nvme0n1 sdb"],
  [selector("size: '>1TB'"), "sdb"],
  [selector("size: '<1TiB', type: nvme"), "nvme0n1"],
  [selector("size: 512GB"), "sda"],
  [unattended('disk.size > 600u * GB && !system_disk && glob("WD*", disk.model)'), "nvme0n1"],
  [unattended('"/dev/disk/by-id/wd" in disk.symlinks'), "nvme0n1"],
])("matchInstallDisks() with %s selects [%s]", (text, expected) => {
  expect(match(text)).toBe(expected);
});

test("matchInstallDisks() doesn't guess a field that it lacks", () => {
  expect(() => match(unattended("disk.io_size > 0u"))).toThrow(expect.objectContaining({ code: "config_invalid" }));
});
