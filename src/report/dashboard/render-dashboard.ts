/**
 * Renders a cluster's dashboard issue. No job has the credentials for every section, so each job replaces the sections
 * that it read and keeps the rest. The text is informational: no operation depends on it.
 */

import { type Cluster, hasChecks } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { aboutCluster, completeHint, inComment } from "../complete-hint.ts";
import { judgeCluster } from "../status.ts";
import { codeSpan, hintText } from "../text/escape-markdown.ts";
import { link, type ReportContext } from "../text/markdown.ts";
import { readStatusLines, statusLine } from "./status-line.ts";

/** The sections in order. Their keys are stored in the issue. `unread` is shown until a job has filled the section. */
const sections = {
  nodes: { title: "", unread: statusLine("unknown", "The nodes haven't been checked yet.") },
  reviews: { title: "", unread: "" },
  problems: { title: "", unread: "" },
  /** A hidden list of the unreachable nodes that users were already notified about. */
  told: { title: "", unread: "" },
  git: {
    title: "Git",
    unread: statusLine(
      "unknown",
      "The nodes haven't been compared with Git yet. Wait for the nightly drift check, or comment `/talos diff` here.",
    ),
  },
  operations: { title: "Recent operations", unread: "Not checked yet." },
  snapshot: { title: "Last etcd snapshot", unread: "No snapshot has been recorded here yet." },
  talosconfig: { title: "Access", unread: "Not checked yet." },
};

export type SectionName = keyof typeof sections;

/** The Markdown of each section, by name. */
export type Sections = Partial<Record<SectionName, string>>;

export const dashboardTitle = ({ name }: Pick<Cluster, "name">): string => `Talos dashboard: ${name}`;

/** Renders the issue body from the updated sections, taking the rest from the earlier body. Omits empty sections. */
export function renderDashboard(
  cluster: Cluster,
  updates: Sections,
  earlierBody: string,
  context: ReportContext,
): string {
  const parts = Object.entries(sections).flatMap(([name, { title, unread }]) => {
    // Object.entries loses the key type.
    const text = updates[name as SectionName] ?? findSection(name, earlierBody) ?? unread;
    if (text === "") return [];
    return `${title && `### ${title}\n\n`}<!-- ${name} -->\n\n${text.trim()}\n\n<!-- /${name} -->`;
  });
  return `${[composeVerdict(parts, cluster), ...parts, explainCommands(cluster, context)].join("\n\n")}\n`;
}

/**
 * Renders the dashboard's first line: whether action is required, and the first reason.
 * That reason may ask for a sync, so the failed changes that a sync would retry follow it.
 */
function composeVerdict(parts: readonly string[], cluster: Cluster): string {
  const lines = parts.flatMap(readStatusLines);
  const verdict = judgeCluster(lines);
  if (verdict.kind === "needs-you") {
    const failures = lines.filter(({ status }) => status === "failed-before").map(({ text }) => `⚠️ ${text}`);
    return [`✋ **Action required:** ${verdict.reason.text}`, ...failures].join("\n\n");
  }
  if (verdict.kind === "unknown") return `⚪ **Status unknown:** ${verdict.reason.text}`;

  const reason = verdict.kind === "fine" ? "" : ` ${verdict.reason.text}`;
  if (!hasChecks(cluster)) return `✅ **No action required.**${reason}`;

  const hint = "The dashboard doesn't monitor your health checks. To see their state, comment `health`.";
  const advice = hintText(completeHint(hint, aboutCluster(cluster), inComment));
  return `✅ **The nodes don't need your attention.**${reason} ${advice}`;
}

/** Renders the hidden section `told`, with at most 100 nodes. */
export function composeNotifiedNodes(nodes: readonly string[]): string {
  return nodes.length === 0 ? "" : `<!-- ${nodes.slice(0, 100).map(encodeURIComponent).join(" ")} -->`;
}

/** Checks whether the section `told` of a dashboard's body lists a node. */
export function wasNotifiedAbout(node: string, body: string): boolean {
  return findSection("told", body)?.includes(` ${encodeURIComponent(node)} `) === true;
}

/** Renders links to the comments about open problems. Each comment's first bold text is used as its title. */
export function composeProblems(comments: readonly { readonly body: string; readonly url: string }[]): string {
  const titleOf = (body: string) => /\*\*(.{1,300}?)\.?\*\*/.exec(body)?.[1] ?? "A problem was reported";
  return comments.map(({ body, url }) => statusLine("reported", `${link(titleOf(body), url)}.`)).join("\n\n");
}

/** The length limit for a section, chosen so that the dashboard fits into an issue's 65,536 characters. */
export const maxSectionLength = 10_000;

/** Extracts a section from the issue body. Ignores an oversized section, which isn't ours and could block saving. */
function findSection(name: string, body: string): string | undefined {
  const text = new RegExp(`<!-- ${name} -->(.*?)<!-- /${name} -->`, "s").exec(body)?.[1];
  return text !== undefined && text.length <= maxSectionLength ? text : undefined;
}

function explainCommands(cluster: Cluster, { docsUrl }: ReportContext): string {
  const scope = hasNeighbors(cluster) ? ` ${cluster.name}/all` : "";
  const [status, diff, sync] = ["status", "diff", "sync"].map((name) => codeSpan(`/talos ${name}${scope}`));
  const more = docsUrl ? ` ${link("About this issue", `${docsUrl}/guides/dashboard.md`)}.` : "";
  const commands = `You can comment ${status}, ${diff}, ${sync} or ${codeSpan("/talos help")} here. Commands use the default branch.`;
  return `---\n\n${commands} When action is required, a new comment will notify you.${more}`;
}
