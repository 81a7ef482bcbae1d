/** Finds every command and flag that a text in src/ suggests, and parses it. */

import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { commandNames } from "../../src/chatops/command-table.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { cliCommandTable, globalOptions } from "../../src/cli/command-table.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { completeHint, inComment } from "../../src/report/complete-hint.ts";
import { isConsentName } from "../../src/shared/consents.ts";
import { looseFlags } from "../support/hint-flags.ts";
import { textsIn } from "../support/source-texts.ts";

const examples = ["m1", "v1.35.0", "os:admin", "1", "0".repeat(32), "extensions", "status"];
const cliNames = cliCommandTable.map(({ name }) => name);
const cliOptions = [...globalOptions, ...cliCommandTable.flatMap(({ options = [] }) => options)];
const knownFlags = ["--help", ...cliOptions.flatMap(({ flags }) => flags.match(/--[a-z-]+/g) ?? [])];

/** A command's name alone is only a mention, unless the reader is told to run it. */
function commandsIn(text: string): readonly string[] {
  const quoted = [...text.matchAll(/(\b(?:run|comment) )?`([^`]+)`/gi)].flatMap(([, verb, code = ""]) => {
    const words = code.replace(/^(\/talos|talos-chatops) /, "");
    const names: readonly string[] = [...commandNames, ...cliNames];
    if (names.includes(words)) return verb ? [code] : [];
    const isOurs = words !== code || names.some((name) => code.startsWith(`${name} `));
    return isOurs && !words.startsWith("<") ? [code] : [];
  });
  const plain = text.match(/(?<=\b[Rr]un )talos-chatops [a-z][\w-]*( --[\w-]+( [^\s,.]+)?)*/g) ?? [];
  return [...quoted, ...plain];
}

function parses(line: string): boolean {
  const words = line.replace(/^(\/talos|talos-chatops) /, "");
  const isComment = parseCommand(words).kind !== "problem";
  if (line.startsWith("/talos")) return isComment;
  if (line === words && commandNames.some((name) => `${words} `.startsWith(`${name} `)) && isComment) return true;

  try {
    return readCommandLine(words.split(" "), 80).kind !== "usage";
  } catch {
    return false;
  }
}

/** Finds each `<command> --flag` whose flags no command takes. */
function unusableChanges(text: string): readonly string[] {
  const isUsable = (span: string) =>
    ["sync", "apply m1", "upgrade m1"].some((command) =>
      [...examples, "--drain-delete a=b"].some((value) => {
        const filled = span.replaceAll(/<(?!command>)[^>]+>/g, value);
        return completeHint(filled, { command }, inComment).startsWith("`/talos ");
      }),
    );
  return (text.match(/`<command>[^`]+`/g) ?? []).filter((span) => !isUsable(span));
}

/** Finds what would leave the reader to put the command together. */
function partialCommands(text: string): readonly string[] {
  const inWords = /\b(run|repeat) (the|this)( original| same)? command( again| with\b| without\b)/gi;
  const looseFlag = /\badd `?--[a-z-]+/gi;
  const withoutBackticks = new RegExp(`\\b(run|use) (${commandNames.join("|")})\\b(?! [a-z]+s\\b)(?=.*\\.$)`, "gi");
  return [inWords, looseFlag, withoutBackticks, /`[^`]* <node>[^`]*`/g].flatMap((pattern) => text.match(pattern) ?? []);
}

function problemsIn(text: string): readonly string[] {
  const commands = commandsIn(text).filter(
    (line) => !examples.some((value) => parses(line.replaceAll(/<[^>]+>/g, value))),
  );
  const isSentence = /^[A-Z<].* .*\.$/.test(text);
  const flags = isSentence ? looseFlags(text).filter((flag) => !knownFlags.includes(flag)) : [];
  const consents = text.match(/(?<=`--allow )[a-z-]+/g)?.filter((name) => !isConsentName(name)) ?? [];
  return [...commands, ...flags, ...consents, ...unusableChanges(text)];
}

it.each([
  "Run `apply --mode staged`.",
  "Run `reboot`.",
  "Use `sync --force`.",
  "Comment `/talos synk`.",
  "Add --no-such-flag.",
  "Run `<command> --mode quick`.",
  "Add `--allow nothing`.",
  "Run talos-chatops valid first.",
])("the search finds the mistake in: %s", (text) => {
  expect(problemsIn(text)).toHaveLength(1);
});

it("every command and flag that src/ suggests parses", () => {
  const problems = globSync("src/**/*.ts").flatMap((file) =>
    textsIn(file).flatMap((text) => problemsIn(text).map((problem) => `${file}: ${problem} in: ${text}`)),
  );
  expect(problems).toEqual([]);
});

it.each([
  "Run the command again.",
  "Repeat the command with `--now`.",
  "Add `--now`.",
  "Run sync.",
  "Run `join <node>`.",
])("the search finds the partial command in: %s", (text) => {
  expect(partialCommands(text)).toHaveLength(1);
});

it("every hint about an operation names a whole command", () => {
  const problems = globSync("src/{health,operations}/**/*.ts").flatMap((file) =>
    textsIn(file).flatMap((text) => partialCommands(text).map((problem) => `${file}: ${problem} in: ${text}`)),
  );
  expect(problems).toEqual([]);
});
