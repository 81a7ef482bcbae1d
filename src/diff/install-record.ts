/** Interprets the record that we store in a node's META partition on each install, as Talos doesn't list boot entries. */
import { createHash } from "node:crypto";
import type { Stored } from "../shared/stored-schema.ts";
import { releaseOf } from "../talos/images/talos-version.ts";
import type { installSchema, systemSchema } from "./install-schema.ts";

export type TalosSystem = Stored<typeof systemSchema>;

export interface InstallRecord extends Stored<typeof installSchema> {
  /** This record is a placeholder, because the stored record can't be read. */
  readonly isDamaged?: true;
  /** Why the installer may have selected its entry without setting a fallback. This isn't stored in META. */
  readonly risk?: "failed" | "result-unreadable";
}

export interface BootFacts extends Pick<TalosSystem, "entry"> {
  /** Identifies the current boot. Unlike the boot time, it isn't affected by clock changes. Undefined early in a boot. */
  readonly bootId?: string;
  /** The last install by talos-chatops. */
  readonly install?: InstallRecord;
}

/**
 * Returns the install that ran during the current boot and awaits a reboot. A second install would delete the running
 * system. An `at-once` install (before Talos 1.13) is never pending, because it includes the reboot.
 *
 * Installers since 1.14 try to keep the booted entry, but after kexec, they take the default entry for it.
 * See Talos v1.15.0, internal/app/machined/pkg/runtime/v1alpha1/bootloader/sdboot/internal/bootentry/bootentry.go.
 */
export function pendingInstall({ install, bootId }: BootFacts): InstallRecord | undefined {
  return install?.bootId === bootId && install?.state !== "at-once" ? install : undefined;
}

/** Checks whether the node has installed this image, and starts it at its next reboot. */
export function isStaged(facts: BootFacts, target: { readonly image?: string }): boolean {
  const pending = pendingInstall(facts);
  return pending?.state === "installed" && isInstallOf(pending, target);
}

/** Checks whether the record is about this installer image. */
export function isInstallOf({ imageHash }: InstallRecord, { image }: { readonly image?: string }): boolean {
  return image !== undefined && imageHash === hashImage(image);
}

/** Hashes an installer's reference. The record stores only the hash, because the reference can contain a secret. */
export function hashImage(reference: string): string {
  return createHash("sha256").update(reference).digest("hex");
}

/** Says what a pending install does at the node's next reboot. */
export function describePending(node: string, { state, version }: InstallRecord): string {
  if (state === "installed") return `${node} has a staged upgrade: its next reboot starts ${version}`;
  return `${node} has an unfinished install: its next reboot may start ${version}`;
}

/**
 * Checks whether a node runs this system.
 *
 * The boot entry can be stale after kexec, whereas version and schematic come from what runs. So the entry is ignored
 * if our last install changed the release or the schematic, which then tell the node's two systems apart.
 * Talos infers the entry from EFI variables. See Talos v1.13.9,
 * internal/app/machined/pkg/controllers/runtime/booted_entry.go.
 */
export function runsSystem(facts: TalosSystem & BootFacts, system: TalosSystem): boolean {
  if (facts.version !== system.version || facts.schematicId !== system.schematicId) return false;
  if (facts.install !== undefined && changesReleaseOrSchematic(facts.install)) return true;
  return !areKnownToDiffer(facts.entry, system.entry);
}

/** Returns the system before our last install. Undefined unless the node runs that install's release and schematic. */
export function previousSystem({ install, version, schematicId }: TalosSystem & BootFacts): TalosSystem | undefined {
  if (install === undefined || releaseOf(install.version) !== releaseOf(version)) return undefined;
  const runsOtherSchematic = install.schematicId !== undefined && install.schematicId !== schematicId;
  return runsOtherSchematic ? undefined : install.previous;
}

/**
 * Checks whether installing `version` reverts the node's last upgrade, and that upgrade came from Git.
 *
 * If Git goes from 1.13.2 to 1.13.3 and back, that is a revert. But if `upgrade --version` installed 1.13.3 while Git
 * still has 1.13.2, Git is merely behind, and nobody has asked for a downgrade.
 */
export function revertsUpgrade(facts: TalosSystem & BootFacts, version: string): boolean {
  const previous = facts.install?.isFromCommand ? undefined : previousSystem(facts);
  return previous !== undefined && releaseOf(previous.version) === releaseOf(version);
}

function changesReleaseOrSchematic({ version, schematicId, previous }: InstallRecord): boolean {
  return releaseOf(version) !== releaseOf(previous.version) || areKnownToDiffer(schematicId, previous.schematicId);
}

/** Checks that both values are known, and differ. */
export const areKnownToDiffer = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && b !== undefined && a !== b;
