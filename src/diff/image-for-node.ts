/** Derives a node's installer image from a Talos version, preserving the node's other image properties. */

import type { DesiredState } from "../desired/config/desired-node.ts";
import { emptySchematic, installerImage } from "../talos/images/image-reference.ts";
import { releaseOf } from "../talos/images/talos-version.ts";
import type { LiveNode } from "./live-nodes.ts";

type Machine = Pick<LiveNode, "platform" | "secureBoot" | "schematicId">;

/** Returns the Image Factory installer that keeps the node's platform, Secure Boot and schematic (its extensions). */
export function imageForNode(version: string, factory: string, { platform, secureBoot, schematicId }: Machine): string {
  return installerImage({ factory, version, platform, secureBoot, schematic: schematicId ?? emptySchematic });
}

/** Adds an install image to a desired state that has only versions, unless the node needs no image. */
export function withImageForNode(desired: DesiredState, live: LiveNode, factory: string): DesiredState {
  const { versions, schematic } = desired;
  if (versions === undefined || (versions.talos ?? schematic) === undefined) return desired;

  const version = versions.talos?.version ?? releaseOf(live.version);
  const schematicId = schematic?.id ?? live.schematicId;
  // Don't reboot a node whose image isn't from an Image Factory just to give it the empty schematic.
  const staysAsItIs = schematicId === undefined && version === releaseOf(live.version);
  return staysAsItIs ? desired : { ...desired, image: imageForNode(version, factory, { ...live, schematicId }) };
}
