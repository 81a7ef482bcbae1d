import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  openMergeHistory,
  readBranch,
  withMergeContext
} from "./chunk-R3FEIULS.mjs";
import {
  findReviewers
} from "./chunk-CXVPZFJG.mjs";
import {
  concludeSync,
  findApprovedSync,
  findLatestMerge,
  syncPorts
} from "./chunk-W55IECHG.mjs";
import {
  dispatchWorkflow,
  executeCommand
} from "./chunk-EXGIEHG3.mjs";
import "./chunk-VPD7ZEYT.mjs";
import "./chunk-ZPR52XII.mjs";
import {
  requireApproval
} from "./chunk-F63JKC63.mjs";
import "./chunk-JPIPBV46.mjs";
import {
  parseOperation
} from "./chunk-OHX6XALY.mjs";
import "./chunk-V2J4GNAV.mjs";
import {
  writeOperateOutputs
} from "./chunk-4IN3R2NY.mjs";
import "./chunk-WXHCVWCQ.mjs";
import "./chunk-73L3SMO7.mjs";
import "./chunk-5XFH3ABL.mjs";
import {
  planChanged
} from "./chunk-PCH6J7ON.mjs";
import "./chunk-KXZXU36Z.mjs";
import {
  recordedCommand
} from "./chunk-FK3XRUCY.mjs";
import "./chunk-22753Q46.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-EEYSR2QJ.mjs";
import "./chunk-YCZVRTEH.mjs";
import "./chunk-LK5KWYPA.mjs";
import "./chunk-UT2Q2BFY.mjs";
import "./chunk-CXV3SX5K.mjs";
import "./chunk-CBV4JZS7.mjs";
import "./chunk-JIA24IMV.mjs";
import "./chunk-IVDTT4DL.mjs";
import "./chunk-NXK2SKNF.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-BXLSZFZH.mjs";
import "./chunk-KYUCEBGE.mjs";
import "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import {
  openCommand
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import {
  chooseCluster
} from "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-XT6VOLEE.mjs";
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
import "./chunk-AC4ITCVB.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-DQJSBZZ2.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
import "./chunk-USO4Y6NQ.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-F6E5SK7H.mjs";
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

// src/action/operate-phase/sync-merges.ts
async function syncMerges(job, cancel) {
  const { connector, inputs, publisher, repository } = job;
  const planned = parseOperation(inputs.operation);
  const { sha, settings } = await readBranch(repository);
  const cluster = chooseCluster(settings, { name: planned.cluster });
  const branch = { cluster, sha, history: openMergeHistory(cluster, repository, publisher), signal: repository.signal };
  const isReviewed = planned.environment !== "";
  const sync = await (isReviewed ? verifyReview(planned, branch, repository) : withMergeContext(branch, connector, findApprovedSync));
  if (sync === void 0) return publisher.log.info("Nothing to do: the sync is no longer due");
  const ports = { ...syncPorts(sync, branch), handOver: () => runAgain(repository) };
  const verified = { ...toOperation(sync, planned, branch, repository), ports };
  cancel.enableGracePeriod();
  const outcome = await executeCommand(verified, connector, publisher, cancel).catch(toRefusal);
  writeOperateOutputs(outcome, publisher);
  const { state, progress, error } = outcome;
  if (await concludeSync(sync, progress ?? { state, nodes: [], ...error && { reason: error } }, branch))
    await runAgain(repository);
}
async function verifyReview(planned, branch, repository) {
  const { environment, digest, sha } = planned;
  const { cluster } = branch;
  const merge = await findLatestMerge(branch);
  if (merge === void 0 || merge.number !== planned.pullRequest)
    throw planChanged("this is no longer the latest merge");
  if (environment !== await findReviewers(cluster, repository))
    throw planChanged("the cluster's settings have changed since the plan");
  const subject = { command: recordedCommand({ command: "sync" }), risk: "change", cluster, digest };
  const context = openCommand({ author: merge.by, lines: [] }, repository);
  const approvedBy = await requireApproval({ kind: "environment", environment }, subject, context);
  return {
    origin: { kind: "review", pullRequest: merge.number, requester: merge.by, approvedBy },
    command: "sync",
    sha,
    validAt: sha,
    digest
  };
}
function toOperation(sync, planned, branch, repository) {
  const { cluster } = branch;
  const { command, digest, sha, resumes, origin } = sync;
  const { requester: author, pullRequest, approvedBy } = origin;
  const event = { author, lines: [command], ...pullRequest && { pullRequest }, ...!resumes && { plannedSha: sha } };
  return {
    // The environment gets a deployment even if the job needed no review.
    operation: { ...planned, command, digest, sha, environment: cluster.environment ?? "" },
    context: openCommand(event, repository),
    command: resumes ? { name: "continue" } : recordedCommand(sync),
    cluster,
    approvedBy,
    resumes,
    // Only a reviewed sync queues for the lock.
    verifyAgain: async () => void await verifyReview(planned, { ...branch, sha: (await readBranch(repository)).sha }, repository)
  };
}
function toRefusal(error) {
  if (error instanceof UserError) return { state: "refused", error };
  throw error;
}
async function runAgain({ github, run: { workflow, ref } }) {
  if (workflow === void 0) return;
  const target = { workflow, ref: ref.replace("refs/heads/", ""), inputs: {} };
  await dispatchWorkflow(github, target, { signal: AbortSignal.timeout(3e4) });
}
export {
  syncMerges
};
