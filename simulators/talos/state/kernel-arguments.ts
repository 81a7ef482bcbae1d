/**
 * The extra kernel arguments that an install writes.
 * See Talos v1.13.9, cmd/installer/pkg/install/install.go and internal/app/lifecycle/container.go.
 */
import { isSeq, parseDocument } from "yaml";
import type { MachineSchematic } from "./machine-description.ts";
import { readConfig } from "./parse-config.ts";

interface InstallerInput {
  readonly bootsWithGrub: boolean;
  readonly config: Uint8Array | undefined;
  readonly schematic: MachineSchematic | undefined;
  /** The extra arguments of the system that starts the installer. */
  readonly running?: readonly string[];
  /** Unlike the older APIs, LifecycleService doesn't pass the config's arguments to the installer. */
  readonly isLifecycleService?: boolean;
}

const preserved =
  /^(siderolink\.api|talos\.(config|events\.sink|logging\.kernel|(auditd|dashboard)\.disabled)|em\.events_url|net\.ifnames|module\.sig_enforce)=|^console=ttyS0$/;

/** Returns the image's arguments, unless GRUB gets a command line that the installer has built. */
export function chooseKernelArguments(input: InstallerInput): readonly string[] {
  const { bootsWithGrub, config, schematic, running = [], isLifecycleService } = input;
  const inImage = textsOf(parseDocument(schematic?.text ?? "").getIn(["customization", "extraKernelArgs"]));
  if (!bootsWithGrub || config === undefined) return inImage;

  const { root, documents } = readConfig(config);
  const isUnattended = documents.some((document) => document.get("kind") === "UnattendedInstallConfig");
  if (isUnattended || root?.getIn(["machine", "install", "grubUseUKICmdline"]) === true) return inImage;

  const inConfig = isLifecycleService ? [] : textsOf(root?.getIn(["machine", "install", "extraKernelArgs"]));
  return [...new Set([...inConfig, ...running.filter((argument) => preserved.test(argument))])];
}

/** Appends the extra arguments to the defaults. An argument such as `-selinux` removes the earlier ones of that name. */
export function formatCommandLine(defaults: string, extra: readonly string[] = []): string {
  let all = defaults.split(" ");
  for (const argument of extra) {
    all = argument.startsWith("-") ? all.filter((one) => `-${one.split("=")[0]}` !== argument) : [...all, argument];
  }
  return all.join(" ");
}

function textsOf(list: unknown): readonly string[] {
  return isSeq(list) ? list.toJSON().map(String) : [];
}
