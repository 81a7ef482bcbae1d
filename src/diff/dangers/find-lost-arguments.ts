/**
 * Predicts which kernel arguments a node loses in an install. Each install writes a new command line, from Talos'
 * defaults and these sources:
 *
 * | The node boots                   | Its extra arguments come from                                       |
 * |----------------------------------|---------------------------------------------------------------------|
 * | a UKI, with systemd-boot         | the image's schematic                                               |
 * | GRUB with `grubUseUKICmdline`    | the image's schematic                                               |
 * | GRUB, upgraded from before 1.13  | `machine.install.extraKernelArgs`, and the `preservedNames`         |
 * | GRUB, upgraded from 1.13 onwards | only the `preservedNames`                                           |
 *
 * See Talos v1.13.9, cmd/installer/pkg/install/install.go and
 * internal/app/machined/pkg/runtime/v1alpha1/bootloader/grub/install.go. For the two upgrade APIs, see
 * internal/pkg/install/install.go and internal/app/lifecycle/lifecycle.go.
 */

import { flagOf } from "../../talos/forms/values.ts";
import { isCustomInstaller } from "../../talos/images/image-reference.ts";
import { atLeast, parseTalosVersion } from "../../talos/images/talos-version.ts";
import { hasFeature, isNewerMinor, lastKnownPatch } from "../../talos/releases.ts";
import { findUnattendedInstall, type MachineConfig, rootDocument } from "../../talos/tree/machine-config.ts";
import type { KernelFacts } from "../live-nodes.ts";
import type { ImagePair } from "./image-pair.ts";
import { splitKernelArguments } from "./split-kernel-arguments.ts";
import { valuesAt } from "./watched-value.ts";

/** One run of the installer. */
interface Install {
  /** The Talos version that starts the installer. */
  readonly from: string;
  readonly to: string;
  /** The active config at that time. */
  readonly config: MachineConfig;
}

const configField = "machine.install.extraKernelArgs";

/**
 * Returns the sources of the arguments that the node won't have after an upgrade, or undefined if it keeps them all.
 *
 * Arguments are matched by name, because a new value is a change instead of a loss, and a value can be a secret.
 */
export function findLostArguments(pair: ImagePair): string | undefined {
  const { live, schematic } = pair;
  const kernel = live.kernel ?? { bootsUki: argumentsIn(live.config).length === 0 };
  const installs = listInstalls(pair);
  const isLost = (argument: string) => installs.some((install) => !keeps(install, argument, pair, kernel));

  const inConfig = kernel.bootsUki ? [] : argumentsIn(live.config);
  // An offline diff can't look up a schematic, and doesn't know whether the node runs the repository's.
  const isOfflineAndUnknown = live.kernel === undefined && schematic === undefined;
  const inOldSchematic = isOfflineAndUnknown ? [] : split(live.schematic?.extraKernelArgs);
  const inNewSchematic = split(schematic?.extraKernelArgs);
  const inNewConfig = pair.earlyConfig ? argumentsIn(pair.earlyConfig.config) : [];
  // The diff shows an argument that Git removes from the schematic, and a revert has to be able to do that.
  const isRemovedInGit = (argument: string) =>
    schematic !== undefined && !pair.isImageFromCommand && !hasName([...inNewSchematic, ...inNewConfig], argument);
  const isActive = (argument: string) => isInEffect(argument, kernel);

  const argumentsBySource = {
    [configField]: inConfig.filter(isActive),
    "extraKernelArgs in the schematic": [
      ...inOldSchematic.filter((argument) => isActive(argument) && !isRemovedInGit(argument)),
      ...inNewSchematic.filter((argument) => !inOldSchematic.includes(argument)),
    ],
    "the running kernel's command line": listRunningExtras(pair, kernel).filter(
      (argument) => !hasName([...inConfig, ...inOldSchematic], argument),
    ),
  };
  const sources = Object.entries(argumentsBySource).flatMap(([source, all]) => (all.some(isLost) ? source : []));
  return sources.length === 0 ? undefined : sources.join(", ");
}

/** Lists an install for each minor version on the way. From v1.12.6 to v1.14.0, the second one starts on 1.13. */
function listInstalls({ live, image: { tag = live.version }, earlyConfig }: ImagePair): readonly Install[] {
  const [first = 0, last = 0] = [live.version, tag].map((version) => parseTalosVersion(version)?.minor);
  const length = first === 0 ? 0 : last - first - 1;
  const between = Array.from({ length }, (_, index) => lastKnownPatch(first + 1 + index));

  return [live.version, ...between].map((from, index) => {
    const hasNewConfig = earlyConfig !== undefined && atLeast(from, earlyConfig.appliedOn);
    return { from, to: between[index] ?? tag, config: hasNewConfig ? earlyConfig.config : live.config };
  });
}

