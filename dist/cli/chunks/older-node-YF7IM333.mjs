import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/older-node.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function supportOlderNode() {
  addMissing(Map, "groupBy", { value: groupBy });
  addMissing(Object, "groupBy", { value: groupIntoObject });
  addMissing(Promise, "withResolvers", { value: withResolvers });
  for (const name of ["validFrom", "validTo"]) {
    addMissing(import_node_crypto.X509Certificate.prototype, `${name}Date`, {
      get() {
        return new Date(this[name]);
      }
    });
  }
  keepCombinedSignals();
  hideExperimentalWarnings();
}
function addMissing(target, name, property) {
  if (!(name in target)) Object.defineProperty(target, name, { configurable: true, ...property });
}
function groupBy(items, keyOf) {
  const groups = /* @__PURE__ */ new Map();
  for (const [index, item] of [...items].entries()) {
    const key = keyOf(item, index);
    const group = groups.get(key) ?? [];
    group.push(item);
    groups.set(key, group);
  }
  return groups;
}
function groupIntoObject(items, keyOf) {
  return Object.setPrototypeOf(Object.fromEntries(groupBy(items, keyOf)), null);
}
function withResolvers() {
  const resolvers = {};
  const promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
  return { promise, ...resolvers };
}
function keepCombinedSignals() {
  const any = AbortSignal.any.bind(AbortSignal);
  const kept = /* @__PURE__ */ new Map();
  AbortSignal.any = (sources) => {
    const signal = any(sources);
    if (!signal.aborted) kept.set(signal, [...sources]);
    signal.addEventListener("abort", () => kept.delete(signal), { once: true });
    return signal;
  };
}
function hideExperimentalWarnings() {
  const listeners = process.listeners("warning");
  process.removeAllListeners("warning").on("warning", (warning) => {
    if (warning.name !== "ExperimentalWarning") for (const listener of listeners) listener(warning);
  });
}
export {
  supportOlderNode
};
