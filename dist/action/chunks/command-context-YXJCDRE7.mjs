import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  commandPlace,
  openCommand,
  replyPlace,
  requirePermission,
  resolveTarget
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-XT6VOLEE.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  commandPlace,
  openCommand,
  replyPlace,
  requirePermission,
  resolveTarget
};
