import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  renderFile
} from "./chunk-GO4C2L5F.mjs";
import {
  renderOneNode,
  requireBuilt
} from "./chunk-3ELLW367.mjs";
import {
  showNotes
} from "./chunk-CACFDJAI.mjs";
import {
  readInput
} from "./chunk-KHK7IWVR.mjs";
import "./chunk-N7VSWBUU.mjs";
import "./chunk-RMW5XAXI.mjs";
import "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import {
  compareSchematics
} from "./chunk-J4Z7CYSZ.mjs";
import "./chunk-2CK5HYML.mjs";
import "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-2VQWEO4N.mjs";
import {
  resolveSchematicId
} from "./chunk-MQ73Z77M.mjs";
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
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/schematic.ts
var import_node_fs = __toESM(require_node_fs(), 1);
var import_node_path = __toESM(require_node_path(), 1);
async function run(call) {
  const { args, options, output } = call;
  const schematic = await readSchematic(call, args[0] ?? "-");
  const other = options.text("compare");
  if (other === void 0) {
    if (output.json) output.writeJson(describe(schematic));
    else output.write(format(schematic));
    return 0;
  }
  return compare(call, schematic, await readSchematic(call, other));
}
function compare({ output }, from, to) {
  const isSame = from.id === to.id;
  const reasons = isSame ? [] : compareSchematics(from.text, to.text);
  if (output.json) output.writeJson({ same: isSame, from: describe(from), to: describe(to), reasons });
  else if (isSame) output.write(`${from.name} and ${to.name} have the same schematic: ${from.id}
`);
  else {
    const lines = reasons.map((reason) => `  ${reason}
`).join("");
    output.write(`from ${from.name} (${from.id.slice(0, 8)}) to ${to.name} (${to.id.slice(0, 8)}):
${lines}`);
  }
  return isSame ? 0 : 2;
}
async function readSchematic(call, name) {
  const isFile = /^-$|\.(ya?ml|j2|json)$/.test(name) || name.includes("/") && (0, import_node_fs.existsSync)((0, import_node_path.resolve)(call.directory, name));
  return isFile ? readFromFile(call, name) : readFromNode(call, name);
}
async function readFromFile(call, file) {
  const { directory, signal } = call;
  const isTemplate = file.endsWith(".j2");
  const text = isTemplate ? await renderFile(call, file) : await readInput(file, directory, signal);
  return { name: file, id: await resolveSchematicId(text, { file, signal }), text, file };
}
async function readFromNode(call, name) {
  const { cluster, rendered } = await renderOneNode(call, name);
  const missing = new UserError(`${name} has no schematic in the settings`, {
    code: "schematic_invalid",
    hint: `Set ${cluster.config.topf ? 'schematicId to "@FILE" in topf.yaml' : "config.schematic in the settings"}, or pass a schematic file.`
  });
  if (!cluster.config.topf && [cluster.config, ...cluster.nodes].every(({ schematic: schematic2 }) => schematic2 === void 0))
    throw missing;
  const { schematic, image, notes } = requireBuilt(rendered);
  if (schematic === void 0) throw missing;
  const mismatches = notes.filter(({ code }) => code === "image_schematic_mismatch");
  showNotes(mismatches, call.output);
  return { name, ...schematic, ...image !== void 0 && { image } };
}
function describe({ name, id, file, image }) {
  return { name, schematic: id, ...image !== void 0 && { image }, file };
}
function format({ id, file, image }) {
  const lines = [`schematic: ${id}`, ...image === void 0 ? [] : [`image: ${image}`], `file: ${file}`];
  return `${lines.join("\n")}
`;
}
export {
  run
};
