import { UserError } from "../../shared/errors.ts";
import { type Origin, type ScalarNode, scalarAt } from "../tree/config-node.ts";
import { findUnattendedInstall, type MachineConfig, rootDocument } from "../tree/machine-config.ts";
import { hasPlaceholder } from "../tree/placeholder.ts";
import { type ImageReference, isSchematicId, parseImageReference } from "./image-reference.ts";

export interface InstallImage extends Pick<ImageReference, "reference" | "repository" | "tag" | "digest"> {
  /** The schematic ID, if the image is from an Image Factory. */
  readonly schematic?: string;
  readonly origin?: Origin;
}

/**
 * Reads the install image from `machine.install` or UnattendedInstallConfig.
 *
 * Throws for an invalid reference or schematic id, such as the `null` that a failed script leaves.
 */
export function readInstallImage(config: MachineConfig): InstallImage | undefined {
  const node = imageNode(config);
  if (node === undefined || typeof node.value !== "string") return undefined;

  if (hasPlaceholder(node.value)) return withUnknownParts(node);

  const image = parseImageReference(node.value);
  if (image === undefined) throw invalid(node, "it isn't an image reference");

  const { reference, repository, tag, digest } = image;
  return { reference, repository, tag, digest, schematic: schematicOf(image, node), origin: node.origin };
}

/** Splits a reference that contains a placeholder of an offline diff. At most the tag is known. */
function withUnknownParts({ text: reference, origin }: ScalarNode): InstallImage {
  const [, repository = reference, tag] = /^(.*):(v\d[\w.-]*)$/.exec(reference) ?? [];
  return { reference, repository, tag, origin };
}

function imageNode(config: MachineConfig): ScalarNode | undefined {
  const root = rootDocument(config)?.root;
  const unattended = findUnattendedInstall(config);
  return scalarAt(root, "machine.install.image") ?? scalarAt(unattended, "installer.image");
}

function schematicOf(image: ImageReference, node: ScalarNode): string | undefined {
  const schematic = image.installer?.schematic;
  if (schematic === undefined || isSchematicId(schematic)) return schematic;
  const isFactory = image.registry.startsWith("factory.");
  const isFromFailedScript = /^(null|none|undefined)$/.test(schematic);
  if (isFactory || isFromFailedScript) throw invalid(node, "its schematic is not 64 hex digits");
  // In other registries, any name may follow "installer".
  return undefined;
}

function invalid(node: ScalarNode, reason: string): UserError {
  return new UserError(`Cannot use the install image: ${reason}`, {
    code: "config_invalid",
    hint: "Write it as factory.talos.dev/metal-installer/SCHEMATIC:VERSION, with the variable that holds the schematic ID.",
    location: node.origin,
  });
}
