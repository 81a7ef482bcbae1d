import assert from "node:assert/strict";
import { findCommand, flagsOf } from "../../src/chatops/command-table.ts";

/** Finds the flags that a hint names without a command. The reader would add them to the command that they ran. */
export function looseFlags(hint: string): readonly string[] {
  const withoutCommands = hint
    .replaceAll(/`[^`]+`/g, (code) => (/^`(--|<command>)/.test(code) ? code : ""))
    .replaceAll(/talosctl .*/g, "");
  return withoutCommands.match(/(?<![\w-])--[a-z][a-z-]+/g) ?? [];
}

/** Fails if a hint suggests a flag that this command lacks. */
export function assertHintsFit(name: string, shown: readonly ({ readonly hint?: string } | undefined)[]): void {
  const flags = flagsOf(findCommand(name) ?? assert.fail(name)).map((flag) => `--${flag.name}`);
  for (const hint of shown.flatMap((one) => one?.hint ?? [])) {
    for (const flag of looseFlags(hint))
      assert(flags.includes(flag), `${name} has no ${flag}, but its hint is: ${hint}`);
  }
}
