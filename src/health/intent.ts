/** What the gates need to know about an operation. */

import type { Node, WorkerLimit } from "../desired/cluster/cluster.ts";
import type { DesiredState } from "../desired/config/desired-node.ts";
import type { ChangedValues } from "../diff/changed-values.ts";
import type { ConsentName } from "../shared/consents.ts";
import { UserError } from "../shared/errors.ts";
import { readInstallImage } from "../talos/images/image-reference.ts";
import type { SchematicFacts } from "../talos/schematic/create-schematic-lookup.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import type { GateFinding } from "./gate.ts";
import type { ClusterObservation } from "./observation.ts";

export interface OperationIntent {
  readonly traits: OperationTraits;
  /** In execution order. */
  readonly nodes: readonly NodeIntent[];
  readonly consents: Consents;
  /** The unhealthy nodes that it changes first. Undefined if it doesn't apply the repository's config. */
  readonly repairs?: readonly string[];
  /** What a failed operation has changed, if an earlier run has begun to take that back. */
  readonly unfinishedRevert?: ChangedValues;
  /** The workers that the approved plan leaves out. Their health blocks nothing. */
  readonly absent?: readonly string[];
  /** Default: one worker at a time. */
  readonly workerLimit?: WorkerLimit;
  /** The nodes of the running batch that aren't back in service yet. */
  readonly underWay?: readonly string[];
  /** The nodes that had no taint before this operation changed them. */
  readonly formerPodHosts?: readonly string[];
  /** The node whose etcd member this operation may have removed already. */
  readonly removedMember?: string;
  /** Target of `upgrade-k8s`, `v1.34.1`. */
  readonly kubernetesVersion?: string;
}

/** How an operation differs from others. The engine and the gates read these, so that a new command needs no change to them. */
export interface OperationTraits {
  /**
   * How it uses the cluster lock.
   *
   * - `none`: it changes nothing.
   * - `late`: for a cluster without a Kubernetes API. It acquires the lock as soon as there is one.
   * - `optional`: its command has `--without-lock`.
   */
  readonly lock: "none" | "late" | "optional" | "required";
  /** The Talos roles that may run it besides os:admin, from the method rules of Talos 1.13. */
  readonly otherRoles?: readonly string[];
  /** It sends nodes a config or an image that the repository describes. */
  readonly deploysRepository?: boolean;
  /** It runs helm, helmfile and kustomize on the repository's files. */
  readonly runsHelmfile?: boolean;
  /** It applies the repository's config to running nodes, so it can repair unhealthy ones. */
  readonly appliesConfig?: boolean;
  /** What it sets on running nodes. If it fails, a sync doesn't repeat those changes by itself. */
  readonly setsParts?: readonly ("talos" | "kubernetes" | "config")[];
  /** Its approval is bound to all nodes, even if the command names one. */
  readonly bindsAllNodes?: boolean;
  /** It chooses the boot entry itself, so a pending install doesn't start by accident. */
  readonly choosesBootEntry?: boolean;
  /** It takes a node out of a running cluster and wipes it. */
  readonly removesNode?: boolean;
  /** Its nodes may never come back. */
  readonly nodesMayStayDown?: boolean;
  /** It doesn't uncordon the nodes that an earlier operation left cordoned. */
  readonly keepsCordons?: boolean;
  /** Its plan leaves out a node that can't be read. */
  readonly omitsUnreadableNodes?: boolean;
  /** The setting `acceptDowntime` applies to it. */
  readonly hasDowntimeSetting?: boolean;
  /** It destroys etcd's data, so its snapshot must not displace an older one. */
  readonly keepsOldSnapshots?: boolean;
  /** Appended to the name of its snapshot. */
  readonly snapshotSuffix?: string;
  /** Checks whether the node's own etcd member has to be healthy before this work. */
  readonly needsHealthyMember?: (planned: NodeIntent) => boolean;
  /** Checks the whole cluster, before the gates of each node. */
  readonly gate?: (observation: ClusterObservation, intent: OperationIntent) => readonly GateFinding[];
}

export interface NodeIntent {
  readonly node: Node;
  /** The node reboots, shuts down or is wiped. */
  readonly disrupts: boolean;
  readonly drains: boolean;
  readonly leavesEtcd: boolean;
  /** Its API server restarts while the node stays up. */
  readonly restartsApiServer?: boolean;
  /** Its etcd member answers no request for a while, and the node stays up. */
  readonly pausesEtcd?: boolean;
  /** The work undoes a failed change, so no damage in the cluster blocks it. */
  readonly repairs?: boolean;
  /** The node doesn't return by itself. */
  readonly staysAway?: boolean;
  /** Only for `reset`. */
  readonly wipes?: { readonly partitions: readonly string[]; readonly graceful: boolean };
  readonly target?: NodeTarget;
}

/** A missing field is unknown or doesn't change. */
export interface NodeTarget extends SchematicFacts {
  /** Talos version, `v1.13.9`. */
  readonly version?: string;
  /** Installer image. */
  readonly image?: string;
}

/** Flags that turn a gate's error into a warning. */
export interface Consents {
  /** The Kubernetes API goes down with the only control plane node. */
  readonly acceptDowntime: boolean;
  /** The risks that the command accepts by name. */
  readonly allow?: readonly ConsentName[];
  /** The lock can't be acquired, because the Kubernetes API is down. */
  readonly withoutLock: boolean;
  readonly drain?: DrainPolicy;
}

/** Which pods may go down with their node, and which may be deleted in spite of their budgets. */
export interface DrainPolicy {
  readonly skip?: boolean;
  /** Label selectors. */
  readonly exclude?: readonly string[];
  /** Label selectors for the pods that are deleted if they are still blocked after the drain's timeout. */
  readonly delete?: readonly string[];
}

/** Reads the Talos version, image and schematic that the repository sets for a node. Works without resolved secrets. */
export function desiredTarget({ config, versions, schematic }: DesiredState): NodeTarget {
  const image = config && readImage(config);
  const schematicId = image?.schematic ?? schematic?.id;
  return {
    version: image?.tag ?? versions?.talos?.version,
    image: image?.reference,
    schematicId,
    // The text describes the image only if both name the same schematic.
    schematic: schematic?.id === schematicId ? schematic?.text : undefined,
  };
}

/** Reads the install image. An invalid one counts as missing, because the config's validation reports it. */
function readImage(config: MachineConfig): ReturnType<typeof readInstallImage> {
  try {
    return readInstallImage(config);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}
