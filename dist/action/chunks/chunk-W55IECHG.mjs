import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  prepareOperation
} from "./chunk-KXZXU36Z.mjs";
import {
  changedNodes,
  changedSince,
  recordedCommand
} from "./chunk-FK3XRUCY.mjs";
import {
  openSigner,
  signJournal,
  verifyComment,
  verifyJournal
} from "./chunk-EEYSR2QJ.mjs";
import {
  errorsOf
} from "./chunk-UYZ55EK4.mjs";
import {
  hasStarted,
  isStopped
} from "./chunk-JZ3KENT4.mjs";
import {
  isWindowOpen
} from "./chunk-N4EH5FYX.mjs";
import {
  clusterAt
} from "./chunk-QNEGJ2MQ.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/on-merge/plan-sync.ts
async function planSync({ cluster, history, ports, sha, signal }, commandText = "sync") {
  const files = history.filesAt(sha);
  const command = recordedCommand({ command: commandText });
  const spec = { cluster: await clusterAt(cluster, files, { signal }), files, command, commandText, requester: "" };
  return prepareOperation(spec, ports, { signal });
}
async function tryPlanSync(context, commandText) {
  return planSync(context, commandText).catch((error) => {
    if (error instanceof UserError && error.code !== "github_failed") return void 0;
    throw error;
  });
}

// src/on-merge/verify-merge.ts
async function verifyMerge(merge, plan, journal, context) {
  const { cluster, history } = context;
  if (cluster.onMerge !== "sync") return "The settings require a separate approval (`onMerge: ask`)";
  if (!await history.mayRun(merge.by, plan.command)) return `${merge.by.login} has no permission to run sync`;
  const signer = openSigner(plan.evidence);
  if (signer === void 0) return "The plan can't be verified, because the nodes have no `machine.token`";
  const shown = await readShown(merge, signer, context);
  if (typeof shown === "string") return shown;
  if (shown.desired !== signer.state.desired)
    return "The default branch has other configs, secrets, images or nodes than the plan showed";
  if (journal && isStopped(journal) && journal.startedAt >= shown.at)
    return `Operation ${journal.id} has stopped since the plan was posted`;
  const drifted = await findDrifted(plan, shown, journal, signer, context);
  if (drifted.length > 0) return `The live config or image of ${drifted.join(", ")} has changed since the plan`;
  return void 0;
}
async function readShown(merge, signer, { cluster, history }) {
  const comment = await history.readPlanComment(merge);
  if (comment === void 0) return "No plan was posted";
  if (comment.updatedAt > merge.at) return "The plan was posted or edited after the merge";
  const state = verifyComment(comment.parts, { cluster: cluster.name, pullRequest: merge.number }, signer);
  if (state === "unsigned") return "The plan was incomplete, or was posted before `onMerge: sync` was set";
  return state === "edited" ? "The plan comment was edited" : { ...state, at: comment.updatedAt };
}
var maxEarlierMerges = 30;
async function findDrifted(plan, shown, journal, signer, context) {
  const pendingIn = ({ nodes }) => nodes.flatMap(({ node, unchanged }) => unchanged ? [] : [node.name]);
  const shownHash = (name) => shown.live[signer.state.live.indexOf(signer.liveHash(name))] ?? "";
  const startsAsShown = (name, state) => state?.live.includes(shownHash(name)) === true;
  const halfDone = changedNodes(journal?.nodes.filter(({ state }) => state !== "done") ?? []);
  let drifted = pendingIn(plan).filter((name) => !startsAsShown(name, signer.state)).filter((name) => !(halfDone.has(name) && startsAsShown(name, journal && verifyJournal(journal, signer))));
  if (drifted.length === 0) return [];
  let merges = 0;
  for await (const earlier of context.history.list(context.sha)) {
    if (++merges > maxEarlierMerges) break;
    const state = await readShown(earlier, signer, context);
    if (typeof state === "string" || state.desired === shown.desired) continue;
    const candidates = drifted.filter((name) => startsAsShown(name, state));
    const synced = candidates.length === 0 ? [] : await findSynced({ ...context, sha: earlier.sha }, signer);
    drifted = drifted.filter((name) => !(candidates.includes(name) && synced.includes(name)));
    if (drifted.length === 0) break;
  }
  return drifted;
}
async function findSynced(context, signer) {
  const { nodes = [], evidence = [] } = await tryPlanSync(context) ?? {};
  const again = openSigner(evidence);
  const names = nodes.flatMap(({ node, unchanged }) => unchanged ? [node.name] : []);
  return names.filter((name) => again?.liveHash(name) === signer.liveHash(name));
}

