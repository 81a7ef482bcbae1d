import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  openMergeHistory,
  readBranch,
  withMergeContext
} from "./chunk-R3FEIULS.mjs";
import "./chunk-CXVPZFJG.mjs";
import "./chunk-WXHCVWCQ.mjs";
import "./chunk-73L3SMO7.mjs";
import "./chunk-PCH6J7ON.mjs";
import "./chunk-22753Q46.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-YCZVRTEH.mjs";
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
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-XT6VOLEE.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-DQJSBZZ2.mjs";
import "./chunk-USO4Y6NQ.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-F6E5SK7H.mjs";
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
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  openMergeHistory,
  readBranch,
  withMergeContext
};
