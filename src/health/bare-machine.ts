/** A machine in maintenance mode. It isn't authenticated, so everything that it reports is untrusted. */
import type { Node } from "../desired/cluster/cluster.ts";
import type { Abortable } from "./probes.ts";

export interface MachineProbe {
  /** Connects directly and without credentials, because no endpoint forwards to a machine in maintenance mode. */
  inspect(node: Node, abortable: Abortable): Promise<MachineReading>;
  /** Also true once it has accepted a bootstrap. @throws UserError if it can't tell, as early in a boot */
  hasEtcdData(node: Node, abortable: Abortable): Promise<boolean>;
  /** Lists the volumes of a node that has its config. @throws UserError if it doesn't answer */
  volumes(node: Node, abortable: Abortable): Promise<readonly NodeVolume[]>;
}

export interface NodeVolume {
  /** As a reset names it: `EPHEMERAL`, `u-data`. */
  readonly label: string;
  /** It is part of another volume. */
  readonly isDirectory: boolean;
  /** Talos has found its partition or disk, and can wipe it. */
  readonly hasDevice: boolean;
}

export type MachineReading =
  | { readonly kind: "maintenance"; readonly machine: BareMachine }
  /** It has a config, of this cluster or of another. */
  | { readonly kind: "configured" }
  | { readonly kind: "unreachable"; readonly message: string };

export interface BareMachine {
  /** `host:port` */
  readonly endpoint: string;
  /** Of its public key, as on its console. It changes with each boot, and after 12 hours. */
  readonly fingerprint: string;
  /** The Talos that it has booted. Unknown before Talos 1.10. */
  readonly version?: string;
  /** Talos installs nothing in a container. */
  readonly isContainer: boolean;
  /** In the order in which Talos matches them. */
  readonly disks: readonly MachineDisk[];
  /** The device that Talos is already installed on. Talos then ignores the config's install section. */
  readonly systemDisk: string | undefined;
}

export interface MachineDisk {
  readonly spec: DiskSpec;
  /** Its partitions, or a file system that fills the disk. Undefined if Talos hasn't probed the disk. */
  readonly volumes: readonly DiskVolume[] | undefined;
}

/** With Talos' field names, because disk selectors in CEL use them. */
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
  /** Empty if it has none. The same goes for `format` and `uuid`. */
  readonly label: string;
  readonly format: string;
  readonly uuid: string;
  /** 0 if unknown. */
  readonly bytes: number;
}
