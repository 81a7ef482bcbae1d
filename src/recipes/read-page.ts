import { posix } from "node:path";
import { followShell, success } from "./follow-shell.ts";
import type { Recipe } from "./recipe.ts";

const codeBlock = /^[ \t>]*(?:```|~~~)(\w*).*\n((?:.*\n)*?)[ \t>]*(?:```|~~~)/gm;

/** Reads the shell blocks of a Markdown page as one recipe. They share their variables, but not their folder. */
export function readPage(file: string, markdown: string): Recipe {
  const blocks = [...markdown.matchAll(codeBlock)].flatMap(([, language = "", code = ""]) =>
    /^((ba|z)?sh|shell|console|fish|text|)$/i.test(language) ? toScript(code) : [],
  );

  const follow: Recipe["follow"] = (shell) => {
    for (const block of blocks) {
      shell.folder = posix.dirname(file);
      shell.jump = undefined;
      followShell(block, shell);
    }
    return success();
  };
  return { tool: "page", file, name: posix.basename(file), text: blocks.join("\n"), follow };
}

/** Removes prompts, and turns what the reader fills in, such as `<node-name>`, into a variable without a value. */
function toScript(code: string): string {
  return code
    .replace(/^[ \t]*[$>❯] /gm, "")
    .replace(/<([a-z][\w -]*\w)>/gi, (_, name: string) => `\${your_${name.replace(/\W/g, "_")}}`);
}
