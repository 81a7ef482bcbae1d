/** Opens a shell next to the empty machines of any repository: `open-shell.ts ROOT SECRETS [VERSION…]`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { programVariables } from "../programs.ts";
import { startMachines } from "./start-machines.ts";

const [root = ".", secrets = ".", ...versions] = process.argv.slice(2);
const home = await mkdtemp(join(tmpdir(), "talos-chatops-"));
const machines = await startMachines({ root: resolve(root), secrets: resolve(secrets), home, versions });

const { factory } = await machines.state();
console.log(`The machines wait for their configs. Their logs will be in /run/machines. Image factory: ${factory}`);

const env = {
  ...process.env,
  ...programVariables,
  HOME: home,
  TALOSCONFIG: join(home, "talosconfig"),
  FACTORY: factory,
};
await once(spawn("nsenter", machines.enter(resolve(root), ["bash"]), { env, stdio: "inherit" }), "close");

await machines.stop();
await rm(home, { recursive: true, force: true });
