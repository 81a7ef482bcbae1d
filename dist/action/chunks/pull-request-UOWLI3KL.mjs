import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  findLabeling,
  isFork,
  readPullRequest,
  removeLabel
} from "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  findLabeling,
  isFork,
  readPullRequest,
  removeLabel
};
