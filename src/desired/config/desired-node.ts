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
  /** For merging and validation (default: from the install image). */
  readonly talosVersion: string | undefined;
  readonly notes: readonly Note[];
}

/** The cluster's own keys and tokens. */
export interface ClusterKeys {
  /** As the configs in Git write them. */
  readonly references: readonly string[];
  /** As the nodes have them. */
  readonly values: readonly Secret[];
}

export interface DesiredVersion {
  /** `v1.13.9` */
  readonly version: string;
  readonly location: SourceLocation & { readonly line: number };
}

/** The node keeps a version that Git doesn't name. */
export type DesiredVersions = { readonly [Name in "talos" | "kubernetes"]?: DesiredVersion };

/** What Git says about a node: a whole config, or only versions. The node keeps all that Git doesn't name. */
export interface DesiredState {
  readonly node: Node;
  /** After `resolveSecrets`, references are `Secret` values. */
  readonly config?: MachineConfig;
  /** Set instead of `config`. */
  readonly versions?: DesiredVersions;
  readonly schematic?: DesiredSchematic;
  /** The full reference of the install image. With `versions`, it is known only after the node has been read. */
  readonly image?: string;
  /** The version that the layout or the settings name, if any. */
  readonly talosVersion?: string;
  /** From all configs of the plan, because a worker's own config doesn't have most keys. */
  readonly keys?: ClusterKeys;
  /** Set for a pull request: the node's config on the default branch, unresolved. Empty if that has none. */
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
