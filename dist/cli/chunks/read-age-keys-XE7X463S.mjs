import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readAgeKeys
} from "./chunk-W75M6XLX.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  readAgeKeys
};
