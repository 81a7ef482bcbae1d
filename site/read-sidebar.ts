import { globSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { locateLink } from "./locate-link.ts";

/** A link or a group of links. `text` is HTML. */
export interface SidebarItem {
  text: string;
  link?: string;
  collapsed?: boolean;
  items?: SidebarItem[];
}

/**
 * Builds the sidebar from docs/README.md, so that the pages are listed only once.
 *
 * Each `##` heading is a section, and the first link of each bullet is an entry.
 * A link to a folder of docs/ becomes a collapsed group of that folder's pages.
 */
export function readSidebar(docs: string): SidebarItem[] {
  const [, ...sections] = readFileSync(posix.join(docs, "README.md"), "utf8").split(/^## /m);
  return sections.map((section) => readSection(section, docs)).filter(({ items = [] }) => items.length > 0);
}

/** Returns a message for each page that no entry of the sidebar leads to. */
export function findUnlistedPages(sidebar: readonly SidebarItem[], docs: string): readonly string[] {
  const listed = new Set(["/", ...sidebar.flatMap(linksOf)]);
  return listPages(docs, ".")
    .filter((page) => !listed.has(locate(page, docs)))
    .map((page) => `docs/${page}: isn't in the sidebar. Make it the first link of a bullet in docs/README.md`);
}

function readSection(section: string, docs: string): SidebarItem {
  const [title = ""] = section.split("\n");
  const bullets = section.match(/^[-*] .*(\n +\S.*)*/gm) ?? [];
  return { text: toHtml(title), collapsed: false, items: bullets.flatMap((bullet) => readEntry(bullet, docs)) };
}

function readEntry(bullet: string, docs: string): SidebarItem[] {
  const [, label, href] = bullet.match(/\[([^\]]+)\]\(([^)\s]+)\)/) ?? [];
  if (label === undefined || href === undefined) return [];

  const text = toHtml(label);
  const pages = href.startsWith("..") ? [] : listPages(docs, href);
  if (pages.length === 0) return [{ text, link: locate(href, docs) }];
  const items = pages.map((page) => ({ text: toHtml(titleOf(page, docs)), link: locate(page, docs) }));
  return [{ text, collapsed: true, items }];
}

function listPages(docs: string, folder: string): readonly string[] {
  return globSync(posix.join(folder, "**/*.md"), { cwd: docs }).sort();
}

function titleOf(page: string, docs: string): string {
  return readFileSync(posix.join(docs, page), "utf8").match(/^# (.+)/m)?.[1] ?? page;
}

function locate(href: string, docs: string): string {
  return locateLink(href, { page: "README.md", docs });
}

function linksOf({ link, items = [] }: SidebarItem): readonly string[] {
  return link === undefined ? items.flatMap(linksOf) : [link.replace(/#.*/, "")];
}

function toHtml(markdown: string): string {
  return markdown.replace(/[*`]/g, "").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
