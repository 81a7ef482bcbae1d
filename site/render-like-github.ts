import type { MarkdownEnv, MarkdownRenderer } from "vitepress";
import { absoluteUrl, locateLink } from "./locate-link.ts";

/** The `<` of anything but a comment or a tag that GitHub shows. Vue would take `<name>` for a component. */
const strayBracket = /<(?!!--|\/?(a|b|br|code|details|div|em|img|kbd|p|picture|source|strong|sub|summary|sup)[\s/>])/g;

/** Makes VitePress read a page as GitHub does, where VitePress would read it as a Vue template. */
export function renderLikeGitHub(markdown: MarkdownRenderer, site: { docs: string; base: string }): void {
  rewriteLinks(markdown, site);
  keepPlaceholders(markdown);
  markDiagrams(markdown);
}

/** Replaces VitePress' own rule, which changes anchors such as `#1-install` so that they differ from GitHub's. */
function rewriteLinks({ renderer }: MarkdownRenderer, { docs, base }: { docs: string; base: string }): void {
  renderer.rules["link_open"] = (tokens, index, options, { relativePath }: MarkdownEnv) => {
    const link = locateLink(tokens[index]?.attrGet("href") ?? "", { page: relativePath, docs });
    tokens[index]?.attrSet("href", absoluteUrl.test(link) ? link : link.replace(/^\//, base));
    return renderer.renderToken(tokens, index, options);
  };
}

/** Shows `<name>` and `{{ node }}` as text. */
function keepPlaceholders(markdown: MarkdownRenderer): void {
  const { renderer } = markdown;
  const escapeStray = (html: string) => html.replace(strayBracket, "&lt;");
  renderer.rules.html_inline = (tokens, index) => escapeStray(tokens[index]?.content ?? "");
  renderer.rules.html_block = (tokens, index, _, env) => {
    const content = tokens[index]?.content ?? "";
    const isText = content.trimStart().search(strayBracket) === 0;
    return isText ? `<p>${markdown.renderInline(content, { ...env })}</p>` : escapeStray(content);
  };

  const render = renderer.render.bind(renderer);
  renderer.render = (...args) => render(...args).replaceAll("{{", "&#123;&#123;");
}

/** Hands a `mermaid` block to the theme's `MermaidDiagram`. */
function markDiagrams({ renderer }: MarkdownRenderer): void {
  const { fence } = renderer.rules;
  renderer.rules.fence = (tokens, index, ...rest) => {
    const token = tokens[index];
    if (token?.info.trim() !== "mermaid") return fence?.(tokens, index, ...rest) ?? "";
    return `<MermaidDiagram source="${encodeURIComponent(token.content)}" />`;
  };
}
