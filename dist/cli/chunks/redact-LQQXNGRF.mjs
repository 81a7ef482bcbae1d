import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  redactConfig,
  run
} from "./chunk-GHYBUYZA.mjs";
import "./chunk-KHK7IWVR.mjs";
import "./chunk-N7VSWBUU.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-7TFFJ2ZP.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-AVMRHR4F.mjs";
import "./chunk-4JYI33OT.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-B73IJ7CN.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  redactConfig,
  run
};
