import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  beginCheckRun,
  finishCheckRun
} from "./chunk-YCZVRTEH.mjs";
import {
  publishDriftIssue
} from "./chunk-LK5KWYPA.mjs";
import {
  talosconfigMissing
} from "./chunk-UT2Q2BFY.mjs";
import {
  composeDiffs,
  composeRemarks,
  composeTable
} from "./chunk-CXV3SX5K.mjs";
import {
  renderErrorComment
} from "./chunk-CBV4JZS7.mjs";
import {
  writeDiffOutputs
} from "./chunk-OOYDRFAJ.mjs";
import "./chunk-JIA24IMV.mjs";
import {
  internalError,
  writeSummary
} from "./chunk-IVDTT4DL.mjs";
import {
  collectNotes,
  differs,
  isInvalid,
  nameNodes,
  summarizePlan
} from "./chunk-NXK2SKNF.mjs";
import {
  redactionFailed
} from "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import {
  commentLimits,
  omissionNotice,
  packPieces,
  paginate,
  summaryLimits
} from "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import {
  pullRequestTarget
} from "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import {
  openFactory,
  openPlanAccess
} from "./chunk-MOWSGWAF.mjs";
import {
  isAncestor,
  listChangedFiles,
  readDefaultBranch,
  readMergeBase
} from "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import {
  codeBlock,
  footerLine,
  link,
  linkRevision,
  paragraph
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan,
  escapeMarkdown
} from "./chunk-CLBPKZDL.mjs";
import {
  removeStickyComment
} from "./chunk-YK3MDV67.mjs";
import {
  readIdentity
} from "./chunk-PO7WIOW2.mjs";
import {
  plural,
  shortList,
  visibleText
} from "./chunk-PHGQARF4.mjs";
import {
  planChanges
} from "./chunk-Q5OLEL7S.mjs";
import "./chunk-4AGOQGVK.mjs";
import "./chunk-MKXWBNA5.mjs";
import "./chunk-D7QI4OMT.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-QFKU2AF2.mjs";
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
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import {
  formatDocumentId
} from "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-WZLZ75XA.mjs";
import {
  formatPath
} from "./chunk-GXZPFVKY.mjs";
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

// src/action/plan-phase/diff-cluster.ts
async function diffCluster({ cluster, files, selectors, target, isDetected, mustBeLive, onStarted }, { filesAt, signal }, connector, log) {
  const { sha, settingsSha, trusted } = target;
  log.info(`Planning ${cluster.name} at ${files.revision.slice(0, 12)}, with settings from ${settingsSha.slice(0, 7)}`);
  const isLive = trusted && !isDetected && connector.hasTalosconfig;
  const onProgress = ({ step, node, total }) => {
    if (!isLive || step === "read") onStarted();
    log.info(`${step} ${node} (of ${total})`);
  };
  const request = { cluster, files, selectors, command: `diff ${selectors.join(" ")}` };
  const ports = { redactionKey: log.redactionKey, onProgress };
  if (isLive) {
    const openAccess = () => openPlanAccess(cluster, files, connector.optionsFor(cluster));
    const live = {
      ...request,
      marksPending: target.pullRequest !== void 0,
      ...sha !== settingsSha && { earlier: filesAt(settingsSha) }
    };
    return planChanges(live, { ...ports, openAccess, factory: await openFactory(cluster) }, { signal });
  }
  const base = mustBeLive ? void 0 : await target.readBase();
  if (base === void 0) throw talosconfigMissing(cluster);
  const missing = isDetected ? "No settings" : "No talosconfig";
  log.info(`${trusted ? missing : "From a fork"}: comparing with the base commit, without secrets and nodes`);
  return planChanges({ ...request, base: filesAt(base) }, ports, { signal });
}

