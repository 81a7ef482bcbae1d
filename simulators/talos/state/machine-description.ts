/** The initial state of a machine. */
import { createHash } from "node:crypto";
import type { machineStages } from "../resources/spec-shapes.ts";

export type MachineRole = "controlplane" | "worker";
export type MachineStage = Exclude<keyof typeof machineStages, "unknown">;

export interface MachineExtension {
  readonly name: string;
  readonly version: string;
  readonly author?: string;
  readonly description?: string;
}

export interface MachineSchematic {
  readonly id: string;
  /** The YAML that the factory embedded in the image. */
  readonly text?: string;
}

export interface BlockDevice {
  /** `/dev/sda` */
  readonly device: string;
  readonly model: string;
  readonly serial: string;
  readonly bytes: bigint;
  readonly readOnly?: boolean;
  /** A virtio disk reports no model, and counts as rotational. */
  readonly isVirtio?: boolean;
  /** Labels of the partitions that another system left on it. */
  readonly partitions?: readonly string[];
  /** Talos discovers volumes only in a GPT. */
  readonly isMbr?: boolean;
}

export interface MachineDescription {
  readonly name: string;
  readonly role: MachineRole;
  /** `v1.13.8` */
  readonly version: string;
  readonly platform: string;
  /** The address that other nodes use. */
  readonly address: string;
  /** Undefined in maintenance mode. */
  readonly config: Uint8Array | undefined;
  /** Undefined if the image isn't from a factory. */
  readonly schematic: MachineSchematic | undefined;
  readonly extensions: readonly MachineExtension[];
  readonly secureBoot: boolean;
  readonly bootsWithGrub?: boolean;
  readonly enforcesSelinux?: boolean;
  readonly factory: string;
  readonly disk?: Partial<BlockDevice>;
  /** Disks in addition to the system disk. */
  readonly userDisks?: readonly BlockDevice[];
}

/** The device that Talos is installed on, or will be. */
export const systemDisk = "/dev/nvme0n1";

/** The system disk, then the user disks. */
export function blockDevices({ name, disk, userDisks = [] }: MachineDescription): readonly BlockDevice[] {
  const system = {
    device: systemDisk,
    model: "Simulated NVMe",
    serial: uuidOf(name).slice(0, 8),
    bytes: 512_110_190_592n,
    ...disk,
  };
  return [system, ...userDisks];
}

/** A deterministic firmware UUID. */
export function uuidOf(name: string): string {
  const hex = createHash("sha256").update(name).digest("hex");
  return [hex.slice(0, 8), hex.slice(8, 12), `4${hex.slice(13, 16)}`, `a${hex.slice(17, 20)}`, hex.slice(20, 32)].join(
    "-",
  );
}
