import { expect, test } from "vitest";
import { findCommand } from "../../src/chatops/command-table.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { parseLabel } from "../../src/chatops/parse-label.ts";
import { cliCommandTable } from "../../src/cli/command-table.ts";

test.each(cliCommandTable.filter(({ name }) => !findCommand(name)))("$name leads to the terminal", ({ name }) => {
  const advice = { kind: "problem", problem: { hint: `Run in a terminal: talos-chatops ${name}` } };
  expect(parseCommand(`/talos ${name}`)).toMatchObject(advice);
  expect(parseLabel(`talos/${name}`)).toMatchObject(advice);
});
