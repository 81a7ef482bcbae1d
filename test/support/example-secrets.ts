import { readFileSync } from "node:fs";

/** The values in the example's secret store, by name. */
export const exampleSecrets: Readonly<Record<string, string>> = JSON.parse(
  readFileSync("examples/secrets/talos.json", "utf8"),
);

/** Lists the secrets of an example cluster: the values in its store, and the private keys in its talosconfig. */
export function listClusterSecrets(talosconfig: string): readonly string[] {
  const keys = [...talosconfig.matchAll(/key: (\S+)/g)].map(([, key = ""]) => key);
  return [...Object.values(exampleSecrets), ...keys];
}

/** Returns the secrets that appear in the text, either literally or in base64. */
export function findLeaks(text: string, secrets: readonly string[]): readonly string[] {
  return secrets.filter((secret) => text.includes(secret) || text.includes(btoa(secret)));
}
