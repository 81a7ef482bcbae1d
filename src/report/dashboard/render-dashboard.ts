/**
 * The issue that shows a cluster. No job has the credentials for all of it, so each replaces only the sections that it
 * has read. The text of the others is kept for people. No operation depends on it.
 */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { judgeCluster } from "../status.ts";
import { codeSpan } from "../text/escape-markdown.ts";
import { link, type ReportContext } from "../text/markdown.ts";
import { readStatusLines, statusLine } from "./status-line.ts";

const sections = {
  nodes: { title: "", unread: statusLine("unknown", "The nodes haven't been checked yet.") },
  reviews: { title: "", unread: "" },
  problems: { title: "", unread: "" },
  /** Hidden: the silent nodes that a person was told about. */
  told: { title: "", unread: "" },
  git: {
    title: "Git",
    unread: statusLine(
      "unknown",
      "The nodes haven't been compared with Git yet. Wait for the nightly drift check, or comment `/talos diff` here.",
    ),
  },
  operations: { title: "Recent operations", unread: "Not checked yet." },
  snapshot: { title: "Last etcd snapshot", unread: "No workflow has saved a snapshot since this issue was opened." },
  talosconfig: { title: "Access", unread: "Not checked yet." },
};

export type SectionName = keyof typeof sections;

/** Markdown. */
export type Sections = Partial<Record<SectionName, string>>;

/** Writes the issue's title. */
export const dashboardTitle = ({ name }: Pick<Cluster, "name">): string => `Talos dashboard: ${name}`;

/** Renders the issue's text, from new sections and the others of its earlier text. An empty section is left out. */
export function renderDashboard(cluster: Cluster, news: Sections, earlier: string, context: ReportContext): string {
  const parts = Object.entries(sections).flatMap(([name, { title, unread }]) => {
    const text = news[name as SectionName] ?? findSection(name, earlier) ?? unread; // Object.entries loses the key type
    if (text === "") return [];
    return `${title && `### ${title}\n\n`}<!-- ${name} -->\n\n${text.trim()}\n\n<!-- /${name} -->`;
  });
  return `${[composeVerdict(parts), ...parts, explainCommands(cluster, context)].join("\n\n")}\n`;
}

const verdicts = {
  "needs-you": "✋ **Action required:**",
  unknown: "⚪ **Status unknown:**",
  decided: "✅ **No action required.**",
  fine: "✅ **No action required.**",
} as const;

/** Says whether a person is needed, and the first reason. */
function composeVerdict(parts: readonly string[]): string {
  const verdict = judgeCluster(parts.flatMap(readStatusLines));
  return verdict.kind === "fine" ? verdicts.fine : `${verdicts[verdict.kind]} ${verdict.reason.text}`;
}

/** Writes the section `told`. */
export function composeTold(nodes: readonly string[]): string {
  return nodes.length === 0 ? "" : `<!-- ${nodes.slice(0, 100).map(encodeURIComponent).join(" ")} -->`;
}

/** Checks whether the dashboard's text lists a node in that section. */
export function isTold(node: string, body: string): boolean {
  return findSection("told", body)?.includes(` ${encodeURIComponent(node)} `) === true;
}

/** Links to the comments on problems that last. The first bold text of each is its title. */
export function composeProblems(comments: readonly { readonly body: string; readonly url: string }[]): string {
  const titleOf = (body: string) => /\*\*(.{1,300}?)\.?\*\*/.exec(body)?.[1] ?? "A problem was reported";
  return comments.map(({ body, url }) => statusLine("reported", `${link(titleOf(body), url)}.`)).join("\n\n");
}

/** All sections fit into the 65,536 characters of an issue. */
export const maxSectionLength = 10_000;

/** A longer text isn't ours, and could keep the issue from being saved. */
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
