import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/lifecycle/operation.ts
function isFinal(reason) {
  return reason?.code === "config_rejected" || reason?.code === "canary_failed";
}

export {
  isFinal
};
