import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  operationStates
} from "./chunk-KYUCEBGE.mjs";
import {
  approvalText,
  commandTitle,
  replaceStatus
} from "./chunk-SN6B3RQF.mjs";
import {
  commandPlace
} from "./chunk-VVLXUBHR.mjs";
import {
  footerLine
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan
} from "./chunk-CLBPKZDL.mjs";
import {
  openLiveComment
} from "./chunk-YK3MDV67.mjs";
import {
  isStopped
} from "./chunk-JZ3KENT4.mjs";

// src/action/command/show-status.ts
async function showStatus(subject, state, text, publisher) {
  const { context, operation, approvedBy } = subject;
  const { links, redactor } = publisher;
  const headline = [state, approvalText(redactor.data(approvedBy))].filter(Boolean).join(", ");
  const title = commandTitle({ command: redactor.text(operation.command), cluster: redactor.text(operation.cluster) });
  const status = `## ${title}: ${headline}

${text}

${footerLine([], links)}`;
  await writeStatus(commandPlace(context, operation.number), status, publisher);
  return status;
}
async function showApproval(subject, publisher) {
  if (subject.approvedBy.length === 0) return;
  await showStatus(subject, "\u{1F680} starts now", "Nothing runs if the plan has changed since.", publisher);
}
async function showDiscarded(record, text, publisher) {
  const { links, redactor } = publisher;
  const { id, approval, command, cluster } = record;
  if (approval?.pullRequest === void 0 || isStopped(record)) return;
  const title = commandTitle(redactor.data({ command, cluster }));
  const footer = footerLine([`Operation ${codeSpan(redactor.text(id))}`], links);
  const status = `## ${title}: ${operationStates.cancelled}

${text} To see what is left, comment \`/talos diff\`.

${footer}`;
  await writeStatus({ number: approval.pullRequest, key: `operation ${id}` }, status, publisher);
}
async function writeStatus(place, status, { post, finalSignal }) {
  if (place === void 0) return;
  const edit = (comment) => replaceStatus(comment, status);
  await post((github, waiting) => openLiveComment(github, place).write(edit, waiting), finalSignal());
}

export {
  showStatus,
  showApproval,
  showDiscarded,
  writeStatus
};
