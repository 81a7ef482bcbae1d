/** The settings with defaults applied. settings-schema.ts describes each field. */

import type { RebootMode, StageName } from "../../chatops/command.ts";
import type { PermissionRule } from "../../chatops/permission.ts";
import type { Role } from "../../talos/role.ts";
import type { MaintenanceWindow } from "./windows.ts";

export type { PermissionRule, RepositoryRole } from "../../chatops/permission.ts";

export type { RebootMode, StageName };

export const defaultSettingsPath = ".github/talos-chatops.yaml";

/** The cluster's name in a diff if no layout is found. */
export const unknownLayoutName = "main";

/** A missing role or address is read from the node's patches later. */
export interface NodeEntry {
  readonly name: string;
  readonly role?: Role;
  readonly address?: string;
  readonly rebootMode?: RebootMode;
  /** What `{node}` stands for in paths (default: the name). */
  readonly fileName?: string;
  /** The index of its entry in talconfig.yaml. */
  readonly position?: number;
  /** Replaces the cluster's schematic. */
  readonly schematic?: string;
  /** Replaces the cluster's patches. */
  readonly patches?: readonly PatchLayer[];
  readonly variables: Readonly<Record<string, string>>;
  /** The list of nodes has a secret or a variable for the address, so `address` is the node's name. */
  readonly hasUnreadAddress?: boolean;
}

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

export type Definition =
  | string
  | number
  | boolean
  | null
  | readonly Definition[]
  | { readonly [key: string]: Definition };

/** The options of `talosctl gen config`. */
export interface GenerateSettings {
  readonly secretsBundle: string;
  readonly clusterName: string;
  readonly endpoint: string;
  readonly talosVersion: string;
  readonly kubernetesVersion: string;
  readonly installImage: string;
  readonly installDisk?: string;
  readonly additionalSans?: readonly string[];
}

export interface VersionSource {
  readonly file: string;
  /** The value's name, or the end of its path: `talos.version`. */
  readonly key: string;
}

export type VersionSources = { readonly [Name in "talos" | "kubernetes"]?: VersionSource };

/** Where Git has the desired state of the nodes. */
export interface ConfigSources {
  /** The file to start from: a template, topf.yaml, talconfig.yaml, the secrets bundle of `generate`, or a version's file. */
  readonly base: string;
  /** Set if Git has no configs. It is empty if the settings name no version either. */
  readonly versions?: VersionSources;
  readonly topf?: string;
  readonly talhelper?: string;
  readonly envFiles?: readonly string[];
  readonly secretsBundle?: string;
  readonly generate?: GenerateSettings;
  readonly patches: readonly PatchLayer[];
  readonly schematic?: string;
  readonly roleNames: Readonly<Record<Role, string>>;
  /** What templates see as `ENV.*`; the values are templates over `node` themselves. Null: still to be filled in. */
  readonly variables: Readonly<Record<string, string | null>>;
  readonly definitions: Readonly<Record<string, Definition>>;
  /** Data files of the rendered revision. Their top-level keys are names in templates. */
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
  /** Where machines listen until they have a config, by node name. Default: the node's address. */
  readonly maintenanceAddresses?: Readonly<Record<string, string>>;
  /** Where the repository's other clusters keep their configs. */
  readonly neighborPaths?: readonly string[];
  /** Another cluster names this one under `after`. */
  readonly isAwaited?: boolean;
  readonly factory: string;
  readonly secrets: SecretSettings;
  readonly checks: readonly HealthCheck[];
  readonly jobs?: readonly JobSetting[];
  readonly notifications?: readonly NotificationTarget[];
  readonly approvals: Approvals;
  readonly onMerge: "plan" | "ask" | "sync";
  readonly dashboard: boolean;
  /** The names of the clusters that get a merge first. */
  readonly after?: readonly string[];
  readonly soakSeconds?: number;
  /** The first matching rule decides. */
  readonly permissions: readonly PermissionRule[];
  readonly snapshots: SnapshotSettings;
  readonly operations: OperationSettings;
  /** Only for `sync`, because a merge has no flags. */
  readonly acceptDowntime?: boolean;
  /** Without any, `sync` may disrupt nodes at any time. */
  readonly windows: readonly MaintenanceWindow[];
  readonly bootstrap?: BootstrapSettings;
  /** Set if no settings describe the cluster. Nobody has reviewed it, so it is only for an offline diff. */
  readonly detected?: Detection;
}

/** What detection knows about a cluster, besides its settings. */
export interface Detection {
  /** The open questions that can make a config wrong. */
  readonly doubts: readonly string[];
  /** The names that templates use, and that count as unset because the recipe doesn't pass them. */
  readonly unset?: readonly string[];
  /** The nodes for which the cluster's `config` gives other layers than the recipe. */
  readonly misbuilt?: readonly string[];
  /** Detection failed in this revision, so the nodes are those of the other one. */
  readonly isBorrowed?: boolean;
  /** The recipe's own settings for minijinja, as the text of a `.minijinja.toml`. */
  readonly templateSettings?: string;
  /** Says which nodes have gone to other clusters. */
  readonly moves?: readonly string[];
  /** Nothing says which node gets which layers, or two layouts do. `init` asks, and a diff is per file. */
  readonly isGuess?: boolean;
}

