import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  __commonJS,
  __require
} from "./chunk-NTXQJOUO.mjs";

// required:node:querystring
var require_node_querystring = __commonJS({
  "required:node:querystring"(exports, module) {
    module.exports = __require("node:querystring");
  }
});

export {
  require_node_querystring
};
