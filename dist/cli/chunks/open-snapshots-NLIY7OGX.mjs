import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  openSnapshots
} from "./chunk-M5KINZYE.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  openSnapshots
};
