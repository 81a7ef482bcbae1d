/** The line below a plan's headline: what merging or the next command will do, and what blocks it. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { TimeEstimate } from "../../operations/state/estimate-time.ts";
import type { ObjectChange } from "../../operations/state/object-change.ts";
import { plural, shortList } from "../../shared/plain-text.ts";
import { estimateText } from "../describe-time.ts";
import { codeSpan, escapeMarkdown, htmlText } from "../text/escape-markdown.ts";
import { bulletList, codeBlock, link, paragraph, type ReportContext } from "../text/markdown.ts";
import type { Piece } from "../text/pack-pieces.ts";

/** The sync of the whole plan, including its pending part. */
export interface SyncForecast extends Pick<Cluster, "after" | "soakSeconds"> {
  readonly command: string;
  /** What a merge does with this plan. */
  readonly onMerge: Cluster["onMerge"];
  /** Who has to merge or review, such as `a reviewer of talos-main`. Missing if any person with permission will do. */
  readonly approver?: string;
  /** Missing if the sync couldn't be planned. */
  readonly work?: {
    /** The nodes that change, in order. */
    readonly nodes: readonly string[];
    readonly reboots: number;
    readonly estimate?: TimeEstimate;
    /** Set if it is expected to need several jobs. */
    readonly runCount?: number;
  };
  readonly objects?: readonly ObjectChange[];
  /** The `writeId` of each of them that is written. A merge approves only these. */
  readonly writeIds?: readonly string[];
  /** The other tools that manage a version which it changes. They keep a merge from starting it. */
  readonly conflicts?: readonly GateFinding[];
  /** What its drains lose or leave out. */
  readonly losses?: readonly GateFinding[];
  /** Why it would be refused now. */
  readonly blockers: readonly string[];
  /** What it would wait for. */
  readonly delays: readonly string[];
  /** Why the gates couldn't be checked. */
  readonly unknown?: string;
}

interface BranchState {
  readonly hasPending: boolean;
  readonly isBehind?: boolean;
  /** The pull request has a new version in one of tuppr's objects. */
  readonly hasTuppr?: boolean;
}

const behindText =
  "⛔ **This branch is behind the default branch, and lacks its config changes.** Update the branch to get a plan that can be approved.";
const pendingText =
  "The nodes also lack changes from other commits. If no earlier merge has approved those changes, a reviewer has to approve the sync before it starts.";

/** Says what a sync of the pull request would do, and how it starts. */
export function composeForecast(
  forecast: Safe<SyncForecast>,
  { hasPending, isBehind, hasTuppr }: BranchState,
  { runUrl }: ReportContext,
): Piece {
  if (isBehind) return paragraph(behindText, "the forecast");

  const { command, onMerge, work, blockers, delays, unknown } = forecast;
  const hasConflict = (forecast.conflicts ?? []).length > 0;
  const byCommand = `**${codeSpan(`/talos ${command}`)} applies this plan`;
  const subjects = {
    plan: `Merging ${hasTuppr || hasConflict ? "applies no config" : "changes no node"}. ${byCommand}`,
    ask: "**Merging requests approval to sync this plan",
    sync: `**Merging ${hasPending ? "starts" : "approves"} a sync of this plan`,
  };
  const withConflict = `After a merge, the sync waits until the other upgrader is turned off. ${byCommand}`;
  const subject = hasConflict && onMerge !== "plan" ? withConflict : subjects[onMerge];
  const line = [
    `${subject}${hasPending ? ", including the changes that are already pending" : ""}**${workText(work)}.`,
    ...reasonsText("⛔ **Blocked now:**", blockers),
    ...reasonsText("⏳", delays),
    ...reasonsText("⚠️ The built-in checks couldn't run:", unknown ? [unknown] : []),
  ];
  if (line.length === 1 && !hasConflict) line.push("Nothing blocks it now.");
  line.push(...orderText(forecast));
  if (hasPending && onMerge === "sync") line.push(pendingText);
  const paragraphs = [line.join(" "), approverText(forecast, runUrl), nextText(forecast)];
  return paragraph(paragraphs.filter(Boolean).join("\n\n"), "the forecast");
}

function approverText({ onMerge, approver }: SyncForecast, runUrl: string | undefined): string | undefined {
  if (onMerge !== "sync" || approver === undefined) return undefined;

  const rule = `The merge counts only if ${escapeMarkdown(approver)} approves or merges this commit.`;
  return `${rule} Anyone with write access can edit this comment, so compare it with *Files changed* or ${link("the job summary", runUrl)}.`;
}

/** Writes one line for each finding. The pods are collapsed, because most nodes have some with an emptyDir. */
export function composeLosses(losses: readonly Safe<GateFinding>[] = []): readonly Piece[] {
  return losses.map(({ message, evidence }) => {
    const pods = bulletList(evidence.map(escapeMarkdown));
    return paragraph(`<details><summary>⚠️ ${htmlText(message)}</summary>\n\n${pods}\n</details>`, "the drains");
  });
}

function workText(work: SyncForecast["work"]): string {
  if (work === undefined || work.nodes.length === 0) return "";
  const { nodes, reboots, estimate, runCount } = work;
  const order = `${nodes.length === 1 ? "only" : `${nodes.length} nodes in the order`} ${shortList(nodes.map(codeSpan), 6, " → ")}`;
  const time = estimate === undefined ? "" : `, ${estimateText(estimate)}`;
  const split = runCount === undefined ? "" : `, in about ${runCount} jobs`;
  return `: ${reboots === 0 ? "no reboot" : plural(reboots, "reboot")}, ${order}${time}${split}`;
}

function orderText({ after, soakSeconds }: Safe<SyncForecast>): readonly string[] {
  if (after === undefined) return [];

  const minutes = Math.ceil((soakSeconds ?? 0) / 60);
  const time = minutes % 60 === 0 ? plural(minutes / 60, "hour") : plural(minutes, "minute");
  const soak = minutes === 0 ? "" : ` for ${time}`;
  return [`After the merge, it waits until the commit has run on ${after.map(codeSpan).join(" and ")}${soak}.`];
}

function reasonsText(label: string, reasons: readonly string[]): readonly string[] {
  return reasons.length === 0 ? [] : [`${label} ${shortList([...new Set(reasons)].map(escapeMarkdown), 2, "; ")}.`];
}

function nextText({ command, onMerge, blockers, unknown }: SyncForecast): string {
  if (blockers.length > 0 || unknown) return `For details, comment:\n\n${codeBlock(`/talos ${command} --dry-run`)}`;
  return `To start it${onMerge === "plan" ? "" : " before the merge"}, comment:\n\n${codeBlock(`/talos ${command}`)}`;
}
