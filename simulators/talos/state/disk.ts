/** The state that survives a reboot: boot entries, META, STATE and EPHEMERAL. */
import type { MachineExtension, MachineSchematic } from "./machine-description.ts";

/** What an installer puts on a disk. */
export interface ImageContents {
  /** `v1.13.8` */
  readonly version: string;
  /** Undefined if the image isn't from a factory. */
  readonly schematic?: MachineSchematic;
  readonly extensions: readonly MachineExtension[];
  /** The kernel arguments in addition to Talos' defaults. The installer chooses them. */
  readonly kernelArguments?: readonly string[];
}

export interface BootEntry extends ImageContents {
  /** File of the unified kernel image: `Talos-v1.13.8.efi`, `Talos-v1.13.8~1.efi`. */
  readonly label: string;
}

/** Equal for two entries from the same image. */
export function imageKey({ version, schematic }: ImageContents): string {
  return `${version} ${schematic?.id}`;
}

/** Numbers of META tags. */
export const metaTags = {
  upgradeFallback: 6,
  stagedImage: 7,
  stagedOptions: 8,
  stateEncryption: 9,
  diskImageBootloader: 17,
  upgradeBootId: 18,
} as const;

export class Disk {
  /** At most two: the default and the alternative. */
  entries: readonly BootEntry[] = [];
  /** Label of the entry for the next boot. */
  next: string | undefined;
  meta: ReadonlyMap<number, string> = new Map();
  /** STATE: the configuration, byte for byte as it was submitted. */
  config: Uint8Array | undefined;
  /** EPHEMERAL: the member's database. */
  etcdData = false;
  /** EPHEMERAL: the snapshot that was uploaded for a restore. */
  etcdUpload: Buffer | undefined;
  /** How often EPHEMERAL was wiped. */
  wipes = 0;

  get installed(): boolean {
    return this.entries.length > 0;
  }

  /** Writes the entry for the next boot. Of the old entries, only `keep` stays. */
  install(contents: ImageContents, keep: BootEntry | undefined): BootEntry {
    const kept = this.entries.filter((entry) => entry.label === keep?.label);
    const entry = { ...contents, label: nextLabel(contents.version, this.entries) };
    this.entries = [...kept, entry];
    this.next = entry.label;
    return entry;
  }

  /** Selects the other entry for the next boot. Returns false if there is none. */
  revert(): boolean {
    const other = this.entries.find((entry) => entry.label !== this.next);
    if (other === undefined) return false;
    this.next = other.label;
    return true;
  }

  get nextEntry(): BootEntry | undefined {
    return this.entries.find((entry) => entry.label === this.next) ?? this.entries[0];
  }

  setMeta(tag: number, value: string | undefined): void {
    const meta = new Map(this.meta);
    if (value === undefined) meta.delete(tag);
    else meta.set(tag, value);
    this.meta = meta;
  }

  /** Erases the system, config and data. */
  wipe(): void {
    this.entries = [];
    this.next = undefined;
    this.meta = new Map();
    this.wipeState();
    this.wipeEphemeral();
  }

  wipeState(): void {
    this.config = undefined;
    this.setMeta(metaTags.stateEncryption, undefined);
  }

  wipeEphemeral(): void {
    this.wipes += 1;
    this.etcdData = false;
    this.etcdUpload = undefined;
  }
}

/** Appends a counter if the version's label is taken. */
function nextLabel(version: string, entries: readonly BootEntry[]): string {
  const taken = entries.flatMap(({ label }) => {
    const [, name, index = "0"] = /^Talos-(.*?)(?:~(\d+))?\.efi$/.exec(label) ?? [];
    return name === version ? [Number(index)] : [];
  });
  return taken.length === 0 ? `Talos-${version}.efi` : `Talos-${version}~${Math.max(...taken) + 1}.efi`;
}
