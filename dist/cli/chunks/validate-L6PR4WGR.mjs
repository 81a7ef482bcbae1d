import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  checkCluster,
  describeFinding,
  formatFinding,
  hasFailed,
  notesOf
} from "./chunk-NKJQGOUY.mjs";
import "./chunk-CACFDJAI.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  chooseCluster,
  openRepository,
  settingsPath
} from "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-2CK5HYML.mjs";
import "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import {
  readSettings
} from "./chunk-DIRM6V4L.mjs";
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

// src/cli/commands/validate.ts
async function run(call) {
  const { output, options } = call;
  const repository = await openRepository(call);
  const findings = [];
  for (const cluster of await chooseClusters(call, repository)) {
    findings.push(await checkCluster(call, cluster, repository));
  }
  if (output.json) output.writeJson({ clusters: findings.map(describeFinding) });
  else for (const finding of findings) output.write(formatFinding(finding, output.color.stdout));
  const notes = findings.flatMap((finding) => [...finding.notes, ...finding.nodes.flatMap(notesOf)]);
  const isBad = ({ severity }) => severity === "error" || options.flag("strict") && severity === "warning";
  return findings.some(({ nodes }) => nodes.some(hasFailed)) || notes.some(isBad) ? 1 : 0;
}
async function chooseClusters(call, { root, files }) {
  const settings = await readSettings(files, { path: settingsPath(call, root), signal: call.signal });
  const name = call.options.text("cluster");
  if (name === void 0 && call.args.length === 0) return settings.clusters;
  return [chooseCluster(settings, { selectors: call.args, ...name !== void 0 && { name } })];
}
export {
  run
};
