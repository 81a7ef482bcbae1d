/** What stands for an unknown value in an offline diff. */

/** No store has this scheme. So outside an offline diff, a placeholder is an error that stops the node. */
export const placeholderScheme = "ref+unknown";

/**
 * Returns the text that stands for a value that the repository doesn't have: `ref+unknown://NAME+`.
 *
 * It has the form of a secret reference, so validation accepts it in any field, also as a part of a longer text.
 * Use it only if `RenderContext.allowsPlaceholders` is set.
 */
export function placeholder(name: string): string {
  return `${placeholderScheme}://${name.replace(/[^\w./-]+/g, "_")}+`;
}

/** Checks whether a text is a placeholder, or contains one. */
export function hasPlaceholder(text: string): boolean {
  return text.includes(`${placeholderScheme}://`);
}

/** Lists the variables that the placeholders in a text stand for. */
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
