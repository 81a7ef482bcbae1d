/** Copies an example repository and points its settings at the simulated services. */
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";

export interface SimulatedServices {
  /** Addresses of the simulated Akeyless and image factory. */
  readonly gateway: string;
  readonly factory: string;
}

/** Simulated nodes run much faster than the clock of the programs that watch them. */
export const quickOperations = "stabilization: 100ms";

/** @returns the copy's folder */
export async function copyExample(from: string, to: string, { gateway, factory }: SimulatedServices): Promise<string> {
  await cp(from, to, { recursive: true });
  for (const path of await listFiles(to)) {
    const text = (await readFile(path, "utf8"))
      .replace(
        "https://api.akeyless.io }",
        `${gateway} }\n    factory: ${factory}\n    operations: { ${quickOperations} }`,
      )
      .replaceAll("factory.talos.dev", new URL(factory).host)
      // If the Kubernetes API doesn't answer, clients try the node addresses. The example's may exist on your network.
      .replaceAll("192.168.5.", "127.255.5.");
    await writeFile(path, text);
  }
  return to;
}

async function listFiles(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}

/** Reads a folder of JSON files. The key `TOKEN` in `talos.json` becomes the item `/talos/TOKEN`. */
export async function readItems(folder: string): Promise<Readonly<Record<string, string>>> {
  const items = (await listFiles(folder)).map(async (path) => {
    const item = relative(folder, path)
      .split(sep)
      .join("/")
      .replace(/\.json$/, "");
    return [`/${item}`, await readFile(path, "utf8")] as const;
  });
  return Object.fromEntries(await Promise.all(items));
}
