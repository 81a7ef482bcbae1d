import { absoluteUrl } from "./locate-link.ts";

/** A page of the built site. */
export interface BuiltPage {
  /** The Markdown file, such as `docs/guides/sync.md`. */
  readonly source: string;
  /** The path with the site's base, such as `/talos-chatops/guides/sync`. */
  readonly path: string;
  readonly html: string;
}

/** Returns a message for each link to a page or an anchor that the site doesn't have. VitePress doesn't check anchors. */
export function findBrokenLinks(pages: readonly BuiltPage[]): readonly string[] {
  const contents = pages.map((page) => ({ ...page, html: contentOf(page) }));
  return contents.flatMap((page) =>
    [...page.html.matchAll(/<a [^>]*?href="([^"]*)"/g)]
      .map(([, href = ""]) => href)
      .filter((href) => !absoluteUrl.test(href))
      .flatMap((href) => checkLink(new URL(href, `https://site${page.path}`), contents))
      .map((problem) => `${page.source}: ${problem}`),
  );
}

/** Leaves out the navigation, which repeats the links of the index on every page. */
function contentOf({ source, html }: BuiltPage): string {
  const content = html.match(/<main\b.*<\/main>/s)?.[0];
  if (content === undefined) throw new Error(`Cannot check the links of ${source}: the built page has no <main>`);
  return content;
}

function checkLink({ pathname, hash }: URL, pages: readonly BuiltPage[]): readonly string[] {
  const target = pages.find(({ path }) => path === decodeURI(pathname));
  if (target === undefined) return [`links to ${pathname.replace(/^.*?\/missing\//, "")}, which doesn't exist`];

  const anchor = decodeURIComponent(hash.slice(1));
  if (anchor === "" || target.html.includes(` id="${anchor}"`)) return [];
  return [`links to #${anchor}, but ${target.source} has no such heading`];
}
