import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  listRequests,
  readRequest
} from "./chunk-V2J4GNAV.mjs";
import {
  verifyCommand,
  verifyRun
} from "./chunk-PCH6J7ON.mjs";
import "./chunk-22753Q46.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-5OHMMLHD.mjs";
import {
  resolveTarget
} from "./chunk-VVLXUBHR.mjs";
import "./chunk-DYEVXMOF.mjs";
import {
  retryHint
} from "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import {
  readDefaultBranch
} from "./chunk-2N5CZWJR.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-XT6VOLEE.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/action/command/verify-request.ts
async function verifyRequest(task, repository, pace) {
  const { github, run, signal } = repository;
  let own;
  try {
    const branch = await readDefaultBranch(github, { signal });
    const appId = requireAppId(await repository.settingsAt(branch.sha));
    const stored = await readGenuine(task.requestId, appId, repository);
    if (!task.startedByBot)
      throw unknownRequest("a person started this run", "Comment the command on the pull request.");
    if (task.handedOver) return { kind: "verified", event: { ...task.handedOver, request: { stored, appId } } };
    if (belongsTo(stored, run)) own = stored;
    verifyRun(run, branch);
    own ??= await waitForRunId({ stored, appId }, repository, pace);
    await requireActive({ stored: own, appId }, repository, pace);
    const event = toEvent({ stored: own, appId });
    await resolveTarget(event, repository);
    if (event.comment) await verifyCommand(event, { number: 1, command: own.record.command }, repository);
    return { kind: "verified", event };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof UserError)) throw error;
    return { kind: "refused", error, ...own && { stored: own } };
  }
}
function requireAppId({ bot }) {
  if (bot === void 0) throw unknownRequest("the settings have no bot", "Add `bot.appId` to the settings.");
  return bot.appId;
}
async function readGenuine(id, appId, { github, signal }) {
  const stored = await readRequest(github, id, { signal });
  if (stored?.appId === appId) return stored;
  throw unknownRequest(stored === void 0 ? "it doesn't exist" : "the bot didn't create it");
}
function belongsTo({ runId }, run) {
  return runId !== void 0 && String(runId) === run.id;
}
async function waitForRunId({ stored, appId }, repository, pace) {
  const deadline = pace.now() + 6e4;
  while (pace.now() < deadline) {
    const current = await readGenuine(stored.id, appId, repository);
    if (belongsTo(current, repository.run)) return current;
    await pace.sleep(2e3, repository.signal);
  }
  throw unknownRequest("the bot started another run for it", "See that run for the outcome.");
}
async function requireActive({ stored, appId }, { github, signal }, pace) {
  const { expiresAt } = stored.record;
  if (stored.status === "completed") throw expiredRequest("it has already finished");
  if (pace.now() >= Date.parse(expiresAt)) throw expiredRequest(`it expired at ${expiresAt}`);
  const requests = await listRequests(github, { sha: stored.sha, appId }, { signal });
  const first = requests.find(({ key }) => key === stored.key);
  if (first?.id !== stored.id) throw unknownRequest("it is a duplicate", "See the first request for the outcome.");
}
function toEvent(request) {
  const { requestedAt, cluster, command, headSha, origin, pullRequest, requester } = request.stored.record;
  return {
    id: `check-${request.stored.id}`,
    author: requester,
    lines: [command],
    pullRequest,
    sha: headSha,
    cluster,
    // A label leaves nothing that could be read again.
    ...origin.kind === "comment" && {
      comment: { id: origin.commentId, position: origin.number, since: requestedAt }
    },
    admitted: true,
    request
  };
}
function unknownRequest(reason, hint) {
  return new UserError(`Request not run: ${reason}`, { code: "request_unknown", ...hint !== void 0 && { hint } });
}
function expiredRequest(reason) {
  return new UserError(`Request not run: ${reason}`, { code: "request_expired", hint: retryHint });
}
export {
  verifyRequest
};
