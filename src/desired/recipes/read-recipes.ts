/** Finds the repository's recipes and simulates ("follows") them for a node. Nothing is executed. */
import { posix } from "node:path";
import { followProgram, loadDotenv } from "./follow-program.ts";
import { exportedVariables, exportVariable, followShell, type Shell, subshell } from "./follow-shell.ts";
import { dataListAt, dataTextAt, entriesAt, readData } from "./read-data.ts";
import { followLines, readJust } from "./read-just.ts";
import { readTaskfile } from "./read-taskfile.ts";
import { guessArguments, type Recipe, titleOf } from "./recipe.ts";
import { root, type Texts, type Trace } from "./trace.ts";

const miseFiles = [
  ".config/mise/config.toml",
  ".config/mise.toml",
  ".mise/config.toml",
  "mise/config.toml",
  "mise.toml",
  ".mise.toml",
];

const readers: readonly (readonly [RegExp, (texts: Texts, file: string) => readonly Recipe[]])[] = [
  [/justfile$|\.just$/i, readJust],
  [/taskfile.*\.ya?ml$/i, readTaskfile],
  [/makefile$|\.mk$/i, readMakefile],
  [/mise.*\.toml$/, readMise],
  [/\.sh$|mise[/-]tasks\/[^.]*$/, readScript],
];

/** Reads the recipes of just, Task, Make and mise, and the shell scripts. */
export function readRecipes(texts: Texts): readonly Recipe[] {
  return readers.flatMap(([pattern, read]) =>
    [...texts.keys()].filter((file) => pattern.test(file)).flatMap((file) => read(texts, file)),
  );
}

/** Checks by its name whether a file can hold recipes. */
export const isRecipeFile = (file: string): boolean => readers.some(([pattern]) => pattern.test(file));

