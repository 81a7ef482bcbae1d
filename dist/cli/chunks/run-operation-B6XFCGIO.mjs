import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  describeOperation,
  executeWithProgress,
  hasWork,
  operate,
  plannedJson,
  prepareOperation,
  renderTerminalOperation
} from "./chunk-LCBNURIT.mjs";
import "./chunk-RZDRTR3K.mjs";
import "./chunk-VEU7ROYL.mjs";
import "./chunk-VOKUTDCL.mjs";
import "./chunk-R7ZAIHCU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  confirm
} from "./chunk-WUBXDQ4C.mjs";
import {
  requesterOf,
  withCluster
} from "./chunk-L7DMIYZY.mjs";
import "./chunk-LV4DPX2M.mjs";
import "./chunk-ATYGOZKX.mjs";
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import {
  formatCommand
} from "./chunk-V4ESXN66.mjs";
import "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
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
  nameToConfirm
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

// src/cli/commands/run-operation.ts
async function runOperation(call, name) {
  const given = readCommand(call, name);
  requireName(call, given);
  return withCluster(call, given, (session) => planAndExecute(call, given, session));
}
function requireName({ options }, given) {
  if (given.kind !== "unconfirmed" || !options.flag("yes")) return;
  throw new UserError(`Nothing was changed: ${given.problem.message}`, {
    code: "confirmation_missing",
    hint: `Add --confirm ${nameToConfirm(given.command, given.command.cluster ?? "<cluster>")}. --yes is not enough for a destructive command.`
  });
}
async function planAndExecute(call, given, session) {
  const { output, signal } = call;
  const { cluster, repository, isChanged } = session;
  const command = given.command;
  const ports = { ...session.ports, ...await kubeconfigPort(call, command, session) };
  const requester = requesterOf(call);
  const spec = { cluster, files: repository.files, command, commandText: formatCommand(command), requester };
  if (isChanged && ["apply", "bootstrap", "join", "replace", "restore", "sync", "upgrade"].includes(command.name)) {
    output.say("note: the plan includes changes that are not committed");
  }
  const prepared = await prepareOperation(spec, ports, { signal });
  const plan = describeOperation(prepared, requester);
  if (!output.json) output.write(renderTerminalOperation(plan, output.terminal));
  if (plan.next.kind !== "starts") {
    if (output.json) output.writeJson(plannedJson(plan));
    if (plan.next.kind === "refused") return 1;
    return hasWork(plan) ? 2 : 0;
  }
  await confirmCommand(call, given, cluster.name);
  const approval = { digest: prepared.digest.value, parts: prepared.digest.parts };
  return executeWithProgress(
    call,
    (onOperation, signals) => operate(spec, { ...ports, onOperation }, approval, signals)
  );
}
async function kubeconfigPort(call, command, session) {
  if (command.name !== "bootstrap" || command.stages.length > 0 && !command.stages.includes("kubeconfig")) return {};
  const { openKubeconfigFile } = await import("./kubeconfig-6ORRNLU7.mjs");
  return { kubeconfigFile: await openKubeconfigFile(call, call.options.text("kubeconfig"), session) };
}
async function confirmCommand(call, given, cluster) {
  if (call.options.flag("yes")) return;
  await confirm(call, given.kind === "unconfirmed" ? { name: nameToConfirm(given.command, cluster) } : {});
}
export {
  runOperation
};
