#!/usr/bin/env node
/** The CLI's entry point. */
import { checkNodeVersion } from "./shared/check-node-version.ts";

if (checkNodeVersion("talos-chatops")) {
  // Import the CLI only after the version check, because an older Node.js can't parse its code.
  (await import("./cli/compile-cache.ts")).useCompileCache();
  const { main } = await import("./cli/main.ts");
  await main();
} else {
  process.exitCode = 1;
}
