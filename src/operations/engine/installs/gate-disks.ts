import type { Node } from "../../../desired/cluster/cluster.ts";
import type { BareMachine, DiskVolume, MachineDisk } from "../../../health/bare-machine.ts";
import type { GateCode, GateFinding } from "../../../health/gate.ts";
import { diskSizeText } from "../../../shared/plain-text.ts";
import { findUnattendedInstall, type MachineConfig } from "../../../talos/tree/machine-config.ts";

/** Reports an install disk that is missing, unread or ambiguous, or may hold old etcd data. */
export function gateDisks(
  { name, role }: Node,
  config: MachineConfig,
  machine: BareMachine,
  matches: readonly MachineDisk[],
): readonly GateFinding[] {
  const [disk] = matches;
  const shownDisks = disk ? matches : machine.disks.filter(({ spec }) => !spec.readonly);
  const evidence = shownDisks.map(describeDisk);
  const report = (code: GateCode, severity: GateFinding["severity"], message: string, hint: string) => [
    { code, severity, message, evidence, hint, node: name },
  ];

  const selectHint = findUnattendedInstall(config)
    ? 'In `UnattendedInstallConfig`, set `provisioning.diskSelector.match` to `disk.serial == "<serial number>"`.'
    : "Set `machine.install.diskSelector.serial` to the serial number of the right disk.";
  if (disk === undefined) {
    return report("disk_not_found", "error", `The config of ${name} selects none of its disks`, selectHint);
  }
  if (disk.volumes === undefined) {
    return report("disk_not_found", "error", `${name} hasn't read its install disk yet`, "Try again in a minute.");
  }
  if (matches.length > 1) {
    return report(
      "disk_ambiguous",
      "warning",
      `The config of ${name} selects ${matches.length} disks, and Talos takes the first`,
      selectHint,
    );
  }

  const keepsData =
    machine.systemDisk &&
    disk.volumes.some(({ label, format }) => ["EPHEMERAL", "ETCD"].includes(label) && format !== "");
  if (!keepsData || role === "worker") return [];
  return report(
    "disk_not_empty",
    "warning",
    `${name} can't join if old etcd data is left on its EPHEMERAL or ETCD partition`,
    "Boot the ISO and select its reset entry to wipe the disk.",
  );
}

/** Describes what the install does to the disk, and which data is lost. */
export function describeInstall({ name }: Node, disk: MachineDisk | undefined, needsInstall: boolean) {
  if (disk === undefined) return { summary: "receives its config", consequences: [] };

  const title = describeDisk(disk);
  const volumes = disk.volumes?.map(describeVolume).join(", ");
  if (!needsInstall) {
    const consequences = [`${name} keeps its installed Talos, and takes over ${title}: ${volumes}.`];
    return { summary: `uses the installed Talos on ${title}`, consequences };
  }

  if (!volumes) return { summary: `installs Talos on the empty disk ${title}`, consequences: [] };
  return { summary: `installs Talos on ${title}`, consequences: [`${name} loses all data on ${title}: ${volumes}.`] };
}

function describeDisk({ spec: { dev_path, model, serial, size } }: MachineDisk): string {
  return `${dev_path} (${[model, serial && `serial ${serial}`, diskSizeText(size)].filter(Boolean).join(", ")})`;
}

function describeVolume({ device, label, format, bytes }: DiskVolume): string {
  const size = bytes === 0 ? "unknown content" : diskSizeText(bytes);
  return `${label || device} (${[format, size].filter(Boolean).join(", ")})`;
}