export interface BucketSettings {
  readonly url: string;
  readonly region?: string;
  readonly prefix?: string;
}

/** At most one of `directory`, `s3` and `artifact` is set. */
export interface SnapshotSettings {
  readonly directory?: string;
  readonly s3?: BucketSettings;
  readonly artifact?: boolean;
  readonly keep?: { readonly last?: number; readonly days?: number };
  readonly recipients: readonly string[];
  readonly beforeControlPlanes: boolean;
}

/** The defaults depend on the repository's files, so `bootstrap` looks them up. */
export interface BootstrapSettings {
  readonly directory?: string;
  readonly appsDirectory?: string;
  readonly resources?: readonly string[];
  readonly crds?: readonly string[];
  readonly apps?: readonly string[];
  readonly include?: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  readonly timeout?: string;
}

export interface WorkerLimit {
  /** A number of workers, or a share of them such as `25%`. Default: 1. */
  readonly maxUnavailable?: number | string;
  /** The Node label that names a worker's zone. */
  readonly topologyKey?: string;
}

export interface OperationSettings extends WorkerLimit {
  readonly lockNamespace: string;
  /** Default: true. */
  readonly drain?: boolean;
  /** Label selectors, as is `drainDelete`. */
  readonly drainExclude?: readonly string[];
  readonly drainDelete?: readonly string[];
  /** Node selectors, as is `mayBeOff`. */
  readonly exclude?: readonly string[];
  readonly mayBeOff?: readonly string[];
  readonly drainSeconds: number;
  readonly rebootSeconds: number;
  readonly restartSeconds: number;
  readonly rebootMode: RebootMode;
  readonly installSeconds: number;
  readonly stabilizationSeconds: number;
  readonly autoRevert: boolean;
  /** Undefined if the test pod is turned off. */
  readonly testPodImage?: string;
}

/** Credentials aren't settings. They come from the environment. */
export interface SecretSettings {
  readonly akeyless?: {
    readonly gateway: string;
    readonly accessId?: string;
    readonly accessType?: "api_key" | "github";
    readonly audience?: string;
  };
  readonly onepassword?: { readonly host: string };
  readonly file?: { readonly directory: string };
  /** The only variables that `env://` may read, because a pull request can add references. */
  readonly environment?: readonly string[];
  readonly commands: Readonly<Record<string, readonly string[]>>;
  readonly commandEnvironment?: readonly string[];
}

/** The field names are the same as in tuppr, except for `allowEmpty`, `onFailure` and `guards`. */
export interface HealthCheck {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly labelSelector?: CheckSelector;
  readonly expr: string;
  readonly allowEmpty?: boolean;
  readonly timeout?: string;
  /** Default: `wait`. */
  readonly onFailure?: "wait" | "revert";
  /** Default: `all`. */
  readonly guards?: "all" | "reboots";
  readonly description?: string;
}

/** A Kubernetes Job that operations run. */
export interface JobSetting extends Pick<HealthCheck, "guards"> {
  readonly file: string;
  readonly when: "check" | "before" | "after";
  readonly timeoutSeconds: number;
  /** The file at the revision of the settings, so a pull request can't change it. Undefined if it is missing. */
  readonly text: string | undefined;
}

export interface CheckSelector {
  readonly matchLabels?: Readonly<Record<string, string>>;
  readonly matchExpressions?: readonly {
    readonly key: string;
    readonly operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
    readonly values?: readonly string[];
  }[];
}

export interface NotificationTarget {
  readonly type: "ntfy" | "discord" | "slack" | "webhook" | "alertmanager";
  /** `secret` names the variable with the URL. `service` is `namespace/name`. */
  readonly address: { readonly secret: string } | { readonly service: string };
  readonly also: readonly ("started" | "succeeded")[];
  /** Each entry maps labels to regular expressions, which an alert must all match. */
  readonly silence: readonly Readonly<Record<string, string>>[];
}

export interface Approvals {
  readonly change: "environment" | "comment" | "none";
  readonly destroy: "environment" | "comment" | "cli";
}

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

/** Lists the clusters that name this one under `after`. */
export function clustersAfter({ name }: Cluster, clusters: readonly Cluster[]): readonly Cluster[] {
  return clusters.filter(({ after }) => after?.includes(name));
}

/** Checks whether a check judges every change. If not, it only says when a reboot or a Kubernetes upgrade may start. */
export function guardsAll({ guards }: Pick<HealthCheck, "guards">): boolean {
  return guards !== "reboots";
}
