import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  planKubernetesRound,
  prepareKubernetes
} from "./chunk-LD6TCJJC.mjs";
import "./chunk-G6MTD5I6.mjs";
import "./chunk-HBSGLHMY.mjs";
import "./chunk-HIJGNADZ.mjs";
import "./chunk-WRAT5E2R.mjs";
import "./chunk-FO3I34W4.mjs";
import "./chunk-XWWG3ZXE.mjs";
import "./chunk-D5BNOP3M.mjs";
import "./chunk-55CW363X.mjs";
import "./chunk-7TFFJ2ZP.mjs";
import "./chunk-JBLZ6K5C.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-PIIXAA3V.mjs";
import "./chunk-XUY5Y5DL.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-FKZNNJKG.mjs";
import "./chunk-WJHAJERM.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-RYSQRVSQ.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-HMCSWUB3.mjs";
import "./chunk-AVMRHR4F.mjs";
import "./chunk-4JYI33OT.mjs";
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
