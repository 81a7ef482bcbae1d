import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  renderOneNode,
  requireBuilt
} from "./chunk-3ELLW367.mjs";
import {
  showNotes
} from "./chunk-CACFDJAI.mjs";
import {
  redactConfig
} from "./chunk-WIA6536M.mjs";
import {
  writeResult
} from "./chunk-KHK7IWVR.mjs";
import "./chunk-N7VSWBUU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  clusterOptions,
  openStores
} from "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-3EYLYSNH.mjs";
import {
  resolveDesired
} from "./chunk-2CK5HYML.mjs";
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
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-M6YPHHBI.mjs";
import {
  encodeMachineConfig
} from "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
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
