#!/usr/bin/env node
import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/shared/check-node-version.ts
function checkNodeVersion(program) {
  if (Number.parseInt(process.versions.node, 10) >= 26) return true;
  console.error(`error: ${program} needs Node.js 26 or later, and this is ${process.version}`);
  console.error("hint: Install a newer version from https://nodejs.org, or with your version manager.");
  return false;
}

// src/bot.ts
if (checkNodeVersion("talos-chatops-bot")) {
  const { main } = await import("./main.mjs");
  await main();
} else {
  process.exitCode = 1;
}
