import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  describeSnapshot
} from "./chunk-5XFH3ABL.mjs";
import {
  refuseUnencryptedSnapshot
} from "./chunk-PCH6J7ON.mjs";
import {
  operate
} from "./chunk-KXZXU36Z.mjs";
import "./chunk-FK3XRUCY.mjs";
import "./chunk-22753Q46.mjs";
import "./chunk-46ODJMBA.mjs";
import {
  writeOutputs,
  writeSummary
} from "./chunk-IVDTT4DL.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-NA3SRWOT.mjs";
import {
  chooseClusters
} from "./chunk-HDKDPZAP.mjs";
import {
  readDefaultBranch
} from "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import {
  escapeMarkdown
} from "./chunk-CLBPKZDL.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-24QZSUY6.mjs";
import "./chunk-WFK2J556.mjs";
import "./chunk-ITS4IO4R.mjs";
import "./chunk-HXVP2OM3.mjs";
import "./chunk-IUVJNCI5.mjs";
import "./chunk-UYZ55EK4.mjs";
import "./chunk-Q5OLEL7S.mjs";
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
import "./chunk-RIJXBM2P.mjs";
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

// src/action/operate-phase/scheduled-snapshot.ts
var command = {
  name: "etcd snapshot",
  dryRun: false,
  acceptDowntime: false,
  allowExtensionChange: false,
  withoutLock: false
};
async function takeScheduledSnapshots(eventName, job) {
  const { inputs, publisher, repository } = job;
  const { github, run, signal } = repository;
  const branch = await readDefaultBranch(github, { signal });
  if (!["schedule", "workflow_dispatch"].includes(eventName ?? "") || run.ref !== `refs/heads/${branch.name}`) {
    throw new UserError("Cannot take snapshots: this isn't a scheduled or manual run on the default branch", {
      code: "ref_refused",
      hint: "To take a snapshot from a pull request, comment `/talos etcd snapshot`."
    });
  }
  const selection = { selectors: ["all"], ...inputs.cluster && { name: inputs.cluster } };
  const isScheduled = eventName === "schedule" && run.attempt === "1";
  const failures = [];
  for (const cluster of chooseClusters(await repository.settingsAt(branch.sha), selection)) {
    const { isSuccess, text } = await takeSnapshot(isScheduled ? cluster : keepingAll(cluster), branch, job);
    const line = publisher.redactor.text(`${cluster.name}: ${text}`);
    if (isSuccess) publisher.log.info(line);
    else failures.push(line);
    await writeSummary(`${isSuccess ? "\u{1F4E6}" : "\u274C"} ${escapeMarkdown(line)}
`);
  }
  writeOutputs({ outcome: failures.length === 0 ? "succeeded" : "failed" });
  publisher.conclude(failures);
}
function keepingAll({ snapshots: { keep: _, ...snapshots }, ...cluster }) {
  return { ...cluster, snapshots };
}
async function takeSnapshot(cluster, branch, { connector, repository }) {
  const { run, signal } = repository;
  const files = repository.filesAt(branch.sha);
  const holder = { name: `run ${run.id}`, identity: `run-${run.id}-${run.attempt}` };
  const spec = { cluster, files, command, commandText: command.name, requester: holder.name };
  try {
    refuseUnencryptedSnapshot(command, cluster, branch);
    const { snapshot, progress } = await connector.withCluster(
      cluster,
      files,
      (ports) => operate(spec, { ...ports, holder, onOperation: () => void 0 }, void 0, { signal, stop: signal })
    );
    if (snapshot === void 0) return failure(progress.reason ?? { message: progress.state });
    return { isSuccess: !snapshot.temporary && !snapshot.warning, text: describeSnapshot(snapshot) };
  } catch (error) {
    if (signal.aborted || !(error instanceof UserError)) throw error;
    return failure(error);
  }
}
function failure({ message, hint = "" }) {
  return { isSuccess: false, text: `${message}. ${hint}`.trimEnd() };
}
export {
  takeScheduledSnapshots
};