/** Empties the lines of a recipe or a YAML file that are only a comment. */
export const withoutComments = (text: string): string => text.replace(/^[ \t]*#.*/gm, "");

/** Simulates a recipe for `trace.node`, and returns its output. Applied configs are recorded in `trace.applied`. */
export function followRecipe(recipe: Recipe, recipes: readonly Recipe[], trace: Trace): string {
  const sameFileFirst = recipes.toSorted((a, b) => Number(b.file === recipe.file) - Number(a.file === recipe.file));
  const program: Shell["program"] = (words, input, shell) => {
    const call = findCall(words, sameFileFirst);
    if (call === undefined || trace.commandsLeft-- <= 0) return followProgram(words, input, shell);

    const caller = trace.recipe;
    trace.recipe = titleOf(call.recipe);
    const result = call.recipe.follow(subshell(shell, { variables: exportedVariables(shell) }), input, call.args);
    trace.recipe = caller;

    // If a config goes in and something else comes out, treat the recipe as an unknown program, which keeps the layers.
    const isUnknownFilter =
      trace.layers(input).length > 0 && trace.layers(result.output).length === 0 && result.output !== "";
    return isUnknownFilter ? followProgram(words, input, shell) : result;
  };

  const shell: Shell = {
    trace,
    program,
    variables: new Map(),
    exported: new Set(),
    functions: new Map(),
    args: [],
    folder: "",
  };
  for (const file of miseFiles.filter((path) => trace.texts.has(path))) loadMiseEnvironment(file, ["env"], shell);
  trace.recipe = titleOf(recipe);
  return recipe.follow(shell, "").output;
}

/**
 * Finds the recipe that a command calls, and its arguments. Examples:
 *
 * `just talos render a`, `just talos::render a`, `task talos:render NODE=a`, `mise run render a`
 */
function findCall([tool, ...words]: readonly string[], recipes: readonly Recipe[]) {
  const start = words.findIndex((word) => !word.startsWith("-") && word !== "run");
  const [first = "", ...rest] = words.slice(start);
  // Try the first word as a module, and then as the recipe's own name.
  const [module = "", name, ...args] = [...first.split(/:+/), ...rest];

  const toolRecipes = recipes.filter((recipe) => recipe.tool === tool);
  const inModule = toolRecipes.find(
    (recipe) => recipe.name === name && recipe.file.toLowerCase().split(/[/.]/).includes(module),
  );
  if (inModule !== undefined) return { recipe: inModule, args };

  const named = toolRecipes.filter((recipe) => recipe.name === first);
  const recipe = named.find(({ file }) => /justfile$/i.test(file)) ?? named[0];
  return recipe && { recipe, args: rest };
}

/** Matches a rule such as `apply-%: deps`, and captures its target and its tab-indented commands. */
const makeRule = /^([\w%./-]+|\$\(\w+\)[\w./-]+) *:(?!=).*\n((?:\t(?:.*\\\n)*.*\n|\n)+)/gm;
/** Matches `export NAME := value`, and captures the optional `export`, the name and the value. */
const makeAssignment = /^ *(export )?(\w+) *[:?+]?= *([^#\n]*)/gm;
/** Matches `$(…)` with one level of nested parentheses, `${NAME}`, or a single character as in `$*`. */
const makeReference = /\$(?:\(((?:[^()]|\([^()]*\))*)\)|\{(\w+)\}|(.))/g;

function readMakefile(texts: Texts, file: string): readonly Recipe[] {
  const source = `${texts.get(file)}\n`;
  return [...source.matchAll(makeRule)].map(([, name = "", text = ""]) => ({
    tool: "make",
    file,
    name,
    text,
    follow(shell, input) {
      shell.folder = posix.dirname(file);
      const expand = loadMakeVariables(source, shell);
      if (source.includes(".ONESHELL")) return followShell(expand(text.replace(/^\t@/gm, "")), shell, input);
      return followLines(expand(text), shell, input);
    },
  }));
}

/** Evaluates a Makefile's assignments, adds its exports to `shell`, and returns a function that expands variables. */
function loadMakeVariables(source: string, shell: Shell): (text: string) => string {
  const guessed = guessArguments(source.match(/(?<=\$[({])\w+/g) ?? [], shell.trace);
  // `$$` is a dollar sign. `$*` is the `%` of a rule such as `apply-%`, which is assumed to be the node.
  const values = new Map(
    Object.entries({ $: "$", "*": shell.trace.node.name, MAKE: "make", CURDIR: posix.join(root, shell.folder) }),
  );

  const expand = (text: string): string =>
    text.replace(makeReference, (reference, inParentheses, inBraces, character) => {
      const key: string = inParentheses ?? inBraces ?? character;
      if (key.startsWith("shell "))
        return followShell(expand(key.slice("shell ".length)), subshell(shell)).output.trimEnd();
      return guessed.get(key) ?? values.get(key) ?? shell.trace.unknown(reference);
    });

  // A variable that is assigned twice, or under a condition, is unknown.
  for (const match of source.matchAll(makeAssignment)) {
    const [line, exported, key = "", value = ""] = match;
    const directives = source.slice(0, match.index).match(/^(if|endif)/gm);
    const isConditional = directives?.at(-1) === "if";
    values.set(key, values.has(key) || isConditional ? shell.trace.unknown(line) : expand(value.trim()));
    if (exported) exportVariable(shell, key, expand(`$(${key})`));
  }
  return expand;
}

function readMise(texts: Texts, file: string): readonly Recipe[] {
  return entriesAt(readData(texts, file), "tasks").map(([name, task]) => {
    const text = dataTextAt(task) ?? dataListAt(task, "run").join("\n");
    const follow: Recipe["follow"] = (shell, input, args) => {
      shell.folder = shell.trace.path("", fillMise(dataTextAt(task, "dir") ?? "", shell.trace));
      loadMiseEnvironment(file, ["tasks", name, "env"], shell);
      return followScript(fillMise(text, shell.trace), [name, ...(args ?? [shell.trace.node.name])], shell, input);
    };
    return { tool: "mise", file, name, text, follow };
  });
}

function loadMiseEnvironment(file: string, keys: readonly string[], shell: Shell): void {
  const { trace } = shell;
  for (const [name, value] of entriesAt(readData(trace.texts, file), ...keys)) {
    for (const dotenv of dataListAt(value, "file")) loadDotenv(fillMise(String(dotenv), trace), shell);
    if (typeof value !== "string") continue;

    const marked = value.includes("{{") ? fillMise(value, trace) : trace.lookup(file, [...keys, name], value);
    exportVariable(shell, name, marked);
  }
}

/**
 * Expands mise's `{{ config_root }}` and task arguments. Any other template expression becomes unknown.
 *
 * `{{ arg(name="node") }}` and `{{ usage.node }}` become `${usage_node}`, which `followScript` sets.
 */
function fillMise(text: string, trace: Trace): string {
  return text
    .replace(/\{\{ *config_root(?: *\| *canonicalize)? *\}\}/g, root)
    .replace(/\{\{ *(?:arg\(name=["'](\w+)["']\)|usage\.(\w+)) *\}\}/g, "$${usage_$1$2}")
    .replace(/\{\{.{0,500}?\}\}/g, (all) => trace.unknown(all));
}

function readScript(texts: Texts, file: string): readonly Recipe[] {
  const text = texts.get(file) ?? "";
  const task = /mise[/-]tasks\/([^.]*)/.exec(file)?.[1]?.replaceAll("/", ":");
  const follow: Recipe["follow"] = (shell, input, args) =>
    followScript(text, [`${root}/${file}`, ...(args ?? [shell.trace.node.name])], shell, input);
  return [{ tool: task ? "mise" : "script", file, name: task ?? posix.basename(file), text, follow }];
}

function followScript(text: string, args: readonly string[], shell: Shell, input: string) {
  for (const [name, value] of guessArguments(text.match(/(?<=usage_)\w+/g) ?? [], shell.trace))
    shell.variables.set(`usage_${name}`, value);
  for (const name of ["MISE_PROJECT_ROOT", "MISE_CONFIG_ROOT"]) exportVariable(shell, name, root);
  return followShell(text, { ...shell, args }, input);
}