// src/on-merge/decide-sync.ts
async function decideSync(merge, context) {
  const state = await context.lock.read(context);
  if (state.kind === "person") return wait(merge, `${state.holder.name} has locked the cluster`);
  if (state.kind === "operation" && !state.expired)
    return wait(void 0, `${state.holder.name} is running an operation`);
  const journal = state.record;
  if (merge === void 0 && (journal?.approval === void 0 || isStopped(journal)))
    return wait(void 0, "No merge is waiting");
  const plan = await planSync(context);
  const signer = openSigner(plan.evidence);
  const approval = journal && signer && verifyJournal(journal, signer);
  const unfinished = approval && await decideUnfinished({ ...journal, approval }, merge, plan, context);
  return unfinished ?? (merge ? decideMerge(merge, plan, journal, context) : wait(void 0, "No approved sync is waiting"));
}
async function decideUnfinished(journal, merge, plan, context) {
  const { kind, pullRequest: number, requester: by } = journal.approval;
  const isOwn = merge !== void 0 && merge.number === number;
  if (isStopped(journal))
    return isOwn ? { kind: "notify", pull: merge, notice: { kind: journal.state, nodes: journal.nodes } } : void 0;
  const head = kind === "command" ? await context.history.readHead(number) : context.sha;
  const obstacle = head === void 0 ? "The pull request was closed" : await verifyResume(journal, head, plan, context);
  if (obstacle === void 0) return resume(journal, isOwn ? void 0 : merge, context);
  const { state, revision: sha } = journal;
  if (state === "running" && hasCordon(journal) && !await verifyResume(journal, sha, plan, context))
    return resume(journal, void 0, { ...context, sha });
  if (merge !== void 0 || kind === "merge" || number === void 0) return void 0;
  return { kind: "notify", pull: { number, by }, notice: { kind: "outdated", reason: obstacle } };
}
async function verifyResume(journal, sha, latest, context) {
  const { approval, command } = journal;
  if (approval.kind === "merge" && context.cluster.onMerge !== "sync") return "The setting `onMerge` has changed";
  const plan = sha === context.sha && command === "sync" ? latest : await tryPlanSync({ ...context, sha }, command);
  if (plan === void 0 || openSigner(plan.evidence)?.state.desired !== approval.desired)
    return "The desired state has changed";
  if (changedSince(journal, plan.digest).some((part) => part !== "revision"))
    return "A node has changed or is unreachable";
  if (approval.kind === "review" || await context.history.mayRun(approval.requester, plan.command)) return void 0;
  return `${approval.requester.login} no longer has permission`;
}
function resume(journal, newer, { cluster, ports, sha: validAt }) {
  const { id, approval: origin, command, revision: sha, digest, pausedFor } = journal;
  if (pausedFor === "outside_window" && !isWindowOpen(cluster.windows, ports.pace.now())) {
    return wait(newer, `Operation ${id} waits for the next maintenance window`);
  }
  return { kind: "execute", sync: { origin, command, sha, validAt, digest, resumes: id } };
}
async function decideMerge(merge, plan, journal, context) {
  const notify = (notice) => ({ kind: "notify", pull: merge, notice, plan });
  if (errorsOf(plan.findings).length > 0) return notify({ kind: "blocked" });
  const hasLeftovers = journal?.approval !== void 0 && (hasCordon(journal) || !isStopped(journal));
  if (plan.nodes.every(({ unchanged }) => unchanged) && !hasLeftovers) return notify({ kind: "unchanged" });
  const reason = await verifyMerge(merge, plan, journal, context);
  if (reason !== void 0) return notify({ kind: "asked", reason });
  const { number, by } = merge;
  const { sha } = context;
  const origin = { kind: "merge", pullRequest: number, requester: by, approvedBy: [by.login] };
  return { kind: "execute", sync: { origin, command: "sync", sha, validAt: sha, digest: plan.digest.value } };
}
function hasCordon({ nodes }) {
  return nodes.some((node) => node.state !== "done" && hasStarted(node, "cordon"));
}
function wait(pull, reason) {
  return pull === void 0 ? { kind: "idle", reason } : { kind: "notify", pull, notice: { kind: "waiting", reason } };
}

