/** Placeholders represent values that are unknown in an offline diff, which sees only the repository. */

/** No secret store has this scheme, so outside an offline diff, a config with a placeholder fails to resolve. */
export const placeholderScheme = "ref+unknown";

/**
 * Returns the placeholder for a value that isn't in the repository: `ref+unknown://NAME+`.
 *
 * A placeholder looks like a secret reference, so validation accepts it in any field, even within longer text.
 * Call this only if `RenderContext.allowsPlaceholders` is set.
 */
export function placeholder(name: string): string {
  return `${placeholderScheme}://${name.replace(/[^\w./-]+/g, "_")}+`;
}

/** Checks whether a text is a placeholder, or contains one. */
export function hasPlaceholder(text: string): boolean {
  return text.includes(`${placeholderScheme}://`);
}

/** Lists the variables that the placeholders in a text stand for. Skips other names, such as `secrets/cluster.id`. */
export function placeholderNames(text: string): readonly string[] {
  return text.match(/(?<=ref\+unknown:\/\/)\w+(?=\+)/g) ?? [];
}

const bundlePrefix = "secrets/";

/** Returns the placeholder for a value of a secrets bundle, such as `certs.os.crt`. */
export function standIn(path: string): string {
  return placeholder(bundlePrefix + path);
}

/** Checks whether a text stands in for a value of a secrets bundle. */
export function isStandIn(text: string): boolean {
  return text.startsWith(`${placeholderScheme}://${bundlePrefix}`);
}
