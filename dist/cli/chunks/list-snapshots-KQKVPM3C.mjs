import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import "./chunk-R7ZAIHCU.mjs";
import {
  alignColumns
} from "./chunk-RMW5XAXI.mjs";
import {
  openSnapshots
} from "./chunk-M5KINZYE.mjs";
import {
  clusterOptions,
  openRepository,
  readCluster
} from "./chunk-HI4CP3AN.mjs";
import {
  bytesText
} from "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import {
  createRedactor
} from "./chunk-3EYLYSNH.mjs";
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
import "./chunk-B3676QJQ.mjs";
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

// src/cli/commands/list-snapshots.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/report/answers/snapshot-list.ts
var header = ["Snapshot", "Taken (UTC)", "Size", "Encrypted"];
var none = "There are no snapshots. To take one, run `etcd snapshot`.";
function renderSnapshotsTerminal(snapshots, options) {
  if (snapshots.length === 0) return `${none}
`;
  const rows = [header, ...snapshots.map((one) => [one.name, ...factsOf(one)])];
  const cells = rows.map((row) => row.map((text) => ({ text })));
  return `${alignColumns(cells, options)}
`;
}
function factsOf({ takenAt, bytes, encrypted }) {
  return [takenAt.slice(0, 16).replace("T", " "), bytesText(bytes), encrypted ? "yes" : "no"];
}

// src/cli/commands/list-snapshots.ts
async function run(call) {
  const { output } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, []);
  const source = await openSnapshots(cluster, clusterOptions(call, repository));
  const snapshots = await source.list(call);
  if (output.json) output.writeJson({ version: 1, kind: "snapshots", cluster: cluster.name, snapshots });
  else output.write(renderSnapshotsTerminal(createRedactor({ key: (0, import_node_crypto.randomBytes)(32) }).data(snapshots), output.terminal));
  return 0;
}
export {
  run
};