function keeps(install: Install, argument: string, { live, schematic }: ImagePair, kernel: KernelFacts): boolean {
  if (defaultArguments.has(argument)) return true;
  if (kernel.bootsUki || (hasFeature(install.to, "uki-cmdline") && usesImageArguments(install.config))) {
    return hasName(split(schematic?.extraKernelArgs), argument);
  }

  const isPreserved = preservedNames.has(nameOf(argument)) || (argument === "console=ttyS0" && isMetal(live));
  if (isPreserved && isInEffect(argument, kernel)) return true;
  return !hasFeature(install.from, "install-api") && hasName(argumentsIn(install.config), argument);
}

/** An `UnattendedInstallConfig` implies the setting. See Talos v1.14.0-rc.1, cmd/installer/cmd/installer/install.go. */
function usesImageArguments(config: MachineConfig): boolean {
  const isEnabled = flagOf(rootDocument(config)?.root, "machine.install.grubUseUKICmdline") === true;
  return isEnabled || findUnattendedInstall(config) !== undefined;
}

/** Checks whether the kernel runs with an argument. `-selinux` removes `selinux`. True if the command line is unknown. */
function isInEffect(argument: string, { commandLine }: KernelFacts): boolean {
  if (commandLine === undefined) return true;

  const running = split([commandLine]);
  return argument.startsWith("-") ? !hasName(running, argument.slice(1)) : hasName(running, argument);
}

/**
 * Lists the running arguments that Talos didn't add itself, such as those of a config that has since changed.
 * Returns none if the image adds arguments that we don't know, because the next image then adds them again.
 */
function listRunningExtras({ live, image }: ImagePair, { bootsUki, commandLine = "" }: KernelFacts): readonly string[] {
  const keepsOwnBuild = !live.schematicId && isCustomInstaller(image.reference) && usesImageArguments(live.config);
  const hasOverlay = Boolean(live.schematic?.overlay.name);
  if (bootsUki || keepsOwnBuild || hasOverlay || isNewerMinor(live.version)) return [];

  const isFromPlatform = (argument: string) =>
    isMetal(live) ? metalConsoles.test(argument) : platformNames.has(nameOf(argument));
  return split([commandLine]).filter((argument) => !bootNames.has(nameOf(argument)) && !isFromPlatform(argument));
}

function argumentsIn(config: MachineConfig): readonly string[] {
  return split(valuesAt(config, `${configField}.*`).map(({ text }) => text));
}

const split = (items: readonly string[] = []) => items.flatMap(splitKernelArguments).filter((text) => text !== "");
const nameOf = (argument: string) => argument.replace(/=.*/s, "");
const hasName = (all: readonly string[], argument: string) => all.some((other) => nameOf(other) === nameOf(argument));
const isMetal = ({ platform = "metal" }: ImagePair["live"]) => platform === "metal";

/** What any supported Talos sets by default. See pkg/machinery/kernel/kernel.go from v1.9.6 to v1.14.0-rc.1. */
const defaultArguments = new Set([
  ...["console=tty0", "consoleblank=0", "printk.devkmsg=on", "nvme_core.io_timeout=4294967295"],
  ...["init_on_alloc=1", "slab_nomerge", "slab_nomerge=", "pti=on", "proc_mem.force_override=never"],
  ...["ima_template=ima-ng", "ima_appraise=fix", "ima_hash=sha512", "selinux=1", "module.sig_enforce=1"],
]);

/** The arguments that the boot loader, the installer or the imager sets, with values that vary. */
const bootNames = new Set([
  ...["BOOT_IMAGE", "initrd"],
  ...["talos.platform", "talos.config", "talos.board", "talos.environment", "talos.halt_if_installed"],
]);

/** The consoles that Talos has set on metal. See `KernelArgs` in the platform's metal.go, from v1.7.0 to v1.13.9. */
const metalConsoles = /^console=tty(0|S0|AMA0)\b/;

/** What cloud platforms add. See `KernelArgs` in Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/platform/. */
const platformNames = new Set([
  "console",
  "earlyprintk",
  "net.ifnames",
  "rootdelay",
  "sysctl.kernel.kexec_load_disabled",
  "talos.dashboard.disabled",
]);

/** What Talos copies from the running command line. See Talos v1.13.9, internal/app/lifecycle/container.go. */
const preservedNames = new Set([
  ...["talos.config", "siderolink.api", "talos.events.sink", "talos.logging.kernel", "em.events_url"],
  ...["talos.auditd.disabled", "talos.dashboard.disabled", "net.ifnames", "module.sig_enforce"],
]);
