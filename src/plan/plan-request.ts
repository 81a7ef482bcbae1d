import type { Cluster } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import type { SecretStore } from "../desired/secrets/secret-store.ts";
import type { NodeConfigs } from "../diff/digest-plan.ts";
import type { LiveNodes } from "../diff/live-nodes.ts";
import type { Plan } from "../diff/plan.ts";
import type { Redactor } from "../diff/redaction/create-redactor.ts";
import type { SafePlan } from "../diff/redaction/redacted.ts";
import type { EffectProbe, NodeProbe } from "../health/probes.ts";
import type { ImageFactory } from "../talos/schematic/image-factory.ts";

export interface PlanRequest {
  readonly cluster: Cluster;
  /** The desired state. */
  readonly files: RepositoryFiles;
  /** The commit, if `files` is a folder that may also hold keys. Only its files are shown one by one. */
  readonly committed?: RepositoryFiles;
  /** Makes the plan offline: it compares `files` with this revision. */
  readonly base?: RepositoryFiles;
  /** The cluster as `base` has it (default: `cluster`, with the nodes of `base`). */
  readonly baseCluster?: Cluster;
  /** The trusted revision, if `files` is another one. Live values are redacted wherever it has a secret reference. */
  readonly defaultBranch?: RepositoryFiles;
  /** For the live diff of a push: the default branch before it. Its plain values may be shown, and its warnings are old. */
  readonly beforePush?: RepositoryFiles;
  /** Marks the changes that `defaultBranch` would make too. */
  readonly marksPending?: boolean;
  /** The files that a pull request changes. A live plan names the Talos files among them that no node reads. */
  readonly changedPaths?: readonly string[];
  /** The files of the Jobs in a pull request's own settings. They are only shown. */
  readonly proposedJobs?: readonly string[];
  /** Names, globs, `all`, `controlplane`, `workers`. */
  readonly selectors: readonly string[];
  /** The command in its canonical form, `diff all`; part of the digest. */
  readonly command: string;
}

export interface PlanAccess {
  readonly liveNodes: LiveNodes;
  /** If it is given, the plan also reads whether each node's active config is in effect. */
  readonly effects?: NodeProbe & EffectProbe;
  readonly stores: readonly SecretStore[];
  close(): void;
}

export interface PlanPorts {
  /** Required for a live plan. Never called for an offline plan. */
  readonly openAccess?: () => Promise<PlanAccess>;
  readonly factory?: ImageFactory;
  /** The plan goes to GitHub, so it hides live text that Git lacks. Its readers may have no access to the secrets. */
  readonly isPosted?: boolean;
  /** As `Redactor.expectRendered`. */
  readonly mayBeRendered?: boolean;
  /** As `SecretScope.onVisible`. */
  readonly onVisible?: (text: string) => void;
  readonly onProgress?: (progress: PlanProgress) => void;
  /** Gets the number of nodes that a stranger can't have added, because the limit of a diff grows with them. */
  readonly allowNodes?: (count: number) => void;
  /** Nodes processed in parallel (default: 8). */
  readonly concurrency?: number;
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
  /** Knows every secret of this plan. Use it for any other output. */
  readonly redactor: Redactor;
}
