import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  abortOperation,
  watchLock
} from "./chunk-XQ3TW3YR.mjs";
import {
  confirm
} from "./chunk-WUBXDQ4C.mjs";
import {
  holderOf,
  requesterOf,
  withCluster
} from "./chunk-L7DMIYZY.mjs";
import "./chunk-LV4DPX2M.mjs";
import "./chunk-ATYGOZKX.mjs";
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import "./chunk-V4ESXN66.mjs";
import "./chunk-HI4CP3AN.mjs";
import {
  logText
} from "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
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
import "./chunk-HV6TDKEL.mjs";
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
import "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cli/commands/lock.ts
async function runLock(call) {
  const { command } = readCommand(call, "lock");
  const reason = command.name === "lock" ? command.reason : void 0;
  return withLock(call, "lock", async (lock) => {
    await lock.lockFor(holderOf(call), reason, call);
    return { text: "Locked until you run talos-chatops unlock", data: { locked: true, by: requesterOf(call) } };
  });
}
async function runUnlock(call) {
  return withLock(call, "unlock", async (lock, options) => {
    const state = await watchLock(lock, options);
    if (state.kind === "free") return { text: "It was not locked", data: { locked: false } };
    call.output.say(logText(describeLock(state)));
    const isRunning = state.kind === "operation" && !state.expired;
    if (!isRunning && !call.options.flag("yes")) await confirm(call, {});
    await lock.unlock(call);
    return { text: "Unlocked", data: { locked: false, was: state.holder.name } };
  });
}
async function runAbort(call) {
  return withLock(call, "abort", async (lock, options) => ({
    text: await abortOperation(lock, requesterOf(call), options),
    data: { requested: true }
  }));
}
async function withLock(call, name, work) {
  const { output, signal } = call;
  return withCluster(call, readCommand(call, name), async ({ cluster, ports }) => {
    const { text, data } = await work(ports.write.lock, { pace: ports.pace, signal, say: output.say });
    if (output.json) output.writeJson({ version: 1, kind: name, cluster: cluster.name, ...data });
    else output.write(`${cluster.name}: ${text}.
`);
    return 0;
  });
}
function describeLock(state) {
  const why = state.kind === "person" && state.reason !== void 0 ? `: ${state.reason}` : "";
  const how = state.kind === "operation" ? state.expired ? " (expired)" : " (running)" : "";
  return `Locked by ${state.holder.name} since ${toSeconds(state.since)}${how}${why}`;
}
function toSeconds(time) {
  return time.replace(/\.\d+Z$/, "Z");
}
export {
  runAbort,
  runLock,
  runUnlock
};
