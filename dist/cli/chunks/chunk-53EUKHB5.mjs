import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  __commonJS,
  __require
} from "./chunk-NTXQJOUO.mjs";

// required:node:os
var require_node_os = __commonJS({
  "required:node:os"(exports, module) {
    module.exports = __require("node:os");
  }
});

export {
  require_node_os
};
