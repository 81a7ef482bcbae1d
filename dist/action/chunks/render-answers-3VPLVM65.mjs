import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  explainProblem,
  renderAnswers
} from "./chunk-RQ3UYZ5S.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-CBV4JZS7.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-BYAHRG6R.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  explainProblem,
  renderAnswers
};
