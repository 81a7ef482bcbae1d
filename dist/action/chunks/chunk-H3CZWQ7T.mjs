import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  logText,
  singleLine
} from "./chunk-PHGQARF4.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/report/text/terminal.ts
var import_node_util = __toESM(require_node_util(), 1);
function paint(text, color, options) {
  return options.color && color && text ? (0, import_node_util.styleText)(color, text, { validateStream: false }) : text;
}
function logLine(text) {
  return logText(singleLine(text));
}

export {
  paint,
  logLine
};
