import type { CommandName, Risk } from "../../chatops/command.ts";
import type { CommandSpec } from "../../chatops/command-spec.ts";
import { commandTable, findCommand, flagsOf } from "../../chatops/command-table.ts";
import {
  argumentForm,
  commitDescription,
  commitForm,
  fallbackOf,
  flagForm,
  labelForm,
  prefixOf,
  usageOf,
} from "../../chatops/format-command.ts";
import { codeSpan, escapeMarkdown } from "../text/escape-markdown.ts";
import { bulletList, tableText } from "../text/markdown.ts";

const titles: Readonly<Record<Risk, string>> = {
  read: "Read-only commands",
  change: "Commands that change the cluster",
  destroy: "Destructive commands (repeat the node's or the cluster's name with `--confirm`)",
  approval: "Approval by comment",
  none: "Help",
};

/** Writes the answer to `/talos help`: a list of all commands, or the details of one. */
export function helpText(topic: CommandName | undefined): string {
  const entry = topic === undefined ? undefined : findCommand(topic);
  return entry === undefined ? listText() : entryText(entry);
}

const everydayCommands: readonly CommandName[] = ["status", "diff", "sync", "upgrade", "apply", "continue", "abort"];

function listText(): string {
  const commands = commandTable.filter(({ sources }) => sources.includes("comment"));
  const everyday = everydayCommands.flatMap((name) => findCommand(name) ?? []);
  const list = (entries: readonly CommandSpec[]) =>
    bulletList(entries.map((entry) => `${codeSpan(`/talos ${usageOf({ ...entry, flags: [] })}`)}: ${entry.summary}`));
  const others = Object.entries(titles).flatMap(([risk, title]) => [
    `**${title}**`,
    list(commands.filter((entry) => entry.risk === risk && !everyday.includes(entry))),
  ]);
  return [
    "**Everyday commands**",
    list(everyday),
    "Select nodes by name, glob (`talos-m*`), `all`, `controlplane`, `workers` or `<cluster>/<node>`. To see a command's flags and examples, comment `/talos help <command>`.",
    "<details><summary>More commands</summary>",
    ...others,
    "With the bot, you can also use labels: `talos/<command>`, `talos/<command>/<node>`, `talos/<command>/<cluster>/<node>`.",
    "</details>",
  ].join("\n\n");
}

function entryText(entry: CommandSpec): string {
  const { aliases, args, description, examples } = entry;
  const rows = [
    ...args.map((arg) => [codeSpan(argumentForm(arg)), escapeMarkdown(arg.description)]),
    ...flagsOf(entry).map((flag) => {
      const fallback = fallbackOf(flag);
      const suffix = fallback === undefined ? "" : ` (default: ${codeSpan(fallback)})`;
      return [codeSpan(flagForm(flag)), escapeMarkdown(flag.description) + suffix];
    }),
    ...(entry.usesCommit ? [[codeSpan(commitForm), escapeMarkdown(commitDescription)]] : []),
  ];

  const also = aliases.length === 0 ? "" : ` Alias: ${aliases.map(codeSpan).join(", ")}.`;
  const lines = examples.map(({ line, does }) => `- ${codeSpan(`${prefixOf(entry)} ${line}`)}: ${does}`);
  const label = entry.sources.includes("label") ? ` As a label: ${codeSpan(labelForm(entry))}.` : "";
  const usage = `${codeSpan(`${prefixOf(entry)} ${usageOf(entry)}`)}: ${entry.summary}.${also}${label}`;
  return [usage, description, tableText(["Argument", "Description"], rows), lines.join("\n")].join("\n\n");
}
