#!/usr/bin/env node
/** The CLI's entry point. */

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);

if (major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)) {
  // Imported after the check, because an older Node.js can't parse them.
  (await import("./cli/compile-cache.ts")).useCompileCache();
  if (major < 24) (await import("./cli/older-node.ts")).supportOlderNode();
  const { main } = await import("./cli/main.ts");
  await main();
} else {
  console.error(`error: talos-chatops needs Node.js 20.19+, 22.12+ or 24+, and this is ${process.version}`);
  console.error("hint: Install a newer one from https://nodejs.org, or with your version manager.");
  process.exitCode = 1;
}
