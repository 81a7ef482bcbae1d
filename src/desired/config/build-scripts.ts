import { unrelatedFolder } from "./talos-files.ts";

const scriptName =
  /\.(sh(\.\w+)?|bash|just|mk|tfvars|env)$|(^|\/)\.taskfiles\/.*\.ya?ml$|(^|\/)(\.?justfile|makefile|taskfile\.ya?ml|\.envrc)$/i;

/** Checks by its path whether a file is a script, or has variables for one. */
export function isScript(path: string): boolean {
  return scriptName.test(path) && !unrelatedFolder.test(path);
}

/** Matches a command that builds or applies configs or upgrades nodes, or an import of Talos' Go config library. */
export const buildsConfigs =
  /\bgen[ "',]+config|genconfig|gencommand|apply-config|\bupgrade(-k8s| .{0,1000}--image)|(machineconfig|mc) patch|patch (machineconfig|mc)\b|talos\/pkg\/machinery\/config/;

/** Checks whether a script may decide what is in a machine config. */
export function mayBuildConfigs(path: string, text: string): boolean {
  const isVariables = /\.(tfvars|env|envrc)$/.test(path);
  if (isVariables) return /talos/i.test(path) || /talos_?version/i.test(text);
  return buildsConfigs.test(text);
}

/** Matches a line break that doesn't end a command, because it follows `\` or `|`. */
const lineContinuation = /\\\n|(?<=\|)\n/g;
/** Matches the name in `$NAME`, `${NAME}`, `$(NAME)`, `{{ NAME }}` or `{{ .NAME }}`. */
const usedVariable = /(?<=\$[{(]?|\{\{ ?\.?)\w+/g;
/** Captures the name in `export NAME=…`, `NAME ?= …`, `NAME := …` or `NAME: …`. */
const assignedVariable = /^\s*(?:export )?(\w+) *(?::|\??=)/;

/** Checks whether two versions of a script differ in the commands that build or apply configs, or their variables. */
export function editsCommands(text: string, other: string): boolean {
  const commandsOf = (script: string) => {
    const lines = script.replace(lineContinuation, " ").split("\n");
    const commands = lines.map((line) => line.replace(/\s+/g, " ").trim());
    return commands.filter((command) => !command.startsWith("#") && buildsConfigs.test(command)).join("\n");
  };
  const commands = commandsOf(text);
  const variables = commands.match(usedVariable) ?? [];
  return commands !== commandsOf(other) || changesVariable(text, other, variables);
}

const miseName = /(^|\/)\.?mise([./][\w.-]+)?\.toml$/;

/** Checks by its path whether a file can set variables for the program that builds the configs. */
export function maySetVariables(path: string): boolean {
  return isScript(path) || miseName.test(path);
}

/** Checks whether two versions of a file assign any of the named variables differently. */
export function changesVariable(text: string, other: string, names: readonly string[]): boolean {
  const setsOne = (line: string) => names.includes(assignedVariable.exec(line)?.[1] ?? "");
  const assignmentsOf = (script: string) => script.split("\n").filter(setsOne).join("\n");
  return assignmentsOf(text) !== assignmentsOf(other);
}
