import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  prepareOperation
} from "./chunk-KXZXU36Z.mjs";
import {
  estimateMinutes,
  recordedCommand
} from "./chunk-FK3XRUCY.mjs";
import "./chunk-22753Q46.mjs";
import {
  formatCommand
} from "./chunk-46ODJMBA.mjs";
import {
  findUncompared
} from "./chunk-4O2OEPY6.mjs";
import "./chunk-EEYSR2QJ.mjs";
import "./chunk-NXK2SKNF.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import {
  isBlocking
} from "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-24QZSUY6.mjs";
import "./chunk-WFK2J556.mjs";
import "./chunk-ITS4IO4R.mjs";
import "./chunk-HXVP2OM3.mjs";
import "./chunk-IUVJNCI5.mjs";
import "./chunk-UYZ55EK4.mjs";
import {
  followsRunningVersion
} from "./chunk-Q5OLEL7S.mjs";
import "./chunk-4AGOQGVK.mjs";
import "./chunk-MKXWBNA5.mjs";
import "./chunk-D7QI4OMT.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-QFKU2AF2.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-WHYOHV7F.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-OPPG5E4O.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/action/plan-phase/forecast-sync.ts
var timeoutMs = 3e4;
async function forecastSync(diff, { cluster, files, selectors, hasOthers }, job) {
  const command = recordedCommand({ command: "sync" });
  const commandText = formatCommand({ ...command, ...hasOthers && { cluster: cluster.name } });
  const blockers = findUncompared(diff.safe).map(
    ({ name, kind }) => `${name} is ${kind === "changed" ? "invalid" : kind}`
  );
  const onMerge = cluster.onMerge === "sync" && blockers.length > 0 ? "ask" : cluster.onMerge;
  const known = { command: commandText, onMerge, blockers, delays: [] };
  if (blockers.length > 0) return diff.redactor.data(known);
  const isSame = !followsRunningVersion({ cluster, files, selectors, command: diff.plan.command });
  const spec = { cluster, files, command, commandText, requester: "", ...isSame && { diff } };
  return diff.redactor.data({ ...known, ...await planSync(spec, job) });
}
async function planSync(spec, { connector, repository }) {
  const waiting = { signal: AbortSignal.any([repository.signal, AbortSignal.timeout(timeoutMs)]) };
  try {
    return await connector.withCluster(spec.cluster, spec.files, async ({ write: { lock }, ...ports }) => {
      const plan = await prepareOperation(spec, ports, waiting);
      if (plan.observation.kubernetes.kind !== "read") return describePlan(plan, void 0, {});
      return describePlan(plan, ...await Promise.all([lock.read(waiting), lock.readDurations(waiting)]));
    });
  } catch (error) {
    repository.signal.throwIfAborted();
    if (waiting.signal.aborted) return { unknown: `no answer within ${timeoutMs / 1e3} seconds` };
    if (error instanceof UserError) return { unknown: error.message };
    throw error;
  }
}
function describePlan({ nodes, works = [], findings, redactor }, lock, durations) {
  const minutes = estimateMinutes(works, durations);
  const waits = ["outside_window", "budget_blocks_drain"].flatMap(
    (code) => findings.filter((one) => one.code === code)
  );
  return redactor.data({
    work: {
      nodes: nodes.filter(({ unchanged }) => !unchanged).map(({ node }) => node.name),
      reboots: works.filter((kind) => kind === "reboot" || kind === "upgrade").length,
      ...minutes && { minutes }
    },
    blockers: [
      ...findings.filter(isBlocking).map(({ message }) => message),
      ...lock?.kind === "person" ? [`${lock.holder.name} has locked the cluster`] : []
    ],
    delays: [
      ...waits.filter((finding) => !isBlocking(finding)).map(({ message }) => message),
      ...lock?.kind === "operation" && !lock.expired ? [`${lock.holder.name} is running an operation`] : []
    ],
    ...lock === void 0 && { unknown: "the Kubernetes API doesn't answer" }
  });
}
export {
  forecastSync
};
