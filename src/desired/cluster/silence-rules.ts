/** Validates the Alertmanager silences in the settings. Patterns never run: a crafted pattern could hang the bot. */

/** Checks that a Go regular expression compiles, after removing the Go-only syntax `(?i)` and `(?P<name>`. */
export function isGoPattern(pattern: string): boolean {
  try {
    new RegExp(pattern.replace(/\(\?[imsU-]+\)/g, "").replace(/\(\?([imsU-]+:|P<\w+>)/g, "("));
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
    const wide = name === "alertname" ? ["", ".*", ".+"] : ["", ".*"];
    const bare = pattern.replace(/^\^?\(?|\)?\$?$/g, "");
    return !/[()]/.test(bare) && bare.split("|").some((choice) => wide.includes(choice));
  });
}
