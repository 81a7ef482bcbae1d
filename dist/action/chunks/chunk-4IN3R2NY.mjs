import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  describePreparation,
  publishPlan
} from "./chunk-73L3SMO7.mjs";
import {
  describeSnapshot
} from "./chunk-5XFH3ABL.mjs";
import {
  renderRefusal
} from "./chunk-CBV4JZS7.mjs";
import {
  resultJson
} from "./chunk-JIA24IMV.mjs";
import {
  writeOutputs,
  writeSummary
} from "./chunk-IVDTT4DL.mjs";
import {
  showStatus,
  writeStatus
} from "./chunk-BXLSZFZH.mjs";
import {
  operationStates
} from "./chunk-KYUCEBGE.mjs";
import {
  replyPlace
} from "./chunk-VVLXUBHR.mjs";
import {
  link
} from "./chunk-NYJXBBS6.mjs";
import {
  riskOf
} from "./chunk-YAPXMYYT.mjs";

// src/report/operation/operation-json.ts
function operationJson(progress, operation, extras) {
  const { id, state, startedAt, endedAt, reason, nodes, steps, findings } = progress;
  const planned = new Map(operation.nodes.map((node) => [node.name, node]));
  return {
    ...baseOf(operation),
    state,
    changed: nodes.length === 0 || nodes.some((node) => node.state !== "unchanged"),
    id,
    startedAt: isoTime(startedAt),
    ...endedAt !== void 0 && { endedAt: isoTime(endedAt) },
    ...reason !== void 0 && { reason },
    nodes: nodes.map((node) => {
      const plan = planned.get(node.name);
      return {
        name: node.name,
        role: node.role,
        state: node.state,
        ...plan !== void 0 && { summary: plan.summary, disruptive: plan.disruptive },
        steps: node.steps.map(stepJson),
        ...node.reason !== void 0 && { reason: node.reason }
      };
    }),
    steps: steps.map(stepJson),
    findings,
    ...extras
  };
}
function baseOf({ command, requester, risk, plan, stages }) {
  const { cluster, revision, digest } = plan;
  const facts = { cluster, revision, command, risk, requester, digest, ...stages && { stages } };
  return { version: 1, kind: "operation", ...facts, plan: resultJson(plan) };
}
function stepJson({ name, state, startedAt, endedAt, detail }) {
  return {
    name,
    state,
    startedAt: isoTime(startedAt),
    ...endedAt !== void 0 && { tookMs: endedAt - startedAt },
    ...detail !== void 0 && { detail }
  };
}
function isoTime(ms) {
  return new Date(ms).toISOString();
}

// src/action/operate-phase/report-outcome.ts
async function reportResult({ prepared, progress, snapshot, suggestedChange }, { context, operation }, display, publisher) {
  const { redactor } = prepared;
  const notes = {
    ...snapshot && { snapshot: redactor.text(describeSnapshot(snapshot)) },
    ...suggestedChange && { suggestion: suggestedChange }
  };
  await writeSummary(await display.finish(progress, notes, redactor));
  const { state, reason } = progress;
  if (state === "running") throw new Error("the operation returned while it was still running");
  const view = describePreparation(prepared, {
    commandText: operation.command,
    requester: context.event.author.login,
    risk: riskOf(prepared.command),
    next: { kind: "changed" }
  });
  if (reason?.code === "plan_changed") {
    const place = replyPlace(context, "new plan", operation.number);
    await writeSummary(await publishPlan(view, { place, redactor }, publisher));
  }
  const extras = {
    ...snapshot && { snapshot: redactor.data(snapshot) },
    ...suggestedChange && { suggestedChange }
  };
  const json = JSON.stringify(operationJson(progress, view, extras));
  return {
    state,
    progress,
    commentUrl: display.url(),
    json: publisher.isClean([json], redactor) ? json : shortJson({ state, omitted: true })
  };
}
async function reportLockCommand({ state, commentUrl }, verified, publisher) {
  const text = verified.command.name === "unlock" ? "The lock is released." : `See ${link("the operation's comment", commentUrl)}.`;
  await showStatus(verified, operationStates[state], text, publisher);
}
async function reportRefusal(error, { command, cluster }, place, publisher) {
  const { links, redactor } = publisher;
  const subject = { command: redactor.text(command), ...cluster && { cluster: redactor.text(cluster) } };
  const text = renderRefusal({ ...subject, error: redactor.error(error) }, links);
  await writeSummary(text);
  await writeStatus(place, text, publisher);
}
function writeOperateOutputs(outcome, { conclude, redactor }) {
  const { state, error, progress, json } = outcome;
  writeOutputs({ outcome: state, result: json ?? shortJson({ state, error: error && redactor.error(error) }) });
  const reason = state === "paused" ? void 0 : progress?.reason?.message;
  conclude(isSuccess(outcome) && reason === void 0 ? [] : [reason ?? error?.message ?? state]);
}
function outcomeOfOperate({ state, progress, error }, digest) {
  const code = state === "succeeded" ? void 0 : progress?.reason?.code ?? error?.code;
  return { outcome: state, digest, ...code && { code }, ...progress && { operation: progress.id } };
}
function isSuccess({ state }) {
  return state === "succeeded" || state === "paused" || state === "handed-over";
}
function shortJson(fields) {
  return JSON.stringify({ version: 1, kind: "operation", ...fields });
}

export {
  reportResult,
  reportLockCommand,
  reportRefusal,
  writeOperateOutputs,
  outcomeOfOperate,
  isSuccess
};
