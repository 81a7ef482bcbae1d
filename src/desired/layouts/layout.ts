/** A layout is one way in which a repository's files make up its configs. Each has a folder with a `definition.ts`. */

import type { UserError } from "../../shared/errors.ts";
import type { Cluster, ConfigSources, Node, NodeEntry } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { ConfigLayers } from "../config/desired-node.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import type { Texts } from "../recipes/trace.ts";
import type { Proposal } from "./proposal.ts";

/** A definition loads the code of each method when it is called, because most runs need only one of them. */
export interface Layout {
  /** The setting that selects this layout. */
  readonly setting: "topf" | "talhelper" | "generate" | "base" | "versions";
  /** One file, `config.base`, has the name, role and address of each node. */
  readonly hasNodeList: boolean;
  /** The configs are generated from a secrets bundle, instead of being written in full. */
  readonly isGenerated: boolean;

  /** Finds this layout's clusters in a repository that has no settings. It runs nothing. Without it, only settings select the layout. */
  detect?(survey: Survey): Promise<readonly Proposal[]>;
  /** Lists the nodes that the files name. */
  listNodes(config: ConfigSources, files: RepositoryFiles, options: { signal?: AbortSignal }): Promise<DiscoveredNodes>;
  /**
   * Reads one node's base, patches and schematic.
   *
   * @throws UserError if they can't be read or rendered
   */
  readLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers>;
  /** Lists the files and folders that can affect the configs, besides those that the settings name. It doesn't render. */
  listInputs(cluster: Cluster, files: RepositoryFiles): Promise<readonly string[]>;
}

/** What detection knows of a repository. */
export interface Survey {
  readonly texts: Texts;
  readonly context: RenderContext;
  /** Ends work that takes too long, with `template_limit`. */
  inTime<Result>(work: () => Result): Result;
}

export interface DiscoveredNodes {
  readonly nodes: readonly NodeEntry[];
  /** Nodes with a file in the folders of both roles. */
  readonly ambiguous: readonly { readonly name: string; readonly paths: readonly string[] }[];
  /** Why the list of nodes can't be read. It isn't thrown: a broken base revision must not block its fix. */
  readonly problem?: UserError;
}
