import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { checkPayload } from "../../support/webhook-schemas.ts";
import { type EchoRunner, startEchoRunner } from "../start-echo-runner.ts";

const inputs = `
      request-id: { type: string }
      print: { type: string, default: hello }
      wait: { type: string, default: "false" }
      exit: { type: string, default: "0" }
      group: { type: string, default: main }`;

const step = `
    steps:
      - id: act
        uses: OWNER/action@0000000
        with: { print: "\${{ inputs.print }}", wait: "\${{ inputs.wait }}", exit: "\${{ inputs.exit }}" }`;

/** A plan job, followed by a job with a protected environment. */
const guarded = `
name: Talos
run-name: \${{ inputs.request-id && format('talos request {0}', inputs.request-id) || 'Talos' }}
on:
  workflow_dispatch:
    inputs:${inputs}
jobs:
  plan:
    runs-on: [self-hosted, talos-plan]
    permissions: { checks: write }
    outputs: { value: "\${{ steps.act.outputs.value }}" }${step}
  operate:
    needs: plan
    if: needs.plan.outputs.value != 'skip'
    runs-on: [self-hosted]
    environment: talos-main${step}
`;

const grouped = (queue: string) => `
on:
  workflow_dispatch:
    inputs:${inputs}
jobs:
  only:
    concurrency: { group: "talos-\${{ inputs.group }}", cancel-in-progress: false${queue} }
    runs-on: [self-hosted]${step}
`;

const files = {
  ".github/workflows/run.yaml": guarded,
  ".github/workflows/queued.yaml": grouped(", queue: max"),
  ".github/workflows/single.yaml": grouped(""),
};

async function start() {
  const scene = await startEchoRunner({ files, labels: ["talos-plan"] });
  scene.world.addEnvironment(scene.repository, "talos-main", { reviewers: [scene.world.addUser("bob")] });
  return scene;
}

const runOf = ({ repository }: EchoRunner, id: number) => {
  const run = repository.runs.get(id);
  if (run === undefined) throw new Error(`no run ${id}`);
  return run;
};

const jobsOf = async ({ ask }: EchoRunner, id: number) => {
  const { body } = await ask("GET", `/actions/runs/${id}/jobs`);
  return body.jobs.map((job: { name: string; status: string; conclusion: string | null }) =>
    [job.name, job.status, job.conclusion].join(" "),
  );
};

