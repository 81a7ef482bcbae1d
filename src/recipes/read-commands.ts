/** Finds `talosctl gen config` in a language that isn't followed, such as PowerShell, Python or an Ansible playbook. */
import { posix } from "node:path";
import { followShell } from "./follow-shell.ts";
import { isRecipeFile, withoutComments } from "./read-recipes.ts";
import type { Recipe } from "./recipe.ts";
import type { Texts } from "./trace.ts";

/** The command ends with the last line that starts with a flag. So a flag under a condition isn't a part of it. */
const command = /\bgen[ "',]+config\b.*(?:\n[ \t]*(?:f?["']|- )?--.*)*/g;
const flag =
  /--(config-patch[a-z-]*|output-types|talos-version|kubernetes-version|install-image)(?:[= "',]|f(?=["']))+([^\s"',`\\)]*)/g;

/** Reads the flags that are written out in such commands. Each file that passes a patch becomes a script. */
export function readCommands(texts: Texts): readonly Recipe[] {
  return [...texts].flatMap(([file, source]) => {
    if (isRecipeFile(file) || !source.includes("--config-patch")) return [];

    const commands = withoutComments(source).match(command) ?? [];
    const text = commands.map((written) => toShell(written, file)).join("\n");
    if (!text.includes("--config-patch")) return [];

    const follow: Recipe["follow"] = (shell) => followShell(text, { ...shell, folder: posix.dirname(file) });
    return { tool: "script", file, name: posix.basename(file), text, follow };
  });
}

function toShell(written: string, file: string): string {
  const withVariables = written.replace(/\$?\{\{? *([\w.]+) *\}?\}/g, (_, name) => `\${${name.replaceAll(".", "_")}}`);
  const flags = [...withVariables.matchAll(flag)].map(([, name, value]) => `--${name} "${value}"`);

  // An argument too many is reported as a part that can't be followed.
  const rest = `'the rest of ${file.replaceAll("'", "")}'`;
  return `talosctl gen config "$cluster" "$endpoint" ${rest} ${flags.join(" ")}`;
}
