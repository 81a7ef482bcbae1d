import { existsSync, statSync } from "node:fs";
import { posix } from "node:path";
import packageJson from "../package.json" with { type: "json" };

/** The repository on GitHub. `repository` in package.json names the publisher. */
export const repositoryUrl = packageJson.repository.url.replace(/^git\+|\.git$/g, "");

/** A link with a scheme or a host, which the site leaves as it is. */
export const absoluteUrl = /^([a-z][a-z+.-]*:|\/\/)/i;

/**
 * Says where a link of a Markdown page leads on the site.
 *
 * A page of docs/ gets its path on the site, without the base: `/guides/sync#windows`.
 * Any other file or folder gets its URL on GitHub. A missing file gets a path on the site, so `findBrokenLinks` reports it.
 * @param page the page that has the link, relative to `docs`
 */
export function locateLink(href: string, { page, docs }: { page: string; docs: string }): string {
  if (absoluteUrl.test(href) || href.startsWith("#")) return href;

  const [path = "", anchor] = href.split("#");
  const hash = anchor === undefined ? "" : `#${anchor}`;
  // On GitHub, a leading slash means the root of the repository.
  const target = posix.join(path.startsWith("/") ? "." : posix.join("docs", posix.dirname(page)), path);
  const file = posix.join(docs, "..", decodeURI(target));

  // The prefix keeps a link without ".md" broken, as it is on GitHub.
  if (!existsSync(file)) return `/missing/${target}${hash}`;
  if (/^docs\/.*\.md$/.test(target)) return target.replace(/^docs|(?<=^docs\/)README\.md$|\.md$/g, "") + hash;
  return `${repositoryUrl}/${statSync(file).isDirectory() ? "tree" : "blob"}/main/${target}${hash}`;
}
