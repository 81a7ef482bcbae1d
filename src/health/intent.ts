/** What the gates need to know about an operation. */

import type { Node, WorkerLimit } from "../desired/cluster/cluster.ts";
import type { DesiredState } from "../desired/config/desired-node.ts";
import type { ChangedValues } from "../diff/changed-values.ts";
import type { ConsentName } from "../shared/consents.ts";
import { UserError } from "../shared/errors.ts";
import { readInstallImage } from "../talos/images/read-install-image.ts";
import type { SchematicFacts } from "../talos/schematic/create-schematic-lookup.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import type { GateFinding } from "./gate.ts";
import type { ClusterObservation } from "./observation.ts";

export interface OperationIntent {
  readonly traits: OperationTraits;
  /** The planned work for each node, in execution order. */
  readonly nodes: readonly NodeIntent[];
  readonly consents: Consents;
  /** The unhealthy nodes to change first. Set, even if empty, exactly when `rollsOutConfig` is to be true. */
  readonly repairs?: readonly string[];
  /** The changes of a failed operation, if an earlier run has started to revert them. */
  readonly unfinishedRevert?: ChangedValues;
  /** The workers that the approved plan skips. Their health doesn't block anything. */
  readonly absent?: readonly string[];
  /** How many workers may be down at once. Default: one. */
  readonly workerLimit?: WorkerLimit;
  /** The nodes of the running batch that aren't back in service yet. */
  readonly underWay?: readonly string[];
  /** The nodes that had no taint before this operation changed them. */
  readonly formerPodHosts?: readonly string[];
  /** The nodes whose etcd member this operation, or one that it took over from, may have removed already. */
  readonly removedMembers?: readonly string[];
  /** Target of `upgrade-k8s`, `v1.34.1`. */
  readonly kubernetesVersion?: string;
}

/** Checks whether the plan applies the repository's config, as `sync` does and `reboot` doesn't. */
export const rollsOutConfig = ({ repairs }: OperationIntent): boolean => repairs !== undefined;

/** Declares how an operation behaves, so that a new command doesn't require changes to the engine or the gates. */
export interface OperationTraits {
  /**
   * How the operation uses the cluster lock.
   *
   * - `none`: the operation changes nothing, and needs no lock.
   * - `late`: the cluster has no Kubernetes API at first. The lock is acquired as soon as the API is up.
   * - `optional`: the command supports `--without-lock`.
   */
  readonly lock: "none" | "late" | "optional" | "required";
  /**
   * The Talos roles other than os:admin that may run the operation.
   * See Talos v1.13.9, internal/app/machined/pkg/system/services/machined.go.
   */
  readonly otherRoles?: readonly string[];
  /** Sends a config or an image from the repository to the nodes. */
  readonly deploysRepository?: boolean;
  /** Runs helm, helmfile and kustomize on the repository's files. */
  readonly runsHelmfile?: boolean;
  /** Applies the repository's config to running nodes, and can therefore repair unhealthy nodes. */
  readonly appliesConfig?: boolean;
  /** What the operation changes on running nodes. After a failure, a sync doesn't retry those changes automatically. */
  readonly setsParts?: readonly ("talos" | "kubernetes" | "config")[];
  /** The approval covers the state of all nodes, even if the command selects only one. */
  readonly bindsAllNodes?: boolean;
  /** Selects the boot entry explicitly, so a pending install doesn't start by accident. */
  readonly choosesBootEntry?: boolean;
  /** Removes a node from a running cluster and wipes it. */
  readonly removesNode?: boolean;
  /** The affected nodes may never come back. */
  readonly nodesMayStayDown?: boolean;
  /** Doesn't uncordon the nodes that an earlier operation left cordoned. */
  readonly keepsCordons?: boolean;
  /** The plan skips nodes that can't be read. */
  readonly omitsUnreadableNodes?: boolean;
  /** The `acceptDowntime` setting applies to this operation. */
  readonly hasDowntimeSetting?: boolean;
  /** Taking a snapshot must not prune older snapshots, because the operation destroys etcd's data. */
  readonly keepsOldSnapshots?: boolean;
  /** The suffix for the name of the operation's snapshot. */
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
  /** The node's API server restarts while the node stays up. */
  readonly restartsApiServer?: boolean;
  /** The node's etcd member restarts while the node stays up. */
  readonly restartsEtcd?: boolean;
  /** The work makes Talos save its META partition while the node stays up. */
  readonly writesMeta?: boolean;
  /** The node's etcd member is briefly unresponsive while the node stays up. */
  readonly pausesEtcd?: boolean;
  /** The work is the automatic revert of a failed change, so unhealthy nodes don't block it. */
  readonly isAutomaticRevert?: boolean;
  /** The node doesn't come back automatically. */
  readonly staysAway?: boolean;
  /** What a `reset` wipes. Undefined for other commands. */
  readonly wipes?: {
    readonly partitions: readonly string[];
    readonly graceful: boolean;
    /** The folders that are known to survive, such as `/var/mnt/longhorn`. */
    readonly keptFolders?: readonly string[];
  };
  readonly target?: NodeTarget;
}

/** The Talos system that a node should run. A missing field is unknown or doesn't change. */
export interface NodeTarget extends SchematicFacts {
  /** Talos version, `v1.13.9`. */
  readonly version?: string;
  /** Installer image. */
  readonly image?: string;
  /** The command chose the version or image, instead of the repository. */
  readonly isFromCommand?: true;
}

/** Flags that turn a gate's error into a warning. */
export interface Consents {
  /** Accepts that the Kubernetes API goes down with the only control plane node. */
  readonly acceptDowntime: boolean;
  /** The risks accepted with `--allow`. */
  readonly allow?: readonly ConsentName[];
  /** Runs without the lock, which can't be acquired while the Kubernetes API is down. */
  readonly withoutLock: boolean;
  readonly drain?: DrainPolicy;
}

/** Which pods may go down with their node, and which may be deleted in spite of their budgets. */
export interface DrainPolicy {
  readonly skip?: boolean;
  /** Label selectors for the pods that aren't evicted. */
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
