import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { commandTable, findCommand, namesOf } from "../../src/chatops/command-table.ts";
import { labelName } from "../../src/chatops/format-command.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { parseLabel } from "../../src/chatops/parse-label.ts";
import type { ParsedCommand } from "../../src/chatops/parsed-command.ts";
import { cliCommandTable } from "../../src/cli/command-table.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { completeHint, inComment } from "../../src/report/complete-hint.ts";
import { UserError } from "../../src/shared/errors.ts";
import { sampleCases, sampleRuns } from "../support/sample-in-fast-run.ts";
import { shownCommands } from "../support/shown-commands.ts";

const problemOf = (parsed: ParsedCommand | undefined) => (parsed?.kind === "problem" ? parsed.problem : undefined);

function cliHint(line: string): string {
  try {
    readCommandLine(line.split(" "), 80);
    return "";
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return error.hint ?? "";
  }
}

const places = [
  {
    place: "a comment",
    names: commandTable.flatMap(namesOf),
    guess: (typed: string) => {
      const problem = problemOf(parseCommand(typed));
      return problem?.code === "command_unknown" ? problem.nearest : undefined;
    },
  },
  {
    place: "a label",
    names: commandTable.flatMap(namesOf),
    guess: (typed: string) => problemOf(parseLabel(`talos/${labelName(typed)}`))?.nearest?.replace("etcd-", "etcd "),
  },
  {
    place: "a terminal",
    names: cliCommandTable.map(({ name }) => name),
    guess: (typed: string) => /^Did you mean ([a-z].*)\?$/.exec(cliHint(typed))?.[1],
  },
];

/** The test's own list, from the least to the most that a command can change. All others change nothing. */
const byReach = [
  ["abort", "apply", "approve", "continue", "lock", "reboot", "reject", "rollback", "unlock", "upgrade"],
  ["sync", "upgrade-k8s"],
  ["bootstrap", "join", "replace", "reset", "reset-cluster", "restore", "shutdown", "uninstall"],
];
const destructive = byReach.length;
const reachOf = (name: string) => byReach.findIndex((names) => names.includes(findCommand(name)?.name ?? name)) + 1;

const letters = [..."abcdefghijklmnopqrstuvwxyz8-"];

/** Every word that is one deletion, swap, insertion or replacement away. */
function typosOf(word: string): readonly string[] {
  return [...word, ""].flatMap((letter, at) => {
    const [before, after] = [word.slice(0, at), word.slice(at + 1)];
    const changed = letters.flatMap((other) => [before + other + letter + after, before + other + after]);
    return [before + after, before + after.slice(0, 1) + letter + after.slice(1), ...changed];
  });
}

describe.each(places)("the guess in $place", ({ names, guess }) => {
  const isHarmful = (typed: string, meant: string) => {
    const reach = reachOf(guess(typed) ?? "");
    return reach === destructive || reach > reachOf(meant);
  };

  test("is never wider than the command with one typo or a missing end, and never destructive", () => {
    const harmful = names.flatMap((name) => {
      const starts = [...name].map((_, at) => name.slice(0, at + 1));
      const unknown = [...typosOf(name), ...starts].filter((typed) => !names.includes(typed.split(" ")[0] ?? ""));
      return sampleCases(unknown)
        .filter((typed) => isHarmful(typed, name))
        .map((typed) => `${typed} for ${name}`);
    });
    expect(harmful).toEqual([]);
  });

  test("is never wider than the command with two typos, and never destructive", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...names), fc.nat(), fc.nat(), (name, first, second) => {
        const typed = [first, second].reduce((word, pick) => typosOf(word)[pick % typosOf(word).length] ?? "", name);
        fc.pre(!typed.startsWith("-") && !findCommand(typed.split(" ")[0] ?? ""));
        expect(isHarmful(typed, name)).toBe(false);
      }),
      { numRuns: sampleRuns(1_000) },
    );
  });

  test.each(["locd", "ltck", "eock", "rejtcd", "retecd"])("is harmless for %s, two typos from etcd", (typed) => {
    expect(isHarmful(`${typed} status`, "etcd status")).toBe(false);
  });

  test.each([
    ["upgarde", "upgrade"],
    ["rebot", "reboot"],
    ["stauts", "status"],
    ["etcd snapshto", "etcd snapshot"],
    ["etcd defragment", "etcd defrag"],
    ["defrag", "etcd defrag"],
    ["etcd compact", undefined],
    ["upgrade-k9s", "upgrade-k8s"],
    ["upgrade-nodes", undefined],
    ["restor", undefined],
  ])("for %s is %s", (typed, expected) => {
    expect(guess(typed)).toBe(expected);
  });
});

