import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cli/commands/completion.ts
var shells = ["bash", "zsh", "fish"];
function completionOf(commands, globalOptions) {
  return {
    async run({ args: [name = ""], output }) {
      output.write(completionScript(findShell(name), commands, globalOptions));
      return 0;
    }
  };
}
function findShell(name) {
  const shell = shells.find((known) => known === name);
  if (shell !== void 0) return shell;
  const nearest = nearestName(name, shells);
  const hint = nearest === void 0 ? `Use one of ${shells.join(", ")}.` : `Did you mean ${nearest}?`;
  throw new UserError(`Unknown shell ${JSON.stringify(name)}`, { code: "input_invalid", hint });
}
function completionScript(shell, commands, globalOptions) {
  const completed = commands.map(({ name, summary, options = [], args = [] }) => ({
    name,
    summary,
    flags: [...options, ...globalOptions].map(describeFlag),
    words: args.flatMap((arg) => /nodes/.test(arg.name) ? ["all", "controlplane", "workers"] : arg.choices ?? [])
  }));
  return { bash: bashScript, zsh: zshScript, fish: fishScript }[shell](completed);
}
function groupsOf(commands) {
  const groups = /* @__PURE__ */ new Map();
  for (const { name } of commands) {
    const [first = "", second] = name.split(" ");
    if (second !== void 0) groups.set(first, [...groups.get(first) ?? [], second]);
  }
  return groups;
}
function describeFlag({ flags, description, choices = [] }) {
  const [name = ""] = /--[a-z0-9-]+/.exec(flags) ?? [];
  return { name, description, takesValue: flags.includes("<"), choices };
}
function firstWords(commands) {
  const groups = groupsOf(commands);
  const words = /* @__PURE__ */ new Map([["help", "show help"]]);
  for (const { name, summary } of commands) {
    const [first = ""] = name.split(" ");
    words.set(first, groups.get(first)?.join(", ") ?? summary);
  }
  return words;
}
function bashScript(commands) {
  const groups = groupsOf(commands);
  const flags = commands.flatMap(({ name, flags: flags2 }) => flags2.map((flag) => ({ ...flag, command: name })));
  const withValue = new Set(flags.filter((flag) => flag.takesValue).map((flag) => flag.name));
  const offer = (words) => `COMPREPLY=($(compgen -W '${[...words].join(" ")}' -- "$current"))`;
  return [
    "_talos_chatops() {",
    `  local current=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD-1]} name= word index`,
    "  COMPREPLY=()",
    "  for ((index = 1; index < COMP_CWORD; index++)); do",
    `    word=\${COMP_WORDS[index]}`,
    '    case "$word" in',
    `      ${[...withValue].join("|")}) ((index++)) ;;`,
    "      -*) ;;",
    `      *) if [[ -z $name ]]; then name=$word; elif [[ " ${[...groups.keys()].join(" ")} " == *" $name "* ]]; then name="$name $word"; fi ;;`,
    "    esac",
    "  done",
    '  case "$name $before" in',
    ...flags.filter((flag) => flag.choices.length > 0).map((flag) => `    '${flag.command} ${flag.name}') ${offer(flag.choices)}; return ;;`),
    "  esac",
    '  case "$before" in',
    `    ${[...withValue].join("|")}) COMPREPLY=($(compgen -f -- "$current")); return ;;`,
    "  esac",
    '  case "$name" in',
    `    ''|help) ${offer(firstWords(commands).keys())} ;;`,
    ...[...groups].map(([first, seconds]) => `    '${first}') ${offer(seconds)} ;;`),
    ...commands.map(
      ({ name, flags: flags2, words }) => `    '${name}') ${offer([...words, ...flags2.map((flag) => flag.name)])} ;;`
    ),
    "  esac",
    "}",
    "complete -o default -F _talos_chatops talos-chatops",
    ""
  ].join("\n");
}
function zshScript(commands) {
  const firsts = [...firstWords(commands)].map(([first, summary]) => `    ${quote(`${first}:${summary}`)}`);
  const cases = commands.filter(({ name }) => !name.includes(" ")).map((command) => `    ${command.name}) _arguments ${zshArguments(command)} ;;`);
  const grouped = [...groupsOf(commands)].map(
    ([first, seconds]) => [
      `    ${first})`,
      `      if (( CURRENT == 2 )); then compadd -- ${seconds.join(" ")}; return; fi`,
      "      shift words; (( CURRENT-- ))",
      "      case $words[1] in",
      ...commands.filter(({ name }) => name.startsWith(`${first} `)).map((command) => `        ${command.name.slice(first.length + 1)}) _arguments ${zshArguments(command)} ;;`),
      "      esac ;;"
    ].join("\n")
  );
  return [
    "#compdef talos-chatops",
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
    ""
  ].join("\n");
}
function zshArguments({ flags, words }) {
  const options = flags.map(({ name, description, takesValue, choices }) => {
    const text = description.replace(/[[\]:\\]/g, (character) => `\\${character}`);
    const value = takesValue ? `:value:${choices.length > 0 ? `(${choices.join(" ")})` : "_files"}` : "";
    return quote(`${name}[${text}]${value}`);
  });
  const rest = words.length > 0 ? [quote(`*:argument:(${words.join(" ")})`)] : [quote("*:file:_files")];
  return [...options, ...rest].join(" ");
}
function fishScript(commands) {
  const firsts = firstWords(commands);
  const none = `not __fish_seen_subcommand_from ${[...firsts.keys()].join(" ")}`;
  const offer = (when, word) => `complete -c talos-chatops -f -n ${fishQuote(when)} -a ${word}`;
  return [
    ...[...firsts].map(([first, summary]) => `${offer(none, first)} -d ${fishQuote(summary)}`),
    ...[...groupsOf(commands)].flatMap(([first, seconds]) => {
      const when = `__fish_seen_subcommand_from ${first}; and not __fish_seen_subcommand_from ${seconds.join(" ")}`;
      return seconds.map((second) => offer(when, second));
    }),
    ...commands.flatMap(fishCommand),
    ""
  ].join("\n");
}
function fishCommand({ name, flags, words }) {
  const when = name.split(" ").map((word) => `__fish_seen_subcommand_from ${word}`).join("; and ");
  const begin = `complete -c talos-chatops -n ${fishQuote(when)}`;
  return [
    ...words.length === 0 ? [] : [`${begin} -f -a ${fishQuote(words.join(" "))}`],
    ...flags.map(({ name: flag, description, takesValue, choices }) => {
      const value = takesValue ? choices.length > 0 ? ` -x -a ${fishQuote(choices.join(" "))}` : " -r" : "";
      return `${begin} -l ${flag.slice(2)}${value} -d ${fishQuote(description)}`;
    })
  ];
}
function quote(text) {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
function fishQuote(text) {
  return `'${text.replace(/['\\]/g, (character) => `\\${character}`)}'`;
}
export {
  completionOf,
  completionScript,
  shells
};
