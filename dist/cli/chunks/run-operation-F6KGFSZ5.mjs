import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  describeOperation,
  executeWithProgress,
  hasWork,
  operate,
  plannedJson,
  prepareOperation,
  renderTerminalOperation
} from "./chunk-XGRKBOL2.mjs";
import "./chunk-RZDRTR3K.mjs";
import "./chunk-I2HYOYOZ.mjs";
import "./chunk-ZZ2JQZY5.mjs";
import "./chunk-R7ZAIHCU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  confirm
} from "./chunk-WUBXDQ4C.mjs";
import {
  requesterOf,
  withCluster
} from "./chunk-P3BJKDQ2.mjs";
import "./chunk-LV4DPX2M.mjs";
import "./chunk-ATYGOZKX.mjs";
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import {
  formatCommand
} from "./chunk-V4ESXN66.mjs";
import "./chunk-QLY3T6RH.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-G6MTD5I6.mjs";
import "./chunk-HBSGLHMY.mjs";
import "./chunk-HIJGNADZ.mjs";
import "./chunk-WRAT5E2R.mjs";
import "./chunk-FO3I34W4.mjs";
import "./chunk-XWWG3ZXE.mjs";
import "./chunk-D5BNOP3M.mjs";
import "./chunk-55CW363X.mjs";
import "./chunk-7TFFJ2ZP.mjs";
import "./chunk-JBLZ6K5C.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-PIIXAA3V.mjs";
import "./chunk-XUY5Y5DL.mjs";
import "./chunk-WFWCIVTA.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-FKZNNJKG.mjs";
import "./chunk-WJHAJERM.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-RYSQRVSQ.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import {
  nameToConfirm
} from "./chunk-HV6TDKEL.mjs";
import "./chunk-HMCSWUB3.mjs";
import "./chunk-AVMRHR4F.mjs";
import "./chunk-4JYI33OT.mjs";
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
  const { openKubeconfigFile } = await import("./kubeconfig-EKKCBKPQ.mjs");
  return { kubeconfigFile: await openKubeconfigFile(call, call.options.text("kubeconfig"), session) };
}
async function confirmCommand(call, given, cluster) {
  if (call.options.flag("yes")) return;
  await confirm(call, given.kind === "unconfirmed" ? { name: nameToConfirm(given.command, cluster) } : {});
}
export {
  runOperation
};
