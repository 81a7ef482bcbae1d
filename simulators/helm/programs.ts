/** Lets tests and the playground run the examples' helmfiles without a network, with or without the real programs. */
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, join } from "node:path";

/** Put this first in PATH to use the simulated helm and helmfile. */
export const simulatedHelmPath = [join(import.meta.dirname, "bin"), dirname(process.execPath)].join(delimiter);

/** Replaces the remote charts in a copy of an example. Only the real programs need this. */
export function useLocalCharts(root: string): void {
  for (const file of globSync("**/bootstrap/helmfile*/*.yaml", { cwd: root }).map((path) => join(root, path))) {
    writeFileSync(file, readFileSync(file, "utf8").replace(/oci:\/\/\S+/g, localChart));
  }
}

export function localChart(reference: string): string {
  const own = join(import.meta.dirname, "charts", basename(reference));
  return existsSync(own) ? own : join(import.meta.dirname, "charts", "app");
}
