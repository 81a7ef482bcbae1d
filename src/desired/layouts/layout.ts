/** A layout is one way in which a repository's files make up its configs. Each has a folder with a `definition.ts`. */

import type { UserError } from "../../shared/errors.ts";
import type { Cluster, ConfigSources, Node, NodeEntry } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { ConfigLayers } from "../config/desired-node.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import type { Texts } from "../recipes/trace.ts";
import type { Proposal } from "./proposal.ts";

/** The methods of a layout. Definitions import each method lazily, because most runs need only one of them. */
export interface Layout {
  /** The setting that selects this layout. */
  readonly setting: "topf" | "talhelper" | "generate" | "base" | "versions";
  /** One file, `config.base`, has the name, role and address of each node. */
  readonly hasNodeList: boolean;
  /** The configs are generated from a secrets bundle, instead of being written in full. */
  readonly isGenerated: boolean;

  /**
   * Finds this layout's clusters in a repository without settings. Never executes code from the repository.
   * A layout without this method can only be selected in the settings.
   */
  detect?(survey: Survey): Promise<readonly Proposal[]>;
  /** Lists the nodes that are defined in the layout's files. */
  listNodes(config: ConfigSources, files: RepositoryFiles, options: { signal?: AbortSignal }): Promise<DiscoveredNodes>;
  /**
   * Reads one node's base, patches and schematic.
   *
   * @throws UserError if they can't be read or rendered
   */
  readLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers>;
  /** Lists the paths that can affect the configs but aren't in the settings, without rendering anything. */
  listInputs(cluster: Cluster, files: RepositoryFiles): Promise<readonly string[]>;
}

/** The input for detecting layouts in a repository. */
export interface Survey {
  readonly texts: Texts;
  readonly context: RenderContext;
  /** Runs synchronous work under a shared time limit. Throws `template_limit` when the time is used up. */
  inTime<Result>(work: () => Result): Result;
}

export interface DiscoveredNodes {
  readonly nodes: readonly NodeEntry[];
  /** Nodes with a file in the folders of both roles. */
  readonly ambiguous: readonly { readonly name: string; readonly paths: readonly string[] }[];
  /** Why the nodes can't be read. The error isn't thrown, so that a broken base revision can't block its own fix. */
  readonly problem?: UserError;
}
