/** The line below a plan's headline: what merging or the next command will do, and what blocks it. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { TimeEstimate } from "../../operations/state/estimate-time.ts";
import type { ObjectChange } from "../../operations/state/object-change.ts";
import type { ConsentName } from "../../shared/consents.ts";
import { durationInWords, plural, shortList } from "../../shared/plain-text.ts";
import { estimateText } from "../describe-time.ts";
import { renderFailedChanges } from "../render-failed-changes.ts";
import { composeFindings, describeRisks } from "../render-findings.ts";
import { codeSpan, escapeMarkdown, hintText, htmlText } from "../text/escape-markdown.ts";
import { bulletList, link, paragraph, type ReportContext } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";

/** A prediction of the sync of the whole plan, including changes that are already pending on the default branch. */
export interface SyncForecast extends Pick<Cluster, "after" | "soakSeconds"> {
  /** The command to offer. */
  readonly command: string;
  /** The `--allow` names in `command`. */
  readonly consents?: readonly ConsentName[];
  /** What a merge does with this plan. */
  readonly onMerge: Cluster["onMerge"];
  /** Who has to merge or review, such as `a reviewer of talos-main`. Missing if any person with permission will do. */
  readonly approver?: string;
  /** Why the sync would require confirmation instead of starting automatically. */
  readonly asksBecause?: string;
  /** Missing if the sync couldn't be planned. */
  readonly work?: {
    /** The nodes that change, in order. */
    readonly nodes: readonly string[];
    /** If the sync has to wait: the nodes that change before that. */
    readonly undelayedNodes?: readonly string[];
    readonly reboots: number;
    readonly estimate?: TimeEstimate;
    /** The expected number of workflow jobs, if the sync needs more than one. */
    readonly runCount?: number;
  };
  readonly objects?: readonly ObjectChange[];
  /** The `writeId` of each object that the sync writes. A merge approves only these writes. */
  readonly writeIds?: readonly string[];
  /** Findings about other upgraders that manage a changed version. They prevent an automatic sync. */
  readonly conflicts?: readonly GateFinding[];
  /** Findings about the data that drains would delete, and the pods that they would skip. */
  readonly losses?: readonly GateFinding[];
  /** Findings about the changes that have failed before. */
  readonly failedChanges?: readonly GateFinding[];
  /** All other errors and warnings of the sync. */
  readonly warnings?: readonly GateFinding[];
  /** Set if the merge starts an automatic sync that waits for something, so that the command's plan can differ. */
  readonly ofCommand?: { readonly isRefused: boolean; readonly warnings: readonly GateFinding[] };
  /** Why the sync would be refused now. */
  readonly blockers: readonly string[];
  /** The blockers that are caused by the repository's files, and not by the state of the cluster. */
  readonly faults?: readonly string[];
  /** What the sync would wait for, apart from its `warnings`. */
  readonly delays: readonly string[];
  /** The repository lacks a key that the nodes are using, so no sync can run. */
  readonly lacksKeys?: boolean;
  /** Why the gates couldn't be checked. */
  readonly unknown?: string;
}

interface BranchState {
  /** The default branch has changes that haven't been synced yet. */
  readonly hasPending: boolean;
  /** The branch lacks config changes of the default branch. */
  readonly isBehind?: boolean;
  /** The pull request has a new version in one of tuppr's objects. */
  readonly hasTuppr?: boolean;
  /** The number of reboots that the headline names. */
  readonly reboots?: number;
}

const behindText =
  "⛔ **This branch is behind the default branch, which has newer config changes.** Update the branch to get a plan that can be approved.";

