import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  awaitingComment,
  scheduled
} from "./chunk-IX7QAHYC.mjs";
import {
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
  describePreparation,
  hasWork,
  publishPlan,
  specOf
} from "./chunk-73L3SMO7.mjs";
import {
  refuseFork,
  refuseLaterPush,
  refuseUnencryptedSnapshot,
  verifyRun
} from "./chunk-PCH6J7ON.mjs";
import {
  prepareOperation
} from "./chunk-KXZXU36Z.mjs";
import "./chunk-FK3XRUCY.mjs";
import "./chunk-22753Q46.mjs";
import {
  shortDigest
} from "./chunk-46ODJMBA.mjs";
import "./chunk-CXV3SX5K.mjs";
import "./chunk-IVDTT4DL.mjs";
import "./chunk-NXK2SKNF.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import {
  showApproval
} from "./chunk-BXLSZFZH.mjs";
import "./chunk-KYUCEBGE.mjs";
import "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import {
  commandPlace,
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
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
import "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/action/plan-phase/propose-operation.ts
async function proposeOperation({ command, number }, context, connector, publisher) {
  const { signal } = context.repository;
  const { cluster, policy, sha } = await admit(command, number, context);
  const spec = await specOf(command, cluster, context);
  const { commandText, files, requester } = spec;
  const operation = { number, command: commandText, cluster: cluster.name, sha };
  const approval = policy.kind === "comment" && await findCommentApproval({ command, cluster }, context);
  if (approval) {
    publisher.log.info(`Approved by ${approval.person.login}`);
    await showApproval({ context, operation, approvedBy: [approval.person.login] }, publisher);
    return scheduled({ ...operation, digest: approval.digest }, policy);
  }
  publisher.log.info(`Planning ${command.name} on ${cluster.name} at ${sha.slice(0, 12)}`);
  const plan = await connector.withCluster(
    cluster,
    files,
    ({ write: _, ...ports }) => prepareOperation(spec, ports, { signal })
  );
  const next = await chooseNextStep(plan, policy, context.repository);
  const view = describePreparation(plan, { commandText, requester, risk: riskOf(command), next });
  const place = commandPlace(context, number);
  const summary = await publishPlan(view, { place, redactor: plan.redactor }, publisher);
  const { value: digest, parts } = plan.digest;
  const isScheduled = next.kind === "approval" || next.kind === "starts";
  return { summary, ...isScheduled ? scheduled({ ...operation, digest, parts }, policy) : unscheduled(plan, next) };
}
async function admit(command, number, context) {
  const { event, repository } = context;
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  const target = await context.target();
  refuseFork(target);
  const policy = command.dryRun ? { kind: "none" } : choosePolicy(cluster, riskOf(command), event);
  if (!command.dryRun) {
    verifyRun(repository.run, target.defaultBranch);
    await refuseLaterPush(context);
  }
  refuseUnencryptedSnapshot(command, cluster, target.defaultBranch);
  requireOwnReview(policy, number, event);
  return { cluster, policy, sha: target.sha };
}
async function chooseNextStep(plan, policy, repository) {
  const { command, digest, findings, redactor } = plan;
  if (command.dryRun) return { kind: "dry-run" };
  if (findings.some(({ severity }) => severity === "error")) return { kind: "refused" };
  if (!hasWork(plan)) return { kind: "nothing-to-do" };
  redactor.allow(shortDigest(digest.value));
  if (policy.kind === "comment") return { kind: "comment-approval", plan: redactor.text(shortDigest(digest.value)) };
  if (policy.kind === "none") return { kind: "starts" };
  const warnings = await requireReviewers(policy.environment, riskOf(command), repository);
  return { kind: "approval", environment: redactor.text(policy.environment), warnings };
}
function unscheduled({ digest: { value: digest }, findings }, { kind }) {
  if (kind === "comment-approval") return awaitingComment(digest);
  if (kind === "nothing-to-do") return { outcome: { outcome: kind, digest } };
  const error = kind === "refused" && findings.find(({ severity }) => severity === "error");
  return { outcome: error ? { outcome: "refused", code: error.code, digest } : { outcome: "answered", digest } };
}
export {
  proposeOperation
};
