#!/usr/bin/env node
import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/cli.ts
var [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (major > 22 || major === 22 && minor >= 12 || major === 20 && minor >= 19) {
  (await import("./chunks/compile-cache-Z3Z2PEZV.mjs")).useCompileCache();
  if (major < 24) (await import("./chunks/older-node-YF7IM333.mjs")).supportOlderNode();
  const { main } = await import("./chunks/main-BS4YW72D.mjs");
  await main();
} else {
  console.error(`error: talos-chatops needs Node.js 20.19+, 22.12+ or 24+, and this is ${process.version}`);
  console.error("hint: Install a newer one from https://nodejs.org, or with your version manager.");
  process.exitCode = 1;
}
