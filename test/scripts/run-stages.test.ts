import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { chooseStages } from "../../scripts/stages/choose-stages.ts";
import { summarizeStages } from "../../scripts/stages/summarize-stages.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const scripts = Object.keys(JSON.parse(readFileSync("package.json", "utf8")).scripts);
const namesOf = (line: string) => chooseStages(line.match(/\S+/g) ?? [], scripts).map(({ name }) => name);

describe("chooseStages()", () => {
  test("chooses every check and every test by default, the cheap ones first", () => {
    expect(namesOf("")).toEqual([...namesOf("check"), "docs:build", "test", "test:real", "test:journeys"]);
    expect(namesOf("check")).toEqual(expect.arrayContaining(["check:types", "check:imports", "check:dist"]));
  });

  test("doesn't sample a file that the same run has in full", () => {
    const argsOfFast = (...words: string[]) => chooseStages(words, scripts).find(({ name }) => name === "test")?.args;

    expect(argsOfFast()).toContain("--exclude=test/operations/large-cluster.test.ts");
    expect([argsOfFast("quick"), argsOfFast("test", "test:journeys", "--shard=1/4")]).toEqual([[], []]);
  });

  test("gives other words to the tests before them", () => {
    expect(chooseStages(["test:journeys", "--shard=1/4", "check:types"], scripts)).toEqual([
      { name: "check:types", args: [] },
      { name: "test:journeys", args: ["--shard=1/4"] },
    ]);
  });

  test.for(["chek", "check:types test/shared", "test test:journey", "test test/missing.test.ts"])(
    "refuses %s",
    (line) => {
      expect(() => namesOf(line)).toThrow("Unknown stage");
    },
  );
});

test("the workflow CI has every stage of .ci/run, and every shard", () => {
  const lines: string[] = parse(readFileSync(".github/workflows/ci.yaml", "utf8")).jobs.stages.strategy.matrix.stages;
  expect(new Set(lines.flatMap(namesOf))).toEqual(new Set(namesOf("all")));

  const shards = lines.flatMap((line) => /--shard=(.*)/.exec(line)?.[1] ?? []);
  expect(shards).toEqual(shards.map((_, index) => `${index + 1}/${shards.length}`));
});

test("summarizeStages() lists the 20 costliest files of all stages", () => {
  const resultOf = (name: string, offsetMs: number) => {
    const files = Array.from({ length: 15 }, (_, n) => ({
      file: `${name}/${n}`,
      tests: 2,
      tookMs: n * 1000 + offsetMs,
    }));
    return { stage: { name, args: [] }, passed: true, tookMs: 1, tests: { passed: 30, files, failures: [] } };
  };

  const listed = summarizeStages([resultOf("fast", 0), resultOf("real", 500)], 2).match(/\w+\/\d+/g);

  expect(listed).toEqual([14, 13, 12, 11, 10, 9, 8, 7, 6, 5].flatMap((n) => [`real/${n}`, `fast/${n}`]));
});

describe("scripts/run-stages.ts", () => {
  const vitest = `node ${resolve("node_modules/vitest/vitest.mjs")} run --globals`;
  const project = {
    "package.json": JSON.stringify({
      scripts: { "check:bad": "exit 1", "check:good": "exit 0", test: vitest, "test:real": vitest },
    }),
    "good.test.js": 'test("holds", () => {});',
    "bad.test.js": 'test("holds too", () => {}); test("breaks", () => expect(1).toBe(2));',
    "broken.test.js": 'import "./missing.js";',
  };

  const run = async (...words: string[]) => {
    const cwd = await temporaryFolder(project);
    return new Promise<{ code: unknown; summary: string }>((done) =>
      execFile(process.execPath, [resolve("scripts/run-stages.ts"), ...words], { cwd }, (error, stdout) =>
        done({ code: error?.code ?? 0, summary: stdout.slice(stdout.lastIndexOf("Tests: ")) }),
      ),
    );
  };

  test("goes on after a failure, and ends with all failures and the command that repeats them", async () => {
    const { code, summary } = await run("test", "check");

    expect(code).toBe(1);
    expect(summary.split("\n")).toEqual(
      expect.arrayContaining([
        "Tests: 2 passed, 2 failed",
        "  check:bad: see its output above",
        "  test: bad.test.js > breaks",
        expect.stringContaining("expected 1 to be 2"),
        "  test: broken.test.js",
        expect.stringContaining("missing.js"),
        "  .ci/run check:bad test bad.test.js broken.test.js",
      ]),
    );
  });

  test("fails for a check that runs beside the real programs", async () => {
    const { code, summary } = await run("check", "test:real", "good.test.js");
    expect([code, summary]).toEqual([1, expect.stringMatching(/1 passed, 0 failed.*\.ci\/run check:bad\n/s)]);
  });

  test("fails if no test has run", async () => {
    expect(await run("test", "good.test.js", "-t", "nothing")).toMatchObject({ code: 1 });
  });

  test("passes if all the named stages pass", async () => {
    expect(await run("check:good", "test", "good.test.js")).toEqual({
      code: 0,
      summary: "Tests: 1 passed, 0 failed\n",
    });
  });
});
