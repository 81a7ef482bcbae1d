import { UserError } from "../../../shared/errors.ts";
import type { Cluster, Node } from "../../cluster/cluster.ts";
import { nodeSources } from "../../cluster/node-sources.ts";
import type { DesiredState } from "../../config/desired-node.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import { renderSchematic } from "../render-layers.ts";
import { refuseUnfinished } from "../render-node.ts";
import { readVersions } from "./read-versions.ts";

/**
 * Reads a node's desired versions and optional schematic, for a cluster without configs.
 *
 * @throws UserError `version_invalid` if a version can't be read, or the settings specify no version at all
 */
export async function desireVersions(cluster: Cluster, node: Node, context: RenderContext): Promise<DesiredState> {
  if (!context.allowsPlaceholders) refuseUnfinished(nodeSources(cluster, node.name));

  const versions = await readVersions(cluster.config.versions ?? {}, context);
  if (versions.talos === undefined && versions.kubernetes === undefined) {
    throw new UserError(`The settings don't specify where to read the versions of ${cluster.name}`, {
      code: "version_invalid",
      hint: "Add versions to the settings: see docs/guides/layouts.md. Until then, specify the version, as in `upgrade all --version v1.13.9`.",
    });
  }
  return { node, versions, schematic: await renderSchematic(cluster, node, context), notes: [] };
}
