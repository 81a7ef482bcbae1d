import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import "./chunk-H3CZWQ7T.mjs";
import {
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import {
  paragraph,
  safeLink,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan
} from "./chunk-CLBPKZDL.mjs";
import "./chunk-XT6VOLEE.mjs";
import {
  bytesText,
  plural
} from "./chunk-PHGQARF4.mjs";
import "./chunk-RLKUKFCG.mjs";
import {
  openSnapshots
} from "./chunk-EVQGUOIY.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/report/answers/snapshot-list.ts
var header = ["Snapshot", "Taken (UTC)", "Size", "Encrypted"];
var none = "There are no snapshots. To take one, run `etcd snapshot`.";
var maxRows = 50;
function composeSnapshots(snapshots, { hasLinks }) {
  if (snapshots.length === 0) return [paragraph(none, "the snapshots")];
  const rows = snapshots.slice(0, maxRows).map((one) => [safeLink(codeSpan(one.name), hasLinks ? one.location : void 0), ...factsOf(one)]);
  const older = snapshots.length - rows.length;
  const rest = older > 0 ? [paragraph(`And ${plural(older, "older snapshot")}.`, "the snapshots")] : [];
  return [...tablePieces(header, rows), ...rest];
}
function factsOf({ takenAt, bytes, encrypted }) {
  return [takenAt.slice(0, 16).replace("T", " "), bytesText(bytes), encrypted ? "yes" : "no"];
}

// src/action/plan-phase/list-snapshots.ts
async function listSnapshots(command, context, connector, redactor) {
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  const source = await openSnapshots(cluster, connector.optionsFor(cluster));
  const snapshots = redactor.data(await source.list(context.repository));
  return { kind: "pieces", pieces: composeSnapshots(snapshots, { hasLinks: cluster.snapshots.artifact === true }) };
}
export {
  listSnapshots
};
