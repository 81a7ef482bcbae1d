/**
 * Simulates ("follows") a shell script without running anything. A value that depends on an unknown condition becomes
 * unknown too: after `if ping host; then FILE=a.yaml; fi`, `$FILE` holds an `unknown` mark. A mark is a token in a
 * string, which stands for something that isn't plain text (see trace.ts).
 */

import { posix } from "node:path";
import {
  type Assignment,
  type Command,
  type For,
  type ParameterExpansionPart,
  parse,
  type Redirection,
  type SyntaxNode,
  type Word,
  type WordPart,
} from "unbash";
import { matchGlob } from "../../chatops/select-nodes.ts";
import { memoize } from "../../shared/memoize.ts";
import { root, type Trace } from "./trace.ts";

/** The mutable state of a simulated shell. `program` simulates any command that isn't a builtin or a function. */
export interface Shell {
  readonly trace: Trace;
  readonly program: (words: readonly string[], input: string, shell: Shell) => ShellResult;
  readonly variables: Map<string, string>;
  readonly exported: Set<string>;
  readonly functions: Map<string, SyntaxNode>;
  /** The local variables that the current function has declared. */
  readonly locals?: string[];
  /** `$0`, `$1`, … */
  args: readonly string[];
  folder: string;
  /** The current command may or may not run. */
  uncertain?: boolean;
  /** Commands are skipped while a jump is pending. */
  jump?: "exit" | "return" | "break" | "continue";
}

export interface ShellResult {
  readonly output: string;
  /** Whether the command succeeds. Undefined if only a real run could tell. */
  readonly ok: boolean | undefined;
}

/** Creates the result of a command that succeeded. */
export const success = (output = ""): ShellResult => ({ output, ok: true });
const status = (ok: boolean | undefined): ShellResult => ({ output: "", ok });
const not = (ok: boolean | undefined) => (ok === undefined ? undefined : !ok);
const any = (oks: readonly ShellResult["ok"][]) => (oks.includes(undefined) ? undefined : oks.includes(true));

/** The source of a value that is unknown only because a condition decides whether it is written. */
const conditional = "(under a condition)";

/** Separates the items of an array, and the words of an expansion. */
const wordSeparator = "\uE002";

/**
 * Predicts a script's result, and updates `shell` as the script would. After a syntax error, the output is unknown.
 */
export function followShell(script: string, shell: Shell, input = ""): ShellResult {
  const syntax = parseScript(script);
  return syntax.errors?.length ? success(shell.trace.unknown(script)) : follow(syntax, shell, input);
}

/** A script is followed for each node and each revision, but only parsed once. */
const parseScript = memoize((script) => parse(script));

/** Copies a shell, so that changes to its variables don't reach the original. */
export function subshell(shell: Shell, changes: Partial<Shell> = {}): Shell {
  const { variables, exported } = shell;
  return { ...shell, variables: new Map(variables), exported: new Set(exported), uncertain: false, ...changes };
}

/** Returns the exported variables, which a child process would get. */
export function exportedVariables({ variables, exported }: Shell): Map<string, string> {
  return new Map([...variables].filter(([name]) => exported.has(name)));
}

/** Sets a variable, and marks it as exported. */
export function exportVariable(shell: Shell, name: string, value: string): void {
  shell.variables.set(name, value);
  shell.exported.add(name);
}

