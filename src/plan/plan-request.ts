import type { Cluster, Node } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import type { SecretStore } from "../desired/secrets/secret-store.ts";
import type { NodeConfigs } from "../diff/digest-plan.ts";
import type { InactiveChange } from "../diff/inactive-schema.ts";
import type { LiveNodes } from "../diff/live-nodes.ts";
import type { Plan } from "../diff/plan.ts";
import type { Redactor } from "../diff/redaction/create-redactor.ts";
import type { SafePlan } from "../diff/redaction/redacted.ts";
import type { InactiveSource } from "../health/effects/inactive-changes.ts";
import type { ClusterProbes } from "../health/observe-cluster.ts";
import type { Abortable, EffectProbe, NodeProbe } from "../health/probes.ts";
import type { ImageFactory } from "../talos/schematic/image-factory.ts";

export interface PlanRequest {
  readonly cluster: Cluster;
  /** The desired state. */
  readonly files: RepositoryFiles;
  /** The committed files, if `files` is a folder that may also hold keys. File diffs only show committed files. */
  readonly committed?: RepositoryFiles;
  /** Makes the plan offline: it compares `files` with this revision. */
  readonly base?: RepositoryFiles;
  /** The cluster as `base` has it (default: `cluster`, with the nodes of `base`). */
  readonly baseCluster?: Cluster;
  /** The trusted revision, if it isn't `files`. Live values are redacted wherever it has a secret reference. */
  readonly defaultBranch?: RepositoryFiles;
  /** The default branch before the push being diffed. Its plain values may be shown, and its warnings are dropped. */
  readonly beforePush?: RepositoryFiles;
  /** Marks the changes that `defaultBranch` would make too. */
  readonly marksPending?: boolean;
  /** The files that a pull request changes. A live plan warns about changed Talos files that no node reads. */
  readonly changedPaths?: readonly string[];
  /** The Job files listed in a pull request's own settings. They are shown, but never run. */
  readonly proposedJobs?: readonly string[];
  /** The nodes to plan: names, globs, `all`, `controlplane` or `workers`. */
  readonly selectors: readonly string[];
  /** The command in its canonical form, `diff all`; part of the digest. */
  readonly command: string;
}

export interface PlanAccess {
  readonly liveNodes: LiveNodes;
  /** If set, the plan also checks whether each node's active config is in effect. */
  readonly effects?: NodeProbe & EffectProbe;
  /** If set, the plan also lists the changes that were applied earlier, but aren't active yet. */
  readonly inactive?: InactiveSource & {
    /** @throws UserError if Kubernetes is unavailable */
    read(abortable: Abortable): Promise<readonly InactiveChange[]>;
  };
  /** If set, the plan gives the next step for each node in maintenance mode. An operation's gates do that instead. */
  readonly probes?: ClusterProbes;
  readonly stores: readonly SecretStore[];
  close(): void;
}

export interface PlanPorts {
  /** Connects to the nodes and secret stores. Required for a live plan, and never called for an offline plan. */
  readonly openAccess?: (nodes: readonly Node[]) => Promise<PlanAccess>;
  readonly factory?: ImageFactory;
  /** Hides live text that isn't in Git. Set it for a plan on GitHub, whose readers may lack access to secrets. */
  readonly hidesLiveOnlyText?: boolean;
  /** The files may contain rendered secrets, because earlier workflow steps wrote to their folder. */
  readonly mayBeRendered?: boolean;
  /** Called with each text that the redactor records as visible, such as a node's name. */
  readonly onVisible?: (text: string) => void;
  readonly onProgress?: (progress: PlanProgress) => void;
  /** Scales the diff's time and memory limit. `count` excludes nodes that an untrusted author could have added. */
  readonly allowNodes?: (count: number) => void;
}

export interface PlanProgress {
  readonly step: "rendered" | "read";
  readonly node: string;
  readonly total: number;
}

export interface PlanResult {
  readonly plan: Plan;
  readonly safe: SafePlan;
  /** The configs that an operation sends. They contain secrets. An offline plan has none. */
  readonly configs: readonly NodeConfigs[];
  /** The existing nodes that a pull request changes. Only its live diff lists them, and only if a node is unreachable. */
  readonly editedNodes?: readonly string[];
  /** A redactor that knows every secret of this plan. Use it for any other output. */
  readonly redactor: Redactor;
}
