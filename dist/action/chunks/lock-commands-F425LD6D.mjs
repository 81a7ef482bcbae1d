import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitingComment,
  scheduled
} from "./chunk-IX7QAHYC.mjs";
import {
  abortOperation,
  authorizeResume,
  lockDigest,
  requireResumable,
  watchLock
} from "./chunk-ZPR52XII.mjs";
import {
  approvalMissing,
  findCommentApproval
} from "./chunk-F63JKC63.mjs";
import {
  choosePolicy,
  requireOwnReview,
  requireReviewers
} from "./chunk-JPIPBV46.mjs";
import "./chunk-V2J4GNAV.mjs";
import "./chunk-WXHCVWCQ.mjs";
import {
  refuseFork,
  refuseLaterPush,
  verifyRun
} from "./chunk-PCH6J7ON.mjs";
import "./chunk-FK3XRUCY.mjs";
import "./chunk-22753Q46.mjs";
import {
  formatCommand,
  shortDigest
} from "./chunk-46ODJMBA.mjs";
import "./chunk-IVDTT4DL.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import {
  showApproval,
  showDiscarded,
  showStatus
} from "./chunk-BXLSZFZH.mjs";
import "./chunk-KYUCEBGE.mjs";
import {
  planMarker
} from "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import {
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import {
  hintText
} from "./chunk-CLBPKZDL.mjs";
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
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import {
  riskOf
} from "./chunk-YAPXMYYT.mjs";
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

// src/action/plan-phase/lock-commands.ts
async function answerLockCommand({ command, number }, context, connector, publisher) {
  const { links, log, redactor } = publisher;
  const { filesAt, run, signal } = context.repository;
  const { login, id } = context.event.author;
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  const target = await context.target();
  refuseFork(target);
  verifyRun(run, target.defaultBranch);
  const answer = (text) => ({ answers: [{ kind: "said", message: redactor.text(text) }] });
  return connector.withCluster(cluster, filesAt(target.settingsSha), async ({ write: { lock }, pace }) => {
    const watching = { pace, signal, say: log.info };
    if (command.name === "abort") {
      const onCancel = (record) => showDiscarded(record, "It was aborted while it waited.", publisher);
      const [abort] = await Promise.allSettled([abortOperation(lock, login, { ...watching, onCancel })]);
      const cancelled = cluster.onMerge !== "plan" && await cancelMerge(cluster, context, publisher);
      if (abort.status === "fulfilled") return answer(`${abort.value}.`);
      if (!cancelled || abort.reason?.code !== "nothing_to_continue") throw abort.reason;
      return answer(`The sync for #${cancelled} won't start.`);
    }
    if (command.name === "lock") {
      await lock.lockFor({ name: login, identity: `github-${id}`, url: links.runUrl }, command.reason, { signal });
      return answer("The cluster is locked: no operation starts until `/talos unlock`.");
    }
    await refuseLaterPush(context);
    const state = await watchLock(lock, watching);
    const plan = command.name === "unlock" ? planUnlock(state, command) : await planResume(state, cluster, context);
    const { sha, digest } = plan;
    const operation = { number, command: formatCommand(command), cluster: cluster.name, sha, digest };
    const { ask, approvedBy = [], ...result } = await requestApproval(operation, plan.command, cluster, context);
    redactor.allow(shortDigest(digest));
    const subject = { context, operation, approvedBy };
    if (approvedBy.length > 0) return showApproval(subject, publisher).then(() => result);
    const safe = (text2) => hintText(redactor.text(text2));
    const text = [safe(ask ?? "No approval is required."), planMarker, safe(plan.description)].join("\n\n");
    return {
      ...result,
      summary: await showStatus(subject, ask ? "\u270B needs approval" : "\u{1F680} starts now", text, publisher)
    };
  });
}
async function cancelMerge(cluster, context, publisher) {
  const { isMerged, sha } = await context.target();
  if (!isMerged) return void 0;
  const { openMergeHistory } = await import("./merge-history-HRKC6GRJ.mjs");
  const { cancelOpenMerge } = await import("./on-merge-GD43H3D3.mjs");
  const history = openMergeHistory(cluster, context.repository, publisher);
  return cancelOpenMerge(context.event.author.login, { cluster, sha, history });
}
function planUnlock(state, command) {
  if (state.kind === "free") throw new UserError("Cannot unlock: the lock is free", { code: "nothing_to_continue" });
  const reason = state.kind === "person" && state.reason !== void 0 ? ` (${state.reason})` : "";
  const description = `${state.holder.name} has held the lock since ${state.since}${reason}.`;
  return { command, description, sha: "0".repeat(40), digest: lockDigest(state) };
}
async function planResume(state, cluster, context) {
  const record = requireResumable(state, context.event);
  const { command } = await authorizeResume(record, cluster, context);
  const pending = record.nodes.filter((node) => node.state !== "done" && node.state !== "unchanged");
  const rest = pending.map(({ name }) => name).join(", ") || "its final steps";
  const description = `Operation ${record.id} (${record.command}) by ${record.requester} will resume with ${rest}.`;
  return { command, description, sha: record.revision, digest: record.digest };
}
async function requestApproval(operation, command, cluster, context) {
  const { digest, number } = operation;
  const policy = choosePolicy(cluster, riskOf(command), context.event);
  requireOwnReview(policy, number, context.event);
  if (policy.kind === "none") return scheduled(operation, policy);
  if (policy.kind === "environment") {
    await requireReviewers(policy.environment, riskOf(command), context.repository);
    const ask2 = `This needs approval in the environment ${policy.environment}: open the workflow run and select Review deployments.`;
    return { ...scheduled(operation, policy), ask: ask2 };
  }
  const approval = await findCommentApproval({ command, cluster, digest }, context);
  if (approval) return { ...scheduled(operation, policy), approvedBy: [approval.person.login] };
  if (context.event.handOver) throw approvalMissing("nobody has approved it");
  const ask = `A second person must comment \`/talos approve ${shortDigest(digest)}\` or \`/talos reject\`.`;
  return { ...awaitingComment(digest), ask };
}
export {
  answerLockCommand
};
