/** The settings with defaults applied. settings-schema.ts describes each field. */

import type { RebootMode, StageName } from "../../chatops/command.ts";
import type { PermissionRule } from "../../chatops/permission.ts";
import type { DeepReadonly } from "../../shared/stored-schema.ts";
import type { Role } from "../../talos/role.ts";
import type { RawCluster } from "./settings-schema.ts";
import type { MaintenanceWindow } from "./windows.ts";

export type { PermissionRule, RepositoryRole } from "../../chatops/permission.ts";

export type { RebootMode, StageName };

export const defaultSettingsPath = ".github/talos-chatops.yaml";

/** The cluster's name in a diff if no layout is found. */
export const unknownLayoutName = "main";

/** A node as listed in the settings or discovered in files. `identifyNodes` fills in a missing role or address. */
export interface NodeEntry {
  readonly name: string;
  readonly role?: Role;
  readonly address?: string;
  readonly rebootMode?: RebootMode;
  /** What `{node}` stands for in paths (default: the name). */
  readonly fileName?: string;
  /** The index of the node's entry in talconfig.yaml. */
  readonly position?: number;
  /** Replaces the cluster's schematic. */
  readonly schematic?: string;
  /** Replaces the cluster's patches. */
  readonly patches?: readonly PatchLayer[];
  readonly variables: Readonly<Record<string, string>>;
}

/** A node whose role and address are known. */
export interface Node {
  readonly name: string;
  readonly role: Role;
  readonly address: string;
}

export interface PatchLayer {
  readonly path: string;
  /** Marked by a trailing `?`. The file may be missing. */
  readonly optional: boolean;
  /** The text of a patch that is written in the settings. `path` is then the settings file. */
  readonly inline?: string;
}

/** The value of a top-level template variable, as set by `minijinja-cli -D`. */
export type Definition =
  string | number | boolean | null | readonly Definition[] | { readonly [key: string]: Definition };

/** A section of a cluster's settings, as the schema defines it. */
type Section<Key extends keyof RawCluster> = DeepReadonly<NonNullable<RawCluster[Key]>>;

/** The options of `talosctl gen config`. */
export type GenerateSettings = NonNullable<Section<"config">["generate"]>;

export interface VersionSource {
  readonly file: string;
  /** The value's name, or the end of its path: `talos.version`. */
  readonly key: string;
}

export type VersionSources = { readonly [Name in "talos" | "kubernetes"]?: VersionSource };

/** The files and values that define the desired state of the nodes. */
export interface ConfigSources {
  /** The main file: a template, topf.yaml, talconfig.yaml, the secrets bundle of `generate`, or a version file. */
  readonly base: string;
  /** Where to read the versions. Only set if Git has no configs, and empty if it has no versions either. */
  readonly versions?: VersionSources;
  readonly topf?: string;
  readonly talhelper?: string;
  readonly envFiles?: readonly string[];
  readonly secretsBundle?: string;
  readonly generate?: GenerateSettings;
  readonly patches: readonly PatchLayer[];
  readonly schematic?: string;
  readonly roleNames: Readonly<Record<Role, string>>;
  /** The values of `ENV.*`. Each is a template that can use `node`, or null if the user has yet to fill it in. */
  readonly variables: Readonly<Record<string, string | null>>;
  readonly definitions: Readonly<Record<string, Definition>>;
  /** Data files whose top-level keys become template variables. They are read from the rendered revision. */
  readonly definitionFiles?: readonly string[];
  /** Open questions from `init`. Until they are removed, only an offline diff works. */
  readonly todo?: readonly string[];
  readonly strict?: boolean;
  /** The patches aren't templates. */
  readonly plainPatches?: boolean;
}

export interface Settings {
  readonly path: string;
  readonly clusters: readonly Cluster[];
  readonly bot?: BotSettings;
}

export interface BotSettings {
  readonly appId: number;
  readonly workflow: string;
}

export interface Cluster {
  readonly name: string;
  readonly context?: string;
  readonly environment?: string;
  readonly runner?: string;
  readonly talosVersion?: string;
  readonly config: ConfigSources;
  readonly nodes: readonly NodeEntry[];
  /** The nodes at the revision of the settings. Unlike `nodes`, a pull request can't change them. */
  readonly defaultBranchNodes: readonly NodeEntry[];
  /** The nodes come from file names, topf.yaml or talconfig.yaml, because the settings don't list them. */
  readonly findsNodes: boolean;
  /** The address of each machine in maintenance mode, by node name. Default: the node's address. */
  readonly maintenanceAddresses?: Readonly<Record<string, string>>;
  /** Where the repository's other clusters keep their configs. */
  readonly neighborPaths?: readonly string[];
  /** Another cluster lists this cluster under `after`. */
  readonly isAwaited?: boolean;
  readonly factory: string;
  readonly secrets: SecretSettings;
  readonly checks: readonly HealthCheck[];
  readonly jobs?: readonly JobSetting[];
  readonly notifications?: readonly NotificationTarget[];
  readonly approvals: Approvals;
  readonly onMerge: "plan" | "ask" | "sync";
  readonly dashboard: boolean;
  /** The names of the clusters that a merge must be synced to before this cluster. */
  readonly after?: readonly string[];
  readonly soakSeconds?: number;
  /** The first matching rule decides. */
  readonly permissions: readonly PermissionRule[];
  readonly snapshots: SnapshotSettings;
  readonly operations: OperationSettings;
  /** Lets `sync` take down the only control plane node. This is a setting because a merge can't pass flags. */
  readonly acceptDowntime?: boolean;
  /** When `sync` may disrupt nodes. An empty list means at any time. */
  readonly windows: readonly MaintenanceWindow[];
  readonly bootstrap?: BootstrapSettings;
  /** Set if the cluster was detected without settings. Such a cluster is unreviewed: use it only for offline diffs. */
  readonly detected?: Detection;
}