function follow(node: SyntaxNode | undefined, shell: Shell, input = ""): ShellResult {
  const visit = (child: SyntaxNode | undefined) => follow(child, shell, input);
  switch (node?.type) {
    case undefined:
      return success();
    case "Script":
    case "CompoundList":
      return node.commands.reduce(
        (before, child) => (shell.jump ? before : joinResults(before, visit(child))),
        success(),
      );
    case "Statement":
      return visit(node.command);
    case "BraceGroup":
      return visit(node.body);
    case "Subshell":
      return follow(node.body, subshell(shell), input);
    case "Function":
      shell.functions.set(node.name.value, node.body);
      return success();
    case "Command":
      return redirect(node.redirects, shell, input, (text) => followCommand(node, shell, text));
    case "Redirected":
      return redirect(node.redirects, shell, input, (text) => follow(node.command, shell, text));
    case "Pipeline": {
      const last = node.commands.reduce((before, child) => follow(child, shell, before.output), success(input));
      return node.prefixes.some(({ type }) => type === "Negation") ? { ...last, ok: not(last.ok) } : last;
    }
    case "AndOr":
      return followAndOr(node.commands, (index) => node.operators[index] === "||", shell, visit);
    case "TestLogical":
      return followAndOr(node.operands, () => node.operator === "||", shell, visit);
    case "If": {
      const branches = [node, ...node.elif].map((arm): Branch => [() => visit(arm.clause).ok, arm.then]);
      return followBranches([...branches, [() => true, node.else]], shell, visit);
    }
    case "Case": {
      const matches = (pattern: Word) =>
        pattern.text === "*" || followTest([expand(node.word, shell), "==", expand(pattern, shell)], shell);
      const branches = node.items.map((item): Branch => [() => any(item.pattern.map(matches)), item.body]);
      return followBranches(branches, shell, visit);
    }
    case "For":
      return followFor(node, shell);
    case "While": {
      // The number of iterations is unknown, so the body is followed once.
      const endsOnSuccess = node.kind === "until";
      return visit(node.clause).ok === endsOnSuccess ? success() : followUncertain(shell, () => visit(node.body));
    }
    case "TestCommand":
    case "TestGroup":
      return visit(node.expression);
    case "TestNot":
      return status(not(visit(node.operand).ok));
    case "TestUnary":
      return status(followTest([node.operator, expand(node.operand, shell)], shell));
    case "TestBinary":
      return status(followTest([expand(node.left, shell), node.operator, expand(node.right, shell)], shell));
    case "ArithmeticFor":
    case "Select":
      return followUncertain(shell, () => visit(node.body));
    default:
      return status(undefined);
  }
}

type Visit = (node: SyntaxNode | undefined) => ShellResult;
type Branch = readonly [condition: () => ShellResult["ok"], body: SyntaxNode | undefined];

/** Combines the results of two consecutive commands. */
export function joinResults(first: ShellResult, second: ShellResult): ShellResult {
  return { output: first.output + second.output, ok: second.ok };
}

/**
 * Follows a step that may or may not run, and the step that runs `otherwise`. Only what depends on the condition is
 * marked as unknown, so `if ping vault; then op inject -i a.yaml; else cat a.yaml; fi` prints a.yaml.
 */
function followUncertain(shell: Shell, step: () => ShellResult, otherwise: () => ShellResult = success): ShellResult {
  const first = followPossiblePath(shell, step);
  const second = followPossiblePath(shell, otherwise);
  const output = shell.trace.isSame(first, second) ? first : first + second + shell.trace.unknown(conditional);
  return { output, ok: undefined };
}

/** Follows one path of an unknown condition, and returns its output. The variables and files it changes become unknown. */
function followPossiblePath(shell: Shell, step: () => ShellResult): string {
  const wasUncertain = shell.uncertain ?? false;
  shell.uncertain = true;
  const { output, ok } = step();

  // A conditional exit or failing return is assumed to be error handling. Any other jump makes the rest uncertain.
  const isErrorHandling = shell.jump === "exit" || ok === false;
  shell.uncertain = wasUncertain || (shell.jump !== undefined && !isErrorHandling);
  shell.jump = undefined;
  return output;
}

