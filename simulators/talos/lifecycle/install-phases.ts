/** Installs early in a boot: on an empty disk, or for a staged upgrade. */
import { readDiskSelector, readText } from "../state/cluster-config.ts";
import { metaTags } from "../state/disk.ts";
import { emptySchematic } from "../state/image-source.ts";
import type { Machine } from "../state/machine.ts";
import { isAtLeast } from "../version-profile.ts";
import { runInstaller } from "./installer.ts";
import type { Phase } from "./sequencer.ts";
import { brief, phase, stopEverythingPhase } from "./stop-phases.ts";

export function installPhases(machine: Machine): readonly Phase[] {
  return [
    brief("env", "setUserEnvVars"),
    phase("install", { name: "install", ms: machine.timing.installMs, end: () => install(machine) }),
    brief("meta", "reloadMeta"),
    brief("saveMeta", "flushMeta"),
    brief("volumeFinalize", "teardownLifecycle"),
    stopEverythingPhase(machine),
    brief("kexec", "kexecPrepare"),
  ];
}

function install(machine: Machine): string | undefined {
  const { disk } = machine;
  const staged = disk.meta.get(metaTags.stagedImage);
  const reference = staged ?? readText(disk.config, ["machine", "install", "image"]) ?? defaultImage(machine);
  disk.setMeta(metaTags.stagedImage, undefined);
  disk.setMeta(metaTags.stagedOptions, undefined);
  const image = machine.cluster.images.find(reference);
  if (image?.kind !== "installer") return `failed to pull ${JSON.stringify(reference)}: not found`;
  if (staged === undefined && !overwriteDisk(machine)) return "no disks matched the expression";
  const { exitCode } = runInstaller(machine, image.contents, { upgrade: staged !== undefined });
  return exitCode === 0 ? undefined : `task "installer" failed: exit code ${exitCode}`;
}

function overwriteDisk(machine: Machine): boolean {
  const { model, serial } = readDiskSelector(machine.disk.config);
  const target = machine.disks.find(
    (disk) => disk.model === (model ?? disk.model) && disk.serial === (serial ?? disk.serial),
  );
  if (target?.partitions?.length) machine.wipedDisks = [...machine.wipedDisks, target.device];
  machine.disks = machine.disks.map((disk) => (disk === target ? { ...disk, partitions: [] } : disk));
  return target !== undefined;
}

/** By default, Talos installs its own version without extensions. */
function defaultImage({ profile, version }: Machine): string {
  if (!isAtLeast(profile, "1.14")) return `ghcr.io/siderolabs/installer:${version}`;
  return `factory.talos.dev/metal-installer/${emptySchematic.id}:${version}`;
}
