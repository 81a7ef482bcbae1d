import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  writeFileAtomically
} from "./chunk-N7VSWBUU.mjs";
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import "./chunk-V4ESXN66.mjs";
import {
  clusterOptions,
  issueTalosconfig,
  openContext,
  openRepository,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import {
  identifyNodes
} from "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import {
  require_node_os
} from "./chunk-53EUKHB5.mjs";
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
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/talosconfig.ts
var import_node_os = __toESM(require_node_os(), 1);
var import_node_path = __toESM(require_node_path(), 1);
async function run(call) {
  const { directory, environment, options, output } = call;
  const command = readCommand(call, "talosconfig").command;
  const { roles = ["os:reader"], hours = 12 } = command;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, []);
  const identified = await identifyNodes(cluster, await openContext(call, cluster, repository));
  const nodes = identified.flatMap((node) => "error" in node ? [] : [node]);
  const { text, expiresAt } = await issueTalosconfig(
    cluster,
    nodes,
    { roles, hours },
    clusterOptions(call, repository)
  );
  const summary = `a talosconfig for ${roles.join(", ")}, valid until ${expiresAt}`;
  const given = options.text("output");
  if (given === "-") {
    output.write(text);
    output.say(`Issued ${summary}`);
    return 0;
  }
  const name = [cluster.name, ...roles.map((role) => role.split(":").at(-1))].join("-");
  const path = (0, import_node_path.resolve)(directory, given ?? (0, import_node_path.join)(environment["HOME"] ?? (0, import_node_os.homedir)(), ".talos", name));
  await save(path, text, options.flag("force"));
  if (output.json) output.writeJson({ path, roles, expiresAt });
  else output.write(`Wrote ${path}: ${summary}
`);
  return 0;
}
async function save(path, text, replace) {
  const failed = (reason, hint) => new UserError(`Cannot write ${path}: ${reason}`, { code: "input_invalid", hint });
  const isWritten = await writeFileAtomically(path, text, { replace, mode: 384 }).catch((error) => {
    throw failed(systemErrorCode(error), "Choose another file with --output.");
  });
  if (!isWritten) throw failed("it exists", "Add --force to replace it.");
}
export {
  run
};
