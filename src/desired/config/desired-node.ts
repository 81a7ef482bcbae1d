import type { Note, SourceLocation } from "../../shared/errors.ts";
import type { ConfigPatch } from "../../talos/merge/config-patch.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { Secret } from "../../talos/tree/secret.ts";
import type { Node } from "../cluster/cluster.ts";

export interface DesiredSchematic {
  readonly id: string;
  readonly text: string;
  readonly file: string;
}

/** What a repository's layout provides for one node. */
export interface ConfigLayers {
  readonly base: MachineConfig;
  readonly patches: readonly ConfigPatch[];
  readonly schematic: DesiredSchematic | undefined;
  /** The Talos version for merging and validation (default: from the install image). */
  readonly talosVersion: string | undefined;
  readonly notes: readonly Note[];
}

/** The cluster's own keys and tokens. */
export interface ClusterKeys {
  /** The secret references that stand for the keys in Git. */
  readonly references: readonly string[];
  /** The actual keys on the nodes. */
  readonly values: readonly Secret[];
}

export interface DesiredVersion {
  /** The version with a leading `v`, such as `v1.13.9`. */
  readonly version: string;
  readonly location: SourceLocation & { readonly line: number };
}

/** The versions that Git specifies. If a version is missing, the node keeps its current version. */
export type DesiredVersions = { readonly [Name in "talos" | "kubernetes"]?: DesiredVersion };

/** A node's desired state: a full config, or only versions. Anything that Git doesn't specify stays unchanged. */
export interface DesiredState {
  readonly node: Node;
  /** The merged config. `resolveSecrets` replaces its secret references with `Secret` values. */
  readonly config?: MachineConfig;
  /** Set instead of `config`. */
  readonly versions?: DesiredVersions;
  readonly schematic?: DesiredSchematic;
  /** The full reference of the install image. With `versions`, it is known only after the node has been read. */
  readonly image?: string;
  /** The version that the layout or the settings name, if any. */
  readonly talosVersion?: string;
  /** The keys from all configs in the plan, because a worker's own config lacks most of them. */
  readonly keys?: ClusterKeys;
  /** For a pull request, the node's unresolved config on the default branch. Empty if that branch has none. */
  readonly trusted?: MachineConfig;
  readonly notes: readonly Note[];
}

/** A desired state with a whole config. */
export interface DesiredNode extends DesiredState {
  readonly config: MachineConfig;
}

/** Checks whether Git has the node's config. */
export function hasConfig(desired: DesiredState): desired is DesiredNode {
  return desired.config !== undefined;
}
