import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  emptySchematic,
  readTopfLayers
} from "./chunk-I26R5OKT.mjs";
import "./chunk-FKZNNJKG.mjs";
import "./chunk-WJHAJERM.mjs";
import "./chunk-6PCKZ6UX.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-G6EGYWGV.mjs";
import "./chunk-JQM2PRYR.mjs";
import "./chunk-HMCSWUB3.mjs";
import "./chunk-AVMRHR4F.mjs";
import "./chunk-FUYQBIMT.mjs";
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
  emptySchematic,
  readTopfLayers
};
