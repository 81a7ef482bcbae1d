import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  renderOneNode,
  requireBuilt
} from "./chunk-FCYM6Q2X.mjs";
import {
  showNotes
} from "./chunk-CACFDJAI.mjs";
import {
  redactConfig
} from "./chunk-GHYBUYZA.mjs";
import {
  writeResult
} from "./chunk-KHK7IWVR.mjs";
import "./chunk-N7VSWBUU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  clusterOptions,
  openStores
} from "./chunk-QLY3T6RH.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-7TFFJ2ZP.mjs";
import {
  resolveDesired
} from "./chunk-JBLZ6K5C.mjs";
import "./chunk-PIIXAA3V.mjs";
import "./chunk-XUY5Y5DL.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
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
import {
  encodeMachineConfig
} from "./chunk-AVMRHR4F.mjs";
import "./chunk-4JYI33OT.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/render.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
async function run(call) {
  const { args, options, output, signal } = call;
  const { repository, cluster, rendered, templateNotes } = await renderOneNode(call, args[0] ?? "");
  const resolved = options.flag("keepReferences") ? rendered : await resolveDesired(
    rendered,
    await openStores(cluster, repository.files, clusterOptions(call, repository)),
    signal
  );
  const { node, image, schematic, config, notes: nodeNotes } = requireBuilt(resolved);
  const notes = [...templateNotes, ...nodeNotes];
  showNotes(notes, output);
  const showsSecrets = options.flag("showSecrets");
  const text = showsSecrets ? encodeMachineConfig(config, { secrets: "reveal" }) : redactConfig(config, (0, import_node_crypto.randomBytes)(32), requireBuilt(rendered).config);
  const facts = { node: node.name, role: node.role, address: node.address, image, schematic: schematic?.id };
  await writeResult(call, { text, data: { ...facts, config: text, notes }, secret: showsSecrets });
  return 0;
}
export {
  run
};