// src/report/plan/compose-forecast.ts
function composeForecast(forecast, { hasPending }) {
  const { command, onMerge, work, blockers, delays, unknown } = forecast;
  const subject = {
    plan: `Merging changes no node. **${codeSpan(`/talos ${command}`)} applies this plan`,
    ask: "**Merging requests approval to sync this plan",
    sync: "**Merging approves a sync of this plan"
  }[onMerge];
  const line = [
    `${subject}${hasPending ? ", including the changes that are already pending" : ""}**${workText(work)}.`,
    ...reasonsText("\u26D4 **Blocked now:**", blockers),
    ...reasonsText("\u23F3", delays),
    ...reasonsText("\u26A0\uFE0F The gates couldn't be checked:", unknown ? [unknown] : [])
  ];
  if (line.length === 1) line.push("Nothing blocks it now.");
  return paragraph(`${line.join(" ")}

${nextText(forecast)}`, "the forecast");
}
function workText(work) {
  if (work === void 0 || work.nodes.length === 0) return "";
  const { nodes, reboots, minutes } = work;
  const order = `${nodes.length === 1 ? "only" : `${nodes.length} nodes in the order`} ${shortList(nodes.map(codeSpan), 6, " \u2192 ")}`;
  const time = minutes === void 0 ? "" : `, about ${plural(minutes, "minute")}`;
  return `: ${reboots === 0 ? "no reboot" : plural(reboots, "reboot")}, ${order}${time}`;
}
function reasonsText(label, reasons) {
  return reasons.length === 0 ? [] : [`${label} ${shortList([...new Set(reasons)].map(escapeMarkdown), 2, "; ")}.`];
}
function nextText({ command, onMerge, blockers, unknown }) {
  if (blockers.length > 0 || unknown) return `For details, comment:

${codeBlock(`/talos ${command} --dry-run`)}`;
  return `To start it${onMerge === "plan" ? "" : " before the merge"}, comment:

${codeBlock(`/talos ${command}`)}`;
}

// src/report/plan/split-plan.ts
function splitPlan(plan) {
  const compared = plan.nodes.filter((node) => "image" in node && !isInvalid(node));
  const nodes = compared.map((node) => ({ ...partOf(node, true), notes: [] }));
  if (!nodes.some(differs)) return { own: plan };
  return {
    own: { ...plan, nodes: plan.nodes.map((node) => compared.includes(node) ? partOf(node, false) : node) },
    pending: { ...plan, nodes, notes: [] }
  };
}
function partOf(whole, isPending) {
  if (whole.kind !== "changed" && whole.kind !== "unchanged") return whole;
  const { image, isUpgradePending = false } = whole;
  const node = image && isUpgradePending !== isPending ? { ...whole, image: { ...image, upgrade: "none" } } : whole;
  if (node.kind === "unchanged") return node;
  const documents = node.documents.flatMap((document) => {
    const { changes, elsewhere = [] } = Object.groupBy(
      document.changes,
      (change) => (change.isPending ?? false) === isPending ? "changes" : "elsewhere"
    );
    return changes ? [{ ...document, changes, elsewhere }] : [];
  });
  if (documents.length === 0) return { ...node, kind: "unchanged" };
  const changed = new Set(documents.flatMap(pathsOf));
  const all = new Set(node.documents.flatMap(pathsOf));
  const paths = node.reboot.paths.filter((path) => changed.has(path) || !all.has(path));
  return { ...node, documents, reboot: { kind: paths.length === 0 ? "none" : node.reboot.kind, paths } };
}
function pathsOf({ id, changes }) {
  return changes.map(({ path }) => formatPath(id.kind === void 0 ? path : [id.kind, ...path]));
}

// src/report/plan/render-comment.ts
function renderComment(plan, context) {
  const { maxParts = commentLimits.maxParts, runUrl } = context;
  return renderPages(plan, context, { ...commentLimits, maxParts, fullText: link("the job summary", runUrl) });
}
function renderSummary(plan, context) {
  const fullText = "the output of `talos-chatops diff`";
  return renderPages(plan, context, { ...summaryLimits, fullText, maxLineLength: 2e4 }).join("");
}
function renderDriftIssue(plan, context) {
  return [
    "The nodes differ from the default branch. Lines with `-` are live, and lines with `+` are in Git.",
    "Apply the plan or update Git. Each scheduled run updates this issue, and closes it when the drift is gone.\n",
    ...renderComment(plan, { ...context, maxParts: 1 })
  ].join("\n");
}
function renderPages(plan, context, layout) {
  const { forecast, isBehind } = context;
  const { own, pending } = splitPlan(plan);
  const compose = (part) => [
    ...composeTable(part),
    ...composeRemarks(part, context),
    ...composeDiffs(part, context, layout.maxLineLength)
  ];
  const pieces = [
    ...forecast ? [composeForecast(forecast, { hasPending: pending !== void 0 })] : [],
    ...pending ? [paragraph("### Changes in this pull request", "a heading")] : [],
    ...isBehind && own.nodes.some(differs) ? [paragraph(behindText, "a note")] : [],
    ...compose(own),
    ...pending ? collapsePending(compose(pending), pending) : []
  ];
  const title = `Talos plan for ${codeSpan(plan.cluster)}: ${summarizePlan(own).headline}${pending ? "; other changes are pending" : ""}`;
  return paginate(pieces, { ...layout, title, footer: composeFooter(plan, context) });
}
var behindText = "This branch is behind the default branch. If the plan undoes newer changes, update the branch.";
function collapsePending(pieces, pending) {
  const title = `<b>Already pending on the default branch</b> \xB7 ${summarizePlan(pending).headline}`;
  const details = { open: `<details><summary>${title}</summary>

`, close: "</details>\n\n" };
  return pieces.map((piece) => ({ ...piece, wrappers: [details, ...piece.wrappers] }));
}
function composeFooter({ revision, command, digest }, context) {
  const facts = [`command ${codeSpan(command)}`, `digest ${codeSpan(digest.slice(0, 12))}`];
  return footerLine([`Revision ${linkRevision(revision, context)}`, ...facts], context);
}

