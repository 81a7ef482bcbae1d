import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  showProgress
} from "./chunk-VPD7ZEYT.mjs";
import {
  authorizeResume,
  lockDigest,
  requireResumable,
  watchLock
} from "./chunk-ZPR52XII.mjs";
import {
  requireApproval
} from "./chunk-F63JKC63.mjs";
import {
  choosePolicy,
  environmentOf,
  requireOwnReview
} from "./chunk-JPIPBV46.mjs";
import {
  parseOperation
} from "./chunk-OHX6XALY.mjs";
import {
  isSuccess,
  outcomeOfOperate,
  reportLockCommand,
  reportRefusal,
  reportResult,
  writeOperateOutputs
} from "./chunk-4IN3R2NY.mjs";
import {
  specOf
} from "./chunk-73L3SMO7.mjs";
import {
  commandIn,
  planChanged,
  refuseFork,
  refuseUnencryptedSnapshot,
  requireNamedCommit,
  verifyCommand,
  verifyRun
} from "./chunk-PCH6J7ON.mjs";
import {
  operate
} from "./chunk-KXZXU36Z.mjs";
import {
  continueOperation
} from "./chunk-FK3XRUCY.mjs";
import {
  showApproval,
  showDiscarded,
  showStatus
} from "./chunk-BXLSZFZH.mjs";
import {
  commandPlace,
  openCommand,
  requirePermission
} from "./chunk-VVLXUBHR.mjs";
import {
  headMoved
} from "./chunk-NA3SRWOT.mjs";
import {
  codeSpan
} from "./chunk-CLBPKZDL.mjs";
import {
  awaitApi,
  failureStatus,
  ignoreStatus,
  openApi
} from "./chunk-BB7ZNWSR.mjs";
import {
  riskOf
} from "./chunk-YAPXMYYT.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/adapters/github/dispatch-workflow.ts
async function dispatchWorkflow(github, dispatch, options) {
  const { rest, repoWithoutRetry } = await openApi(github, options);
  const { workflow, ref, inputs } = dispatch;
  const create = rest.actions.createWorkflowDispatch;
  const send = (withDetails) => create({
    ...repoWithoutRetry,
    workflow_id: workflow,
    ref,
    inputs,
    ...withDetails && { return_run_details: true }
  });
  const what = `start the workflow ${workflow}`;
  const call = sendCompatibly(send, create.endpoint.DEFAULTS.baseUrl).catch((error) => {
    throw explain(what, dispatch, error);
  });
  return runOf((await awaitApi(call, what, "actions: write")).data);
}
function explain(what, { workflow, ref }, cause) {
  const status = failureStatus(cause);
  if (status === 404) {
    return new UserError(`Cannot ${what}: it wasn't found on ${ref}`, {
      code: "github_failed",
      hint: `Add .github/workflows/${workflow} to that branch, and grant \`actions: write\`.`,
      cause
    });
  }
  if (status !== 400 && status !== 422) return cause;
  return new UserError(`Cannot ${what}: GitHub refused it`, {
    code: "github_failed",
    hint: "Check that the workflow is enabled and has a workflow_dispatch trigger with the example's inputs.",
    cause
  });
}
var withoutDetails = /* @__PURE__ */ new Set();
async function sendCompatibly(send, host) {
  const detailed = withoutDetails.has(host) ? void 0 : await send(true).catch(ignoreStatus(400, 422));
  if (detailed !== void 0) return detailed;
  const response = await send(false);
  withoutDetails.add(host);
  return response;
}
function runOf(data) {
  if (typeof data !== "object" || data === null) return void 0;
  if (!("workflow_run_id" in data) || !("html_url" in data)) return void 0;
  const { workflow_run_id: runId, html_url: url } = data;
  return typeof runId === "number" && typeof url === "string" ? { runId, url } : void 0;
}

