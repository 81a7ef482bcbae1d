/** Reads JSON that may have any shape, and may contain secrets. */

/** Parses JSON, and returns undefined if it is invalid. The parser's error would quote the text. */
export function parseJson(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return undefined;
  }
}

/** Reads a property of any value. Undefined if it is missing or inherited. */
export function field(body: unknown, name: string): unknown {
  if (typeof body !== "object" || body === null) return undefined;
  return Object.hasOwn(body, name) ? Reflect.get(body, name) : undefined;
}

/** Reads a property if it is a string. */
export function textField(body: unknown, name: string): string | undefined {
  const value = field(body, name);
  return typeof value === "string" ? value : undefined;
}

/** An object whose values may have any type. */
export type Fields = Readonly<Record<string, unknown>>;

/** Returns an object as it is, and an empty object for any other value. */
export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && !Array.isArray(value) ? Object(value) : {};
}
