import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isSuccess,
  outcomeOfOperate,
  reportLockCommand,
  reportRefusal,
  reportResult,
  writeOperateOutputs
} from "./chunk-4IN3R2NY.mjs";
import "./chunk-73L3SMO7.mjs";
import "./chunk-5XFH3ABL.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-CXV3SX5K.mjs";
import "./chunk-CBV4JZS7.mjs";
import "./chunk-JIA24IMV.mjs";
import "./chunk-IVDTT4DL.mjs";
import "./chunk-NXK2SKNF.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-BXLSZFZH.mjs";
import "./chunk-KYUCEBGE.mjs";
import "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-XT6VOLEE.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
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
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  isSuccess,
  outcomeOfOperate,
  reportLockCommand,
  reportRefusal,
  reportResult,
  writeOperateOutputs
};
