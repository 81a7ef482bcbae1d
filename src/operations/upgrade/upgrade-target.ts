/** Chooses the image that a node is upgraded to. */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { DesiredState } from "../../desired/config/desired-node.ts";
import type { NodeConfigs } from "../../diff/digest-plan.ts";
import { imageForNode } from "../../diff/image-for-node.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { isSchematicId, parseImageReference } from "../../talos/images/image-reference.ts";
import { formatTalosVersion, parseTalosVersion } from "../../talos/images/talos-version.ts";
import type { UpgradeTarget } from "../steps/boot-entries.ts";

/**
 * Chooses a node's target image.
 *
 * Uses `--image`, else `--version` with the node's schematic, else the image in the desired config.
 * @throws UserError `config_invalid`, `input_invalid`
 */
export function upgradeTarget(
  { name }: Node,
  { version, image }: { readonly version?: string; readonly image?: string },
  cluster: Pick<Cluster, "factory">,
  facts: NodeFacts,
  configs: NodeConfigs | undefined,
): UpgradeTarget {
  let requestedImage = image;
  if (requestedImage === undefined && version !== undefined)
    requestedImage = imageAtVersion(version, cluster.factory, facts);
  if (requestedImage !== undefined) {
    const schematic = { text: facts.schematic, id: facts.schematicId };
    return { ...targetOf(requestedImage, `The image for ${name}`, schematic), isFromCommand: true };
  }

  const target = configs?.desired && desiredUpgrade(configs.desired);
  if (target !== undefined) return target;

  const [reason, setting] = configs?.desired?.versions
    ? ["the settings don't specify a Talos version", "versions.talos"]
    : ["its config has no install image", "machine.install.image"];
  const hint = `Set ${setting}, or run \`<command> --version <version>\`.`;
  throw new UserError(`Cannot upgrade ${name}: ${reason}`, { code: "config_invalid", hint });
}

/**
 * Returns the target that the desired config names, or undefined if it has no install image.
 * @throws UserError `config_invalid` if the image's tag isn't a Talos version
 */
export function desiredUpgrade({ node, image, schematic }: DesiredState): UpgradeTarget | undefined {
  if (image === undefined) return undefined;
  return targetOf(image, `The install image of ${node.name}`, schematic);
}

/** Returns the installer image for a version, keeping the node's schematic and therefore its extensions. */
function imageAtVersion(version: string, factory: string, facts: NodeFacts): string {
  const parsed = parseTalosVersion(version);
  if (parsed === undefined) {
    throw new UserError("Cannot upgrade: invalid version", { code: "input_invalid", hint: "Write it as v1.13.9." });
  }

  return imageForNode(formatTalosVersion(parsed), factory, facts);
}

/**
 * Parses the version and schematic ID from an image.
 * @param what the subject of the error message
 * @param schematic its text is included if its ID matches the image
 */
function targetOf(
  image: string,
  what: string,
  schematic: { readonly id?: string; readonly text?: string } = {},
): UpgradeTarget {
  const reference = parseImageReference(image);
  const version = parseTalosVersion(reference?.tag ?? "");
  if (reference === undefined || version === undefined) {
    throw new UserError(`${what} has no Talos version in its tag`, {
      code: "config_invalid",
      hint: "Add a tag such as v1.13.9. A digest can follow it.",
    });
  }

  const target = { image, version: formatTalosVersion(version) };
  const id = reference.installer?.schematic;
  if (id === undefined || !isSchematicId(id)) return target;
  if (id !== schematic.id || schematic.text === undefined) return { ...target, schematicId: id };
  return { ...target, schematicId: id, schematic: schematic.text };
}
