import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  writeDiffOutputs
} from "./chunk-OOYDRFAJ.mjs";
import "./chunk-JIA24IMV.mjs";
import "./chunk-IVDTT4DL.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  writeDiffOutputs
};
