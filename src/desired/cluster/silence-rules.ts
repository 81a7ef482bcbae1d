/** Checks the silences in the settings. It runs no pattern, because a crafted one could block the bot. */

/** Checks that a regular expression compiles. Go spells flags and named groups in its own way: `(?i)`, `(?P<name>`. */
export function isGoPattern(pattern: string): boolean {
  try {
    new RegExp(pattern.replace(/\(\?[imsU-]+\)/g, "").replace(/\(\?([imsU-]+:|P<\w+>)/g, "("));
    return true;
  } catch {
    return false;
  }
}

/**
 * Checks whether no label narrows a silence.
 *
 * Alertmanager refuses one whose patterns all match an empty value, and `alertname: .+` would mute our own alerts.
 */
export function silencesEverything(labels: Readonly<Record<string, string>>): boolean {
  return Object.entries(labels).every(([name, pattern]) => {
    const wide = name === "alertname" ? ["", ".*", ".+"] : ["", ".*"];
    const bare = pattern.replace(/^\^?\(?|\)?\$?$/g, "");
    return !/[()]/.test(bare) && bare.split("|").some((choice) => wide.includes(choice));
  });
}
