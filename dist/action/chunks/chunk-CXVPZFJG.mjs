import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readEnvironment
} from "./chunk-WXHCVWCQ.mjs";
import {
  describePreparation,
  publishPlan
} from "./chunk-73L3SMO7.mjs";
import {
  publishDriftIssue
} from "./chunk-LK5KWYPA.mjs";
import {
  writeSummary
} from "./chunk-IVDTT4DL.mjs";
import {
  codeBlock,
  footerLine,
  link,
  tableText
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan,
  escapeMarkdown,
  hintText
} from "./chunk-CLBPKZDL.mjs";
import {
  removeStickyComment
} from "./chunk-YK3MDV67.mjs";

// src/report/operation/render-merge-notice.ts
var states = {
  asked: "\u270B needs approval",
  blocked: "\u26D4 blocked",
  cancelled: "\u{1F6D1} stopped",
  failed: "\u274C failed",
  outdated: "\u{1F500} can't go ahead",
  succeeded: "\u2705 done",
  superseded: "\u23ED\uFE0F part of a later merge",
  unchanged: "\u2705 nothing to do",
  waiting: "\u23F3 waiting"
};
function renderMergeNotice(notice, context) {
  const { state, text } = describeNotice(notice, context);
  return `## ${codeSpan("/talos sync")} on ${codeSpan(context.cluster)}: ${state}

${text}

${footerLine([], context)}`;
}
function describeNotice(notice, context) {
  return { state: states[notice.kind], text: paragraphsOf(notice, context).filter(Boolean).join("\n\n") };
}
function paragraphsOf(notice, context) {
  const { environment, mention, redactor, runUrl } = context;
  const person = /^[\w-]+$/.test(mention) ? `@${mention} ` : "";
  const reason = "reason" in notice && notice.reason ? `${hintText(redactor.text(notice.reason))}.` : "";
  const command = codeBlock(`/talos ${context.command}`);
  switch (notice.kind) {
    case "succeeded":
    case "unchanged":
      return ["The nodes match the default branch."];
    case "superseded":
      return [`#${notice.by} was merged before this sync ended. That pull request shows the result for both.`];
    case "waiting":
      return [`${reason} The next scheduled run checks again. To cancel, comment \`/talos abort\`.`];
    case "blocked":
      return [
        `${person}The errors below block the sync. The next scheduled run checks again. To cancel, comment \`/talos abort\`.`
      ];
    case "outdated":
      return [`${person}${reason} To request a new plan, comment:`, command];
    case "asked": {
      const review = environment && `**To approve:** open ${link("the workflow run", runUrl)}, choose *Review deployments*, select ${codeSpan(environment)} and approve.`;
      const request = `To request ${review ? "a new plan" : "the sync"}, comment:`;
      return [`${person}The merge didn't approve this sync. ${reason}`, review, request, command];
    }
    case "failed":
    case "cancelled": {
      const rows = notice.nodes.map(({ name, state }) => [
        codeSpan(redactor.text(name)),
        escapeMarkdown(redactor.text(state.replace("-", " ")))
      ]);
      return [
        `${person}The sync didn't finish, and won't be retried. ${reason}`,
        rows.length === 0 ? void 0 : tableText(["Node", "State"], rows),
        "Check the cluster with `/talos status`. Then use `/talos continue`, merge a fix, or comment:",
        command
      ];
    }
    default:
      return notice;
  }
}

// src/action/command/post-merge-notice.ts
async function postMergeNotice(post, repository, publisher) {
  const { cluster, pull, notice, plan } = post;
  const { kind } = notice;
  const { links, problems } = publisher;
  const redactor = plan?.redactor ?? publisher.redactor;
  const environment = kind === "asked" ? await findReviewers(cluster, repository) : void 0;
  const command = `sync ${cluster.name}/all`;
  const context = { ...links, cluster: cluster.name, mention: pull.by.login, command, environment, redactor };
  const text = renderMergeNotice(notice, context);
  if (kind === "failed" || kind === "succeeded" || kind === "unchanged") {
    const body = kind === "failed" ? `The sync for #${pull.number} failed. Post commands there.

${text}` : void 0;
    const issue = { key: cluster.name, title: `Drift in ${cluster.name}`, body };
    await publisher.post((github, waiting) => publishDriftIssue(github, issue, waiting));
  }
  if (kind === "succeeded") return;
  const earlierProblems = problems.length;
  const place = placeOf(pull.number, cluster);
  if (plan === void 0 || kind === "unchanged") await publisher.comment(place, [text]);
  else {
    const next = { kind: "notice", ...describeNotice(notice, context) };
    const view = describePreparation(plan, { commandText: "sync", requester: pull.by.login, risk: "change", next });
    await writeSummary(await publishPlan(view, { place, redactor }, publisher));
  }
  if (kind === "asked" && problems.length > earlierProblems) throw problems.at(-1);
}
async function removeMergeNotice(number, cluster, { post }) {
  await post((github, waiting) => removeStickyComment(github, placeOf(number, cluster), waiting));
}
async function findReviewers({ approvals, environment }, { github, signal }) {
  if (approvals.change !== "environment" || environment === void 0) return void 0;
  const protection = await readEnvironment(github, environment, { signal });
  return protection.kind === "found" && protection.reviewers > 0 ? environment : void 0;
}
function placeOf(number, { name }) {
  return { number, key: `sync ${name}` };
}

export {
  postMergeNotice,
  removeMergeNotice,
  findReviewers
};
