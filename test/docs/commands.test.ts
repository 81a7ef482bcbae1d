/** Runs the commands in all pages against the simulators. Exceptions are in not-run.ts, and preconditions in situations.ts. */
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import packageJson from "../../package.json" with { type: "json" };
import { realClock } from "../../src/adapters/clock/real-clock.ts";
import { commandTable as commentTable } from "../../src/chatops/command-table.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { cliCommandTable } from "../../src/cli/command-table.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { docPages } from "../support/doc-pages.ts";
import { findCommands } from "./find-commands.ts";
import { notRun } from "./not-run.ts";
import { openReader, splitWords } from "./open-reader.ts";
import { placeholders, situations } from "./situations.ts";

const commandsOf = (page: string) => findCommands(readFileSync(page, "utf8"));
const runbook = ["docs/guides/recovery.md", "docs/guides/bootstrap.md"].flatMap(commandsOf).map(fillIn);
// The gallery only shows the product's own output, whose commands test/contract/hints.test.ts checks.
const documented = [...new Set(docPages.filter((page) => page !== "docs/messages.md").flatMap(commandsOf))];
const runnable = documented.filter((line) => !notRun.some(([lines]) => lines.test(line))).map(fillIn);

test.each([...new Set(runnable.flatMap(inTerminal).map(stopAtPlan))])("%s", async (line) => {
  // A new line for another program could reach the network or change this machine.
  expect(line, "list it in not-run.ts").toMatch(
    /^(alias|cd|export|git commit|node) |(^|\| |\(|^\w+=\S+ )talos-chatops /,
  );
  const command = line.replace(/^talos-chatops /, "");
  const { given, exitCode = line.includes("--dry-run") ? 2 : 0 } =
    situations.find(({ when }) => when.test(command)) ?? {};
  shortenPauses();
  const reader = await openReader();
  await given?.(reader, command);
  const { code, text } = await reader.run(line);
  expect(code, text.slice(-1000)).toBe(exitCode);
});

test.each(runnable.filter((line) => line.startsWith("/talos ")))("%s is a valid comment", (line) => {
  expect(parseCommand(line)).toMatchObject({ kind: "command" });
});

test.each(notRun)("%s is still documented, and isn't run: %s", (lines) => {
  expect(documented).toContainEqual(expect.stringMatching(lines));
});

test("the documented npm scripts exist", () => {
  const named = documented.flatMap((line) => line.match(/(?<=npm run )[\w:-]+/g) ?? []);
  expect(Object.keys(packageJson.scripts)).toEqual(expect.arrayContaining(named));
});

test.each(cliCommandTable)("the examples in the help of $name are valid", ({ name, examples }) => {
  for (const { line } of examples) {
    expect(readCommandLine(splitWords(line.replace(/ [|<>] .*/, "")), 100)).toMatchObject({ command: { name } });
  }
});

function fillIn(line: string): string {
  return line.replace(/\S+/g, (word) => placeholders[word] ?? word);
}

/** A comment runs as the same CLI command. One that exists only on GitHub is only parsed: test/journeys/ runs those. */
function inTerminal(line: string): readonly string[] {
  if (!line.startsWith("/talos ")) return [line];
  const spec = commentTable.find(({ name }) => `${line} `.startsWith(`/talos ${name} `));
  return spec?.sources.includes("cli") ? [line.replace("/talos", "talos-chatops").replace(/ @[\w-]+$/, "")] : [];
}

/** Executing every operation takes minutes, so only the runbook's go past their plan. */
function stopAtPlan(line: string): string {
  const spec = commentTable.find(({ name }) => `${line} `.startsWith(`talos-chatops ${name} `));
  const isOperation = spec?.flags.some(({ name }) => name === "dry-run") && !line.includes("--dry-run");
  return isOperation && !runbook.includes(line) ? `${line} --dry-run` : line;
}

/** Polls pass quickly. Deadlines are longer, and keep their length. */
function shortenPauses(): void {
  const { sleep } = realClock;
  vi.spyOn(realClock, "sleep").mockImplementation((ms, signal) => sleep(ms <= 60_000 ? Math.min(ms, 30) : ms, signal));
}
