/** Asks the Image Factory in the settings what is in a schematic of which the repository has only the id. */
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import type { ImageFactory } from "./image-factory.ts";

/** What is known about the schematic of an image. */
export interface SchematicFacts {
  readonly schematicId?: string;
  /** The schematic's YAML. */
  readonly schematic?: string;
  /** The YAML is the factory's, because Git has only the id. */
  readonly isLookedUp?: true;
  /** Why the factory didn't give the YAML. */
  readonly schematicProblem?: string;
}

/** @param booted the id of the schematic that the node runs. The node knows that one itself. */
export type SchematicLookup = <Image extends SchematicFacts>(
  image: Image,
  booted: string | undefined,
) => Promise<Image>;

/** Creates a function that adds the schematic's YAML to an image that lacks it. It asks once for each id. */
export function createSchematicLookup(
  factory: Pick<ImageFactory, "readSchematic"> | undefined,
  { signal }: { readonly signal: AbortSignal },
): SchematicLookup {
  const answers = new Map<string, Promise<SchematicFacts>>();

  return async (image, booted) => {
    const { schematicId: id, schematic } = image;
    if (factory === undefined || id === undefined || id === booted || schematic !== undefined) return image;
    return { ...image, ...(await once(answers, id, () => read(factory, id, signal))) };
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
