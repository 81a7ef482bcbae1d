/** Shell completion scripts. They contain only our own text, never untrusted input. */

import { shellQuote } from "../../report/text/shell-quote.ts";
import { UserError } from "../../shared/errors.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import type { CliCommandSpec, CommandModule, OptionSpec } from "../terminal/command.ts";
import { completeNodes } from "./complete-nodes.ts";

export const shells = ["bash", "zsh", "fish"] as const;
export type CompletionShell = (typeof shells)[number];

interface CompletedCommand {
  readonly name: string;
  readonly summary: string;
  readonly flags: readonly CompletedFlag[];
  /** Suggested arguments. */
  readonly words: readonly string[];
  readonly takesNodes: boolean;
}

interface CompletedFlag {
  readonly name: string;
  readonly description: string;
  readonly takesValue: boolean;
  readonly choices: readonly string[];
}

/** Creates the `completion` command. It prints a shell's script, or node names for `--nodes`. */
export function completionOf(commands: readonly CliCommandSpec[], globalOptions: readonly OptionSpec[]): CommandModule {
  return {
    async run(call) {
      const shell = findShell(call.args[0] ?? "");
      const line = call.options.text("nodes");

      if (line === undefined) call.output.write(completionScript(shell, commands, globalOptions));
      else for (const name of await completeNodes(line, call)) call.output.write(`${name}\n`);
      return 0;
    },
  };
}

function findShell(name: string): CompletionShell {
  const shell = shells.find((known) => known === name);
  if (shell !== undefined) return shell;

  const nearest = nearestName(name, shells);
  const hint = nearest === undefined ? `Use one of ${shells.join(", ")}.` : `Did you mean ${nearest}?`;
  throw new UserError(`Unknown shell ${JSON.stringify(name)}`, { code: "input_invalid", hint });
}

/** Builds the completion script for a shell. */
export function completionScript(
  shell: CompletionShell,
  commands: readonly CliCommandSpec[],
  globalOptions: readonly OptionSpec[],
): string {
  const completed = commands.map(({ name, summary, options = [], args = [] }) => ({
    name,
    summary,
    flags: [...options, ...globalOptions].map(describeFlag),
    takesNodes: args.some((arg) => arg.name.includes("node")),
    words: args.flatMap((arg) => (/nodes/.test(arg.name) ? ["all", "controlplane", "workers"] : (arg.choices ?? []))),
  }));

  const scriptBuilders = { bash: bashScript, zsh: zshScript, fish: fishScript };
  return scriptBuilders[shell](completed);
}

/** Groups two-word commands by their first word: `etcd` → `status`, `snapshot`. */
function groupsOf(commands: readonly CompletedCommand[]): ReadonlyMap<string, readonly string[]> {
  const groups = new Map<string, string[]>();
  for (const { name } of commands) {
    const [first = "", second] = name.split(" ");
    if (second !== undefined) groups.set(first, [...(groups.get(first) ?? []), second]);
  }
  return groups;
}

function describeFlag({ flags, description, choices = [] }: OptionSpec): CompletedFlag {
  const [name = ""] = /--[a-z0-9-]+/.exec(flags) ?? [];
  return { name, description, takesValue: flags.includes("<"), choices };
}

/** Maps each command's first word to its description. */
function firstWords(commands: readonly CompletedCommand[]): ReadonlyMap<string, string> {
  const groups = groupsOf(commands);
  const words = new Map([["help", "show help"]]);
  for (const { name, summary } of commands) {
    const [first = ""] = name.split(" ");
    words.set(first, groups.get(first)?.join(", ") ?? summary);
  }
  return words;
}

/**
 * Builds the bash script. Its loop finds the command typed so far (`name`), skipping flags and their values.
 * The three `case` blocks then offer a flag's choices, else files as a flag's value, else commands and arguments.
 */
function bashScript(commands: readonly CompletedCommand[]): string {
  const groups = groupsOf(commands);
  const flags = commands.flatMap(({ name, flags }) => flags.map((flag) => ({ ...flag, command: name })));
  const flagsWithValue = new Set(flags.filter((flag) => flag.takesValue).map((flag) => flag.name));
  const offer = (words: Iterable<string>) => `COMPREPLY=($(compgen -W '${[...words].join(" ")}' -- "$current"))`;

  return [
    "_talos_chatops_nodes() {",
    "  [[ $current == -* ]] && return",
    `  COMPREPLY+=($(compgen -W "$(talos-chatops completion bash --nodes="$COMP_LINE" 2>/dev/null)" -- "$current"))`,
    "}",
    "_talos_chatops() {",
    `  local current=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]} name= word index`,
    "  COMPREPLY=()",
    "  for ((index = 1; index < COMP_CWORD; index++)); do",
    `    word=\${COMP_WORDS[index]}`,
    '    case "$word" in',
    `      ${[...flagsWithValue].join("|")}) ((index++)) ;;`,
    "      -*) ;;",
    `      *) if [[ -z $name ]]; then name=$word; elif [[ " ${[...groups.keys()].join(" ")} " == *" $name "* ]]; then name="$name $word"; fi ;;`,
    "    esac",
    "  done",
    '  case "$name $before" in',
    ...flags
      .filter((flag) => flag.choices.length > 0)
      .map((flag) => `    '${flag.command} ${flag.name}') ${offer(flag.choices)}; return ;;`),
    "  esac",
    '  case "$before" in',
    `    ${[...flagsWithValue].join("|")}) COMPREPLY=($(compgen -f -- "$current")); return ;;`,
    "  esac",
    '  case "$name" in',
    `    ''|help) ${offer(firstWords(commands).keys())} ;;`,
    ...[...groups].map(([first, seconds]) => `    '${first}') ${offer(seconds)} ;;`),
    ...commands.map(({ name, flags, words, takesNodes }) => {
      const nodes = takesNodes ? "; _talos_chatops_nodes" : "";
      return `    '${name}') ${offer([...words, ...flags.map((flag) => flag.name)])}${nodes} ;;`;
    }),
    "  esac",
    "}",
    "complete -o default -F _talos_chatops talos-chatops",
    "",
  ].join("\n");
}

