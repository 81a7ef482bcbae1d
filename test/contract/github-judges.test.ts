/** `npm run check` relies on these judges, so each must find a planted error. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { judgeQueries } from "../../scripts/judge-queries.ts";
import { judgeQuery } from "../../scripts/judge-query.ts";
import { judgeWorkflow } from "../../scripts/judge-workflow.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

describe("judgeWorkflow()", () => {
  const path = ".github/workflows/talos.yaml";
  const workflow = `on: issue_comment
permissions: { contents: read }
jobs:
  first:
    runs-on: talos
    steps:
      - uses: acme/talos-chatops@${"a".repeat(40)}
        with: { phase: plan }
  second:
    needs: first
    if: needs.first.result == 'success'
    runs-on: talos
    steps: [{ run: "true" }]
`;

  test("accepts a valid workflow", async () => {
    expect(await judgeWorkflow(path, workflow)).toEqual([]);
  });

  test.each([
    ["issue_comment", "issue_comments"],
    ["contents", "content"],
    ["runs-on", "run-on"],
    ["phase", "phases"],
    ["needs: first", "needs: third"],
    ["needs.first.result", "needs.first.outputs.operate"],
    ["needs.first.result", "secrets.TOKEN"],
    ["== 'success'", "=== 'success'"],
    ["jobs:", "jobs: ["],
  ])("finds %j replaced by %j", async (right, wrong) => {
    const findings = await judgeWorkflow(path, workflow.replace(right, wrong));
    expect(findings[0]).toMatch(/^\.github\/workflows\/talos\.yaml:\d+:\d+: /);
  });

  test("finds an error in action.yml", async () => {
    const text = readFileSync("action.yml", "utf8").replace("using:", "uses:");
    expect(await judgeWorkflow("action.yml", text)).not.toEqual([]);
  });
});

describe("judgeQuery()", () => {
  const mutation = "mutation ($input: CreateCheckRunInput!) { createCheckRun(input: $input) { checkRun { id } } }";
  const input = { repositoryId: "R_1", headSha: "a".repeat(40), name: "talos", conclusion: "SUCCESS" };

  test("accepts a valid mutation", () => {
    expect(judgeQuery(mutation, { input })).toEqual([]);
  });

  test.each([
    { name: "an unknown field", text: "{ viewer { logins } }" },
    { name: "a missing argument", text: '{ repository(owner: "acme") { id } }' },
    { name: "broken syntax", text: "{ viewer { login }" },
    { name: "a wrong variable", text: mutation, variables: { input: { ...input, conclusion: "success" } } },
  ])("finds $name", ({ text, variables }) => {
    expect(judgeQuery(text, variables)).toHaveLength(1);
  });
});

test("judgeQueries() finds an error in a query that is built at run time, and a query without a sender", async () => {
  const source = `export async function known(github) {
    await github.query("{ viewer { " + "logins } }", {});
  }
  export async function added(github) {
    await github.query?.("{ viewer { login } }", {});
  }`;
  const file = join(await temporaryFolder({ "queries.mjs": source }), "queries.mjs");
  const { known } = await import(pathToFileURL(file).href);

  expect(await judgeQueries([file], [known])).toEqual([
    expect.stringContaining('"logins"'),
    expect.stringContaining("queries.mjs:5: add a sender"),
  ]);
});