// src/report/plan/check-run-output.ts
var maxAnnotations = 250;
function checkRunOutput(plan, context) {
  const annotations = [...problemAnnotations(plan), ...noteAnnotations(plan), ...changeAnnotations(plan)];
  const surplus = annotations.length - maxAnnotations;
  const omitted = surplus > 0 ? `${plural(surplus, "more annotation")} not shown.

` : "";
  return {
    conclusion: conclude(plan),
    title: summarizePlan(plan).headline,
    summary: pack([...composeTable(plan), ...composeRemarks(plan, context)]) + omitted + composeFooter(plan, context),
    text: pack(composeDiffs(plan, context)),
    annotations: annotations.slice(0, maxAnnotations)
  };
}
function conclude(plan) {
  const { invalid, unreachable, withheld } = summarizePlan(plan);
  if (invalid > 0 || collectNotes(plan).some(({ note }) => note.severity === "error")) return "failure";
  return unreachable + withheld > 0 ? "neutral" : "success";
}
function pack(pieces) {
  const { parts, omitted } = packPieces(pieces, { ...commentLimits, maxParts: 1 });
  return parts.join("") + omissionNotice(omitted, "the job summary");
}
function problemAnnotations(plan) {
  return plan.nodes.flatMap((node) => {
    if (node.kind !== "invalid") return [];
    return annotate(node.location, "failure", `${node.name} is invalid`, withHint(node.message, node.hint));
  });
}
var levels = { error: "failure", warning: "warning", info: "notice" };
function noteAnnotations(plan) {
  return collectNotes(plan).flatMap(
    ({ note }) => annotate(note.location, levels[note.severity], note.code, withHint(note.message, note.hint))
  );
}
function changeAnnotations(plan) {
  const byLine = Map.groupBy(locatedChanges(plan), ({ origin }) => JSON.stringify([origin.file, origin.line]));
  return [...byLine.values()].flatMap((changes) => {
    const nodes = [...new Set(changes.map((change) => change.node))];
    const paths = [...new Set(changes.map((change) => change.path))];
    const title = `Changes ${nameNodes(nodes, plan).short}`;
    return annotate(changes[0]?.origin, "notice", title, paths.slice(0, maxPaths).join("\n"));
  });
}
function locatedChanges(plan) {
  const documents = plan.nodes.flatMap(
    (node) => node.kind === "changed" ? node.documents.map((document) => ({ node: node.name, ...document })) : []
  );
  return documents.flatMap(
    ({ node, id, changes }) => changes.flatMap(({ path, origin }) => {
      const prefix = id.kind === void 0 ? "" : `${formatDocumentId(id)} `;
      return origin === void 0 ? [] : [{ node, path: `${prefix}${formatPath(path)}`.trim(), origin }];
    })
  );
}
var maxPaths = 20;
function withHint(message, hint) {
  return hint === void 0 ? message : `${message}
${hint}`;
}
function annotate(location, level, title, message) {
  if (location?.line === void 0) return [];
  const { file, line } = location;
  const texts = { title: visibleText(title).slice(0, 255), message: visibleText(message).slice(0, 4e3) || "changes" };
  return [{ path: file, startLine: line, endLine: line, level, ...texts }];
}