describe("the name of a just recipe", () => {
  const commentHint = (line: string) => completeHint(problemOf(parseCommand(line))?.hint ?? "", {}, inComment);

  test.each([
    ["upgrade-node m02 --dry-run", "upgrade m02 --dry-run --mode powercycle"],
    ["reboot-node m02 --mode default", "reboot m02 --mode default"],
    ["apply-node m02", "apply m02"],
    ["apply-node m02 --insecure", "join m02"],
    ["reset-node m02", "reset m02"],
    ["render-config m02 --cluster prod", "render m02 --cluster prod"],
    ["machine-image", "schematic <node>"],
    ["download-image v1.13.9", "download-image --version v1.13.9"],
    ["bootstrap talos k8s --dry-run", "bootstrap talos kubernetes --dry-run"],
    ["bootstrap base", "bootstrap wait namespaces resources crds"],
    ["bootstrap default", "bootstrap"],
  ])("%s leads to %s", (typed, line) => {
    expect(commentHint(typed)).toBe(`Run \`/talos ${line}\`.`);
    expect(cliHint(typed)).toBe(`Run \`talos-chatops ${line}\`.`);
  });

  test("keeps the options of the CLI", () => {
    expect(cliHint("--root repo apply-node m* --yes")).toBe("Run `talos-chatops --root repo apply 'm*' --yes`.");
  });

  const rows = [
    ...readFileSync("docs/guides/from-just.md", "utf8").matchAll(/^\| `just (talos|bootstrap) (.*?) \| (.*?) \|/gm),
  ];
  const recipes = rows.flatMap(([, module, names = "", ours = ""]) =>
    names.split(", ").map((name) => {
      const recipe = name.replaceAll("`", "").replace("NODE", "m02").replace("VERSION", "v1.13.9");
      const command = /^`talos-chatops ([a-z0-9 -]*?)( [A-Z]|`)/.exec(ours)?.[1];
      return { typed: module === "bootstrap" ? `bootstrap ${recipe}` : recipe, command };
    }),
  );

  test("is in the guide for all recipes of the first user", () => {
    expect(recipes.length).toBeGreaterThanOrEqual(32);
  });

  test.each(recipes.filter(({ command }) => command))("$typed in the guide works, or leads to $command", (recipe) => {
    const { typed, command } = recipe;
    const [inComments = `/talos ${typed}`] = shownCommands(commentHint(typed));
    const [inTerminals = `talos-chatops ${typed}`] = shownCommands(cliHint(typed));

    expect(`${inComments} `).toMatch(new RegExp(`^/talos ${command} `));
    expect(`${inTerminals} `).toMatch(`talos-chatops ${command} `);
    expect(parseCommand(inComments.replace(/^talos-chatops /, "").replace("<node>", "m02")).kind).not.toBe("problem");
  });

  test.each(recipes.filter(({ command }) => !command))("$typed in the guide gets advice", ({ typed }) => {
    expect(commentHint(typed)).toMatch(/^(Keep|Move) /);
    expect(cliHint(typed)).toBe(commentHint(typed));
  });
});
