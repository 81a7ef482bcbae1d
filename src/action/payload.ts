/** An object in an event's payload. Nothing is known about its values. */
export type Fields = Readonly<Record<string, unknown>>;

/** Returns the fields of an object, and none for any other value. */
export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? { ...value } : {};
}

/** Tells whether a user in a payload is a GitHub App. */
export function isBot(user: unknown): boolean {
  return fieldsOf(user)["type"] === "Bot";
}
