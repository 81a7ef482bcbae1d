/** Our workflows must pass in a new repository, which has no Pages, secrets, variables, environments or labels. */
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { newestTalos } from "../../src/talos/releases.ts";
import { parseShard, selectShard } from "../fuzz/interruptions/shard.ts";
import { readWorkflow, scriptOf, workflowNames } from "../support/own-workflows.ts";
import { readFolder } from "../support/render-repository.ts";
import { runScript } from "../support/run-script.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

/** Runs a step with shell functions in place of programs. Returns its exit code, and the files of the runner. */
async function runStep(name: string, standIns: string, checkout?: string) {
  const folder = await temporaryFolder();
  const { code } = await runScript(`${standIns}\n${scriptOf(name)}`, checkout ?? folder, {
    RUNNER_TEMP: folder,
    GITHUB_ENV: join(folder, "env"),
    GITHUB_OUTPUT: join(folder, "output"),
    GITHUB_STEP_SUMMARY: join(folder, "summary"),
  });
  return { code, files: readFolder(folder) };
}

describe("the jobs that start without a tag or a click", () => {
  const jobs = workflowNames
    .filter((name) => name !== "release")
    .map(readWorkflow)
    .filter(({ on }) => Object.keys(on).some((event) => event !== "workflow_dispatch"))
    .flatMap((workflow) => Object.values(workflow.jobs));

  test("need no secret, variable or label", () => {
    expect(JSON.stringify(jobs)).not.toMatch(/\b(secrets|vars)\.|--label/);
  });

  test("use an environment only if the repository has Pages", () => {
    const conditions = jobs.filter(({ environment }) => environment).map((job) => job.if);
    expect(conditions).toEqual(["needs.build.outputs.has-pages == 'true'"]);
  });

  test("run nothing that has never passed", () => {
    expect(JSON.stringify(jobs)).not.toMatch(/qemu|docker|test:talos|test:github/i);
  });
});

test("the workflow CI skips no job when a release calls it, and ignores no failure", () => {
  const { on, jobs } = readWorkflow("ci");

  expect(on).toHaveProperty("workflow_call");
  expect(Object.values(jobs).flatMap((job) => job.if ?? [])).toEqual(["always()"]);
  expect(JSON.stringify(jobs)).not.toContain("continue-on-error");
});

describe("the workflow Docs", () => {
  const fails = (error: string) => `echo "gh: ${error}" >&2; return 1`;
  const published = { env: "SITE_URL=https://a.example/b/\n", output: "has-pages=true\n" };

  test.each([
    { name: "publishes with Pages", gh: "echo workflow https://a.example/b/", code: 0, files: published },
    { name: "doesn't publish without Pages", gh: fails("Not Found (HTTP 404)"), code: 0, files: {} },
    { name: "doesn't publish if Pages serves a branch", gh: "echo legacy https://a.example/b/", code: 0, files: {} },
    { name: "fails if its token is refused", gh: fails("Forbidden (HTTP 403)"), code: 1, files: {} },
    { name: "fails if GitHub is down", gh: fails("HTTP 502"), code: 1, files: {} },
  ])("$name", async ({ gh, code, files }) => {
    expect(await runStep("Find the site's address", `gh() { ${gh}; }`)).toEqual({ code, files });
  });

  test("builds the site even if it doesn't publish", () => {
    const builds = readWorkflow("docs").jobs["build"]?.steps?.filter(({ run }) => run?.includes("npm run build"));
    expect(builds?.map((step) => step.if)).toEqual([undefined]);
  });
});

test("the nightly shards run every interruption exactly once, in equal parts", () => {
  const { strategy, steps } = readWorkflow("nightly").jobs["interruptions"] ?? {};
  const cases = Array.from({ length: 409 }, (_, index) => index);
  const shards = (strategy?.matrix["shard"] ?? []).map((text) =>
    selectShard(cases, parseShard(text) ?? expect.unreachable()),
  );

  expect(steps).toContainEqual({ run: 'npm run interrupt -- . "$SHARD"', env: { SHARD: `\${{ matrix.shard }}` } });
  expect(shards.flat().sort((a, b) => a - b)).toEqual(cases);
  for (const { length } of shards) expect(Math.abs(length - cases.length / shards.length)).toBeLessThan(1);
});

describe("the nightly comparison with Talos", () => {
  test("lists a new release and a new field without failing, and needs no packages", async () => {
    const checkout = await temporaryFolder();
    for (const path of ["package.json", "scripts", "src"]) await cp(path, join(checkout, path), { recursive: true });
    const standIns = `gh() { echo v9.0.0; echo ${newestTalos}; }
      curl() { echo '{ "oneOf": [{ "properties": { "newField": {} } }] }' > "$RUNNER_TEMP/config.schema.json"; }`;

    const result = await runStep(
      "Compare our tables with Talos' newest release and its main branch",
      standIns,
      checkout,
    );

    expect(result).toMatchObject({ code: 0, files: { "report.md": expect.stringMatching(/v9\.0\.0.*newField/s) } });
    expect(result.files["report.md"]).toContain(newestTalos);
  });

  test.each([
    { name: "opens an issue", hasIssues: true, open: "", written: "create" },
    { name: "updates its open issue", hasIssues: true, open: "7", written: "edit" },
    { name: "writes a summary if issues are turned off", hasIssues: false, open: "", written: "summary" },
  ])("$name", async ({ hasIssues, open, written }) => {
    const standIns = `echo newField > report.md
      gh() { case $2 in repos/*) echo ${hasIssues};; list) echo ${open};; *) touch $2;; esac; }`;

    const { code, files } = await runStep("Open or update the issue", standIns);

    expect(code).toBe(0);
    expect(new Set(Object.keys(files))).toEqual(new Set(["report.md", written]));
  });
});
