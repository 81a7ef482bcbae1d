/**
 * A resource that `setup` has created, such as `label talos-chatops`.
 *
 * Don't change the format: these strings are stored in the receipt (see receipt.ts), and later versions read them.
 */
export type Creation = `${"environment" | "file" | "label" | "ruleset" | "secret"} ${string}` | "fork approval";

/** Returns the receipt line for an environment secret, or for a repository secret if `environment` is undefined. */
export function secretCreation(name: string, environment: string | undefined): Creation {
  return environment === undefined ? `secret ${name}` : `secret ${name} in ${environment}`;
}

/** Returns `talos` for the receipt lines `environment talos` and `secret NAME in talos`, and otherwise undefined. */
export function environmentOfCreation(line: string): string | undefined {
  return /^(?:environment|secret \w+ in) (.+)$/.exec(line)?.[1];
}