// src/action/operate-phase/verify-operation.ts
async function verifyOperation(operation, open) {
  const context = open();
  const { event, repository } = context;
  const target = await context.target();
  verifyRun(repository.run, target.defaultBranch);
  refuseFork(target);
  const command = await verifyCommand(event, operation, repository);
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);
  requireNamedCommit(command, target);
  const risk = command.name === "continue" ? assumedRisk(operation, cluster, event) : riskOf(command);
  const policy = requireSamePolicy(operation, cluster, risk, event);
  if (appliesHead(command) && target.sha !== operation.sha) throw headMoved(event.pullRequest);
  requireOwnReview(policy, operation.number, event);
  const approvedBy = await requireApproval(policy, { risk, command, cluster, digest: operation.digest }, context);
  const verifyAgain = async () => void await verifyOperation(operation, open);
  return { operation, context, command, cluster, approvedBy, verifyAgain };
}
function appliesHead({ name }) {
  return name !== "unlock" && name !== "continue";
}
async function verifyResume(state, verified) {
  const { context, operation } = verified;
  const record = requireResumable(state, context.event);
  if (record.digest !== operation.digest || record.revision !== operation.sha) {
    throw planChanged("another operation has been interrupted since the plan");
  }
  const { command, cluster } = await authorizeResume(record, verified.cluster, context);
  const risk = riskOf(command);
  const policy = requireSamePolicy(operation, cluster, risk, context.event);
  await requireApproval(policy, { risk, command, cluster, digest: operation.digest }, context);
  return record;
}
function assumedRisk({ environment }, cluster, event) {
  return environment === environmentOf(choosePolicy(cluster, "change", event)) ? "change" : "destroy";
}
function requireSamePolicy(operation, cluster, risk, event) {
  const policy = choosePolicy(cluster, risk, event);
  if (cluster.name === operation.cluster && environmentOf(policy) === operation.environment) return policy;
  throw planChanged("the cluster's settings have changed since the plan");
}

