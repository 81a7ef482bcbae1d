import { isCustomInstaller, parseImageReference, platformOf } from "../../talos/images/image-reference.ts";
import { releaseOf } from "../../talos/images/talos-version.ts";
import { defaultKubernetes, describeDefaultKubernetes } from "../../talos/releases.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { added, type ConfigRule, lost } from "./config-rule.ts";
import type { DangerRule } from "./danger.ts";
import { findChangedBondMtu, findChangedMtus } from "./find-changed-mtus.ts";
import { findLostArguments } from "./find-lost-arguments.ts";
import type { ImagePair } from "./image-pair.ts";
import { splitKernelArguments } from "./split-kernel-arguments.ts";
import { valuesAt, type WatchedValue } from "./watched-value.ts";

export interface ImageRule extends DangerRule {
  /** Returns a short text such as `amd64 → arm64` if the rule matches the upgrade, and otherwise undefined. */
  readonly findInUpgrade: (pair: ImagePair) => string | undefined;
}

/** The place of the installer image, in the syntax of `valuesAt`. */
export const installerPlace = "machine.install.image";

/** The rules that apply to both config changes and upgrades. */
export const installerRules: readonly (ConfigRule & ImageRule)[] = [
  {
    consent: "network",
    change: "An MTU changes",
    reason:
      "If a switch or a link drops packets that are too large for it, connections hang, and the health checks can miss that. Before you lower an MTU, check that the pod network and the other hosts fit into it. Before you raise one, test the switch: between two other hosts on it that use the new MTU, run `ping -M do -s SIZE HOST`, where SIZE is the MTU minus 28 (8972 for 9000).",
    isSafeToRevert: true,
    find: findChangedMtus,
    findInUpgrade: ({ live, schematic }) => findChangedBondMtu(live.schematic, schematic),
  },
  {
    consent: "disks",
    change: "A kernel argument wipes the system disk",
    reason: "With `talos.experimental.wipe`, the node erases its data when it boots.",
    ...kernelArgument(/^talos\.experimental\.wipe=/),
  },
  {
    consent: "boot",
    change: "A kernel argument changes how Talos starts",
    reason: "It sets the platform or the init program, halts the boot, or drops an argument that Talos requires.",
    ...kernelArgument(/^(-?talos\.platform|talos\.halt_if_installed|(rd)?init|-slab_nomerge|-pti)(=|$)/),
  },
  {
    consent: "hardware",
    change: "A custom installer is replaced",
    reason:
      "The new installer may not include the same drivers or Secure Boot key. To keep the custom installer, change only its tag.",
    find: lost(customInstaller),
    findInUpgrade: ({ live, image }) => {
      // A node with a schematic runs an Image Factory image, whichever installer its config names.
      if (live.schematicId !== undefined) return undefined;
      return customInstaller(live.config).find(({ text }) => text !== image.repository)?.place;
    },
  },
];

export const imageRules: readonly ImageRule[] = [
  {
    consent: "boot",
    change: "The new Talos would boot without some of its kernel arguments",
    reason:
      "Put all extra arguments in the schematic. If the node boots with GRUB, also replace `machine.install.extraKernelArgs` with `machine.install.grubUseUKICmdline: true`, and apply that config before the upgrade. Before Talos 1.12, GRUB needs the arguments in `machine.install.extraKernelArgs` instead. `talosctl read /proc/cmdline` shows the running arguments.",
    findInUpgrade: findLostArguments,
  },
  {
    consent: "hardware",
    change: "The installer is for another platform",
    reason:
      "The node loses the network settings and the hostname that its platform provides. A plain `installer` is for metal, so specify the node's platform, as in `nocloud-installer`.",
    findInUpgrade: findOtherPlatform,
  },
  {
    consent: "hardware",
    change: "The installer is for another architecture",
    reason: "The node can't boot it.",
    findInUpgrade: findOtherArchitecture,
  },
  {
    consent: "hardware",
    change: "The board's overlay changes",
    reason:
      "The overlay contains the firmware and the boot loader. With the wrong overlay, even the previous Talos version won't boot.",
    findInUpgrade: findOtherOverlay,
  },
  {
    consent: "kubernetes-version",
    change: "The new Talos may also change the Kubernetes version",
    reason:
      "A component without an image follows Talos' default. Pin the running version in the node's machine config first.",
    findInUpgrade: findOtherKubernetes,
  },
];

/** A downgrade rule that is only checked during planning, because it needs the older Talos' validation rules. */
export const unreadableConfigRule: DangerRule = {
  consent: "downgrade",
  change: "The older Talos can't read the node's config",
  reason: "Talos doesn't start its API if it can't read the config. Change the config first.",
};

function kernelArgument(pattern: RegExp): Pick<ConfigRule & ImageRule, "find" | "findInUpgrade"> {
  const matches = (item: string) => splitKernelArguments(item).some((argument) => pattern.test(argument));
  return {
    find: added((config) => valuesAt(config, "machine.install.extraKernelArgs.*").filter(({ text }) => matches(text))),
    findInUpgrade: ({ live, schematic }) => {
      const isNew = (item: string) => matches(item) && !live.schematic?.extraKernelArgs.includes(item);
      return schematic?.extraKernelArgs.some(isNew) ? "extraKernelArgs in the schematic" : undefined;
    },
  };
}

function customInstaller(config: MachineConfig): readonly WatchedValue[] {
  return valuesAt(config, installerPlace).flatMap((value) => {
    const image = parseImageReference(value.text);
    return image !== undefined && isCustomInstaller(value.text) ? [{ ...value, text: image.repository }] : [];
  });
}

function findOtherPlatform({ live, image, schematic }: ImagePair): string | undefined {
  const platform = platformOf(image);
  if (platform === undefined || !live.platform || live.platform === "container") return undefined;

  const isOverridden = schematic?.extraKernelArgs
    .flatMap(splitKernelArguments)
    .includes(`talos.platform=${live.platform}`);
  return isOverridden || platform === live.platform.toLowerCase() ? undefined : `${live.platform} → ${platform}`;
}

/**
 * Finds an installer that isn't for the node's architecture.
 *
 * The Image Factory serves both architectures under one name. Overlays exist only for arm64 boards.
 */
function findOtherArchitecture({ live, image, schematic, architectures = [] }: ImagePair): string | undefined {
  const isMissing = live.arch && architectures.length > 0 && !architectures.includes(live.arch);
  if (isMissing) return `${live.arch} → ${architectures.join(", ")}`;

  const hasNewOverlay = schematic?.overlay.name && !live.schematic?.overlay.name;
  const arch = hasNewOverlay ? "arm64" : /\b(amd64|arm64)\b/.exec(`${image.path}:${image.tag}`)?.[1];
  return arch && live.arch && arch !== live.arch ? `${live.arch} → ${arch}` : undefined;
}

function findOtherOverlay({ live, schematic }: ImagePair): string | undefined {
  if (live.schematic === undefined) return undefined;

  const before = live.schematic.overlay.name;
  if (schematic === undefined) return before === "" ? undefined : `${before} → unknown`;
  return before === schematic.overlay.name ? undefined : `${before || "none"} → ${schematic.overlay.name || "none"}`;
}

function findOtherKubernetes({ live, image: { tag = "" }, unpinned }: ImagePair): string | undefined {
  if (unpinned.length === 0 || releaseOf(live.version) === releaseOf(tag)) return undefined;

  const [from, to] = [live.version, tag].map(defaultKubernetes);
  if (from !== undefined && from === to) return undefined;
  return `${[live.version, tag].map(describeDefaultKubernetes).join(" → ")}; not set: ${unpinned.join(", ")}`;
}
