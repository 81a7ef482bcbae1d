import { createHash } from "node:crypto";
import { UserError } from "../../shared/errors.ts";
import { isSchematicId } from "../images/image-reference.ts";
import type { ParseOptions } from "../tree/parse-yaml.ts";
import { hasPlaceholder, placeholder } from "../tree/placeholder.ts";
import { canonicalYaml, NeedsFactory } from "./canonical-yaml.ts";
import type { ImageFactory } from "./image-factory.ts";
import { parseSchematic } from "./parse-schematic.ts";

export type SchematicId =
  | {
      readonly kind: "computed";
      readonly id: string;
      /** The id is the SHA-256 of this text. */
      readonly canonical: string;
    }
  /** Only the factory's YAML library knows the canonical form of some value. */
  | { readonly kind: "needs-factory"; readonly reason: string };

/** Computes a schematic's id offline, or says why only the factory can. */
export function schematicId(text: string, options: ParseOptions): SchematicId {
  const { schematic, doubt } = parseSchematic(text, options);
  if (doubt !== undefined) return { kind: "needs-factory", reason: doubt };

  try {
    const canonical = canonicalYaml(schematic);
    return { kind: "computed", id: createHash("sha256").update(canonical).digest("hex"), canonical };
  } catch (error) {
    if (error instanceof NeedsFactory) return { kind: "needs-factory", reason: error.message };
    throw error;
  }
}

export interface ResolveSchematicOptions extends ParseOptions {
  readonly factory?: ImageFactory;
  /** Returns a placeholder instead of throwing if the ID can't be determined. */
  readonly allowsPlaceholders?: boolean;
  readonly signal: AbortSignal;
}

/** Computes the id offline if possible, and otherwise submits the schematic to the factory. */
export async function resolveSchematicId(text: string, options: ResolveSchematicOptions): Promise<string> {
  const { file, factory, signal, allowsPlaceholders } = options;
  if (allowsPlaceholders && hasPlaceholder(text)) return unknownId(text);

  const computed = schematicId(text, options);
  if (computed.kind === "computed") return computed.id;

  if (factory === undefined && allowsPlaceholders) return unknownId(text);
  if (factory === undefined) {
    throw new UserError(`Cannot compute the ID of the schematic ${file}: ${computed.reason}`, {
      code: "schematic_invalid",
      hint: "Write the value in a simpler form. The Image Factory can't be contacted here.",
      location: { file },
    });
  }

  const id = await factory.submit(text, { signal });
  if (isSchematicId(id)) return id;
  throw new UserError(`Cannot use the image factory's response for ${file}: it isn't a schematic ID`, {
    code: "factory_failed",
    hint: "Check that the factory setting is the address of an image factory.",
  });
}

/** Returns a placeholder that changes with the schematic, but not with its comments. */
export function unknownId(text: string): string {
  const lines = text.split("\n").filter((line) => !/^\s*(#|$)/.test(line));
  return placeholder(`schematic/${createHash("sha256").update(lines.join("\n")).digest("hex").slice(0, 8)}`);
}
