/** Building blocks for the schemas of records that we store. Another version of talos-chatops may read them. */
import * as z from "zod/mini";

/** The type of a stored record. It is read-only at every depth. */
export type Stored<Schema extends z.ZodMiniType> = DeepReadonly<z.output<Schema>>;

export type DeepReadonly<Value> = { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> };

/**
 * Describes an object that keeps unknown fields when it is read, because a newer version may have added them.
 *
 * Its type has only the listed fields, so the compiler reports code that uses a field which the schema lacks.
 */
export function storedObject<Shape extends z.core.$ZodShape>(shape: Shape): z.ZodMiniObject<Shape> {
  return z.looseObject(shape);
}

/**
 * Returns the schema for an enum that later versions may extend, such as the step names.
 *
 * We write only a `Name`, but accept any string, so that one new name doesn't make the whole record unreadable.
 */
export function growingName<Name extends string>(): z.ZodMiniType<Name> {
  return z.custom<Name>((value) => typeof value === "string");
}