/** Says what a sync of the pull request would do, and how it starts. */
export function composeForecast(forecast: Safe<SyncForecast>, state: BranchState): Piece {
  if (state.isBehind) return paragraph(behindText, "the forecast");

  const { work, blockers, unknown, asksBecause, failedChanges = [] } = forecast;
  const obstacles = [
    ...reasonsText("⚠️", asksBecause ? [asksBecause] : []),
    ...reasonsText("⛔ **Blocked when this plan was made:**", blockers),
    ...delayText(forecast),
    ...reasonsText("⚠️ The built-in checks couldn't run:", unknown ? [unknown] : []),
  ];
  const sentences = [
    `${subjectText(forecast, state)}.`,
    ...workText(work, state),
    ...obstacles,
    ...orderText(forecast),
    ...nextText(forecast),
  ];
  const risks = commandDiffers(forecast) ? [] : describeRisks(forecast.consents);
  return paragraph([...renderFailedChanges(failedChanges), sentences.join(" "), ...risks].join("\n\n"), "the forecast");
}

/** Renders the sync's warnings. If a command would act differently from a merge, its offer and its warnings follow. */
export function composeWarnings(forecast: Safe<SyncForecast>, { isBehind }: BranchState): readonly Piece[] {
  const { warnings = [], losses, ofCommand, consents } = forecast;
  const compose = (findings: typeof warnings) => composeFindings(findings, (nodes) => nodes.length > 2);
  const ofSync = [...compose(warnings), ...composeLosses(losses)];
  if (ofCommand === undefined || !commandDiffers(forecast) || isBehind) return ofSync;

  const commandWarnings = compose(ofCommand.warnings);
  const offer = [commandText(forecast, commandWarnings.length), ...describeRisks(consents)].join("\n\n");
  return [...ofSync, paragraph(offer, "the command"), ...commandWarnings];
}

function commandDiffers({ ofCommand, blockers, consents = [] }: SyncForecast): boolean {
  if (ofCommand === undefined) return false;

  const isOnlyCommandRefused = ofCommand.isRefused && blockers.length === 0;
  return isOnlyCommandRefused || ofCommand.warnings.length > 0 || consents.length > 0;
}

function commandText({ command, ofCommand, blockers }: SyncForecast, warningCount: number): string {
  // If the sync is blocked too, the summary has already suggested the dry run.
  const details = blockers.length === 0 ? ` ${detailsText(command)}` : "";
  const lead = ofCommand?.isRefused
    ? `**A command would be refused now.**${details}`
    : `**A command doesn't wait for the same things as a merge.** To sync before merging, comment ${codeSpan(`/talos ${command}`)}.`;
  if (warningCount === 0) return lead;

  const subject = warningCount === 1 ? "warning only applies" : `${warningCount} warnings only apply`;
  return `${lead} The next ${subject} to the command.`;
}

const hasConflict = ({ conflicts = [] }: SyncForecast) => conflicts.length > 0;

function subjectText(forecast: SyncForecast, { hasPending, hasTuppr }: BranchState): string {
  const { command, onMerge } = forecast;
  const what = hasPending ? "this plan and the pending changes" : "this plan";
  const comment = `comment ${codeSpan(`/talos ${command}`)}`;

  if (forecast.lacksKeys) return `**Nothing can be synced until the repository has the nodes' keys**`;
  if (hasConflict(forecast)) {
    const merge = onMerge === "plan" ? "Merging won't apply any configs." : "After a merge, the sync will wait.";
    return `${merge} **To apply ${what}, disable the other upgrader first**, then ${comment}`;
  }
  if (onMerge === "plan") {
    // tuppr may still upgrade the nodes after the merge.
    return `Merging won't ${hasTuppr ? "apply any configs" : "change any nodes"}. **To apply ${what}, ${comment}**`;
  }
  // A reviewer's merge approves only the pull request's own changes.
  const needsApproval = onMerge !== "sync" || (hasPending && forecast.approver);
  return needsApproval ? `**Merging requests approval to sync ${what}**` : `**Merging starts a sync of ${what}**`;
}