// src/action/plan-phase/present-diff.ts
function presentDiff({ review, ...result }, { failOnChanges, failOnUnreachable }, { isClean, links }) {
  const { safe, redactor } = result;
  const { changed, invalid, unreachable, upgrades, headline, withheld } = summarizePlan(safe);
  const differs2 = changed + withheld + upgrades > 0;
  const mustFail = failOnChanges && differs2 || failOnUnreachable && unreachable > 0;
  const texts = {
    comment: renderComment(safe, { ...links, ...review }),
    check: { ...checkRunOutput(safe, links), ...mustFail && { conclusion: "failure" } },
    summary: renderSummary(safe, { ...links, ...review }),
    issue: renderDriftIssue(safe, links)
  };
  const countsOnly = sameText(`${headline}.

${redactionFailed}`, headline, texts.check.conclusion);
  return {
    kind: "planned",
    result,
    ...isClean(listTexts(texts), redactor) ? texts : countsOnly,
    drift: differs2 ? "drifted" : unreachable + invalid > 0 ? "unknown" : "clean",
    ...(mustFail || invalid > 0) && { failure: `${safe.cluster}: ${headline}` }
  };
}
function presentFailure(error, { links, log, redactor }, cluster) {
  log.failure(error);
  const safe = redactor.error(error);
  const reason = safe.kind === "user" ? safe.message : internalError;
  const failure = cluster === void 0 ? reason : `${cluster}: ${reason}`;
  const texts = sameText(renderErrorComment(safe, links), "Planning failed", "failure");
  return { kind: "failed", cluster, error, ...texts, drift: "unknown", failure };
}
function listTexts({ comment, check, summary, issue }) {
  const annotations = check.annotations.flatMap(({ path, title = "", message }) => [path, title, message]);
  return [...comment, check.title, check.summary, check.text ?? "", ...annotations, summary, issue];
}
function sameText(text, title, conclusion) {
  return { comment: [text], check: { conclusion, title, summary: text, annotations: [] }, summary: text, issue: text };
}

// src/action/plan-phase/publish-diff.ts
async function publishDiff(compute, places, { github, signal }, publisher) {
  let started;
  const start = () => {
    if (started !== void 0) return;
    const check = places.check && { ...places.check, detailsUrl: publisher.links.runUrl };
    started = publisher.post(async () => check && beginCheckRun(github, check, { signal }));
    void Promise.allSettled([started, readIdentity(github, { signal })]);
  };
  const finish = async (result, deadline) => {
    const check = await started;
    if (check) await publisher.post(() => finishCheckRun(github, check, result, { signal: deadline }));
  };
  try {
    const diff = await compute(start);
    start();
    await publisher.comment(places.comment, diff.comment);
    if (places.driftIssue !== void 0) await updateDriftIssue(diff, places.driftIssue, publisher);
    await finish(diff.check, signal);
    return diff;
  } catch (error) {
    await finish(unfinished(signal.aborted), AbortSignal.timeout(5e3)).catch(() => void 0);
    throw error;
  }
}
async function updateDriftIssue({ drift, issue }, key, { log, post }) {
  if (drift === "unknown") return;
  const content = { key, title: `Drift in ${key}`, body: drift === "drifted" ? issue : void 0 };
  const posted = await post((github, waiting) => publishDriftIssue(github, content, waiting));
  if (posted) log.info(`Drift issue ${posted.action}${posted.url === void 0 ? "" : `: ${posted.url}`}`);
}
function unfinished(isCancelled) {
  if (!isCancelled) return { conclusion: "failure", title: "Failed", summary: "See the run.", annotations: [] };
  const summary = "The run was cancelled. Nothing was changed.";
  return { conclusion: "cancelled", title: "Cancelled", summary, annotations: [] };
}