describe("startRunner()", () => {
  it("executes a dispatched run up to its environment, and finishes it after approval", async () => {
    const scene = await start();
    const id = await scene.dispatch({ "request-id": "77" });
    await scene.runner.settled();
    expect(await jobsOf(scene, id)).toEqual(["plan completed success", "operate waiting "]);
    expect((await scene.ask("GET", `/actions/runs/${id}`)).body).toMatchObject({
      status: "waiting",
      conclusion: null,
      display_title: "talos request 77",
      run_attempt: 1,
    });
    scene.world.review(runOf(scene, id), "talos-main", "bob", "approved", "looks good");
    await scene.runner.settled();
    expect(await jobsOf(scene, id)).toEqual(["plan completed success", "operate completed success"]);
    expect(runOf(scene, id)).toMatchObject({ status: "completed", conclusion: "success" });
    expect((await scene.ask("GET", `/actions/runs/${id}/approvals`)).body).toMatchObject([
      { state: "approved", comment: "looks good", user: { login: "bob" }, environments: [{ name: "talos-main" }] },
    ]);
    expect(scene.runner.finished.map(({ job, step }) => [job, step?.outputs])).toEqual([
      ["plan", { value: "hello" }],
      ["operate", { value: "hello" }],
    ]);
  });

  it("emits GitHub's events for each step", async () => {
    const scene = await start();
    const id = await scene.dispatch();
    await scene.runner.settled();
    scene.world.review(runOf(scene, id), "talos-main", "bob", "approved");
    await scene.runner.settled();
    expect(scene.heard.map(({ name }) => name)).toEqual([
      "workflow_run.requested",
      "workflow_job.queued",
      "workflow_run.in_progress",
      "workflow_job.in_progress",
      "workflow_job.completed",
      "deployment.created",
      "deployment_status.created",
      "workflow_job.waiting",
      "deployment_review.requested",
      "deployment_review.approved",
      "deployment_status.created",
      "workflow_job.queued",
      "deployment_status.created",
      "workflow_job.in_progress",
      "deployment_status.created",
      "workflow_job.completed",
      "workflow_run.completed",
    ]);
    // GitHub's schema for reviews assumes that an organisation owns the repository.
    const complaints = scene.heard.flatMap(({ event, payload }) => checkPayload(event, payload));
    expect(complaints.filter((complaint) => !complaint.includes('"organization"'))).toEqual([]);
  });

  it("fails the job and the run that a reviewer rejects", async () => {
    const scene = await start();
    const id = await scene.dispatch();
    await scene.runner.settled();
    scene.world.review(runOf(scene, id), "talos-main", "bob", "rejected");
    await scene.runner.settled();
    expect(await jobsOf(scene, id)).toEqual(["plan completed success", "operate completed failure"]);
    expect(runOf(scene, id)).toMatchObject({ status: "completed", conclusion: "failure" });
  });

  it("skips a job if its condition is false or a job that it needs failed", async () => {
    const scene = await start();
    const skipped = await scene.dispatch({ print: "skip" });
    const failed = await scene.dispatch({ exit: "1" });
    await scene.runner.settled();
    expect(await jobsOf(scene, skipped)).toEqual(["plan completed success", "operate completed skipped"]);
    expect(await jobsOf(scene, failed)).toEqual(["plan completed failure", "operate completed skipped"]);
    expect([runOf(scene, skipped).conclusion, runOf(scene, failed).conclusion]).toEqual(["success", "failure"]);
  });

  it("turns step output into annotations on a check run that only Actions can change", async () => {
    const scene = await start();
    const id = await scene.dispatch({ print: "::notice title=talos-chatops::{}\n::error::bad" });
    await scene.runner.settled();
    const [plan] = runOf(scene, id).jobs;
    const path = `/check-runs/${plan?.id}`;
    expect((await scene.ask("GET", path)).body).toMatchObject({
      name: "plan",
      app: { slug: "github-actions" },
      status: "completed",
      conclusion: "success",
      details_url: expect.stringMatching(new RegExp(`/actions/runs/${id}/job/${plan?.id}$`)),
    });
    expect((await scene.ask("GET", `${path}/annotations`)).body).toMatchObject([
      { annotation_level: "notice", title: "talos-chatops", message: "{}" },
      { annotation_level: "failure", title: "", message: "bad" },
    ]);
    const token = scene.world.addWorkflowToken(scene.repository, { checks: "write" }).value;
    const body = { conclusion: "success" };
    expect(await scene.ask("PATCH", path, { token, body })).toMatchObject({ status: 403 });
  });

  it("leaves jobs queued while its runners are offline", async () => {
    const scene = await start();
    scene.runner.online = false;
    const id = await scene.dispatch({ print: "skip" });
    expect(await jobsOf(scene, id)).toEqual(["plan queued "]);
    expect((await scene.ask("GET", "/actions/runners")).body).toMatchObject({
      total_count: 1,
      runners: [{ name: "runner-1", status: "offline", busy: false, labels: { length: 4 } }],
    });
    scene.runner.online = true;
    await scene.runner.settled();
    expect(runOf(scene, id).conclusion).toBe("success");
  });

  it("leaves a job queued if no runner has its labels", async () => {
    const scene = await startEchoRunner({ files });
    const id = await scene.dispatch();
    expect(await jobsOf(scene, id)).toEqual(["plan queued "]);
    expect((await scene.ask("POST", `/actions/runs/${id}/cancel`)).status).toBe(202);
    await scene.runner.settled();
    expect(await jobsOf(scene, id)).toEqual(["plan completed cancelled"]);
  });

  it("cancels running and waiting jobs, but not completed ones", async () => {
    const scene = await start();
    const running = await scene.dispatch({ wait: "true" });
    await scene.until(() => runOf(scene, running).status === "in_progress");
    expect((await scene.ask("POST", `/actions/runs/${running}/cancel`)).status).toBe(202);
    await scene.runner.settled();
    expect(await jobsOf(scene, running)).toEqual(["plan completed cancelled"]);
    const waiting = await scene.dispatch();
    await scene.runner.settled();
    scene.world.cancelRun(runOf(scene, waiting));
    await scene.runner.settled();
    expect(await jobsOf(scene, waiting)).toEqual(["plan completed success", "operate completed cancelled"]);
    expect(runOf(scene, waiting).conclusion).toBe("cancelled");
    expect((await scene.ask("POST", `/actions/runs/${waiting}/cancel`)).status).toBe(409);
  });

  it("re-runs as the next attempt", async () => {
    const scene = await start();
    const id = await scene.dispatch({ print: "skip" });
    await scene.runner.settled();
    scene.world.rerun(runOf(scene, id), "mallory");
    await scene.runner.settled();
    expect((await scene.ask("GET", `/actions/runs/${id}`)).body).toMatchObject({
      run_attempt: 2,
      actor: { login: "alice" },
      triggering_actor: { login: "mallory" },
    });
    expect((await scene.ask("GET", `/actions/runs/${id}/attempts/1`)).body).toMatchObject({
      run_attempt: 1,
      conclusion: "success",
      triggering_actor: { login: "alice" },
    });
    const all = await scene.ask("GET", `/actions/runs/${id}/jobs?filter=all`);
    expect([await jobsOf(scene, id), all.body.total_count]).toEqual([
      ["plan completed success", "operate completed skipped"],
      4,
    ]);
  });

  it.each([
    { file: "queued.yaml", ended: ["first cancelled", "second success", "third success"] },
    { file: "single.yaml", ended: ["first cancelled", "second cancelled", "third success"] },
  ])("keeps a concurrency group in order ($file)", async ({ file, ended }) => {
    const scene = await startEchoRunner({ files, atOnce: 3 });
    const first = await scene.dispatch({ print: "first", wait: "true" }, file);
    await scene.until(() => runOf(scene, first).status === "in_progress");
    const second = await scene.dispatch({ print: "second" }, file);
    const third = await scene.dispatch({ print: "third" }, file);
    const other = await scene.dispatch({ print: "other", group: "else" }, file);
    await scene.until(() => runOf(scene, other).status === "completed");
    scene.world.cancelRun(runOf(scene, first));
    await scene.runner.settled();
    const names = { first, second, third };
    expect(Object.entries(names).map(([name, id]) => `${name} ${runOf(scene, id).conclusion}`)).toEqual(ended);
    const order = scene.runner.finished.flatMap(({ runId, step }) => (step ? [runId] : []));
    expect(order.toSorted((a, b) => a - b).filter((id) => id !== other)).toEqual(order.filter((id) => id !== other));
  });

  it("keeps a concurrency group for a job that waits for a reviewer", async () => {
    const scene = await start();
    const text = `${grouped(", queue: max")}    environment: talos-main\n`;
    scene.world.push(scene.repository, "main", { ".github/workflows/run.yaml": text });
    const [first, second] = [await scene.dispatch(), await scene.dispatch()];
    expect((await scene.ask("GET", `/actions/runs/${second}/pending_deployments`)).body).toEqual([]);
    scene.world.review(runOf(scene, first), "talos-main", "bob", "rejected");
    await scene.runner.settled();
    expect(await jobsOf(scene, second)).toEqual(["only waiting "]);
  });

  it.each([
    { print: "harmless", outputs: { value: "harmless" } },
    { print: "[{}]", outputs: {} },
    { print: btoa("reboot   talos-m02"), outputs: {} },
    { print: "hunter2\n::add-mask::hunter2", outputs: {} },
  ])("drops job outputs that contain a masked value (%#)", async ({ print, outputs }) => {
    const scene = await startEchoRunner({ files, labels: ["talos-plan"], secrets: { KEY: "talos-m02\n }" } });
    await scene.dispatch({ print });
    await scene.runner.settled();
    expect(scene.runner.finished[0]?.outputs).toEqual(outputs);
  });

  it("runs examples/workflows/bot.yaml on a scale set", async () => {
    const scene = await startEchoRunner({
      files: { ".github/workflows/bot.yaml": readFileSync("examples/workflows/bot.yaml", "utf8") },
      scaleSet: "talos",
    });
    const id = await scene.dispatch({ "request-id": "4711", command: "diff" }, "bot.yaml");
    await scene.runner.settled();
    expect(scene.runner.problems).toEqual([]);
    expect((await jobsOf(scene, id)).filter((job: string) => !job.endsWith("skipped"))).toEqual([
      "plan completed success",
    ]);
    expect(runOf(scene, id).title).toContain("request 4711");
  });
});
