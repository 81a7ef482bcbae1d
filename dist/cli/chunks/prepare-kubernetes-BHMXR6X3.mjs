import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  planKubernetesRound,
  prepareKubernetes
} from "./chunk-HGIDBNVL.mjs";
import "./chunk-M4HAHPSC.mjs";
import "./chunk-2XSUA2P2.mjs";
import "./chunk-FY62JAHZ.mjs";
import "./chunk-VO5I4PXE.mjs";
import "./chunk-VK4GBK5I.mjs";
import "./chunk-OGQJXIQX.mjs";
import "./chunk-QWOI7GJM.mjs";
import "./chunk-J4Z7CYSZ.mjs";
import "./chunk-3EYLYSNH.mjs";
import "./chunk-2CK5HYML.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-M6YPHHBI.mjs";
import "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";
export {
  planKubernetesRound,
  prepareKubernetes
};