// src/action/operate-phase/run-operate-phase.ts
async function runOperatePhase(event, job, cancel) {
  const { connector, inputs, publisher, repository } = job;
  const operation = parseOperation(inputs.operation);
  if (operation.digest !== inputs.planDigest) {
    throw new UserError("Command not run: the inputs operation and plan-digest don't match", { code: "input_invalid" });
  }
  const open = () => openCommand(pinCommit(event, operation), repository, inputs.cluster);
  const react = (content) => publisher.react(event.reactTo, content, AbortSignal.timeout(5e3));
  let outcome;
  try {
    const verified = await verifyOperation(operation, open);
    await Promise.all([react("rocket"), showApproval(verified, publisher)]);
    cancel.enableGracePeriod();
    outcome = await executeCommand(verified, connector, publisher, { signal: cancel.signal, stop: cancel.stop });
    if (!appliesHead(verified.command)) await reportLockCommand(outcome, verified, publisher);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    publisher.log.failure(error);
    await reportRefusal(error, operation, commandPlace(open(), operation.number), publisher);
    outcome = { state: cancel.stop.aborted ? "cancelled" : "refused", error };
  }
  await react(isSuccess(outcome) ? "+1" : "-1");
  writeOperateOutputs(outcome, publisher);
  return outcomeOfOperate(outcome, operation.digest);
}
function pinCommit(event, { command, sha }) {
  const isResumed = event.pullRequest !== void 0 && commandIn(command)?.name === "continue";
  return isResumed || /^0+$/.test(sha) ? event : { ...event, plannedSha: sha };
}
async function executeCommand(verified, connector, publisher, options) {
  const { cluster, command, context, operation } = verified;
  const { log } = publisher;
  const { signal } = options;
  const { settingsSha, isMerged, pullRequest } = await context.target();
  if (isMerged && pullRequest && (command.name === "sync" || command.name === "continue")) {
    await (await import("./post-merge-notice-EMPQDJVH.mjs")).removeMergeNotice(pullRequest, cluster, publisher);
  }
  const files = context.repository.filesAt(appliesHead(command) ? operation.sha : settingsSha);
  return connector.withCluster(cluster, files, async (opened) => {
    const readLock = () => watchLock(opened.write.lock, { pace: opened.pace, signal, say: log.info });
    if (command.name === "unlock") {
      if (lockDigest(await readLock()) !== operation.digest) throw planChanged("the lock has changed since the plan");
      await opened.write.lock.unlock({ signal });
      return { state: "succeeded" };
    }
    const holder = holderOf(verified, publisher.links.runUrl);
    const display = showProgress(verified, holder, publisher);
    const place = pullRequest === void 0 ? "" : ` on #${pullRequest}`;
    const ports = {
      ...opened,
      holder,
      onOperation: display.update,
      onReplace: (record) => showDiscarded(record, `A newer operation${place} has replaced this one.`, publisher),
      ...handOverPort(verified, log),
      ...queuePorts(verified, publisher),
      ...verified.ports ?? { ...await signingPort(verified), ...await newerMergePort(verified, publisher) }
    };
    try {
      const result = command.name === "continue" ? await resume(await readLock(), verified, ports, options) : await start(verified, ports, options);
      return await reportResult(result, verified, display, publisher);
    } catch (error) {
      const state = await display.fail(error, signal.aborted ? "cancelled" : "failed");
      if (state === void 0 || !(error instanceof UserError)) throw error;
      log.failure(error);
      return { state, error };
    }
  });
}
async function start(verified, ports, options) {
  const { cluster, command, context } = verified;
  if (!("dryRun" in command) || command.dryRun) {
    throw new UserError(`Cannot execute ${command.name}: it changes nothing`, { code: "input_invalid" });
  }
  refuseUnencryptedSnapshot(command, cluster, (await context.target()).defaultBranch);
  const { digest, parts } = verified.operation;
  return operate(await specOf(command, cluster, context), ports, { digest, ...parts && { parts } }, options);
}
async function resume(state, verified, ports, options) {
  const { cluster, context } = verified;
  if (verified.resumes && state.kind === "free" && state.record?.state === "cancelled")
    throw planChanged("it was aborted");
  const id = verified.resumes ?? (await verifyResume(state, verified)).id;
  const openFiles = async (revision) => context.repository.filesAt(revision);
  const earlier = await openFiles((await context.target()).settingsSha);
  return continueOperation({ cluster, openFiles, earlier, requester: context.event.author.login, id }, ports, options);
}
function holderOf({ context, operation }, url) {
  const { id, attempt } = context.repository.run;
  const name = `${context.event.author.login} via run ${id}`;
  return { name, identity: `run-${id}-${attempt}-${operation.number}`, url };
}
function queuePorts(verified, publisher) {
  const onQueued = async ({ name }) => {
    const text = `The command was queued behind the operation of ${codeSpan(publisher.redactor.text(name))}.`;
    publisher.log.info(text);
    await showStatus(verified, "\u23F3 queued", `${text} It starts when the cluster lock is free.`, publisher);
  };
  return { onQueued, onDequeued: verified.verifyAgain };
}
async function signingPort({
  command,
  context: { event },
  approvedBy
}) {
  if (command.name !== "sync" || command.now) return {};
  const { signJournal } = await import("./signatures-O5UGFZGD.mjs");
  const origin = { kind: "command", pullRequest: event.pullRequest, requester: event.author, approvedBy };
  return { signApproval: (record, { evidence }) => signJournal(record, origin, evidence) };
}
async function newerMergePort({ cluster, command, context }, publisher) {
  const { sha, settingsSha } = await context.target();
  if (cluster.onMerge === "plan" || sha !== settingsSha || !["sync", "continue"].includes(command.name)) return {};
  const { openMergeHistory } = await import("./merge-history-HRKC6GRJ.mjs");
  const { reasonToYield } = await import("./on-merge-GD43H3D3.mjs");
  const history = openMergeHistory(cluster, context.repository, publisher);
  return { reasonToPause: () => reasonToYield({ cluster, history, sha }) };
}
function handOverPort({ cluster, context }, log) {
  const { event, repository } = context;
  const { workflow } = repository.run;
  if (workflow === void 0 || event.handOver) return {};
  const handOver = async (operation) => {
    const inputs = {
      command: "continue",
      cluster: cluster.name,
      operation,
      ...event.pullRequest !== void 0 && { "pull-request": String(event.pullRequest) },
      // The bot finds the new run by this id.
      ...event.request && { "request-id": String(event.request.stored.id) }
    };
    const ref = (await context.target()).defaultBranch.name;
    await dispatchWorkflow(repository.github, { workflow, ref, inputs }, { signal: AbortSignal.timeout(3e4) });
    log.info(`Handed over: started ${workflow} to resume ${operation}`);
  };
  return { handOver };
}

export {
  dispatchWorkflow,
  runOperatePhase,
  executeCommand
};