/** Says when a merge counts as a reviewer's approval. Undefined if the merge starts no sync, or needs no reviewer. */
export function describeApproval(
  forecast: Safe<SyncForecast>,
  { hasPending, isBehind }: BranchState,
  { runUrl }: ReportContext,
): string | undefined {
  const { onMerge, approver } = forecast;
  if (onMerge !== "sync" || approver === undefined || isBehind) return undefined;

  return [
    `The sync requires a separate approval, unless ${escapeMarkdown(approver)} approves or merges this commit.`,
    ...(hasPending
      ? [
          "Changes from earlier commits are also pending. If they are still pending after the merge, the sync always requires a separate approval.",
        ]
      : []),
    `Before you approve, compare this comment with ${link("the job summary", runUrl)}, which nobody can edit.`,
  ].join(" ");
}

/** Writes one line for each finding. The pods are collapsed, because most nodes have some with an emptyDir. */
function composeLosses(losses: readonly Safe<GateFinding>[] = []): readonly Piece[] {
  return losses.map(({ message, evidence, hint = "" }) => {
    const details = [hintText(hint), bulletList(evidence.map(escapeMarkdown))].filter(Boolean).join("\n\n");
    return paragraph(`<details><summary>⚠️ ${htmlText(message)}</summary>\n\n${details}\n</details>`, "the drains");
  });
}

function workText(work: SyncForecast["work"], state: BranchState): readonly string[] {
  if (work === undefined || work.nodes.length === 0) return [];

  const { nodes, reboots, estimate, runCount } = work;
  const isInHeadline = reboots > 0 && reboots === state.reboots;
  const facts = [
    !isInHeadline && (reboots === 0 ? "no reboot" : plural(reboots, "reboot")),
    estimate && estimateText(estimate),
    runCount && `in about ${runCount} jobs`,
  ].filter(Boolean);
  const order = `${nodes.length === 1 ? "only " : ""}${shortList(nodes.map(codeSpan), 6, ", then ")}`;
  return [`The sync will update ${order}${facts.length === 0 ? "" : ` (${facts.join(", ")})`}.`];
}

/** Says whether the sync has to wait, and which nodes change before that. */
function delayText({ work, blockers, delays, warnings = [] }: SyncForecast): readonly string[] {
  // Each warning also has its own alert, so one is enough here.
  const [first, ...others] = blockers.length === 0 ? warnings.filter(({ isAwaited }) => isAwaited) : [];
  const ofWarnings = first && `${first.message}${others.length > 0 ? ". The warnings below list more reasons" : ""}`;
  const reasons = ofWarnings ? [...delays, ofWarnings] : delays;

  const { nodes = [], undelayedNodes = [] } = work ?? {};
  if (undelayedNodes.length === 0) return reasonsText("⏳ **The sync would have to wait:**", reasons);

  const list = (names: readonly string[]) => shortList(names.map(codeSpan), 6);
  const waiting = list(nodes.filter((name) => !undelayedNodes.includes(name))) || "its later steps";
  return reasonsText(
    `⏳ **The sync changes ${list(undelayedNodes)} first, but ${waiting} would have to wait:**`,
    reasons,
  );
}

function orderText({ after, soakSeconds }: Safe<SyncForecast>): readonly string[] {
  if (after === undefined) return [];

  const minutes = Math.ceil((soakSeconds ?? 0) / 60);
  const soak = minutes === 0 ? "" : ` for ${durationInWords(minutes * 60)}`;
  return [`After the merge, the sync waits until the commit has run on ${after.map(codeSpan).join(" and ")}${soak}.`];
}

function reasonsText(label: string, reasons: readonly string[]): readonly string[] {
  return reasons.length === 0 ? [] : [`${label} ${shortList([...new Set(reasons)].map(escapeMarkdown), 8, "; ")}.`];
}

/** Suggests the next command, unless `subjectText` already did. */
function nextText(forecast: SyncForecast): readonly string[] {
  const { command, onMerge, blockers, unknown } = forecast;
  if (blockers.length > 0 || unknown) return [detailsText(command)];
  if (onMerge === "plan" || hasConflict(forecast) || commandDiffers(forecast)) return [];
  return [`To sync before merging, comment ${codeSpan(`/talos ${command}`)}.`];
}

function detailsText(command: string): string {
  return `For details, comment ${codeSpan(`/talos ${command} --dry-run`)}.`;
}
