/** `npm start`: serves a pull request to comment on, with the bot, runners and simulated nodes behind it. */
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { startDemo } from "./demo/start-demo.ts";

/** A one-minute boot takes ten seconds, and the comment says one minute. */
const timeLapse = 6;
const { values } = parseArgs({ options: { bundles: { type: "string" }, empty: { type: "boolean" } } });
const bundles = values.bundles ?? join(import.meta.dirname, "..", "dist");

// Listen for signals first, so that an interrupted start also cleans up.
const asked = new Promise<void>((resolve) => {
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(name, () => resolve());
});

const port = Number(process.env["PORT"] ?? 3000);
const missing = ["action/index.mjs", "action/post.mjs", "bot/index.mjs"]
  .map((name) => join(bundles, name))
  .filter((path) => !existsSync(path));
if (!Number.isInteger(port) || port < 0 || port > 65_535)
  fail("PORT isn't a valid port number. Example: PORT=3001 npm start");
if (missing.length > 0) {
  fail(`Missing bundles: ${missing.map((path) => relative(".", path)).join(", ")}. Build them with: npm run build`);
}

console.log("Starting nodes, Kubernetes, GitHub, runners and the bot …");
const scenario = values.empty ? "empty" : "update";
const page = await startDemo({ bundles, timeLapse, port, scenario }).catch(giveUp);

console.log(`
Open the pull request:

  ${page.url}

Click the green button, approve as bob, and watch the nodes. The simulation runs at ${timeLapse} times normal speed.
To bootstrap a new cluster instead, run: npm start -- --empty
Press Ctrl-C to stop.`);

await asked;
console.log("\nStopping …");
await page.close();
process.exit();

function giveUp(error: unknown): never {
  if (!(error instanceof Error && "code" in error && error.code === "EADDRINUSE")) throw error;
  return fail(`Port ${port} is already in use. To use another port, run: PORT=${port + 1} npm start`);
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
