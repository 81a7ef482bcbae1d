/** Reads Taskfiles (https://taskfile.dev), so that their tasks can be simulated ("followed") without running them. */
import { posix } from "node:path";
import { isInlineMap } from "../config/parse-data-file.ts";
import type { InlineValue } from "../templates/jinja/index.ts";
import { loadDotenv } from "./follow-program.ts";
import { exportVariable, followShell, type Shell, subshell, success } from "./follow-shell.ts";
import { dataListAt, dataTextAt, entriesAt, readData, valueAt } from "./read-data.ts";
import { guessArguments, type Recipe } from "./recipe.ts";
import { root, type Texts } from "./trace.ts";

type Values = Map<string, string>;

/** A Taskfile or task, which can have `vars`, `env` and `dotenv`. `keys` is the path to `data` within the file. */
interface Level {
  readonly file: string;
  readonly keys: readonly string[];
  readonly data: InlineValue;
}

/** Reads the tasks of a Taskfile. They inherit the variables of the Taskfile in the root. */
export function readTaskfile(texts: Texts, file: string): readonly Recipe[] {
  const main = [...texts.keys()].find((path) => /^taskfile(\.dist)?\.ya?ml$/i.test(path)) ?? file;
  const levels = [...new Set([main, file])].map((path) => ({ file: path, keys: [], data: readData(texts, path) }));

  return entriesAt(levels.at(-1)?.data, "tasks").map(([name, task]) => {
    const text = JSON.stringify(task ?? "");
    // Any `{{.NAME}}` may be a parameter, unless the task computes it with a command.
    const parameters = (text.match(/(?<=\{\{[- ]*\.)\w+/g) ?? []).filter((key) => !valueAt(task, "vars", key, "sh"));
    const follow: Recipe["follow"] = (shell, input, args) => {
      const callArguments =
        args?.map((arg) => [arg.replace(/=.*/s, ""), arg.replace(/^.*?=/m, "")] as const) ??
        guessArguments(parameters, shell.trace);

      shell.folder = posix.dirname(main);
      const folders = { ROOT_DIR: posix.join(root, shell.folder), TASKFILE_DIR: posix.join(root, posix.dirname(file)) };
      // The arguments are set twice: first so that the Taskfiles' variables can use them, then to override those.
      const values: Values = new Map([...Object.entries(folders), ["CLI_ARGS", ""], ...callArguments]);
      for (const level of levels) loadLevel(level, values, shell);
      for (const [key, value] of callArguments) values.set(key, value);

      shell.folder = shell.trace.path(shell.folder, renderTaskTemplate(dataTextAt(task, "dir") ?? "", values, shell));
      loadLevel({ file, keys: ["tasks", name], data: task }, values, shell);

      const commands = [
        ...dataListAt(task, "deps").filter(isInlineMap),
        ...dataListAt(task, "cmd"),
        ...dataListAt(task, "cmds"),
      ];
      return success(commands.map((command) => followCommand(command, values, subshell(shell), input).output).join(""));
    };
    return { tool: "task", file, name, text, follow };
  });
}

/** Loads a level's `vars`, `dotenv` and `env`, in that order. */
function loadLevel({ file, keys, data }: Level, values: Values, shell: Shell): void {
  const evaluate = (section: string, name: string, value: InlineValue) => {
    const command = dataTextAt(value, "sh");
    if (command !== undefined) {
      const script = renderTaskTemplate(command, values, shell);
      const child = subshell(shell, { variables: new Map([...shell.variables, ...values]) });
      return followShell(script, child).output.trimEnd();
    }
    if (typeof value !== "string") return shell.trace.unknown(name);

    // A lookup makes the proposed settings read the value from the Taskfile, instead of holding a copy.
    const isVersionOrId = /^v?\d+\.\d[\w.-]*$|^[\da-f]{64}$/.test(value);
    if (isVersionOrId) return shell.trace.lookup(file, [...keys, section, name], value);
    return renderTaskTemplate(value, values, shell);
  };

  for (const [name, value] of entriesAt(data, "vars")) values.set(name, evaluate("vars", name, value));
  // The first file takes precedence, so it is loaded last.
  for (const name of dataListAt(data, "dotenv").toReversed())
    loadDotenv(renderTaskTemplate(String(name), values, shell), shell);
  for (const [name, value] of entriesAt(data, "env")) exportVariable(shell, name, evaluate("env", name, value));
}

function followCommand(command: InlineValue, values: Values, shell: Shell, input: string) {
  const task = dataTextAt(command, "task");
  if (task === undefined) {
    const script = dataTextAt(command) ?? dataTextAt(command, "cmd") ?? "";
    return followShell(renderTaskTemplate(script, values, shell), shell, input);
  }

  const passed = entriesAt(command, "vars").map(([name, value]) => [
    name,
    renderTaskTemplate(dataTextAt(value) ?? shell.trace.unknown(name), values, shell),
  ]);
  const args = [...guessArguments([...values.keys()], shell.trace), ...passed].map((entry) => entry.join("="));
  return shell.program(["task", task, ...args], input, shell);
}

/** Matches an `if`, `range` or `with` block without nested blocks, and captures its keyword, condition and body. */
const innermostBlock =
  /\{\{[- ]*(if|range|with) ([^{}]*?)(?<![- ])[- ]*\}\}((?:(?!\{\{[- ]*(?:if|range|with) ).)*?)\{\{[- ]*end[- ]*\}\}/s;
/** Matches a block's body if it only has talosctl flags that don't change the config. */
const onlyHarmlessFlags = /^(\s|\\|--insecure|--dry-run|-i|--mode[ =]\S+)*$/;

/** Renders a Task template. Supports `{{.NAME}}`, `default` and simple conditions. Anything else becomes unknown. */
function renderTaskTemplate(text: string, values: Values, shell: Shell): string {
  // Resolve the blocks one at a time, from the inside out, and then the remaining actions.
  const resolved = text.replace(innermostBlock, (_, keyword, condition, body) =>
    chooseBranch({ keyword, condition, body }, values, shell),
  );
  if (resolved !== text) return renderTaskTemplate(resolved, values, shell);
  return text.replace(/\{\{(.{0,500}?)\}\}/g, (_, action) =>
    evaluateOperand(action.replace(/^[- ]+|[- ]+$/g, ""), values, shell),
  );
}

type Block = Readonly<Record<"keyword" | "condition" | "body", string>>;

function chooseBranch({ keyword, condition, body }: Block, values: Values, shell: Shell): string {
  if (onlyHarmlessFlags.test(body)) return "";

  // `if .A` is read as `if ne .A ""`.
  const [operator, ...operands] = /^(eq|ne) (\S+) (\S+)$/.exec(condition)?.slice(1) ?? ["ne", condition, '""'];
  const [left, right] = operands.map((word) => shell.trace.toPlainText(evaluateOperand(word, values, shell)));
  if (keyword !== "if" || body.includes("else if") || left === undefined || right === undefined)
    return shell.trace.unknown(`${keyword} ${condition}: ${body}`);

  const [whenTrue = "", whenFalse = ""] = body.split(/\{\{[- ]*else[- ]*\}\}/);
  const isTrue = operator === "eq" ? left === right : left !== right;
  return isTrue ? whenTrue : whenFalse;
}

/** Evaluates `"text"`, `.NAME` or `.NAME | default "text"`. The default also replaces an empty value. */
function evaluateOperand(operand: string, values: Values, { trace, variables }: Shell): string {
  const [, name = "", fallback] = /^\.(\w+)(?: *\| *default "([^"]*)")?$/.exec(operand) ?? [];
  const value = /^"([^"]*)"$/.exec(operand)?.[1] ?? values.get(name) ?? variables.get(name);
  if (value) return value;
  return fallback ?? value ?? trace.unknown(operand);
}
