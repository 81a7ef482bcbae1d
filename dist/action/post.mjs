import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/action/post.ts
if (process.env["STATE_held"] || process.env["STATE_diff"]) {
  const { runPostStep } = await import("./main.mjs");
  await runPostStep();
}
