import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  __commonJS,
  __require
} from "./chunk-NTXQJOUO.mjs";

// required:node:readline
var require_node_readline = __commonJS({
  "required:node:readline"(exports, module) {
    module.exports = __require("node:readline");
  }
});

export {
  require_node_readline
};
