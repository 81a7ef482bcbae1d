#!/usr/bin/env node
/** The bot's entry point. */
import { checkNodeVersion } from "./shared/check-node-version.ts";

if (checkNodeVersion("talos-chatops-bot")) {
  // Import the bot only after the version check, because an older Node.js can't parse its code.
  const { main } = await import("./bot/main.ts");
  await main();
} else {
  process.exitCode = 1;
}
