import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  planKubernetesRound,
  prepareKubernetes
} from "./chunk-2JLSOG7S.mjs";
import "./chunk-IZFJTVN4.mjs";
import "./chunk-42R2PC7G.mjs";
import "./chunk-KMWEMORV.mjs";
import "./chunk-PZWEMWZQ.mjs";
import "./chunk-R5KSWXRH.mjs";
import "./chunk-OCW5HDZH.mjs";
import "./chunk-4AGOQGVK.mjs";
import "./chunk-2YVDCNQN.mjs";
import "./chunk-OLBFWWYD.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-MQBWVVYT.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-YJOC2UNZ.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-KDAP6XAQ.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-DYHPJJF2.mjs";
import "./chunk-HFAGS32A.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-I6W44MQ5.mjs";
import "./chunk-AEJDJBQO.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-BH5TGQ4F.mjs";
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
  planKubernetesRound,
  prepareKubernetes
};
