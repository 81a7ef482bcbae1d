/** The documentation site: the pages of docs/ as they are, with a sidebar and search. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { slug } from "github-slugger";
import { defineConfig, type Plugin, type SiteConfig } from "vitepress";
import { findBrokenLinks } from "../find-broken-links.ts";
import { labelCells } from "../label-cells.ts";
import { locateLink, repositoryUrl } from "../locate-link.ts";
import { findUnlistedPages, readSidebar } from "../read-sidebar.ts";
import { renderLikeGitHub } from "../render-like-github.ts";

const site = resolve(import.meta.dirname, "..");
const docs = resolve(site, "../docs");
const sidebar = readSidebar(docs);

// GitHub Pages serves a project under the repository's name, and a custom domain at its root.
const siteUrl = process.env["SITE_URL"];
const base = siteUrl === undefined ? "/talos-chatops/" : new URL(siteUrl).pathname.replace(/\/?$/, "/");

export default defineConfig({
  title: "talos-chatops",
  description: "Operate Talos Linux clusters from pull requests",
  base,
  srcDir: docs,
  outDir: resolve(site, "../.cache/site"),
  cacheDir: resolve(site, "node_modules/.cache"),
  rewrites: { "README.md": "index.md" },
  cleanUrls: true,
  // Without an icon, browsers ask for one outside of the base.
  head: [["link", { rel: "icon", href: "data:," }]],
  markdown: {
    anchor: { slugify: slug },
    // This extension would remove a `{…}` at the end of a line.
    attrs: { disable: true },
    config: (markdown) => {
      renderLikeGitHub(markdown, { docs, base });
      labelCells(markdown);
    },
  },
  themeConfig: {
    sidebar,
    outline: [2, 3],
    search: {
      provider: "local",
      options: {
        detailedView: true,
        // Pages for developers come after pages for users.
        miniSearch: {
          searchOptions: { boostDocument: (id) => (/\/(internals\/|contributing\/|status)/.test(id) ? 0.4 : 1) },
        },
      },
    },
    socialLinks: [{ icon: "github", link: repositoryUrl }],
    editLink: { pattern: `${repositoryUrl}/edit/main/docs/:path`, text: "Edit this page on GitHub" },
  },
  vite: { plugins: [leaveVueToNode()] },
  buildEnd: checkSite,
});

/** Each page imports Vue, which Vite can't find from docs/. Node finds it, because it renders the pages inside site/. */
function leaveVueToNode(): Plugin {
  return {
    name: "leave-vue-to-node",
    enforce: "pre",
    resolveId: (id, _, { ssr }) => (ssr && /^vue($|\/)/.test(id) ? { id, external: true } : undefined),
  };
}

/** Fails the build if a link is broken or a page isn't in the sidebar. */
function checkSite({ pages, rewrites, outDir }: SiteConfig): void {
  const built = pages.map((page) => ({
    source: `docs/${page}`,
    path: base + locateLink(page, { page: "README.md", docs }).slice(1),
    html: readFileSync(join(outDir, (rewrites.map[page] ?? page).replace(/\.md$/, ".html")), "utf8"),
  }));
  const problems = new Set([...findBrokenLinks(built), ...findUnlistedPages(sidebar, docs)]);
  for (const problem of problems) console.error(problem);
  if (problems.size > 0) throw new Error("Cannot publish the site. Fix the pages that are listed above.");
}
