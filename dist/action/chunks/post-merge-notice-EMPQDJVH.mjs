import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  findReviewers,
  postMergeNotice,
  removeMergeNotice
} from "./chunk-CXVPZFJG.mjs";
import "./chunk-WXHCVWCQ.mjs";
import "./chunk-73L3SMO7.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-LK5KWYPA.mjs";
import "./chunk-CXV3SX5K.mjs";
import "./chunk-IVDTT4DL.mjs";
import "./chunk-NXK2SKNF.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-YAPXMYYT.mjs";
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
  findReviewers,
  postMergeNotice,
  removeMergeNotice
};
