/** The installer container: checks the host's version and writes the other boot entry. */
import { atLeast } from "../../../src/talos/images/talos-version.ts";
import { type BootEntry, type ImageContents, metaTags } from "../state/disk.ts";
import { chooseKernelArguments } from "../state/kernel-arguments.ts";
import type { Machine } from "../state/machine.ts";
import { whyUndecodable } from "../state/validate-config.ts";

export interface InstallerRun {
  /** The installer's output, without line endings. */
  readonly lines: readonly string[];
  /** 0 when the entry was written; 4 when the host's version is incompatible. */
  readonly exitCode: number;
}

/** Takes effect immediately. The caller simulates the duration. */
export function runInstaller(machine: Machine, contents: ImageContents, options: { upgrade: boolean }): InstallerRun {
  const run = planInstaller(machine, contents);
  machine.hasRunInstaller = true;
  finishInstaller(machine, contents, run, options);
  return run;
}

/** The installer's result, without writing anything. */
export function planInstaller(machine: Machine, contents: ImageContents): InstallerRun {
  const begin = [
    `running Talos installer ${contents.version}`,
    "running pre-flight checks",
    `host Talos version: ${machine.version}`,
  ];
  const refusal = versionRefusal(machine.version, contents.version);
  if (refusal !== undefined) return { lines: [...begin, `Error: pre-flight checks failed: ${refusal}`], exitCode: 4 };
  // Both upgrade APIs pass the active config to the installer, never a staged one.
  const problem = whyUndecodable(machine.activeConfig, contents.version);
  if (problem !== undefined) return { lines: [`Error: error loading machine configuration: ${problem}`], exitCode: 1 };
  const fault = machine.faults.get("installer-exit");
  const checked = [...begin, "all pre-flight checks successful", "installing boot assets"];
  if (fault !== undefined) return { lines: [...checked, "Error: failed to install bootloader"], exitCode: fault.code };
  return { lines: [...checked, ...describeWrites(machine, contents)], exitCode: 0 };
}

function describeWrites({ disk }: Machine, { version }: ImageContents): readonly string[] {
  const labels = disk.entries.map(({ label }) => label);
  const probe = ["probing the boot loader", `found entries: ${labels.join(" ")}`, `default entry: ${disk.next}`];
  const onPartition = (lines: readonly string[]) => ["mounting EFI", ...lines, "unmounting EFI"];
  return [
    ...onPartition(probe),
    ...onPartition([
      ...labels.filter((label) => label !== disk.next).map((label) => `removing old UKI: ${label}`),
      `writing Talos-${version}.efi`,
      "writing loader.conf",
      "writing the boot loader",
      "updating EFI variables",
      "reading the boot order",
      "listing the firmware's entries",
      "writing the firmware's entry",
    ]),
    ...["loading", "loaded", "saving", "saved"].map((step) => `META: ${step}`),
    `installation of ${version} complete`,
  ];
}

/**
 * Writes what an installer leaves on the disk. It selects the new entry first, and sets the fallback last.
 * See Talos v1.15.0, cmd/installer/pkg/install/install.go.
 */
export function finishInstaller(
  machine: Machine,
  contents: ImageContents,
  { exitCode }: InstallerRun,
  { upgrade, isLifecycleService }: { upgrade: boolean; isLifecycleService?: boolean },
): void {
  if (exitCode !== 0 && !machine.faults.get("installer-exit")?.selectsEntry) return;

  const { disk, bootsWithGrub, activeConfig, booted } = machine;
  const kernelArguments = chooseKernelArguments({
    bootsWithGrub,
    config: activeConfig,
    schematic: contents.schematic,
    running: booted.kernelArguments,
    isLifecycleService,
  });
  const kept = upgrade ? keptEntry(machine, contents) : undefined;
  disk.install({ ...contents, kernelArguments }, kept);
  if (kept !== undefined && exitCode === 0) {
    disk.setMeta(metaTags.upgradeFallback, kept.label);
    if (atLeast(contents.version, "v1.14.8")) disk.setMeta(metaTags.upgradeBootId, machine.bootId);
  }
  machine.changed();
}

/**
 * Returns the entry that an installer keeps. After an earlier install in this boot, the default isn't the running one.
 *
 * Newer installers look for the booted entry. With systemd-boot, they still take the default for it after kexec.
 * See Talos v1.15.0, bootloader/sdboot/internal/bootentry/bootentry.go and bootloader/grub/boot_label.go.
 */
function keptEntry({ bootsWithGrub, bootedBy, booted, disk }: Machine, { version }: ImageContents) {
  const findsBooted = bootsWithGrub
    ? atLeast(version, "1.15") && (bootedBy === "firmware" || atLeast(booted.version, "1.15"))
    : atLeast(version, "1.14") && bootedBy === "firmware";
  const isBooted = ({ label }: BootEntry) => label === booted.label;
  return (findsBooted ? disk.entries.find(isBooted) : undefined) ?? disk.nextEntry;
}

/** The installer allows two minor versions up or one down (pkg/machinery/compatibility). */
function versionRefusal(host: string, target: string): string | undefined {
  const minor = (version: string) => Number(/^v1\.(\d+)/.exec(version)?.[1]);
  const [from, to] = [minor(host), minor(target)];
  const [names, name] = [host.replace(/^v/, ""), target.replace(/^v/, "")];
  if (from < to - 2) return `host version ${names} is too old to upgrade to Talos ${name}`;
  return from > to + 1 ? `host version ${names} is too new to downgrade to Talos ${name}` : undefined;
}
