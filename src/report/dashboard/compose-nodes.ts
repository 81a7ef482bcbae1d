/** The dashboard's node table and status lines. They must not include free text from a node. */

import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import { isAbsence } from "../../health/absent-workers.ts";
import type { ClusterReport, NodeReport } from "../../health/cluster-report.ts";
import { suspensionText } from "../../operations/state/approval.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { shortList } from "../../shared/plain-text.ts";
import { atLeast } from "../../talos/images/talos-version.ts";
import { aboutCluster, completeHint, inComment } from "../complete-hint.ts";
import { timeText } from "../describe-time.ts";
import { nodeTable } from "../health/compose-health.ts";
import { type Column, stateColumn } from "../health/health-tables.ts";
import { knownProblems } from "../health/summarize-cluster.ts";
import { type Ending, statusOf } from "../operation/ending-status.ts";
import { statuses } from "../status.ts";
import { type PendingOperation, type PendingPush, pendingOperation, type SyncState } from "../sync-state.ts";
import { codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { link, paragraph } from "../text/markdown.ts";
import { packSection, type SectionContext } from "./compose-sections.ts";
import type { Sections } from "./render-dashboard.ts";
import { statusLine } from "./status-line.ts";

type Report = Safe<ClusterReport>;

interface NodesContext extends SectionContext {
  readonly redactor: Pick<Redactor, "text">;
}

/** Renders the node table, followed by a line for anything that is running, is waiting or requires action. */
export function composeNodes(report: Report, sync: SyncState, context: NodesContext): string {
  const operation = pendingOperation(sync, context);
  // A running operation takes nodes down on purpose, and may be syncing the push that required approval.
  const isRunning = operation?.state === "running";
  // A stuck operation already explains its own push.
  const push = operation?.state !== "stuck" || sync.push?.isAfterOperation ? sync.push : undefined;
  const lines = [
    operation && describeOperation(operation, { ...sync, push }, context),
    !isRunning && describeHealth(report, context),
    !isRunning && push && describePush(push, context),
    !isRunning && sync.isAborted && describeAbort(context),
    describeLock(sync, context),
  ];
  const paragraphs = lines.flatMap((line) => (line ? paragraph(line, "the cluster's state") : []));
  return packSection([...nodeTable(columns, report.nodes), ...paragraphs], "Checked", context);
}

/** Renders the node and history sections after an operation has ended, without reading the cluster. */
export function composeEnding(ending: Ending, context: SectionContext): Sections {
  const status = statusOf(ending, inComment);
  const line = `The last operation ${statuses[status].phrase || "was stopped"}.`;
  const advice = advise("Comment `status` to see the nodes.", context);
  return {
    nodes: packSection([paragraph(statusLine(status, `${line} ${advice}`), "the operation")], "Reported", context),
    operations: advise("Comment `history` to list recent operations.", context),
  };
}

/** The columns after the node's name. One more wouldn't fit on a phone screen. */
const columns: readonly Column<Safe<NodeReport>>[] = [
  stateColumn,
  { title: "Talos, Kubernetes", text: describeVersions },
];

/** Matches `v1.14.0` or `1.14.0-rc.1` at the start of a text. */
const versionPrefix = /^v?\d{1,3}\.\d{1,3}\.\d{1,3}(-(alpha|beta|rc)\.\d{1,3})?/;

/** Formats the Talos and Kubernetes versions. Only the version numbers are kept, because a node can report any text. */
function describeVersions({ version, desiredVersion, kubernetesVersion }: Safe<NodeReport>): string {
  const plain = (text = "") => versionPrefix.exec(text)?.[0] ?? "?";
  // The arrow is only for upgrades. A node that is ahead of Git may just run an open pull request.
  const next = version && desiredVersion && !atLeast(version, desiredVersion) ? ` → ${desiredVersion}` : "";
  return `${plain(version)}${next}, ${plain(kubernetesVersion)}`;
}

function describeOperation({ record, state, text }: PendingOperation, sync: SyncState, context: NodesContext): string {
  const { redactor } = context;
  // Don't promise another attempt: a scheduled run doesn't resume an operation whose desired state has changed.
  const summary = sync.defaultBranch?.kind === "changed" && record.status.kind === "paused" ? "paused" : text;
  const line = `${codeSpan(redactor.text(record.command))}: ${escapeMarkdown(redactor.text(summary))}.`;
  if (state !== "stuck") return statusLine(state, line);

  const advice = `${adviseOnStuck(record, sync)} To discard the operation, comment \`abort\`.`;
  return statusLine(state, `${line} ${advise(advice, context)}`);
}

const outdatedAdvice =
  "The default branch has changed the cluster's files since this operation began, so resuming it could install changes that were reverted. To apply the default branch instead, comment `sync`. If the operation didn't cause the problem, resolve the problem first.";
const uncheckedAdvice =
  "The default branch couldn't be checked for newer changes. When the problem is resolved, comment `sync` if the cluster's files have changed since this operation began, and `continue` otherwise.";

function adviseOnStuck({ status, nodes }: OperationRecord, { push, defaultBranch }: SyncState): string {
  // `continue` would resume the older commit.
  if (defaultBranch?.kind === "changed") return outdatedAdvice;
  // A push that only changes the settings can require a sync too.
  if (push?.state === "asks") return `When the problem is resolved, comment \`sync\` to apply ${push.name}.`;

  // `continue` would only repeat the rollback, and then fail again.
  const hasFailedRollback = status.kind === "failed" && nodes.some(({ phase }) => phase.kind === "reverting");
  if (hasFailedRollback) return "Follow the next steps in its report.";

  if (defaultBranch?.kind === "unknown") return uncheckedAdvice;
  if (status.kind === "interrupted") return "To resume, comment `continue`.";
  return "When the problem is resolved, comment `continue`.";
}

function describeAbort(context: NodesContext): string {
  const rest = context.cluster.onMerge === "sync" ? suspensionText : "To apply the remaining changes, run `sync`";
  return statusLine("aborted", `An operation ${statuses.aborted.phrase}. ${advise(`${rest}.`, context)}`);
}

function describeHealth(report: Report, context: NodesContext): string | undefined {
  const tolerated = report.findings.flatMap(({ code, node }) => (isAbsence({ code }) ? node : []));
  const unhealthy = report.nodes.flatMap(({ name, healthy }) => (healthy || tolerated.includes(name) ? [] : name));
  if (unhealthy.length === 0 && knownProblems(report).length === 0) return undefined;

  const subject = unhealthy.length === 0 ? "The cluster" : escapeMarkdown(shortList(unhealthy, 4));
  const line = `${subject} ${unhealthy.length > 1 ? "aren't" : "isn't"} healthy.`;
  return statusLine("unhealthy", `${line} ${advise("Comment `health` to see why.", context)}`);
}

function describePush({ name, sha, state }: PendingPush, { repositoryUrl }: NodesContext): string | undefined {
  if (state === "was-suspended") return undefined;

  const checks = repositoryUrl && `${repositoryUrl}/commit/${sha}/checks`;
  return statusLine(state, `The sync of ${name} ${link(statuses[state].phrase, checks)}.`);
}

function describeLock({ lock }: SyncState, context: NodesContext): string | undefined {
  if (lock?.kind !== "person") return undefined;

  const { holder, since, reason } = lock;
  const text = `${holder.name} locked the cluster on ${timeText(Date.parse(since), context.cluster)}${reason ? `: ${reason}` : ""}`;
  return statusLine(
    "locked",
    `${escapeMarkdown(context.redactor.text(text))}. ${advise("Operations are blocked until you comment `unlock`.", context)}`,
  );
}

function advise(hint: string, { cluster }: SectionContext): string {
  return hintText(completeHint(hint, aboutCluster(cluster), inComment));
}
