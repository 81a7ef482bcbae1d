import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  __commonJS,
  __require,
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// required:node:module
var require_node_module = __commonJS({
  "required:node:module"(exports, module) {
    module.exports = __require("node:module");
  }
});

// src/cli/compile-cache.ts
var import_node_module = __toESM(require_node_module(), 1);
var import_node_path = __toESM(require_node_path(), 1);
function useCompileCache() {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME = "" } = process.env;
  const folder = XDG_CACHE_HOME || LOCALAPPDATA || (0, import_node_path.join)(HOME, ".cache");
  if ((0, import_node_path.isAbsolute)(folder)) (0, import_node_module.enableCompileCache)?.((0, import_node_path.join)(folder, "talos-chatops"));
}
export {
  useCompileCache
};
