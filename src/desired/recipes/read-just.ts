/** Reads justfiles (https://just.systems), so that their recipes can be simulated ("followed") without running them. */
import { posix } from "node:path";
import { loadDotenv } from "./follow-program.ts";
import { exportVariable, followShell, joinResults, type Shell, subshell, success } from "./follow-shell.ts";
import { guessArguments, type Recipe } from "./recipe.ts";
import { root, type Texts } from "./trace.ts";

/**
 * Matches a recipe, and captures its attributes, name, parameters and body:
 *
 *     [private]
 *     apply node mode="auto": dependency
 *       talosctl apply-config …
 */
const recipePattern =
  /^((?:\[.*\]\n){0,20})@?([\w-]+)(?![\w-])((?:"[^"\n]*"|'[^'\n]*'|[^:\n"'])*):(?!=).*\n((?:[ \t].*\n|\n)*)/gm;
/** Matches a parameter, and captures its variadic sign, its `$` for export, its name and its default. */
const parameterPattern = /([*+]?)(\$?)([\w-]+)(?: *= *("[^"]*"|'[^']*'|\(.*\)|\S+))?/g;
/** Matches one token of an expression: a string, a `command`, a comment, a name or a call, or any other character. */
const tokenPattern = /"[^"]*"|'[^']*'|`[^`]*`|#.*|[\w-]+(?:\((?:'[^']*'|"[^"]*"|[^()'"])*\))?|\S/g;

interface Scope {
  readonly file: string;
  readonly shell: Shell;
  readonly values: Map<string, string>;
}

/** Reads the recipes of a justfile, or of one of its modules or imports. */
export function readJust(texts: Texts, file: string): readonly Recipe[] {
  const rootJustfile = [...texts.keys()].find((path) => /^\.?justfile$/i.test(path));
  const main = /justfile$/i.test(file) ? file : (rootJustfile ?? file);
  // An import shares the settings and the folder of the main justfile. A module has its own.
  const isImported = texts
    .get(main)
    ?.split("\n")
    .some((line) => line.startsWith("import") && line.includes(file));
  const settings = `${texts.get(file)}\n${isImported ? texts.get(main) : ""}`;
  const exportsAll = /^set export( := true)?$/m.test(settings);
  const folder = posix.dirname(isImported ? main : file);

  return [...`${texts.get(file)}\n`.matchAll(recipePattern)].map(
    ([, attributes = "", name = "", parameters = "", text = ""]) => ({
      tool: "just",
      file,
      name,
      text,
      follow(shell, input, args) {
        shell.folder = shell.trace.path(folder, workingDirectory(attributes, settings));

        const scope = { file, shell, values: new Map([["justfile_dir()", posix.join(root, posix.dirname(main))]]) };
        loadJustDotenv(`${settings}\n${texts.get(main)}`, posix.dirname(main), shell);
        for (const path of new Set([main, file])) assignVariables(texts.get(path) ?? "", { ...scope, file: path });
        shell.args = [name, ...bindParameters(parameters, args, scope)];
        if (exportsAll) {
          for (const [key, value] of scope.values) exportVariable(shell, key, value);
        }

        const body = text.replace(/\{\{(.{0,500}?)\}\}/g, (_, expression) => evaluate(expression, scope));
        const isScript = /^\s*#!/.test(text) || /\bscript\b/.test(attributes) || /^set default-script/m.test(settings);
        return isScript ? followShell(body, shell, input) : followLines(body, shell, input);
      },
    }),
  );
}

/** Reads `[working-directory("a")]`, or else `set working-directory := "a"`. Returns "" if there is neither. */
function workingDirectory(attributes: string, settings: string): string {
  const setting = /^set working-.*/m.exec(settings)?.[0] ?? "";
  return /working-directory(?:\(| := )["']([^"']+)/.exec(attributes + setting)?.[1] ?? "";
}

/** Follows each line in a new shell, as just and Make do. */
export function followLines(body: string, shell: Shell, input: string) {
  let result = success();
  for (const line of body.trim().split(/(?<!\\)\n/)) {
    result = joinResults(result, followShell(line.replace(/^\s*[@-]*/, ""), subshell(shell), input));
  }
  return result;
}

/** Loads the file of `set dotenv-path := "a.env"`, or `.env` for `set dotenv-load`. */
function loadJustDotenv(text: string, folder: string, shell: Shell): void {
  const settings = text.match(/^set dotenv-(?!.*false).*/gm)?.join();
  if (settings) loadDotenv(posix.join(root, folder, settings.split(/["']/)[1] ?? ".env"), shell);
}

function assignVariables(text: string, scope: Scope): void {
  for (const [, exported, name = "", expression = ""] of text.matchAll(/^(export )?([\w-]+) *:= *(.*)/gm)) {
    const value = evaluate(expression, scope);
    scope.values.set(name, value);
    if (exported) exportVariable(scope.shell, name, value);
  }
}

/** Assigns a recipe's parameters in `scope`, and returns their values. Without `args`, they are guessed by name. */
function bindParameters(text: string, args: readonly string[] | undefined, scope: Scope): readonly string[] {
  const { trace } = scope.shell;
  const parameters = [...text.matchAll(parameterPattern)];
  const names = parameters.map(([, _variadic, _exported, name = ""]) => name);
  const guessed = guessArguments(names, trace);

  return parameters.flatMap(([, variadic, exported, name = "", fallback], index) => {
    const words = args?.slice(index, variadic ? undefined : index + 1) ?? [guessed.get(name) ?? []].flat();
    if (words.length === 0) {
      if (fallback) words.push(evaluate(fallback, scope));
      else if (!variadic) words.push(trace.unknown(`the argument ${name}`));
    }

    scope.values.set(name, words.join(" "));
    if (exported) exportVariable(scope.shell, name, words.join(" "));
    return words;
  });
}

/** Evaluates a just expression. Supports strings, variables, commands and folder functions, joined by `+` or `/`. */
function evaluate(expression: string, scope: Scope): string {
  const { file, shell, values } = scope;
  const tokens = expression.match(tokenPattern) ?? [];
  const parts = tokens.map((token) => {
    const command = /^`(.*)`$|^shell\('([^']*)'\)$/.exec(token);
    if (command) return followShell(command[1] ?? command[2] ?? "", subshell(shell)).output.trimEnd();
    if (/^["']/.test(token)) return token.slice(1, -1);
    if (token === "/") return "/";
    if (token === "+" || token.startsWith("#")) return "";
    if (/^(source|module)_dir(ectory)?\(\)$/.test(token)) return posix.join(root, posix.dirname(file));
    if (token.startsWith("quote(")) return `'${evaluate(token.slice("quote(".length, -1), scope)}'`;
    // `values` also holds `justfile_dir()`, which is short for `justfile_directory()`.
    return values.get(token.replace("_directory()", "_dir()"));
  });
  return parts.includes(undefined) ? shell.trace.unknown(expression) : parts.join("");
}