/** What detection knows about a cluster, besides its settings. */
export interface Detection {
  /** The open questions that can make a config wrong. */
  readonly doubts: readonly string[];
  /** The names that templates use, and that count as unset because the recipe doesn't pass them. */
  readonly unset?: readonly string[];
  /** The names of the nodes for which `config` produces different layers than the recipe does. */
  readonly misbuilt?: readonly string[];
  /** Detection failed in this revision, so the nodes were copied from the other side of the diff. */
  readonly isBorrowed?: boolean;
  /** The recipe's own settings for minijinja, as the text of a `.minijinja.toml`. */
  readonly templateSettings?: string;
  /** Messages that list the nodes that moved to other clusters. */
  readonly moves?: readonly string[];
  /** The layers were guessed, or two layouts claim the same folder. `init` asks the user, and diffs are per file. */
  readonly isGuess?: boolean;
}

export type BucketSettings = NonNullable<SnapshotSettings["s3"]>;

/** At most one of `directory`, `s3` and `artifact` is set. */
export interface SnapshotSettings extends Section<"snapshots"> {
  readonly recipients: readonly string[];
  readonly beforeControlPlanes: boolean;
}

/** The settings for `bootstrap`. That command applies the defaults, because they depend on the repository's files. */
export type BootstrapSettings = Section<"bootstrap">;

export interface WorkerLimit {
  /** A number of workers, or a share of them such as `25%`. Default: 1. */
  readonly maxUnavailable?: number | string;
  /** The Node label that names a worker's zone. */
  readonly topologyKey?: string;
}

export interface OperationSettings extends WorkerLimit {
  readonly lockNamespace: string;
  /** Whether to evict pods before a node goes down. Default: true. */
  readonly drain?: boolean;
  /** `drainExclude` and `drainDelete` hold label selectors for pods. */
  readonly drainExclude?: readonly string[];
  readonly drainDelete?: readonly string[];
  /** `exclude` and `mayBeOff` hold node selectors for workers. */
  readonly exclude?: readonly string[];
  readonly mayBeOff?: readonly string[];
  readonly drainSeconds: number;
  readonly rebootSeconds: number;
  readonly restartSeconds: number;
  readonly rebootMode: RebootMode;
  readonly installSeconds: number;
  readonly stabilizationSeconds: number;
  readonly autoRevert: boolean;
  /** The image of the test pod. Undefined if the test pod is disabled. */
  readonly testPodImage?: string;
}

/** The configured secret stores. Their credentials come from the environment, never from the settings. */
export interface SecretSettings extends Section<"secrets"> {
  readonly akeyless?: Section<"secrets">["akeyless"] & { readonly gateway: string };
  /** The only variables that `env://` may read, because a pull request can add references. */
  readonly environment?: readonly string[];
  readonly commands: Readonly<Record<string, readonly string[]>>;
}

/** A custom CEL health check. The fields match tuppr's, except for `allowEmpty`, `onFailure`, `guards` and `storage`. */
export type HealthCheck = Section<"checks">[number];

/** A Kubernetes Job that operations run. */
export interface JobSetting extends Pick<HealthCheck, "guards"> {
  readonly file: string;
  readonly when: "check" | "before" | "after";
  readonly timeoutSeconds: number;
  /** The manifest, or undefined if missing. It comes from the settings' revision, so a pull request can't change it. */
  readonly text: string | undefined;
}

export type CheckSelector = NonNullable<HealthCheck["labelSelector"]>;

export interface NotificationTarget {
  readonly type: "ntfy" | "discord" | "slack" | "webhook" | "alertmanager";
  /** `secret` names the variable with the URL. `service` is `namespace/name`. */
  readonly address: { readonly secret: string } | { readonly service: string };
  readonly also: readonly ("started" | "succeeded")[];
  /** The alerts to silence. Each entry maps labels to regular expressions, and an alert must match all of them. */
  readonly silence: readonly Readonly<Record<string, string>>[];
}

export type Approvals = Required<Section<"approvals">>;

/** Checks whether the cluster needs the workflow that follows merges and resumes a sync in the next window. */
export function usesSyncWorkflow({ onMerge, windows }: Pick<Cluster, "onMerge" | "windows">): boolean {
  return onMerge !== "plan" || windows.length > 0;
}

/** Lists the Jobs that are checks. */
export function checkJobsOf({ jobs = [] }: Pick<Cluster, "jobs">): readonly JobSetting[] {
  return jobs.filter(({ when }) => when === "check");
}

/** Checks whether the settings have a check of either kind: an expression or a Job. */
export function hasChecks(cluster: Pick<Cluster, "checks" | "jobs">): boolean {
  return cluster.checks.length > 0 || checkJobsOf(cluster).length > 0;
}

/** Lists the clusters that have the given cluster under `after`. */
export function clustersAfter({ name }: Cluster, clusters: readonly Cluster[]): readonly Cluster[] {
  return clusters.filter(({ after }) => after?.includes(name));
}

/** Returns true if a check applies to every change, and false if it only gates reboots and Kubernetes upgrades. */
export function guardsAll({ guards }: Pick<HealthCheck, "guards">): boolean {
  return guards !== "reboots";
}