/** Follows commands that are joined by `&&` and `||`. */
function followAndOr(
  nodes: readonly SyntaxNode[],
  isOr: (index: number) => boolean,
  shell: Shell,
  visit: Visit,
): ShellResult {
  const [first, ...rest] = nodes;
  let result = visit(first);
  for (const [index, node] of rest.entries()) {
    const isShortCircuited = isOr(index) ? result.ok === true : result.ok === false;
    if (shell.jump || isShortCircuited) continue;

    const current = result.ok === undefined ? followUncertain(shell, () => visit(node)) : visit(node);
    result = joinResults(result, current);
  }
  return result;
}

/** Follows the first branch whose condition holds. For an unknown condition, follows both paths as uncertain. */
function followBranches([first, ...rest]: readonly Branch[], shell: Shell, visit: Visit): ShellResult {
  if (first === undefined) return success();
  const [condition, body] = first;
  const taken = () => visit(body);
  const others = () => followBranches(rest, shell, visit);

  const ok = condition();
  if (ok === undefined) return followUncertain(shell, taken, others);
  return ok ? taken() : others();
}

function followFor({ name, wordlist, body }: For, shell: Shell): ShellResult {
  let result = success();
  for (const item of wordlist?.flatMap((word) => expandToArguments(word, shell)) ?? shell.args.slice(1)) {
    shell.variables.set(name.value, item);
    result = joinResults(result, follow(body, shell));
    const { jump } = shell;
    if (jump === "continue" || jump === "break") shell.jump = undefined;
    if (jump !== undefined && jump !== "continue") break;
    // Stop at the command limit, or nested loops could keep iterating almost forever.
    if (shell.trace.commandsLeft < 0) break;
  }
  return result;
}

