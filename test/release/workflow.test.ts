/** Runs the scripts of the release workflow with the real git. */
import { describe, expect, test } from "vitest";
import { readWorkflow, scriptOf } from "../support/own-workflows.ts";
import { runScript } from "../support/run-script.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const { jobs } = readWorkflow("release");

const changelog = `# Changelog

## 1.11.0 (unreleased)
Later.
## 1.10.0
### Fixes
See the [status](docs/status.md#limits) and [Talos](https://talos.dev).
## 1.9.0
Earlier.
`;

async function runInClone(lines: readonly string[], variables = {}) {
  const repository = { url: "git+https://github.com/Acme/tool.git" };
  const root = await temporaryFolder({
    "package.json": JSON.stringify({ version: "1.10.0", repository }),
    "CHANGELOG.md": changelog,
    ".gitconfig": "[user]\nname = alice\nemail = alice@example.test",
  });
  const clone = `commit() { git commit -q --allow-empty -m "$1"; }
    git init -q --bare origin.git; git init -q -b main; git remote add origin origin.git
    commit first; git push -q origin main`;
  const context = {
    GITHUB_REF_NAME: "v1.10.0",
    GITHUB_REPOSITORY: "Acme/tool",
    GITHUB_OUTPUT: "output",
    BRANCH: "main",
  };
  return runScript([clone, ...lines].join("\n"), root, { ...context, ...variables });
}

describe("the release workflow", () => {
  test("signs and publishes packages only in the environment release", () => {
    const unreviewed = Object.entries(jobs).filter(([, { environment }]) => environment !== "release");
    expect(unreviewed.map(([name, { permissions }]) => [name, permissions])).toEqual([
      ["ci", { contents: "read" }],
      ["verify", { contents: "read" }],
      ["action", { contents: "write" }],
      ["check-environment", { actions: "read" }],
    ]);
    expect(JSON.stringify(jobs)).not.toContain("secrets.");
  });

  test("releases the action, the bot and the npm package after all of CI, and independently", () => {
    expect(jobs["ci"]?.uses).toBe("./.github/workflows/ci.yaml");
    expect(Object.entries(jobs).map(([name, job]) => [name, job.needs, job.if])).toEqual([
      ["ci", undefined, undefined],
      ["verify", undefined, undefined],
      ["action", ["ci", "verify"], undefined],
      ["check-environment", undefined, "vars.PUBLISH_NPM == 'true' || vars.PUBLISH_BOT == 'true'"],
      ["image", ["ci", "verify", "check-environment"], "vars.PUBLISH_BOT == 'true'"],
      ["image-tag-and-chart", ["verify", "image"], undefined],
      ["npm", ["ci", "verify", "check-environment"], "vars.PUBLISH_NPM == 'true'"],
    ]);
    expect(JSON.stringify(jobs["image"])).not.toMatch(/version/i);
  });

  test.each([
    { job: "image", signature: /cosign sign.*actions\/attest@/ },
    { job: "image-tag-and-chart", signature: /cosign sign.*actions\/attest@/ },
    { job: "npm", signature: /actions\/attest@.*--provenance/ },
  ])("signs what the job $job publishes", ({ job, signature }) => {
    expect(JSON.stringify(jobs[job])).toMatch(signature);
  });

  test.each([
    { last: `runtime@sha256:${"0".repeat(64)}`, code: 0 },
    { last: "runtime:nonroot", code: 1 },
  ])("exits with $code for the base image $last", async ({ last, code }) => {
    const root = await temporaryFolder({
      "deploy/Dockerfile": `FROM node@sha256:${"0".repeat(64)} AS bot\nFROM ${last}\n`,
    });
    expect(await runScript(scriptOf("Check the base images"), root)).toMatchObject({ code });
  });

  test("installs dependencies only in a job that can't publish", () => {
    const installing = Object.values(jobs).filter((job) =>
      /ci\.yaml|\.ci\/run|npm (ci|i)|npx/.test(JSON.stringify(job)),
    );
    expect(installing.map(({ permissions }) => permissions)).toEqual([{ contents: "read" }]);
  });

  test("passes on the version, and the registry in lower case", async () => {
    expect(await runInClone([scriptOf("Check the tag"), "cat output"])).toMatchObject({
      code: 0,
      stdout: "version=1.10.0\nregistry=ghcr.io/acme\n",
    });
  });

  test("publishes the version's section of the changelog as the release notes", async () => {
    const gh = 'gh() { [ "$2" = create ] && [ "$5" = --notes-file ] && cat "$6"; }';
    const scripts = [gh, scriptOf("Write the release notes"), scriptOf("Create the release")];
    const status = "https://github.com/Acme/tool/blob/v1.10.0/docs/status.md#limits";

    expect(await runInClone(scripts, { GITHUB_SERVER_URL: "https://github.com", RUNNER_TEMP: "." })).toMatchObject({
      code: 0,
      stdout: `### Fixes\nSee the [status](${status}) and [Talos](https://talos.dev).\n`,
    });
  });

  test.each([
    { reason: "has version 1.10.0", variables: { GITHUB_REF_NAME: "v1.10.1" } },
    { reason: "names the repository", variables: { GITHUB_REPOSITORY: "fork/tool" } },
    { reason: "has no section for 1.10.0", before: "echo '## 1.10.0 (unreleased)' > CHANGELOG.md" },
    { reason: "isn't on main", before: "commit unmerged" },
  ])("refuses a tag: $reason", async ({ reason, variables, before = "" }) => {
    expect(await runInClone([before, scriptOf("Check the tag")], variables)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(reason),
    });
  });
});
