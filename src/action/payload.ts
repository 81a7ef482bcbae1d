import { fieldsOf } from "../shared/untrusted-json.ts";

/** Tells whether a user in a payload is a GitHub App. */
export function isBot(user: unknown): boolean {
  return fieldsOf(user)["type"] === "Bot";
}
