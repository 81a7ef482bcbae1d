/** The workflows, the action and the documentation agree. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { evaluateText } from "../../simulators/runner/evaluate-expression.ts";
import { inputDefaults } from "../../src/action/job/inputs.ts";
import { outputNames } from "../../src/action/job/outputs.ts";
import { requestIdInTitle } from "../../src/shared/request-id.ts";

interface Job {
  readonly uses?: string;
  readonly permissions: Readonly<Record<string, "read" | "write">>;
  readonly outputs?: Readonly<Record<string, string>>;
  readonly steps: readonly { readonly uses?: string; readonly with?: object }[];
}

interface WorkflowFile {
  readonly "run-name"?: string;
  readonly on: { readonly workflow_dispatch?: { readonly inputs: object } };
  readonly permissions: object;
  readonly jobs: Readonly<Record<string, Job>>;
}

const read = (name: string): WorkflowFile => parse(readFileSync(`examples/workflows/${name}.yaml`, "utf8"));
const docs = readFileSync("docs/reference/action-reference.md", "utf8");

describe.each(["chatops", "bot", "schedule", "sync"])("examples/workflows/%s.yaml", (name) => {
  const workflow = read(name);
  const jobs = Object.entries(workflow.jobs).filter(([, { uses }]) => !uses?.startsWith("./"));

  // GitHub gives self-hosted runners only to called workflows of the same owner.
  it.each(jobs)("runs only the action in job %s, and calls no workflow of another repository", (_, job) => {
    expect(job).not.toHaveProperty("uses");
    expect(job.steps.map(({ uses }) => uses)).toEqual([expect.stringMatching(/^[\w-]+\/talos-chatops@0{40}$/)]);
  });

  it.each(jobs)("uses only inputs and outputs that the action has in job %s", (_, job) => {
    expect(Object.keys(inputDefaults)).toEqual(expect.arrayContaining(Object.keys(job.steps[0]?.with ?? {})));
    expect(outputNames).toEqual(expect.arrayContaining(Object.keys(job.outputs ?? {})));
  });

  it.each(jobs)("gives job %s secrets or your runner only in an environment", (_, job) => {
    expect("environment" in job).toBe(/secrets\.|["']talos["']/.test(JSON.stringify(job)));
  });

  it("gives the snapshot key to no job before the approval", () => {
    const { operate, ...others } = workflow.jobs;
    expect(JSON.stringify(others)).not.toContain("TALOS_SNAPSHOT_KEY");
  });

  it("has no concurrency group that an unapproved job could hold", () => {
    expect(workflow).not.toHaveProperty("concurrency");
    expect(workflow.jobs["operate"] ?? {}).not.toHaveProperty("concurrency");
  });

  it("grants only the permissions that its jobs declare, and documents each", () => {
    expect(workflow.permissions).toEqual({});
    for (const [name, access] of jobs.flatMap(([, job]) => Object.entries(job.permissions))) {
      expect(docs).toContain(`| \`${name}: ${access}\` |`);
    }
  });
});

it.each(["chatops", "bot"])("examples/workflows/%s.yaml has the inputs for a handover", (name) => {
  const inputs = Object.keys(read(name).on.workflow_dispatch?.inputs ?? {});
  expect(inputs).toEqual(expect.arrayContaining(["command", "pull-request", "sha", "cluster", "operation"]));
});

describe("examples/workflows/bot.yaml", () => {
  const bot = read("bot");

  it("leaves comments to the bot, which passes a request id", () => {
    expect(Object.keys(bot.on)).toEqual(["workflow_run", "push", "workflow_dispatch", "workflow_call"]);
    expect(Object.keys(bot.on.workflow_dispatch?.inputs ?? {})).toContain("request-id");
  });

  it.each([
    { name: "of a request", inputs: { "request-id": "4711", command: "lock --reason request 5" }, request: "4711" },
    { name: "by hand", inputs: { "request-id": "", command: "reboot talos-m02" }, request: undefined },
  ])("has a title that lets the bot find its run: $name", ({ inputs, request }) => {
    const title = String(evaluateText(bot["run-name"] ?? "", { inputs }));
    expect(title).toContain(inputs.command);
    expect(requestIdInTitle(title)).toBe(request);
  });
});
