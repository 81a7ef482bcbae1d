/** `npm run playground`: keeps a simulated cluster and its repository running, so that you can try the CLI. */
import { appendFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loopbackFlag } from "../simulators/process/spawn-node.ts";
import { startAkeyless } from "../simulators/services/start-akeyless.ts";
import { startImageFactory } from "../simulators/services/start-image-factory.ts";
import { copyExample, readItems } from "./copy-example.ts";
import { startExampleCluster } from "./example-cluster.ts";
import { exampleDrift } from "./example-drift.ts";

/** A one-minute boot takes six seconds. */
const speed = 10;
const project = join(import.meta.dirname, "..");
const secrets = join(project, "examples", "secrets");

const folder = await mkdtemp(join(tmpdir(), "talos-playground-"));
const [akeyless, factory] = await Promise.all([
  startAkeyless({ items: await readItems(secrets), accessId: "p-playground", accessKey: "playground" }),
  startImageFactory({ versions: ["v1.11.4", "v1.11.5"], schematics: "any" }),
]);
const root = await copyExample(join(project, "examples", "talos-v1.11"), join(folder, "repository"), {
  gateway: akeyless.url,
  factory: factory.url,
});
const { signal } = new AbortController();
const { simulated } = await startExampleCluster({ root, secrets, drift: exampleDrift, speed, signal });
await appendFile(
  join(root, ".github", "talos-chatops.yaml"),
  `    maintenanceAddresses: ${JSON.stringify(simulated.maintenanceAddresses)}\n`,
);
const talosconfig = join(folder, "talosconfig");
await writeFile(talosconfig, simulated.talosconfig, { mode: 0o600 });

// npm runs scripts with the project's own Node.js. The one in the other terminal may be older.
const cli = [process.execPath, loopbackFlag, join(project, "dist", "cli", "index.mjs")];
const nodes = simulated.nodes.map(({ name, endpoint }) => `  ${name}  ${endpoint}`);
console.log(`A simulated cluster is running at ${speed} times normal speed. Press Ctrl-C to stop it.

${nodes.join("\n")}

In another terminal:

  cd ${quote(root)}
  export TALOSCONFIG=${quote(talosconfig)} AKEYLESS_ACCESS_ID=p-playground AKEYLESS_ACCESS_KEY=playground
  alias talos-chatops=${quote(cli.map(quote).join(" "))}

  talos-chatops status
  talos-chatops diff
  talos-chatops apply talos-m01 --mode try --for 20s
  talos-chatops upgrade talos-m02 --dry-run
  talos-chatops upgrade talos-m02
  talos-chatops apply all`);

await new Promise<void>((resolve) => {
  for (const name of ["SIGINT", "SIGTERM"] as const) process.once(name, () => resolve());
});
await Promise.all([simulated.stop(), akeyless.close(), factory.close()]);
await rm(folder, { recursive: true, force: true });

function quote(word: string): string {
  return /^[\w./:=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
