import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isInvalid,
  needsUpgrade,
  renderTerminal,
  resultJson
} from "./chunk-VEU7ROYL.mjs";
import "./chunk-R7ZAIHCU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  progressLine
} from "./chunk-LV4DPX2M.mjs";
import {
  openRevision
} from "./chunk-ATYGOZKX.mjs";
import {
  clusterOptions,
  openFactory,
  openPlanAccess,
  openRepository,
  openWorkspace,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import {
  planChanges
} from "./chunk-OGQJXIQX.mjs";
import "./chunk-QWOI7GJM.mjs";
import "./chunk-J4Z7CYSZ.mjs";
import "./chunk-3EYLYSNH.mjs";
import "./chunk-2CK5HYML.mjs";
import "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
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
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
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

// src/cli/commands/diff.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
async function run(call) {
  const { args, output, signal } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, args);
  const base = await openBase(call, repository);
  const selectors = args.length === 0 ? ["all"] : args;
  const request = { cluster, files: repository.files, selectors, command: `diff ${selectors.join(" ")}` };
  const ports = {
    factory: await openFactory(cluster),
    redactionKey: (0, import_node_crypto.randomBytes)(32),
    onProgress: progressLine(output)
  };
  const openAccess = () => openPlanAccess(cluster, repository.files, clusterOptions(call, repository));
  const { safe } = base ? await planChanges({ ...request, base }, ports, { signal }) : await planChanges(request, { ...ports, openAccess }, { signal });
  if (output.json) output.writeJson(resultJson(safe));
  else output.write(renderTerminal(safe, output.terminal));
  return exitCode(safe);
}
function exitCode({ nodes }) {
  if (nodes.some((node) => node.kind === "unreachable" || isInvalid(node))) return 1;
  return nodes.some((node) => node.kind !== "unchanged" || needsUpgrade(node)) ? 2 : 0;
}
async function openBase(call, { root }) {
  const given = call.options.text("base") ?? (call.options.flag("offline") ? "HEAD" : void 0);
  if (given === void 0) return void 0;
  const folder = (0, import_node_path.resolve)(call.directory, given);
  const isFolder = (await (0, import_promises.stat)(folder).catch(() => void 0))?.isDirectory();
  if (isFolder && ((0, import_node_path.isAbsolute)(given) || given.startsWith("."))) return openWorkspace(folder);
  const revision = await openRevision(root, given).catch((error) => {
    if (isFolder && error instanceof UserError) return void 0;
    throw error;
  });
  if (revision !== void 0) return revision;
  if (isFolder) return openWorkspace(folder);
  throw new UserError(`Cannot compare with ${JSON.stringify(given)}: it is neither a Git revision nor a folder`, {
    code: "input_invalid",
    hint: "In a shallow clone, fetch the revision first."
  });
}
export {
  run
};
