/** The comment on the pull request of `setup`, which says whether the runner has all that it needs. */

import type { Safe } from "../diff/redaction/redact-data.ts";
import type { Problem } from "../shared/errors.ts";
import { shortLines, shortList } from "../shared/plain-text.ts";
import { completeHint, inComment } from "./complete-hint.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "./text/escape-markdown.ts";
import { alertBlock, footerLine, link, type ReportContext, tableText } from "./text/markdown.ts";

export interface ClusterReadiness {
  readonly name: string;
  readonly checks: readonly ReadinessCheck[];
  /** The label of the runner for the cluster's operations, if the settings name one. */
  readonly otherRunner?: string;
  /** The environment with the reviewers, which has its own copy of each secret. */
  readonly otherEnvironment?: string;
}

export interface ReadinessCheck {
  readonly subject: string;
  readonly summary: string;
  /** Undefined if the check wasn't tried. */
  readonly problems: readonly (Problem & { readonly node?: string })[] | undefined;
}

const headings = { ready: "## talos-chatops: ✅ ready", unready: "## talos-chatops: ❌ not ready" };

const replaceSecret = "To replace a wrong secret, delete it in each environment, and run `talos-chatops setup` again.";

/** Checks whether a check ran and found no problems. */
export function hasPassed({ problems }: ReadinessCheck): boolean {
  return problems?.length === 0;
}

/** Reads the result from a comment of `renderReadiness`. Returns undefined for any other text. */
export function readReadiness(comment: string): keyof typeof headings | undefined {
  const lines = comment.split(/\r?\n/);
  return (["ready", "unready"] as const).find((result) => lines.includes(headings[result]));
}

/** Renders the result of each check, and how to fix each problem. */
export function renderReadiness(
  clusters: readonly Safe<ClusterReadiness>[],
  context: ReportContext & { readonly workflowUrl: string },
): string {
  const isReady = clusters.every(({ checks }) => checks.every(hasPassed));
  const retry = `When you have fixed these problems, open ${link("the workflow", context.workflowUrl)} and choose **Run workflow** to repeat the checks.`;

  return [
    isReady ? headings.ready : headings.unready,
    isReady
      ? "The runner passed the checks below, which don't include your cluster's health checks. Comment `/talos health` to run those, or `/talos help` to see all commands."
      : "Some of the runner's checks didn't pass.",
    ...clusters.flatMap(composeCluster),
    ...(isReady ? [] : [replaceSecret, retry]),
    footerLine(["These checks don't change any nodes"], context),
  ].join("\n\n");
}

function composeCluster({ name, checks, otherRunner, otherEnvironment }: Safe<ClusterReadiness>): readonly string[] {
  const rows = checks.map((check) => [
    `${signOf(check)} ${escapeMarkdown(check.subject)}`,
    escapeMarkdown(check.summary),
  ]);
  const others = [
    ...(otherRunner ? [`the runner ${codeSpan(otherRunner)}`] : []),
    ...(otherEnvironment ? [`the secrets in the environment ${codeSpan(otherEnvironment)}`] : []),
  ];
  const unchecked =
    others.length > 0 ? [`This run couldn't test ${others.join(" or ")}, which only operations can use.`] : [];
  return [tableText([`Cluster ${codeSpan(name)}`, "Result"], rows), ...composeProblems(checks), ...unchecked];
}

function signOf(check: ReadinessCheck): string {
  if (check.problems === undefined) return "➖";
  return hasPassed(check) ? "✅" : "❌";
}

/** Writes one alert for each fix, because one cause often fails several checks and nodes. */
function composeProblems(checks: Safe<ClusterReadiness>["checks"]): readonly string[] {
  const byHint = Map.groupBy(
    checks.flatMap(({ problems = [] }) => problems),
    ({ hint }) => hint ?? "",
  );

  return [...byHint].slice(0, maxAlerts).map(([hint, problems]) => {
    const lines = [...Map.groupBy(problems, ({ message }) => message)].map(([message, alike]) => {
      const nodes = alike.flatMap(({ node }) => node ?? []);
      return nodes.every((node) => message.includes(node)) ? message : `${shortList(nodes, 5)}: ${message}`;
    });
    return alertBlock("CAUTION", ...shortLines(lines, 3).map(bold), hintText(completeHint(hint, {}, inComment)));
  });
}

/** The most alerts per cluster, so that the comment fits many clusters. The table still counts all failures. */
const maxAlerts = 6;
