#!/usr/bin/env node
import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
var __create = Object.create;
var __defProp = Object.defineProperty;
var __getOwnPropDesc = Object.getOwnPropertyDescriptor;
var __getOwnPropNames = Object.getOwnPropertyNames;
var __getProtoOf = Object.getPrototypeOf;
var __hasOwnProp = Object.prototype.hasOwnProperty;
var __require = /* @__PURE__ */ ((x) => typeof require !== "undefined" ? require : typeof Proxy !== "undefined" ? new Proxy(x, {
  get: (a, b) => (typeof require !== "undefined" ? require : a)[b]
}) : x)(function(x) {
  if (typeof require !== "undefined") return require.apply(this, arguments);
  throw Error('Dynamic require of "' + x + '" is not supported');
});
var __esm = (fn, res, err) => function __init() {
  if (err) throw err[0];
  try {
    return fn && (res = (0, fn[__getOwnPropNames(fn)[0]])(fn = 0)), res;
  } catch (e) {
    throw err = [e], e;
  }
};
var __commonJS = (cb, mod) => function __require2() {
  try {
    return mod || (0, cb[__getOwnPropNames(cb)[0]])((mod = { exports: {} }).exports, mod), mod.exports;
  } catch (e) {
    throw mod = 0, e;
  }
};
var __export = (target, all) => {
  for (var name in all)
    __defProp(target, name, { get: all[name], enumerable: true });
};
var __copyProps = (to, from, except, desc) => {
  if (from && typeof from === "object" || typeof from === "function") {
    for (let key of __getOwnPropNames(from))
      if (!__hasOwnProp.call(to, key) && key !== except)
        __defProp(to, key, { get: () => from[key], enumerable: !(desc = __getOwnPropDesc(from, key)) || desc.enumerable });
  }
  return to;
};
var __toESM = (mod, isNodeMode, target) => (target = mod != null ? __create(__getProtoOf(mod)) : {}, __copyProps(
  // If the importer is in node compatibility mode or this is not an ESM
  // file that has been converted to a CommonJS file using a Babel-
  // compatible transform (i.e. "__esModule" has not been set), then set
  // "default" to the CommonJS "module.exports" for node compatibility.
  isNodeMode || !mod || !mod.__esModule ? __defProp(target, "default", { value: mod, enumerable: true }) : target,
  mod
));

// required:node:crypto
var require_node_crypto = __commonJS({
  "required:node:crypto"(exports, module) {
    module.exports = __require("node:crypto");
  }
});

// required:node:events
var require_node_events = __commonJS({
  "required:node:events"(exports, module) {
    module.exports = __require("node:events");
  }
});

// src/shared/older-node.ts
var older_node_exports = {};
__export(older_node_exports, {
  supportOlderNode: () => supportOlderNode
});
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
  (0, import_node_events.setMaxListeners)(0);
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
var import_node_crypto, import_node_events;
var init_older_node = __esm({
  "src/shared/older-node.ts"() {
    "use strict";
    import_node_crypto = __toESM(require_node_crypto(), 1);
    import_node_events = __toESM(require_node_events(), 1);
  }
});

// src/shared/prepare-node.ts
async function prepareNode(program) {
  const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
  const isSupported = major > 22 || major === 22 && minor >= 12 || major === 20 && minor >= 19;
  if (!isSupported) {
    console.error(`error: ${program} needs Node.js 20.19+, 22.12+ or 24+, and this is ${process.version}`);
    console.error("hint: Install a newer version from https://nodejs.org, or with your version manager.");
    return false;
  }
  if (major < 24) (await Promise.resolve().then(() => (init_older_node(), older_node_exports))).supportOlderNode();
  return true;
}

// src/bot.ts
if (await prepareNode("talos-chatops-bot")) {
  const { main } = await import("./main.mjs");
  await main();
} else {
  process.exitCode = 1;
}
