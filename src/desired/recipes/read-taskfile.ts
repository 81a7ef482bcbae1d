import { posix } from "node:path";
import { isInlineMap } from "../config/parse-data-file.ts";
import type { InlineValue } from "../templates/jinja/index.ts";
import { loadDotenv } from "./follow-program.ts";
import { exportVariable, followShell, type Shell, subshell, success } from "./follow-shell.ts";
import { dataListAt, dataTextAt, entriesAt, readData, valueAt } from "./read-data.ts";
import { type Recipe, typedArguments } from "./recipe.ts";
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
    const parameters = (text.match(/(?<=\{\{[- ]*\.)\w+/g) ?? []).filter((key) => !valueAt(task, "vars", key, "sh"));
    const follow: Recipe["follow"] = (shell, input, args) => {
      const given =
        args?.map((arg) => [arg.replace(/=.*/s, ""), arg.replace(/^.*?=/m, "")] as const) ??
        typedArguments(parameters, shell.trace);

      shell.folder = posix.dirname(main);
      const folders = { ROOT_DIR: posix.join(root, shell.folder), TASKFILE_DIR: posix.join(root, posix.dirname(file)) };
      const values: Values = new Map([...Object.entries(folders), ["CLI_ARGS", ""], ...given]);
      for (const level of levels) enter(level, values, shell);
      for (const [key, value] of given) values.set(key, value);

      shell.folder = shell.trace.path(shell.folder, fill(dataTextAt(task, "dir") ?? "", values, shell));
      enter({ file, keys: ["tasks", name], data: task }, values, shell);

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
function enter({ file, keys, data }: Level, values: Values, shell: Shell): void {
  const evaluate = (section: string, name: string, value: InlineValue) => {
    const command = dataTextAt(value, "sh");
    if (command !== undefined) {
      const script = fill(command, values, shell);
      const child = subshell(shell, { variables: new Map([...shell.variables, ...values]) });
      return followShell(script, child).output.trimEnd();
    }
    if (typeof value !== "string") return shell.trace.unknown(name);

    const isVersionOrId = /^v?\d+\.\d[\w.-]*$|^[\da-f]{64}$/.test(value);
    if (isVersionOrId) return shell.trace.lookup(file, [...keys, section, name], value);
    return fill(value, values, shell);
  };

  for (const [name, value] of entriesAt(data, "vars")) values.set(name, evaluate("vars", name, value));
  for (const name of dataListAt(data, "dotenv").toReversed()) loadDotenv(fill(String(name), values, shell), shell);
  for (const [name, value] of entriesAt(data, "env")) exportVariable(shell, name, evaluate("env", name, value));
}

function followCommand(command: InlineValue, values: Values, shell: Shell, input: string) {
  const task = dataTextAt(command, "task");
  if (task === undefined)
    return followShell(fill(dataTextAt(command) ?? dataTextAt(command, "cmd") ?? "", values, shell), shell, input);

  const passed = entriesAt(command, "vars").map(([name, value]) => [
    name,
    fill(dataTextAt(value) ?? shell.trace.unknown(name), values, shell),
  ]);
  const args = [...typedArguments([...values.keys()], shell.trace), ...passed].map((entry) => entry.join("="));
  return shell.program(["task", task, ...args], input, shell);
}

/** Renders a Task template. Supports `{{.NAME}}`, `default` and simple conditions. Anything else becomes unknown. */
function fill(text: string, values: Values, shell: Shell): string {
  const { trace, variables } = shell;
  const operand = (action: string) => {
    const [, name = "", fallback] = /^\.(\w+)(?: *\| *default "([^"]*)")?$/.exec(action) ?? [];
    const value = /^"([^"]*)"$/.exec(action)?.[1] ?? values.get(name) ?? variables.get(name);
    return (value || fallback) ?? value ?? trace.unknown(action);
  };

  const innermost =
    /\{\{[- ]*(if|range|with) ([^{}]*?)(?<![- ])[- ]*\}\}((?:(?!\{\{[- ]*(?:if|range|with) ).)*?)\{\{[- ]*end[- ]*\}\}/s;
  const decided = text.replace(innermost, (_, keyword, condition: string, body: string) => {
    if (/^(\s|\\|--insecure|--dry-run|-i|--mode[ =]\S+)*$/.test(body)) return "";
    const [, operator, ...operands] = /^(eq|ne) (\S+) (\S+)$/.exec(condition) ?? ["", "ne", condition, '""'];
    const [left, right] = operands.map((word) => trace.known(operand(word)));
    if (keyword !== "if" || body.includes("else if") || left === undefined || right === undefined)
      return trace.unknown(`${keyword} ${condition}: ${body}`);

    const [whenTrue = "", whenFalse = ""] = body.split(/\{\{[- ]*else[- ]*\}\}/);
    const holds = operator === "eq" ? left === right : left !== right;
    return holds ? whenTrue : whenFalse;
  });

  if (decided !== text) return fill(decided, values, shell);
  return text.replace(/\{\{(.{0,500}?)\}\}/g, (_, action) => operand(action.replace(/^[- ]+|[- ]+$/g, "")));
}