// src/action/plan-phase/diff-event.ts
async function diffEvent(task, job) {
  const { inputs, publisher, repository } = job;
  const target = await pinCommits(task, repository);
  const isScheduled = task.kind === "commit" && task.trigger === "schedule";
  const isDrift = inputs.mode === "drift" || inputs.mode === "auto" && isScheduled;
  const placesOf = (cluster) => defaultPlaces(target, cluster, { ...inputs, isDrift });
  let diffs;
  try {
    const selection = await repository.select(target, inputs.selectors, { mayDetect: task.kind === "pull-request" });
    diffs = await diffClusters(selection, placesOf, job);
    const oldFailure = placesOf().comment;
    if (oldFailure) await publisher.post((github, waiting) => removeStickyComment(github, oldFailure, waiting));
  } catch (error) {
    repository.signal.throwIfAborted();
    diffs = [await publishDiff(async () => presentFailure(error, publisher), placesOf(), repository, publisher)];
  }
  await writeSummary(summaryOf(diffs));
  writeDiffOutputs(diffs, publisher);
  publisher.conclude(diffs.flatMap(({ failure }) => failure ?? []));
}
async function diffCommand(selection, job) {
  const { selectors, target } = selection;
  const placesOf = (cluster) => {
    const places = defaultPlaces(target, cluster, { check: job.inputs.check, comment: true, isDrift: false });
    if (!target.isMerged && selectors.every((selector) => selector === "all")) return places;
    const key = `diff ${cluster} ${selectors.toSorted().join(" ")}`;
    return places.comment ? { comment: { ...places.comment, key } } : {};
  };
  const diffs = await diffClusters(selection, placesOf, job);
  return { diffs, summary: summaryOf(diffs) };
}
async function pinCommits(task, repository) {
  const { github, signal } = repository;
  const isDefaultHead = task.kind === "commit" && task.onDefaultBranch;
  const settingsSha = isDefaultHead ? task.sha : (await readDefaultBranch(github, { signal })).sha;
  if (task.kind === "pull-request") return pullRequestTarget(task, settingsSha, repository);
  const readBase = async () => task.before ?? (isDefaultHead ? void 0 : readMergeBase(github, { base: settingsSha, head: task.sha }, { signal }));
  return { sha: task.sha, settingsSha, trusted: true, readBase };
}
function defaultPlaces({ sha, pullRequest: number }, cluster, { check, comment, isDrift }) {
  const name = `talos ${isDrift ? "drift" : "plan"}${cluster ? ` / ${cluster}` : ""}`;
  return {
    ...check && { check: { name, sha } },
    ...isDrift && cluster && { driftIssue: cluster },
    ...!isDrift && comment && number && { comment: { number, key: cluster ? `plan ${cluster}` : "plan" } }
  };
}
async function diffClusters(selection, placesOf, job) {
  const { connector, inputs, publisher, repository } = job;
  const notes = selection.isDetected ? noteDetectedSettings(repository, publisher.log) : await noteChangedSettings(selection.target, repository, publisher.log);
  const diffs = [];
  for (const cluster of selection.clusters) {
    const places = placesOf(cluster.name);
    const diff = async (onStarted) => {
      try {
        const request = { ...selection, cluster, mustBeLive: places.driftIssue !== void 0, onStarted };
        const result = await diffCluster(request, repository, connector, publisher.log);
        const safe = { ...result.safe, notes: [...result.safe.notes, ...notes] };
        const review = places.comment?.key === `plan ${cluster.name}` ? await prepareReview(result, request, job) : {};
        const shown = presentDiff({ ...result, safe, review }, inputs, publisher);
        if (cluster.onMerge !== "sync" || places.comment?.key !== `plan ${cluster.name}`) return shown;
        return (await import("./sign-plan-7WIN4DDN.mjs")).signPlan(shown, places.comment.number);
      } catch (error) {
        repository.signal.throwIfAborted();
        return presentFailure(error, publisher, cluster.name);
      }
    };
    diffs.push(await publishDiff(diff, places, repository, publisher));
  }
  return diffs;
}
async function prepareReview(diff, request, job) {
  const { github, signal } = job.repository;
  const { selectors, target } = request;
  if (diff.safe.mode === "offline" || selectors.some((one) => one !== "all") || !diff.safe.nodes.some(differs))
    return {};
  const [forecast, isCurrent] = await Promise.all([
    import("./forecast-sync-OXEEWTIO.mjs").then(({ forecastSync }) => forecastSync(diff, request, job)),
    isAncestor(github, { commit: target.settingsSha, of: target.sha }, { signal })
  ]);
  return { forecast, isBehind: !isCurrent };
}
function noteDetectedSettings({ settingsPath }, log) {
  const message = `The default branch has no ${settingsPath}, so this diff uses the detected layout. To review it, run talos-chatops init.`;
  return [{ code: "settings_detected", severity: "info", message: log.redactor.text(message) }];
}
async function noteChangedSettings({ pullRequest, isMerged }, { github, settingsPath, signal }, log) {
  if (pullRequest === void 0 || isMerged) return [];
  try {
    if (!(await listChangedFiles(github, pullRequest, { signal })).includes(settingsPath)) return [];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    log.info(`Cannot check whether the settings changed: ${error.message}`);
    return [];
  }
  const message = `This pull request changes ${settingsPath}. Until it is merged, plans use the default branch's settings.`;
  return [{ code: "settings_changed", severity: "info", message: log.redactor.text(message) }];
}
function summaryOf(diffs) {
  return diffs.map(({ summary }) => summary).join("\n\n");
}
export {
  diffCommand,
  diffEvent
};
