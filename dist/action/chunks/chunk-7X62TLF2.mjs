import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  __commonJS,
  __require
} from "./chunk-NTXQJOUO.mjs";

// required:node:events
var require_node_events = __commonJS({
  "required:node:events"(exports, module) {
    module.exports = __require("node:events");
  }
});

export {
  require_node_events
};
