import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/lifecycle/operation-record.ts
function hasStarted(record, ...steps) {
  return steps.some((step) => record?.steps?.includes(step));
}
function isStopped(record) {
  return record.state === "failed" || record.state === "cancelled";
}

export {
  hasStarted,
  isStopped
};
