/** The reusable workflow, the workflow that calls it, the action and the documentation agree. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { evaluateText } from "../../simulators/runner/evaluate-expression.ts";
import { inputDefaults } from "../../src/action/job/inputs.ts";
import { outputNames } from "../../src/action/job/outputs.ts";
import { requestOfTitle } from "../../src/adapters/github/dispatch-workflow.ts";
import { readWorkflow } from "../../src/onboarding/doctor/read-workflow.ts";

type Permissions = Readonly<Record<string, "read" | "write">>;

interface Job {
  readonly permissions: Permissions;
  readonly uses?: string;
  readonly with?: object;
  readonly secrets?: object;
  readonly outputs?: Readonly<Record<string, string>>;
  readonly steps?: readonly { readonly with?: object }[];
}

interface WorkflowFile {
  readonly "run-name"?: string;
  readonly on: {
    readonly workflow_call?: { readonly inputs: object; readonly secrets: object };
    readonly workflow_dispatch?: { readonly inputs: object };
  };
  readonly permissions: object;
  readonly jobs: Readonly<Record<string, Job>>;
}

const reusable: WorkflowFile = parse(readFileSync(".github/workflows/talos-chatops.yaml", "utf8"));
const callers = ["examples/workflows/chatops.yaml", "examples/workflows/bot.yaml"].map((path) => ({
  path,
  caller: parse(readFileSync(path, "utf8")) as WorkflowFile, // the tests below check the rest
}));
const docs = readFileSync("docs/reference/action-reference.md", "utf8");
const jobs = Object.entries(reusable.jobs);

describe(".github/workflows/talos-chatops.yaml", () => {
  it.each(jobs)("passes only known inputs in job %s", (_, job) => {
    const given = Object.keys(job.steps?.at(-1)?.with ?? {});
    expect(Object.keys(inputDefaults)).toEqual(expect.arrayContaining(given));
  });

  it.each(jobs.filter(([name]) => name === "plan" || name === "operate"))(
    "gives job %s every secret, but the snapshot key only after the approval",
    (name, job) => {
      const used = JSON.stringify(job.steps).match(/(?<=secrets\.)\w+/g);
      const secrets = Object.keys(reusable.on.workflow_call?.secrets ?? {});
      expect(used).toEqual(secrets.filter((secret) => name === "operate" || secret !== "TALOS_SNAPSHOT_KEY"));
    },
  );

  it("has no concurrency group that an unapproved job could hold, and no placeholder", () => {
    expect(JSON.stringify(reusable)).not.toMatch(/OWNER|0{40}/);
    expect(reusable).not.toHaveProperty("concurrency");
    expect(reusable.jobs["operate"]).not.toHaveProperty("concurrency");
  });

  it.each(jobs)("gives job %s secrets or your runner only in an environment", (_, job) => {
    expect("environment" in job).toBe(/secrets\.|inputs\.runner/.test(JSON.stringify(job)));
  });

  it("needs the permissions that doctor requires from a caller", () => {
    const all = jobs.flatMap(([, job]) => Object.entries(job.permissions));
    const widest = new Map([...all, ...all.filter(([, access]) => access === "write")]);
    const bare = readWorkflow("", "jobs: { a: { uses: acme/talos-chatops/.github/workflows/talos-chatops.yaml@v1 } }");
    expect(bare?.missingPermissions.toSorted()).toEqual([...widest].map((entry) => entry.join(": ")).toSorted());
  });

  it("passes on outputs that the action has", () => {
    expect(outputNames).toEqual(expect.arrayContaining(Object.keys(reusable.jobs["plan"]?.outputs ?? {})));
  });

  it("grants only the permissions that its jobs declare, and documents each", () => {
    expect(reusable.permissions).toEqual({});
    for (const [name, access] of jobs.flatMap(([, job]) => Object.entries(job.permissions))) {
      expect(docs).toContain(`| \`${name}: ${access}\` |`);
    }
  });
});

describe.each(callers)("$path", ({ caller }) => {
  const [call] = Object.values(caller.jobs);

  it("grants the permissions that the reusable workflow's jobs declare", () => {
    const granted = call?.permissions ?? {};
    const wanted = jobs.flatMap(([, job]) => Object.entries(job.permissions));
    const lacking = wanted.filter(([name, access]) => granted[name] !== access && granted[name] !== "write");
    expect(lacking).toEqual([]);
  });

  it("passes known inputs, and every secret", () => {
    const { inputs = {}, secrets = {} } = reusable.on.workflow_call ?? {};
    expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(call?.with ?? {})));
    expect(Object.keys(secrets)).toEqual(Object.keys(call?.secrets ?? {}));
  });

  it("has the inputs for a handover", () => {
    const inputs = Object.keys(caller.on.workflow_dispatch?.inputs ?? {});
    expect(inputs.filter((name) => name !== "request-id")).toEqual([
      "command",
      "pull-request",
      "sha",
      "cluster",
      "operation",
    ]);
  });
});

describe("examples/workflows/bot.yaml", () => {
  const bot = callers.find(({ path }) => path.endsWith("bot.yaml"))?.caller;

  it("leaves comments to the bot, which passes a request id", () => {
    expect(Object.keys(bot?.on ?? {})).toEqual(["workflow_run", "push", "workflow_dispatch"]);
    expect(Object.keys(bot?.on.workflow_dispatch?.inputs ?? {})).toContain("request-id");
  });

  it.each([
    { name: "of a request", inputs: { "request-id": "4711", command: "lock --reason request 5" }, request: 4711 },
    { name: "by hand", inputs: { "request-id": "", command: "reboot talos-m02" }, request: undefined },
  ])("has a title that lets the bot find its run: $name", ({ inputs, request }) => {
    const title = String(evaluateText(bot?.["run-name"] ?? "", { inputs }));
    expect(title).toContain(inputs.command);
    expect(requestOfTitle(title)).toBe(request);
  });
});
