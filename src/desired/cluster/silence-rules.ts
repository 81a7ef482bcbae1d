/** Validates the Alertmanager silences in the settings. Patterns never run: a crafted pattern could hang the bot. */

/** Checks that a Go regular expression compiles, after removing the Go-only syntax `(?i)` and `(?P<name>`. */
export function isGoPattern(pattern: string): boolean {
  const withoutFlags = pattern.replace(/\(\?[imsU-]+\)/g, "");
  const withPlainGroups = withoutFlags.replace(/\(\?([imsU-]+:|P<\w+>)/g, "(");
  try {
    new RegExp(withPlainGroups);
    return true;
  } catch {
    return false;
  }
}

/**
 * Checks whether a silence is too broad, because every label has a catch-all pattern such as `.*`.
 *
 * Alertmanager rejects a silence whose patterns all match an empty value, and `alertname: .+` would mute our own
 * alerts.
 */
export function silencesEverything(labels: Readonly<Record<string, string>>): boolean {
  return Object.entries(labels).every(([name, pattern]) => {
    const catchAlls = name === "alertname" ? ["", ".*", ".+"] : ["", ".*"];
    // `^(a|.*)$` becomes `a|.*`. With inner groups, splitting at `|` wouldn't give the top-level alternatives.
    const unwrapped = pattern.replace(/^\^?\(?|\)?\$?$/g, "");
    const hasInnerGroups = /[()]/.test(unwrapped);
    return !hasInnerGroups && unwrapped.split("|").some((alternative) => catchAlls.includes(alternative));
  });
}
