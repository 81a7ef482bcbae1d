import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  redactConfig,
  run
} from "./chunk-WIA6536M.mjs";
import "./chunk-KHK7IWVR.mjs";
import "./chunk-N7VSWBUU.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-3EYLYSNH.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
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
