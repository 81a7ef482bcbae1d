/** Builds the installer of a Talos version for one node, so that the node keeps all that the version doesn't say. */

import type { DesiredState } from "../desired/config/desired-node.ts";
import { emptySchematic, installerImage } from "../talos/images/image-reference.ts";
import { releaseOf } from "../talos/images/talos-version.ts";
import type { LiveNode } from "./live-nodes.ts";

type Machine = Pick<LiveNode, "platform" | "secureBoot" | "schematicId">;

/** Builds the Image Factory's installer with the node's platform, Secure Boot and schematic, and so its extensions. */
export function imageForNode(version: string, factory: string, { platform, secureBoot, schematicId }: Machine): string {
  return installerImage({ factory, version, platform, secureBoot, schematic: schematicId ?? emptySchematic });
}

/** Adds the install image to a state that has only versions. A node that needs no image gets none. */
export function withImageForNode(desired: DesiredState, live: LiveNode, factory: string): DesiredState {
  const { versions, schematic } = desired;
  if (versions === undefined || (versions.talos ?? schematic) === undefined) return desired;

  const version = versions.talos?.version ?? releaseOf(live.version);
  const schematicId = schematic?.id ?? live.schematicId;
  // A node that isn't from an Image Factory would else reboot only to get the empty schematic.
  const staysAsItIs = schematicId === undefined && version === releaseOf(live.version);
  return staysAsItIs ? desired : { ...desired, image: imageForNode(version, factory, { ...live, schematicId }) };
}
