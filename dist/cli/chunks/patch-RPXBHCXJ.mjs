import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  showNotes
} from "./chunk-CACFDJAI.mjs";
import {
  readInput,
  writeResult
} from "./chunk-KHK7IWVR.mjs";
import "./chunk-N7VSWBUU.mjs";
import "./chunk-RMW5XAXI.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import {
  applyPatches,
  parsePatch
} from "./chunk-GASEK3N4.mjs";
import "./chunk-CYSPWMOK.mjs";
import {
  readInstallImage
} from "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import {
  encodeMachineConfig,
  parseMachineConfig
} from "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  parseTalosVersion
} from "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cli/commands/patch.ts
async function run(call) {
  const { args, options, output, directory, signal } = call;
  const [path = "-"] = args;
  const base = parseMachineConfig(await readInput(path, directory, signal), { file: fileName(path) });
  const patches = [];
  for (const [index, patch] of options.list("patch").entries()) patches.push(await readPatch(patch, index, call));
  const { config, notes } = applyPatches(base, patches, { talosVersion: talosVersion(call, base) });
  showNotes(notes, output);
  const text = encodeMachineConfig(config, { secrets: "reveal" });
  await writeResult(call, { text, data: { config: text, notes }, secret: true });
  return 0;
}
async function readPatch(patch, index, { directory, signal }) {
  if (!patch.startsWith("@")) return parsePatch(patch, { file: `patch ${index + 1}` });
  const path = patch.slice(1);
  return parsePatch(await readInput(path, directory, signal), { file: fileName(path) });
}
function talosVersion({ options }, base) {
  const version = options.text("talosVersion") ?? installedVersion(base) ?? newestTalos;
  if (parseTalosVersion(version) !== void 0) return version;
  throw new UserError(`Cannot use ${JSON.stringify(version)} as a Talos version`, {
    code: "input_invalid",
    hint: "Use a version such as v1.13.8."
  });
}
var newestTalos = "v1.14.0";
function installedVersion(base) {
  try {
    const tag = readInstallImage(base)?.tag;
    return tag === void 0 || parseTalosVersion(tag) === void 0 ? void 0 : tag;
  } catch (error) {
    if (error instanceof UserError) return void 0;
    throw error;
  }
}
function fileName(path) {
  return path === "-" ? "stdin" : path;
}
export {
  run
};
