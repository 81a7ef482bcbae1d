import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  continueOperation,
  executeWithProgress,
  recordedCommand
} from "./chunk-LCBNURIT.mjs";
import "./chunk-RZDRTR3K.mjs";
import "./chunk-VEU7ROYL.mjs";
import "./chunk-VOKUTDCL.mjs";
import "./chunk-R7ZAIHCU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  watchLock
} from "./chunk-XQ3TW3YR.mjs";
import {
  confirm
} from "./chunk-WUBXDQ4C.mjs";
import {
  requesterOf,
  withCluster
} from "./chunk-L7DMIYZY.mjs";
import "./chunk-LV4DPX2M.mjs";
import {
  openRevision
} from "./chunk-ATYGOZKX.mjs";
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import "./chunk-V4ESXN66.mjs";
import "./chunk-HI4CP3AN.mjs";
import {
  logText
} from "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-M4HAHPSC.mjs";
import "./chunk-2XSUA2P2.mjs";
import "./chunk-FY62JAHZ.mjs";
import "./chunk-VO5I4PXE.mjs";
import "./chunk-VK4GBK5I.mjs";
import "./chunk-OGQJXIQX.mjs";
import "./chunk-QWOI7GJM.mjs";
import "./chunk-J4Z7CYSZ.mjs";
import "./chunk-3EYLYSNH.mjs";
import "./chunk-2CK5HYML.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-WFWCIVTA.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import {
  nameToConfirm,
  riskOf
} from "./chunk-HV6TDKEL.mjs";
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
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cli/commands/continue.ts
async function runContinue(call) {
  return withCluster(call, readCommand(call, "continue"), async (session) => {
    const { cluster, ports, repository } = session;
    const record = await findRecord(call, session);
    for (const line of recordLines(record)) call.output.say(line);
    await confirmRecord(call, record);
    const openFiles = (revision) => filesAt(repository, revision);
    const spec = { cluster, openFiles, requester: requesterOf(call), id: record.id };
    return executeWithProgress(
      call,
      (onOperation, signals) => continueOperation(spec, { ...ports, onOperation }, signals)
    );
  });
}
async function confirmRecord(call, record) {
  const command = recordedCommand(record);
  const question = riskOf(command) === "destroy" ? { name: nameToConfirm(command, record.cluster) } : {};
  if (!call.options.flag("yes")) return confirm(call, question);
  if (question.name === void 0) return;
  throw new UserError(`Nothing was changed: ${record.command} is destructive, so --yes is not enough to resume it`, {
    code: "confirmation_missing",
    hint: `Run continue in a terminal and type ${question.name}, or run the original command again.`
  });
}
async function findRecord({ signal, output }, { cluster, ports }) {
  const state = await watchLock(ports.write.lock, { pace: ports.pace, signal, say: output.say });
  if (state.kind === "operation" && !state.expired) {
    const since = state.since.replace(/\.\d+Z$/, "Z");
    throw new UserError(`Cannot resume: ${state.holder.name} has been running an operation since ${since}`, {
      code: "lock_held",
      hint: "Wait for it to finish, or stop it with `abort`."
    });
  }
  const record = state.kind === "person" ? void 0 : state.record;
  if (record !== void 0) return record;
  throw new UserError(`Cluster ${cluster.name} has no interrupted operation`, { code: "nothing_to_continue" });
}
function recordLines({ command, cluster, revision, requester, startedAt, nodes }) {
  const width = Math.max(0, ...nodes.map(({ name }) => name.length));
  return [
    `${command} on ${cluster}, started ${new Date(startedAt).toISOString()} by ${requester}, revision ${revision.slice(0, 12)}`,
    ...nodes.map(
      ({ name, state, step }) => `  ${name.padEnd(width)}  ${state}${step === void 0 ? "" : `, at ${step}`}`
    )
  ].map(logText);
}
async function filesAt({ root, files }, revision) {
  if (files.revision === revision) return files;
  const found = /^[0-9a-f]{40,64}$/.test(revision) ? await openRevision(root, revision) : void 0;
  if (found !== void 0) return found;
  throw new UserError(`Cannot resume: the operation started at ${revision}, which isn't available here`, {
    code: "nothing_to_continue",
    hint: "Check out that revision, or run the original command again."
  });
}
export {
  runContinue
};
