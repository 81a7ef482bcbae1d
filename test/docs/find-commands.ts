import MarkdownIt from "markdown-it";

const markdown = new MarkdownIt();

/** Finds each `$` line and `/talos` line of a code block, and inline code that starts one of our programs. */
export function findCommands(page: string): readonly string[] {
  const tokens = markdown.parse(page, {}).flatMap((token) => token.children ?? [token]);
  const lines = tokens.flatMap(({ type, info, content }) => {
    if (type === "code_inline") return content.match(/^(talos-chatops|\/talos|npm|npx|node) .+/g) ?? [];
    if (type !== "fence") return [];
    const command = /^(sh|bash|shell)$/.test(info) ? /^[^#\s].*/gm : /(?<=^\$ ).+|^\/talos .+/gm;
    return content.replace(/\\\n\s*/g, "").match(command) ?? [];
  });
  return lines.map((line) => line.replace(/\s+# .*/, ""));
}
