import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { isOurs, readWorkflow, type Workflow } from "../../../src/adapters/github/read-workflow.ts";
import { checkWorkflows } from "../../../src/cli/doctor/check-workflows.ts";
import { workflowVersion } from "../../../src/shared/workflow-version.ts";

const bot = { appId: 7, workflow: "talos-chatops.yaml" };
const path = ".github/workflows/talos-chatops.yaml";
const pin = "0123456789abcdef0123456789abcdef01234567";

const good = `name: Talos
run-name: "/talos \${{ inputs.command }} · request \${{ inputs.request-id }}"
on:
  workflow_dispatch:
    inputs:
      request-id: { type: string, required: true }
      command: { type: string }
permissions: {}
jobs:
  operate:
    runs-on: talos
    timeout-minutes: 360
    steps: [{ uses: acme/talos-chatops@${pin}, with: { phase: operate } }]
env: { TALOS_CHATOPS_WORKFLOW_VERSION: ${workflowVersion} }
`;

function workflow(text: string, at = path): Workflow {
  const read = readWorkflow(at, text);
  if (read === undefined) throw new Error(`${at} is no workflow`);
  return read;
}

function codesOf(...workflows: readonly Workflow[]): readonly string[] {
  return checkWorkflows(workflows, bot, "main").map(({ severity, code }) => `${severity} ${code}`);
}

describe("checkWorkflows()", () => {
  test("accepts a correct bot workflow", () => {
    expect(codesOf(workflow(good))).toEqual(["ok workflow_ok"]);
  });

  test.each([
    { from: "request-id: {", to: "request: {", gives: ["error input_missing"] },
    { from: "workflow_dispatch", to: "push", gives: ["error dispatch_missing"] },
    { from: " · request", to: "", gives: ["error run_name_missing"] },
    { from: "inputs.request-id", to: "github.run_id", gives: ["error run_name_missing"] },
    { from: "minutes: 360", to: "minutes: 60", gives: ["error timeout_short"] },
    { from: "minutes: 360", to: "minutes: 720", gives: ["ok workflow_ok"] },
    { from: "phase: operate", to: "phase: operate, timeout-minutes: 720", gives: ["error timeout_short"] },
    { from: `VERSION: ${workflowVersion}`, to: "VERSION: 0", gives: ["ok workflow_ok", "warning workflow_outdated"] },
    { from: pin, to: "v1", gives: ["error uses_unpinned"] },
    { from: pin, to: "0".repeat(40), gives: ["error uses_unpinned"] },
    { from: "acme/talos-chatops@", to: "acme/other@", gives: ["error action_missing"] },
    { from: "permissions: {}\n", to: "", gives: ["ok workflow_ok", "warning permissions_default"] },
    { from: "on:\n", to: "on:\n  pull_request:\n", gives: ["error pull_request_runner"] },
    { from: "on:\n", to: "on:\n  pull_request_target:\n", gives: ["error pull_request_target"] },
    { from: "on:\n", to: "on:\n  issue_comment: { types: [created] }\n", gives: ["error workflow_conflict"] },
  ])("gives $gives where $from is $to", ({ from, to, gives }) => {
    expect(good).toContain(from);
    expect(codesOf(workflow(good.replace(from, to)))).toEqual(gives);
  });

  test("reports a missing workflow", () => {
    expect(codesOf()).toEqual(["error workflow_missing"]);
    expect(codesOf(workflow(good, ".github/workflows/other.yaml"))).toEqual(["error workflow_missing"]);
  });

  test("reports a second workflow only if it answers the same comments", () => {
    const answering = (uses: string) =>
      `on: [issue_comment]\npermissions: {}\njobs: { a: { runs-on: x, steps: [{ uses: ${uses}@${pin} }] } }\n`;
    const rival = workflow(answering("acme/talos-chatops"), ".github/workflows/read.yaml");
    const other = workflow(answering("acme/greeter"), ".github/workflows/greet.yaml");
    expect(codesOf(workflow(good), rival)).toEqual(["error workflow_conflict"]);
    expect(codesOf(workflow(good), other)).toEqual(["ok workflow_ok"]);
  });

  test("requires a workflow without a bot", () => {
    const judge = (workflows: readonly Workflow[]) =>
      checkWorkflows(workflows, undefined, "main").map(({ code }) => code);
    expect(judge([])).toEqual(["workflow_missing"]);
    expect(judge([workflow(good.replace("workflow_dispatch", "issue_comment"))])).toEqual(["workflow_ok"]);
  });
});

describe("readWorkflow()", () => {
  test("finds the labels that runners need", () => {
    const job = (runsOn: string) =>
      workflow(`on: push\njobs: { a: { runs-on: ${runsOn}, steps: [{ uses: acme/talos-chatops@${pin} }] } }\n`).labels;
    expect(job("[self-hosted, x]")).toEqual([["self-hosted", "x"]]);
    expect(job("{ group: g, labels: [y] }")).toEqual([["y"]]);
    expect(job(`"\${{ matrix.operation.runner || 'z' }}"`)).toEqual([["z"]]);
    expect(job(`"\${{ vars.RUNNER }}"`)).toEqual([]);
  });

  test.each(["", "a: [", "name: no jobs\non: push\n", "jobs: []", "- 1"])("ignores the invalid workflow %j", (text) => {
    expect(readWorkflow(path, text)).toBeUndefined();
  });

  test.each(readdirSync("examples/workflows"))("finds talos-chatops in the example %s", (name) => {
    const example = workflow(readFileSync(`examples/workflows/${name}`, "utf8"));
    expect(example.uses.some(isOurs)).toBe(true);
    expect(example.setsPermissions).toBe(true);
  });
});