function zshScript(commands: readonly CompletedCommand[]): string {
  const firsts = [...firstWords(commands)].map(([first, summary]) => `    ${shellQuote(`${first}:${summary}`)}`);
  const cases = commands
    .filter(({ name }) => !name.includes(" "))
    .map((command) => `    ${command.name}) _arguments ${zshArguments(command)} ;;`);
  const grouped = [...groupsOf(commands)].map(([first, seconds]) =>
    [
      `    ${first})`,
      `      if (( CURRENT == 2 )); then compadd -- ${seconds.join(" ")}; return; fi`,
      "      shift words; (( CURRENT-- ))",
      "      case $words[1] in",
      ...commands
        .filter(({ name }) => name.startsWith(`${first} `))
        .map((command) => `        ${command.name.slice(first.length + 1)}) _arguments ${zshArguments(command)} ;;`),
      "      esac ;;",
    ].join("\n"),
  );

  return [
    "#compdef talos-chatops",
    "_talos_chatops_nodes() {",
    '  compadd -- "$@" $(talos-chatops completion zsh --nodes="$BUFFER" 2>/dev/null) || _files',
    "}",
    "_talos_chatops() {",
    "  local -a commands=(",
    ...firsts,
    "  )",
    "  if (( CURRENT == 2 )); then _describe command commands; return; fi",
    // _arguments treats the first word as the command.
    "  shift words; (( CURRENT-- ))",
    "  case $words[1] in",
    "    help) _describe command commands ;;",
    ...cases,
    ...grouped,
    "  esac",
    "}",
    // Run the function if the script is autoloaded. Register it if the script is sourced.
    'if [[ $funcstack[1] == _talos-chatops ]]; then _talos_chatops "$@"; else compdef _talos_chatops talos-chatops; fi',
    "",
  ].join("\n");
}

function zshArguments(command: CompletedCommand): string {
  const options = command.flags.map((flag) => {
    const text = flag.description.replace(/[[\]:\\]/g, (character) => `\\${character}`);
    return shellQuote(`${flag.name}[${text}]${zshValue(flag)}`);
  });
  return [...options, shellQuote(zshPositional(command))].join(" ");
}

function zshValue({ takesValue, choices }: CompletedFlag): string {
  if (!takesValue) return "";
  return choices.length > 0 ? `:value:(${choices.join(" ")})` : ":value:_files";
}

function zshPositional({ words, takesNodes }: CompletedCommand): string {
  if (takesNodes) return `*:node:{_talos_chatops_nodes ${words.join(" ")}}`;
  return words.length > 0 ? `*:argument:(${words.join(" ")})` : "*:file:_files";
}

function fishScript(commands: readonly CompletedCommand[]): string {
  const firsts = firstWords(commands);
  const noCommandYet = `not __fish_seen_subcommand_from ${[...firsts.keys()].join(" ")}`;
  const offer = (when: string, word: string) => `complete -c talos-chatops -f -n ${fishQuote(when)} -a ${word}`;
  return [
    ...[...firsts].map(([first, summary]) => `${offer(noCommandYet, first)} -d ${fishQuote(summary)}`),
    ...[...groupsOf(commands)].flatMap(([first, seconds]) => {
      const when = `__fish_seen_subcommand_from ${first}; and not __fish_seen_subcommand_from ${seconds.join(" ")}`;
      return seconds.map((second) => offer(when, second));
    }),
    ...commands.flatMap(fishCommand),
    "",
  ].join("\n");
}

const fishNodes = "(talos-chatops completion fish --nodes=(commandline -p) 2>/dev/null)";

function fishCommand({ name, flags, words, takesNodes }: CompletedCommand): readonly string[] {
  const when = name
    .split(" ")
    .map((word) => `__fish_seen_subcommand_from ${word}`)
    .join("; and ");
  const begin = `complete -c talos-chatops -n ${fishQuote(when)}`;

  const lines: string[] = [];
  if (words.length > 0) lines.push(`${begin} -f -a ${fishQuote(words.join(" "))}`);
  if (takesNodes) lines.push(`${begin} -a ${fishQuote(fishNodes)}`);
  for (const flag of flags) {
    lines.push(`${begin} -l ${flag.name.slice(2)}${fishValue(flag)} -d ${fishQuote(flag.description)}`);
  }
  return lines;
}

function fishValue({ takesValue, choices }: CompletedFlag): string {
  if (!takesValue) return "";
  return choices.length > 0 ? ` -x -a ${fishQuote(choices.join(" "))}` : " -r";
}

function fishQuote(text: string): string {
  return `'${text.replace(/['\\]/g, (character) => `\\${character}`)}'`;
}
