import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  createRunLog,
  listenForCancel,
  openJob
} from "./chunk-XGEZA5DR.mjs";
import {
  realPace
} from "./chunk-UT2Q2BFY.mjs";
import {
  renderErrorComment
} from "./chunk-CBV4JZS7.mjs";
import {
  cancelledOutcome,
  expectRunNote,
  internalError,
  outcomeOfError,
  writeOutputs,
  writeRunNote,
  writeSummary
} from "./chunk-IVDTT4DL.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import {
  setFailed
} from "./chunk-VJADHFKF.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import {
  visibleText
} from "./chunk-PHGQARF4.mjs";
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

// src/action/run-task.ts
async function runTask(task, environment) {
  const log = createRunLog((text) => process.stdout.write(text));
  const cancel = listenForCancel(log);
  const readOnly = task.kind === "pull-request" && (task.fork || environment["GITHUB_ACTOR"] === "dependabot[bot]");
  try {
    const job = openJob(environment, { log, signal: cancel.signal, readOnly });
    const { phase } = job.inputs;
    if (phase === "watch") await (await import("./watch-runner-MICKO622.mjs")).watchRunner(task, job, realPace);
    else if (job.inputs.mode === "snapshot") {
      const { takeScheduledSnapshots } = await import("./scheduled-snapshot-KPSX56UF.mjs");
      await takeScheduledSnapshots(environment["GITHUB_EVENT_NAME"], job);
    } else if (task.kind === "command") await runPhase(task.event, job, cancel);
    else if (task.kind === "request") await runRequest(task, phase, job, cancel);
    else if (job.inputs.mode === "sync") await runSync(job, cancel);
    else await (await import("./diff-event-D5CCNT4S.mjs")).diffEvent(task, job);
  } catch (error) {
    if (cancel.signal.aborted) setFailed("Cancelled");
    else await reportFailure(error, log);
  } finally {
    cancel.end();
    setTimeout(() => process.exit(), 1e4).unref();
  }
}
async function runPhase(event, job, cancel) {
  return job.inputs.phase === "operate" ? (await import("./run-operate-phase-PDP4RRTL.mjs")).runOperatePhase(event, job, cancel) : (await import("./run-plan-phase-RDQEUZDH.mjs")).runPlanPhase(event, job);
}
async function runSync(job, cancel) {
  return job.inputs.phase === "operate" ? (await import("./sync-merges-WL5Q75GW.mjs")).syncMerges(job, cancel) : (await import("./plan-merges-7OQ3E4N6.mjs")).planMerges(job);
}
async function runRequest(task, phase, job, cancel) {
  const subject = { request: task.requestId, phase };
  expectRunNote(subject);
  try {
    const { verifyRequest } = await import("./verify-request-M4GZJIO5.mjs");
    const result = await verifyRequest(task, job.repository, realPace);
    const running = result.kind === "refused" ? refuseRequest(result, job) : runPhase(result.event, job, cancel);
    writeRunNote(subject, await running);
  } catch (error) {
    writeRunNote(subject, cancel.signal.aborted ? cancelledOutcome(subject.phase) : outcomeOfError(error));
    throw error;
  }
}
async function refuseRequest({ error, stored }, { inputs, publisher, repository }) {
  const { reportRefusal, writeOperateOutputs } = await import("./report-outcome-C6YMQUX3.mjs");
  const { log, redactor, links } = publisher;
  log.failure(error);
  if (stored === void 0) await writeSummary(renderErrorComment(redactor.error(error), links));
  else {
    const { commandPlace } = await import("./command-context-YXJCDRE7.mjs");
    const event = { id: `check-${stored.id}`, pullRequest: stored.record.pullRequest };
    await reportRefusal(error, stored.record, commandPlace({ event, repository }, 1), publisher);
  }
  if (inputs.phase === "operate") writeOperateOutputs({ state: "refused", error }, publisher);
  else {
    writeOutputs({ operate: "false", operations: "" });
    publisher.conclude([error.message]);
  }
  return outcomeOfError(error);
}
async function reportFailure(error, log) {
  log.failure(error);
  const safe = log.redactor.error(error);
  setFailed(safe.kind === "user" ? visibleText(safe.message) : internalError);
  const result = JSON.stringify({ version: 1, kind: "run", plans: [], errors: [{ error: safe }] });
  writeOutputs({ changed: "false", nodes: "[]", reboot: "[]", digest: "", result });
  await writeSummary(renderErrorComment(safe, {}));
}
export {
  runTask
};
