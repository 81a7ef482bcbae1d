import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  issueTalosconfig,
  openCluster,
  openFactory,
  openInspectAccess,
  openPlanAccess,
  openSopsStore,
  openStores,
  openTalos
} from "./chunk-4HAUHPHG.mjs";
import "./chunk-YJOC2UNZ.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-KDAP6XAQ.mjs";
import "./chunk-FCK4NLSK.mjs";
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
  issueTalosconfig,
  openCluster,
  openFactory,
  openInspectAccess,
  openPlanAccess,
  openSopsStore,
  openStores,
  openTalos
};
