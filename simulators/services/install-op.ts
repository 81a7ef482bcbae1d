/** Simulates `op inject` of 1Password's CLI, with a service account. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

interface OpOptions {
  readonly token: string;
  /** By reference, such as `op://lab/talos/token`. */
  readonly secrets: Readonly<Record<string, string>>;
}

/** Writes the program `op` into a folder. It fails for a wrong token, and for any unknown reference. */
export function installOp(folder: string, { token, secrets }: OpOptions): Promise<void> {
  const source = String.raw`#!${process.execPath}
    if (process.argv[2] !== "inject" || process.env.OP_SERVICE_ACCOUNT_TOKEN !== ${JSON.stringify(token)}) process.exit(1);
    const secrets = ${JSON.stringify(secrets)};
    const read = (whole, braced) => secrets[braced ?? whole] ?? process.exit(1);
    process.stdout.write(require("node:fs").readFileSync(0, "utf8").replace(/\{\{ (op:.*?) \}\}|op:\S+/g, read));
  `;
  return writeFile(join(folder, "op"), source, { mode: 0o755 });
}
