/** What the gates need to know about an operation. */

import type { Node } from "../cluster/cluster.ts";
import type { DesiredNode } from "../config/desired-node.ts";
import { readInstallImage } from "../config/images/image-reference.ts";
import type { ConsentName } from "../consents.ts";
import { UserError } from "../errors.ts";

export interface OperationIntent {
  readonly kind:
    | "apply"
    | "bootstrap"
    | "etcd-snapshot"
    | "join"
    | "reboot"
    | "replace"
    | "reset"
    | "reset-cluster"
    | "restore"
    | "rollback"
    | "shutdown"
    | "sync"
    | "upgrade"
    | "upgrade-k8s";
  /** In execution order. */
  readonly nodes: readonly NodeIntent[];
  readonly consents: Consents;
  /** The damaged nodes that it changes first. Undefined if it doesn't apply the repository's config. */
  readonly repairs?: readonly string[] | undefined;
  /** The node whose etcd member this operation may have removed already. */
  readonly removedMember?: string;
  /** Target of `upgrade-k8s`, `v1.34.1`. */
  readonly kubernetesVersion?: string;
}

export interface NodeIntent {
  readonly node: Node;
  /** The node reboots, shuts down or is wiped. */
  readonly disrupts: boolean;
  readonly drains: boolean;
  readonly leavesEtcd: boolean;
  /** The work undoes a failed change, so no damage in the cluster blocks it. */
  readonly repairs?: boolean;
  /** The node doesn't return by itself. */
  readonly staysAway?: boolean;
  /** Only for `reset`. */
  readonly wipes?: { readonly partitions: readonly string[]; readonly graceful: boolean };
  readonly target?: NodeTarget;
}

/** A missing field is unknown or doesn't change. */
export interface NodeTarget {
  /** Talos version, `v1.13.9`. */
  readonly version?: string;
  /** Installer image. */
  readonly image?: string;
  readonly schematicId?: string | undefined;
  /** The schematic's YAML. */
  readonly schematic?: string;
}

/** Flags that turn a gate's error into a warning. */
export interface Consents {
  /** The Kubernetes API goes down with the only control plane node. */
  readonly acceptDowntime: boolean;
  /** The risks that the command accepts by name. */
  readonly allow?: readonly ConsentName[] | undefined;
  /** The lock can't be acquired, because the Kubernetes API is down. */
  readonly withoutLock: boolean;
  readonly drain?: DrainPolicy | undefined;
}

/** Which pods may go down with their node. */
export interface DrainPolicy {
  readonly skip?: boolean | undefined;
  /** Label selectors. */
  readonly exclude?: readonly string[] | undefined;
}

/** Works without resolved secrets. */
export function desiredTarget({ config, schematic }: DesiredNode): NodeTarget {
  const image = readImage(config);
  const schematicId = image?.schematic ?? schematic?.id;
  return {
    ...(image?.tag !== undefined && { version: image.tag }),
    ...(image !== undefined && { image: image.reference }),
    ...(schematicId !== undefined && { schematicId }),
    // The text describes the image only if both name the same schematic.
    ...(schematic !== undefined && schematic.id === schematicId && { schematic: schematic.text }),
  };
}

/** Config validation reports an invalid image. */
function readImage(config: DesiredNode["config"]): ReturnType<typeof readInstallImage> {
  try {
    return readInstallImage(config);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}