/** Evaluates the arguments of `test`, and records a tested path in the trace. Returns undefined if it can't tell. */
function followTest(words: readonly string[], shell: Shell): ShellResult["ok"] {
  const { trace } = shell;
  const [first = "", second = "", third = ""] = words.map((word) => trace.toPlainText(word) ?? word);
  if (first === "!") return not(followTest(words.slice(1), shell));

  if (words.length > 3 || trace.hasUnknown(words.join())) return undefined;
  // Any other mark is enough to tell that a value isn't empty, but not to compare it.
  if (first === "-z") return second === "";
  if (first === "-n") return second !== "";
  if (trace.toPlainText(words.join()) === undefined) return undefined;

  const isSimpleComparison = /^(==?|!=)$/.test(second) && !/[[(]/.test(third);
  if (isSimpleComparison) return second === "!=" ? !matchGlob(third, first) : matchGlob(third, first);
  const isFileTest = /^-[defrs]$/.test(first);
  if (!isFileTest) return undefined;

  const path = trace.path(shell.folder, second);
  trace.testedPaths.push(path);
  if (first === "-d") return [...trace.texts.keys()].some((file) => file.startsWith(`${path}/`));
  return trace.texts.has(path) || trace.writtenFiles.has(path);
}

/** Follows a step with its redirections of stdin and stdout. Other file descriptors are ignored. */
function redirect(
  redirects: readonly Redirection[],
  shell: Shell,
  input: string,
  step: (input: string) => ShellResult,
): ShellResult {
  const [first, ...rest] = redirects.filter(
    ({ descriptor }) => descriptor?.type !== "FileDescriptor" || descriptor.value < 2,
  );
  const { trace, folder } = shell;
  if (first === undefined) return step(input);
  if (first.type === "HereDoc") return redirect(rest, shell, trace.unknown("a here-document"), step);

  const target = first.target === undefined ? "" : expand(first.target, shell);
  if (first.operator[0] === "<") {
    const redirected = first.type === "HereString" ? target : trace.read(folder, target);
    return redirect(rest, shell, redirected, step);
  }

  const { output, ok } = redirect(rest, shell, input, step);
  const before = first.operator.endsWith(">>") ? trace.read(folder, target) : "";
  return { ...write(target, before + output, shell), ok };
}

/** Records output as a file in the trace, or returns it if it goes to stdout. */
export function write(file: string | undefined, output: string, { trace, folder, uncertain }: Shell): ShellResult {
  if (file === undefined || file === "-" || file === "/dev/stdout") return success(output);

  const isKnown = !uncertain || trace.isSame(output, trace.read(folder, file));
  trace.writtenFiles.set(trace.path(folder, file), isKnown ? output : output + trace.unknown(conditional));
  return success();
}

/** Follows one simple command: assignments, a function, a builtin or a program. */
function followCommand(node: Command, shell: Shell, input: string): ShellResult {
  if (shell.trace.commandsLeft-- <= 0) return { output: shell.trace.unknown("too many commands"), ok: undefined };

  const assignments = node.prefix.filter((part) => part.type === "Assignment");
  if (node.name === undefined) {
    const values = assignments.map((assignment) => assign(assignment, shell));
    // `A=$(yq -e …)` has the status of its command, which fails for these values.
    const mayHaveFailed = (value: string) => ["null", "false", ""].includes(value) || shell.trace.hasUnknown(value);
    return status(values.some(mayHaveFailed) ? undefined : true);
  }

  const words = [node.name, ...node.args].flatMap((part) => {
    if (part.type === "Word") return expandToArguments(part, shell);
    // In `export A=b` or `local A=b`, the value is assigned here, and the builtin gets only the name.
    assign(part, shell);
    return [part.name];
  });

  // In `A=b command`, only that command gets the variable.
  const scope = assignments.length === 0 ? shell : subshell(shell);
  for (const assignment of assignments) exportVariable(scope, assignment.name, assign(assignment, scope));
  const body = shell.functions.get(words[0] ?? "");
  if (body !== undefined) return followFunction(body, words.slice(1), scope, input);
  return followBuiltin(words, shell) ?? shell.program(words, input, scope);
}

/** Follows a function call. It shares its caller's variables, so those that it declares as `local` are restored. */
function followFunction(body: SyntaxNode, args: readonly string[], shell: Shell, input: string): ShellResult {
  const before = new Map(shell.variables);
  const locals: string[] = [];
  const result = follow(body, { ...shell, locals, args: [shell.args[0] ?? "", ...args] }, input);
  for (const name of locals) shell.variables.set(name, before.get(name) ?? shell.trace.unknown(name));
  return result;
}

/** Follows `A=b`, `A+=b` or `A=(b c)`, and returns the new value. `A[1]=b` makes the whole variable unknown. */
function assign({ name, value, append, index, text }: Assignment, shell: Shell): string {
  const before = append ? (shell.variables.get(name) ?? "") : "";
  const after =
    value.type === "Word"
      ? before + expand(value, shell)
      : [before, ...value.elements.flatMap((word) => expandToArguments(word, shell))].join(wordSeparator);
  const current = shell.variables.get(name);
  const isUnchanged = current !== undefined && shell.trace.isSame(current, after);
  const result = !index && (!shell.uncertain || isUnchanged) ? after : shell.trace.unknown(`${text} ${conditional}`);
  shell.variables.set(name, result);
  return result;
}

/**
 * Follows a builtin that affects the control flow or the shell's state. Returns undefined for any other command,
 * including the builtins `echo`, `printf` and `source`, which follow-program.ts handles.
 */
function followBuiltin([name = "", ...args]: readonly string[], shell: Shell): ShellResult | undefined {
  if (name === "[" || name === "test") return status(followTest(name === "[" ? args.slice(0, -1) : args, shell));
  if (name === "exit" || name === "return" || name === "break" || name === "continue") {
    shell.jump = name;
    return status((args[0] ?? "0") === "0");
  }
  if (/^(read|mapfile|readarray|unset)$/.test(name)) {
    for (const variable of args) shell.variables.set(variable, shell.trace.unknown(`${name} ${variable}`));
    return status(undefined);
  }

  if (name === "false") return status(false);
  const hasNoSimulatedEffect = /^(readonly|set|shopt|trap|umask|true|:)$/.test(name);
  return hasNoSimulatedEffect ? success() : changeShellState(name, args, shell);
}

/** Follows a builtin that changes the shell's variables, folder or arguments. Undefined for any other command. */
function changeShellState(name: string, args: readonly string[], shell: Shell): ShellResult | undefined {
  if (name === "export") for (const variable of args) shell.exported.add(variable);
  else if (name === "local" || name === "declare") shell.locals?.push(...args);
  else if (name === "cd") shell.folder = shell.trace.path(shell.folder, args.at(-1) ?? "");
  else if (name === "shift") shell.args = shell.args.toSpliced(1, Number(args[0] ?? 1));
  else return undefined;
  return success();
}

/** Expands a word into arguments, with word splitting and globs. */
function expandToArguments(word: Word, shell: Shell): readonly string[] {
  const parts = word.parts?.map((part) => {
    const text = expand(part, shell);
    return part.type.endsWith("Expansion") ? text.replace(/\s+/g, wordSeparator) : text;
  });
  const text = parts?.join("") ?? word.value;

  if (word.parts?.some(({ type }) => type === "Glob")) {
    const found = matchFiles(shell.trace.path(shell.folder, text), shell.trace);
    if (found.length > 0) return found;
  }

  const isQuotedEmpty = text === "" && /^["']/.test(word.text);
  return isQuotedEmpty ? [""] : text.split(wordSeparator).filter(Boolean);
}

function matchFiles(pattern: string, { texts }: Trace): readonly string[] {
  const [start = ""] = pattern.split(/[*?[]/);
  const found = [...texts.keys()].filter((path) => path.startsWith(start) && posix.matchesGlob(path, pattern));
  return found.map((path) => `${root}/${path}`);
}

function expand(part: Word | WordPart, shell: Shell): string {
  switch (part.type) {
    case "Word":
    case "DoubleQuoted":
      return part.parts?.map((child) => expand(child, shell)).join("") ?? ("value" in part ? part.value : "");
    case "CommandExpansion":
      return follow(part.script, subshell(shell)).output.trimEnd();
    case "ProcessSubstitution":
      return shell.trace.temporary(follow(part.script, subshell(shell)).output);
    case "SimpleExpansion":
      return lookUpParameter(part.text.slice(1), shell) ?? shell.trace.unknown(part.text);
    case "ParameterExpansion":
      return expandParameter(part, shell) ?? shell.trace.unknown(part.text);
    default:
      return "value" in part ? part.value : shell.trace.unknown(part.text);
  }
}

/** Expands `${A}`, `${A[@]}`, `${A:-b}`, `${A:=b}` and `${A:?message}`. Returns undefined if the value is unknown. */
function expandParameter(
  { parameter: name, operation, prefix, index }: ParameterExpansionPart,
  shell: Shell,
): string | undefined {
  const value = lookUpParameter(name, shell);
  if (name === "BASH_SOURCE" && !operation) return shell.args[0];
  const isUnsupported = prefix || (index && index.text !== "@");
  if (isUnsupported || (operation && operation.type !== "Default")) return undefined;

  if (operation?.operator === ":-") return value || expand(operation.operand, shell);
  if (operation?.operator === ":=" && !shell.uncertain) {
    const assigned = value || expand(operation.operand, shell);
    shell.variables.set(name, assigned);
    return assigned;
  }
  const keepsValue = !operation || operation.operator.endsWith("?");
  if (value === undefined || !keepsValue) return undefined;
  // The separator makes an empty `"${A[@]}"` expand to no argument, instead of one empty argument.
  return index ? wordSeparator + value : value;
}

function lookUpParameter(name: string, { args, variables }: Shell): string | undefined {
  if (name === "@") return wordSeparator + args.slice(1).join(wordSeparator);
  return /^\d$/.test(name) ? (args[Number(name)] ?? "") : variables.get(name);
}
