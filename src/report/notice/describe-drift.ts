/** The messages of the nightly drift check. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { SafeNote } from "../../diff/redaction/redacted.ts";
import type { Availability } from "../../health/assess-availability.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { shortList } from "../../shared/plain-text.ts";
import { aboutCluster, commandBlock, completeHint, type HintSubject, inComment } from "../complete-hint.ts";
import { describeAvailability } from "../describe-availability.ts";
import { renderFailedChanges } from "../render-failed-changes.ts";
import { statuses } from "../status.ts";
import { escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { helpText, link, mention, type ReportContext } from "../text/markdown.ts";

export interface DriftReport {
  readonly nodes: readonly string[];
  /** The nodes that run changes from a pull request that was closed without merging. */
  readonly abandoned?: readonly { readonly nodes: readonly string[]; readonly pullRequest: number }[];
  /** The logins to mention. */
  readonly people: readonly string[];
  /** The name of a push that is blocked or requires approval, which users were already notified about. */
  readonly stuckPush?: string;
  /** Why no sync can run: the repository lacks a key that the nodes are using, as after a rotation. */
  readonly keyRefusal?: SafeNote;
  /** The redacted findings about the failed changes that a sync would retry. */
  readonly failedChanges?: readonly GateFinding[];
  /** The diff as Markdown. If undefined, the comment links to the run instead. */
  readonly diff?: string;
}

/** Renders the comment that reports drift. */
export function renderDrift(
  { nodes, abandoned = [], people, stuckPush, keyRefusal, failedChanges = [], diff }: DriftReport,
  context: HintSubject & ReportContext,
): string {
  const others = nodes.filter((name) => !abandoned.some((trial) => trial.nodes.includes(name)));
  const titles = abandoned.map((trial) => describeTrial(trial.nodes, trial.pullRequest, "abandoned"));
  if (others.length > 0) titles.push(describeDiffering(others));

  const next = keyRefusal ? explainRefusal(keyRefusal, context) : describeSync(stuckPush, context);
  const details = diff
    ? `Lines with \`-\` are live, and lines with \`+\` are in Git.\n\n${diff}`
    : `See ${link("the workflow run's summary", context.runUrl)} for the diff.`;
  const title = `${mention(people)} **${titles.join(". ")}.**`.trim();
  return [title, ...renderFailedChanges(failedChanges, context), next, details].join("\n\n");
}

function explainRefusal({ code, message, hint }: SafeNote, context: ReportContext): string {
  return `${escapeMarkdown(message)}. ${hintText(hint ?? "")} ${helpText(code, context) ?? ""}`.trim();
}

function describeSync(stuckPush: string | undefined, subject: HintSubject): string {
  if (stuckPush) return `The sync of ${stuckPush} still requires action. See its comment for the next steps.`;
  return `The drift check didn't change any nodes. To apply the configuration from Git, comment:\n\n${commandBlock(["sync"], subject)}\n\nTo keep a manual change instead, commit it first.`;
}

/**
 * Writes `talos-m02 differs from the default branch because of #3, which isn't merged`, as Markdown.
 *
 * It doesn't say that the node runs the change, which may only be staged or partly applied.
 */
export function describeTrial(nodes: readonly string[], pullRequest: number, status: "trial" | "abandoned"): string {
  return `${describeDiffering(nodes)} because of #${pullRequest}, which ${statuses[status].phrase}`;
}

function describeDiffering(nodes: readonly string[]): string {
  return `${escapeMarkdown(shortList(nodes, 4))} ${nodes.length === 1 ? "differs" : "differ"} from the default branch`;
}

/** Builds the notice about unreachable nodes. If `nodes` is empty, the notice resolves the earlier one. */
export function describeUnreachableNodes(
  nodes: readonly string[],
  cluster: Cluster,
  availability: Availability,
): Notice {
  const subject = { topic: "nodes", cluster: cluster.name } as const;
  if (nodes.length === 0) return { ...subject, event: "resolved", title: "The nodes are reachable again", text: "" };

  const hint = "Run `status` to see why. This notification won't be repeated.";
  return {
    ...subject,
    event: "failed",
    title: `${shortList(nodes, 4)} ${nodes.length === 1 ? "is" : "are"} unreachable in cluster ${cluster.name}`,
    text: describeAvailability(availability, { requiresAction: true }),
    hint: completeHint(hint, aboutCluster(cluster), inComment),
  };
}
