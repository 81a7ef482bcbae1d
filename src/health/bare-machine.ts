/** A machine in maintenance mode. It isn't authenticated, so everything that it reports is untrusted. */
import type { Node } from "../desired/cluster/cluster.ts";
import type { Abortable } from "./probes.ts";

export interface MachineProbe {
  /**
   * Reads a machine directly and without credentials, because no endpoint forwards to one in maintenance mode.
   * See Talos v1.13.9, internal/app/apid/pkg/provider/provider.go.
   */
  inspect(node: Node, abortable: Abortable): Promise<MachineReading>;
  /** Lists the volumes of a configured node. @throws UserError if the node is unreachable */
  volumes(node: Node, abortable: Abortable): Promise<readonly NodeVolume[]>;
  /**
   * Lists the directories of a configured node down to five levels below /var, such as `/var/lib/rook/mon-a/data`.
   *
   * The paths are absolute and have no trailing slash. Symbolic links aren't followed.
   * @throws UserError if the node is unreachable, or if a folder may be missing from the list
   */
  folders(node: Node, abortable: Abortable): Promise<readonly string[]>;
}

export interface NodeVolume {
  /** The label that selects the volume in a reset, such as `EPHEMERAL` or `u-data`. */
  readonly label: string;
  /** The volume is a directory inside another volume. */
  readonly isDirectory: boolean;
  /**
   * Talos has found its partition or disk, and can wipe it.
   * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go (`Reset`).
   */
  readonly hasDevice: boolean;
}

export type MachineReading =
  | { readonly kind: "maintenance"; readonly machine: BareMachine }
  /** The machine already has a config, for this cluster or another. */
  | { readonly kind: "configured" }
  | { readonly kind: "unreachable"; readonly message: string };

export interface BareMachine {
  /** `host:port` */
  readonly endpoint: string;
  /**
   * The public key's fingerprint, as shown on the console. It changes with each boot, and every 12 hours.
   * It also changes when the machine gets a new address or hostname, or when its clock is synchronized or jumps.
   * See Talos v1.13.9, internal/app/machined/pkg/controllers/secrets/{api,maintenance_cert_sans}.go.
   */
  readonly fingerprint: string;
  /** The booted Talos version. Unknown before Talos 1.10. */
  readonly version?: string;
  /** Talos runs in a container, where it doesn't install to a disk. */
  readonly isContainer: boolean;
  /**
   * The disks, in the order in which Talos tests them against a selector.
   * See Talos v1.13.9, pkg/machinery/config/types/block/blockhelpers/blockhelpers.go.
   */
  readonly disks: readonly MachineDisk[];
  /**
   * The device that Talos is already installed on. Talos then ignores the config's install section.
   * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
   */
  readonly systemDisk: string | undefined;
}

export interface MachineDisk {
  readonly spec: DiskSpec;
  /** Its partitions, or a file system that fills the disk. Undefined if Talos hasn't probed the disk. */
  readonly volumes: readonly DiskVolume[] | undefined;
}

/** A disk's properties. The field names are those of Talos, because CEL disk selectors refer to them. */
export interface DiskSpec {
  readonly dev_path: string;
  readonly size: number;
  readonly model: string;
  readonly serial: string;
  readonly modalias: string;
  readonly wwid: string;
  readonly uuid: string;
  readonly bus_path: string;
  readonly transport: string;
  readonly rotational: boolean;
  readonly readonly: boolean;
  readonly cdrom: boolean;
  readonly symlinks: readonly string[];
}

export interface DiskVolume {
  readonly device: string;
  /** Empty if the volume has no label. The same goes for `format` and `uuid`. */
  readonly label: string;
  readonly format: string;
  readonly uuid: string;
  /** 0 if unknown. */
  readonly bytes: number;
}
