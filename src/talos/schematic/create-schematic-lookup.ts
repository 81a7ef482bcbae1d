/** Fetches a schematic's YAML from the configured Image Factory when the repository has only the ID. */
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import type { ImageFactory } from "./image-factory.ts";

/** What is known about the schematic of an image. */
export interface SchematicFacts {
  readonly schematicId?: string;
  /** The schematic's YAML. */
  readonly schematic?: string;
  /** The YAML was fetched from the Image Factory, because Git has only the ID. */
  readonly isLookedUp?: true;
  /** The error message, if fetching the YAML failed. */
  readonly schematicProblem?: string;
}

/**
 * Adds the schematic's YAML to an image.
 * @param booted the ID of the node's running schematic, which isn't fetched because the node already has its YAML
 */
export type SchematicLookup = <Image extends SchematicFacts>(
  image: Image,
  booted: string | undefined,
) => Promise<Image>;

/** Creates a `SchematicLookup` that fetches each ID at most once. Without a factory, images are returned unchanged. */
export function createSchematicLookup(
  factory: Pick<ImageFactory, "readSchematic"> | undefined,
  { signal }: { readonly signal: AbortSignal },
): SchematicLookup {
  const requestsById = new Map<string, Promise<SchematicFacts>>();

  return async (image, booted) => {
    const { schematicId: id, schematic } = image;
    if (factory === undefined || id === undefined || id === booted || schematic !== undefined) return image;
    return { ...image, ...(await once(requestsById, id, () => read(factory, id, signal))) };
  };
}

async function read(
  factory: Pick<ImageFactory, "readSchematic">,
  id: string,
  signal: AbortSignal,
): Promise<SchematicFacts> {
  try {
    return { schematic: await factory.readSchematic(id, { signal }), isLookedUp: true };
  } catch (error) {
    if (!(error instanceof UserError) || signal.aborted) throw error;
    return { schematicProblem: error.message };
  }
}