// src/on-merge.ts
var outcomes = {
  asked: "asked",
  cancelled: "cancelled",
  failed: "failed",
  outdated: "failed",
  succeeded: "succeeded",
  unchanged: "succeeded"
};
async function followMerges(context) {
  const { history } = context;
  const merge = await findOpenMerge(context);
  const decision = await decideSync(merge, context).catch(async (error) => {
    if (merge && error instanceof UserError) await history.notify(merge, { kind: "waiting", reason: error.message });
    throw error;
  });
  if (decision.kind === "notify") {
    const { pull, notice, plan } = decision;
    await (merge ? report(merge, notice, context, plan) : history.notify(pull, notice));
  }
  if (decision.kind === "execute" && merge && !decision.sync.resumes) await supersedeEarlier(merge, context);
  return decision;
}
async function findApprovedSync(context) {
  const decision = await decideSync(await findOpenMerge(context), context);
  return decision.kind === "execute" ? decision.sync : void 0;
}
function syncPorts({ origin, validAt }, { history }) {
  const refuseToQueue = async () => {
    throw new UserError("Another operation has started first", { code: "lock_held" });
  };
  return {
    signApproval: (record, { evidence }) => signJournal(record, origin, evidence),
    async reasonToPause() {
      const head = await history.readHead().catch(() => void 0);
      if (head === validAt) return void 0;
      const message = head ? "The default branch has a newer commit" : "Cannot read the default branch";
      return { code: "superseded", message, hint: "The next run continues if the latest state is approved too." };
    },
    // After another operation, the decision is out of date. A later run decides again.
    ...origin.kind === "merge" && { onQueued: refuseToQueue, onDequeued: refuseToQueue }
  };
}
async function reasonToYield(branch) {
  const hint = "The sync workflow continues if the latest state is approved too.";
  try {
    const sha = await branch.history.readHead() ?? branch.sha;
    const merge = sha === branch.sha ? void 0 : await findLatestMerge({ ...branch, sha });
    if (merge === void 0 || merge.number === (await findLatestMerge(branch))?.number) return void 0;
    return { code: "superseded", message: `Pull request ${merge.number} was merged in the meantime`, hint };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { code: "superseded", message: "Cannot read the default branch", hint: "Run `continue`." };
  }
}
async function concludeSync(sync, end, branch) {
  const { history } = branch;
  const { kind, pullRequest: number, requester: by } = sync.origin;
  const notice = noticeOf(sync, end);
  if (notice && number !== void 0) {
    const own = kind === "command" ? void 0 : await findMerge(number, branch);
    await (own ? report(own, notice, branch) : history.notify({ number, by }, notice));
  }
  const sha = await history.readHead() ?? branch.sha;
  const open = await findOpenMerge({ ...branch, sha });
  if (notice?.kind === "failed" || notice?.kind === "cancelled") {
    if (open) await report(open, notice, { ...branch, sha });
    return false;
  }
  if (end.state === "paused") return sha !== branch.sha || end.reason?.code === "superseded";
  return end.state === "succeeded" && open !== void 0;
}
function noticeOf({ origin, resumes }, { state, reason, nodes }) {
  if (state === "succeeded") return origin.kind === "command" ? void 0 : { kind: state };
  const { code = "", message = "" } = reason ?? {};
  const isTemporary = /^(lock_held|plan_changed|github_failed)$|unreachable$/.test(code);
  const isRetried = resumes !== void 0 || origin.kind === "merge" && isTemporary;
  if (code === "lock_held" && isRetried) return void 0;
  if (state === "refused") return isRetried ? void 0 : { kind: "outdated", reason: message };
  return state === "failed" || state === "cancelled" ? { kind: state, nodes, reason: message } : void 0;
}
async function cancelOpenMerge(requester, branch) {
  const merge = await findOpenMerge(branch);
  if (merge) await report(merge, { kind: "cancelled", reason: `${requester} has aborted it`, nodes: [] }, branch);
  return merge?.number;
}
async function report(merge, notice, branch, plan) {
  await supersedeEarlier(merge, branch);
  await branch.history.notify(merge, notice, plan);
  const outcome = outcomes[notice.kind];
  if (outcome) await branch.history.saveOutcome(merge, outcome);
}
async function findLatestMerge({ cluster, history, sha }) {
  if (cluster.onMerge !== "plan") for await (const merge of history.list(sha)) return merge;
  return void 0;
}
async function findOpenMerge(branch) {
  const merge = await findLatestMerge(branch);
  return merge && !await branch.history.hasOutcome(merge) ? merge : void 0;
}
async function findMerge(number, { history, sha }) {
  for await (const merge of history.list(sha)) if (merge.number === number) return merge;
  return void 0;
}
async function supersedeEarlier(latest, { history, sha }) {
  const earlier = [];
  for await (const merge of history.list(sha)) {
    if (merge.number === latest.number || merge.at > latest.at) continue;
    if (await history.hasOutcome(merge) || !await history.expectsSync(merge)) break;
    earlier.unshift(merge);
  }
  for (const merge of earlier) {
    await history.notify(merge, { kind: "superseded", by: latest.number });
    await history.saveOutcome(merge, "superseded");
  }
}

export {
  followMerges,
  findApprovedSync,
  syncPorts,
  reasonToYield,
  concludeSync,
  cancelOpenMerge,
  findLatestMerge
};
