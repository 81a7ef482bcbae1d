/**
 * The issue that shows a cluster. No job has the credentials for all of it, so each replaces only the sections that it
 * has read. The text of the others is kept for people, and decides nothing.
 */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import { codeSpan } from "../text/escape-markdown.ts";
import { link, type ReportContext } from "../text/markdown.ts";

const sections = {
  reviews: { title: "Needs approval", unread: "" },
  nodes: { title: "Nodes", unread: "Not read yet." },
  git: { title: "Git", unread: "Not compared yet. The nightly run does that, and so does a `/talos diff` here." },
  operations: { title: "Last operations", unread: "Not read yet." },
  snapshot: { title: "Last etcd snapshot", unread: "No workflow has saved one since this issue was opened." },
  talosconfig: { title: "Access", unread: "Not read yet." },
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
    return `## ${title}\n\n<!-- ${name} -->\n\n${text.trim()}\n\n<!-- /${name} -->`;
  });
  return `${[...parts, explainCommands(cluster, context)].join("\n\n")}\n`;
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
  const commands = `Comment ${status}, ${diff}, ${sync} or ${codeSpan("/talos help")} here. Commands use the default branch.`;
  return `---\n\n${commands} If something needs you, you get a new comment.${more}`;
}
