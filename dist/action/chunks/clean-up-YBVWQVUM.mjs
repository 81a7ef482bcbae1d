import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  createRunLog,
  listenForCancel,
  openJob
} from "./chunk-XGEZA5DR.mjs";
import {
  openProgressComment,
  readProgress,
  readSavedState,
  removePartialFiles,
  removeProgress,
  updateDeployment
} from "./chunk-VPD7ZEYT.mjs";
import "./chunk-UT2Q2BFY.mjs";
import "./chunk-CBV4JZS7.mjs";
import {
  cancelledOutcome,
  writeRunNote
} from "./chunk-IVDTT4DL.mjs";
import {
  redactionFailed
} from "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import {
  renderProgress
} from "./chunk-KYUCEBGE.mjs";
import {
  resumesByRerun
} from "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import {
  chooseCluster
} from "./chunk-HDKDPZAP.mjs";
import {
  readDefaultBranch
} from "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-XT6VOLEE.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-4AGOQGVK.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-AC4ITCVB.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/action/operate-phase/clean-up.ts
async function cleanUp(environment) {
  const { held, note } = readSavedState();
  const operation = held?.operation;
  if (note)
    writeRunNote(note, { ...cancelledOutcome(note.phase), code: "interrupted", ...operation && { operation } });
  if (held === void 0) return;
  const log = createRunLog((text) => process.stdout.write(text));
  const cancel = listenForCancel(log);
  try {
    const { connector, publisher, repository } = openJob(environment, { log, signal: cancel.signal });
    log.info("The operation was interrupted: cleaning up");
    await publisher.post(() => releaseLock(held, repository, connector, log));
    await showInterrupted(held, publisher);
    if (operation !== void 0) removeProgress(operation);
    removePartialFiles();
  } catch (error) {
    log.failure(error);
  } finally {
    cancel.end();
  }
}
async function releaseLock(held, repository, connector, log) {
  const { filesAt, github, settingsAt, signal } = repository;
  const { sha } = await readDefaultBranch(github, { signal });
  const cluster = chooseCluster(await settingsAt(sha), { name: held.cluster });
  await connector.withCluster(cluster, filesAt(sha), async ({ write: { lock } }) => {
    const state = await lock.read({ signal });
    const isOurs = state.kind === "operation" && state.holder.identity === held.identity;
    if (!isOurs) return log.info("This job no longer holds the lock");
    const acquired = await lock.acquire(state.holder, { signal });
    const record = acquired.previous ?? state.record;
    await acquired.release(record === void 0 ? {} : { keep: { ...record, state: "cancelled" } });
    log.info("Released the lock. The journal is kept for `/talos continue`.");
  });
}
async function showInterrupted(held, publisher) {
  const { deployment, operation } = held;
  const progress = operation === void 0 ? void 0 : readProgress(operation);
  let commentUrl;
  if (progress !== void 0) {
    const last = progress.state === "running" ? markInterrupted(progress, publisher.redactor) : progress;
    const text = renderProgress(last, { ...publisher.links, now: Date.now() });
    const comment = openProgressComment(held, publisher);
    commentUrl = await comment.finish(progress.id, publisher.isClean([text]) ? text : redactionFailed);
  }
  const description = "Interrupted: the run was cancelled or killed";
  await updateDeployment(deployment, { state: "cancelled", description, commentUrl }, publisher);
}
function markInterrupted(progress, redactor) {
  const endedAt = Date.now();
  const states = { running: "failed", waiting: "not-started" };
  const current = progress.nodes.filter(({ state }) => state === "running").map(({ name }) => name);
  const when = current.length === 0 ? "" : ` while changing ${current.join(", ")}`;
  const resumer = resumesByRerun(progress) ? "the command again" : "`continue`";
  const failRunning = (steps) => steps.map((step) => step.state === "running" ? { ...step, state: "failed", endedAt } : step);
  return {
    ...progress,
    state: "cancelled",
    endedAt,
    reason: {
      code: redactor.text("interrupted"),
      message: redactor.text(`The run was interrupted${when}`),
      hint: redactor.text(`Run ${resumer} to resume from the cluster's current state.`)
    },
    steps: failRunning(progress.steps),
    nodes: progress.nodes.map((node) => ({
      ...node,
      state: states[node.state] ?? node.state,
      steps: failRunning(node.steps)
    }))
  };
}
export {
  cleanUp
};
