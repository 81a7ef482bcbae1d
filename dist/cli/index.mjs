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

// required:node:module
var require_node_module = __commonJS({
  "required:node:module"(exports, module) {
    module.exports = __require("node:module");
  }
});

// required:node:path
var require_node_path = __commonJS({
  "required:node:path"(exports, module) {
    module.exports = __require("node:path");
  }
});

// src/cli/compile-cache.ts
var compile_cache_exports = {};
__export(compile_cache_exports, {
  useCompileCache: () => useCompileCache
});
function useCompileCache() {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME = "" } = process.env;
  const folder = XDG_CACHE_HOME || LOCALAPPDATA || (0, import_node_path.join)(HOME, ".cache");
  if ((0, import_node_path.isAbsolute)(folder)) (0, import_node_module.enableCompileCache)((0, import_node_path.join)(folder, "talos-chatops"));
}
var import_node_module, import_node_path;
var init_compile_cache = __esm({
  "src/cli/compile-cache.ts"() {
    "use strict";
    import_node_module = __toESM(require_node_module(), 1);
    import_node_path = __toESM(require_node_path(), 1);
  }
});

// src/shared/check-node-version.ts
function checkNodeVersion(program) {
  if (Number.parseInt(process.versions.node, 10) >= 26) return true;
  console.error(`error: ${program} needs Node.js 26 or later, and this is ${process.version}`);
  console.error("hint: Install a newer version from https://nodejs.org, or with your version manager.");
  return false;
}

// src/cli.ts
if (checkNodeVersion("talos-chatops")) {
  (await Promise.resolve().then(() => (init_compile_cache(), compile_cache_exports))).useCompileCache();
  const { main } = await import("./main.mjs");
  await main();
} else {
  process.exitCode = 1;
}
