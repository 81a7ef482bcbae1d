/** The API calls for following a request: run, jobs, notes and pending deployments. */
import { describe, expect, it } from "vitest";
import { listRequestRuns } from "../../../src/adapters/github/dispatch-workflow.ts";
import { readPendingDeployments } from "../../../src/adapters/github/environment.ts";
import { cancelRun, listJobs, readRun, readRunNotes } from "../../../src/adapters/github/workflow-run.ts";
import { formatRunNote, type RunNote, runNoteTitle } from "../../../src/chatops/run-note.ts";
import { calm } from "../../support/github.ts";
import { startSingleCalls } from "../../support/single-calls.ts";

const repository = "/repos/acme/home-ops";

function run(more: Readonly<Record<string, unknown>> = {}) {
  return {
    id: 7,
    html_url: "https://github.test/acme/home-ops/actions/runs/7",
    display_title: "Talos reboot talos-m01 (request 4711)",
    path: ".github/workflows/talos.yaml",
    event: "workflow_dispatch",
    head_branch: "main",
    status: "in_progress",
    conclusion: null,
    created_at: "2026-11-02T10:00:05Z",
    run_attempt: 1,
    actor: { login: "talos[bot]", type: "Bot" },
    ...more,
  };
}

describe("readRun()", () => {
  it("returns the run's state", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7`).reply(200, run());
    expect(await readRun(github, 7, calm)).toEqual({
      id: 7,
      attempts: 1,
      url: "https://github.test/acme/home-ops/actions/runs/7",
      title: "Talos reboot talos-m01 (request 4711)",
      path: ".github/workflows/talos.yaml",
      event: "workflow_dispatch",
      branch: "main",
      status: "in_progress",
      conclusion: undefined,
      createdAt: "2026-11-02T10:00:05Z",
      startedBy: { login: "talos[bot]", isBot: true },
    });
  });

  it("returns the first attempt of a re-run", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7`).reply(200, run({ run_attempt: 3 }));
    api
      .get(`${repository}/actions/runs/7/attempts/1`)
      .reply(200, run({ status: "completed", conclusion: "failure", path: ".github/workflows/talos.yaml@main" }));
    expect(await readRun(github, 7, calm)).toMatchObject({
      attempts: 3,
      status: "completed",
      conclusion: "failure",
      path: ".github/workflows/talos.yaml",
    });
  });

  it("returns undefined for a deleted run", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7`).times(5).reply(404);
    expect(await readRun(github, 7, calm)).toBeUndefined();
  });

  it("names the permission that is missing", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7`).reply(403);
    await expect(readRun(github, 7, calm)).rejects.toMatchObject({ code: "github_failed" });
  });
});

function job(more: Readonly<Record<string, unknown>> = {}) {
  return {
    id: 70,
    name: "plan",
    html_url: "https://github.test/acme/home-ops/actions/runs/7/job/70",
    status: "completed",
    conclusion: "success",
    started_at: "2026-11-02T10:00:10Z",
    completed_at: "2026-11-02T10:00:40Z",
    labels: ["self-hosted", "talos-plan"],
    runner_id: 3,
    run_attempt: 1,
    ...more,
  };
}

describe("listJobs()", () => {
  it("lists the first attempt's jobs, oldest first", async () => {
    const { api, github } = startSingleCalls();
    const waiting = { status: "waiting", conclusion: null, started_at: null, completed_at: null, runner_id: 0 };
    api
      .get(`${repository}/actions/runs/7/jobs`)
      .query({ filter: "all", per_page: 100 })
      .reply(200, { total_count: 3, jobs: [job({ id: 72, run_attempt: 2 }), job({ id: 71, ...waiting }), job()] });
    expect(await listJobs(github, 7, calm)).toEqual([
      {
        id: 70,
        name: "plan",
        url: "https://github.test/acme/home-ops/actions/runs/7/job/70",
        status: "completed",
        conclusion: "success",
        startedAt: "2026-11-02T10:00:10Z",
        labels: ["self-hosted", "talos-plan"],
        hasRunner: true,
      },
      expect.objectContaining({ id: 71, status: "waiting", hasRunner: false }),
    ]);
  });

  it("is empty for a run that was deleted", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7/jobs`).query(true).reply(404);
    expect(await listJobs(github, 7, calm)).toEqual([]);
  });
});

const note: RunNote = { version: 1, request: 4711, phase: "plan", outcome: "planned", approval: "comment" };

function annotation(message: string, title = runNoteTitle) {
  return { title, message, annotation_level: "notice", path: ".github", start_line: 1, end_line: 1 };
}

describe("readRunNotes()", () => {
  it.each([
    { name: "before", told: [{ outcome: "succeeded" }, { outcome: "failed" }] },
    { name: "after", told: [{ outcome: "failed" }, { outcome: "succeeded" }] },
  ] as const)("trusts no note if a different one was added $name the job's", async ({ told }) => {
    const { api, github } = startSingleCalls();
    const app = { slug: "github-actions" };
    api.get(`${repository}/check-runs/70`).reply(200, { app, output: { annotations_count: 3 } });
    const words = told.map((word) => annotation(formatRunNote({ ...note, phase: "operate", ...word })));
    api
      .get(`${repository}/check-runs/70/annotations`)
      .query({ per_page: 100 })
      .reply(200, [annotation(formatRunNote(note)), ...words]);
    expect(await readRunNotes(github, { jobs: [{ id: 70 }], request: 4711 }, calm)).toEqual([note]);
  });

  it("reads each note once, and only from GitHub Actions' check runs", async () => {
    const { api, github } = startSingleCalls();
    const output = { annotations_count: 5 };
    api.get(`${repository}/check-runs/70`).reply(200, { app: { slug: "github-actions" }, output });
    api
      .get(`${repository}/check-runs/70/annotations`)
      .query({ per_page: 100 })
      .reply(200, [
        annotation("Process completed with exit code 1."),
        annotation(formatRunNote(note), "another action"),
        annotation(formatRunNote({ ...note, request: 4712 })),
        annotation(formatRunNote(note)),
        annotation(formatRunNote(note)),
      ]);
    api.get(`${repository}/check-runs/71`).reply(200, { app: { slug: "other" }, output });
    api
      .get(`${repository}/check-runs/72`)
      .reply(200, { app: { slug: "github-actions" }, output: { annotations_count: 0 } });
    api.get(`${repository}/check-runs/73`).reply(404);
    const jobs = [70, 71, 72, 73].map((id) => ({ id }));
    expect(await readRunNotes(github, { jobs, request: 4711 }, calm)).toEqual([note]);
    expect(api.pendingMocks()).toEqual([]);
  });
});

describe("cancelRun()", () => {
  it.each([202, 409, 404])("succeeds if GitHub answers %i", async (status) => {
    const { api, github } = startSingleCalls();
    api
      .post(`${repository}/actions/runs/7/cancel`)
      .times(status === 404 ? 5 : 1)
      .reply(status, {});
    await expect(cancelRun(github, 7, calm)).resolves.toBeUndefined();
  });

  it("fails without the permission", async () => {
    const { api, github } = startSingleCalls();
    api.post(`${repository}/actions/runs/7/cancel`).reply(403, {});
    await expect(cancelRun(github, 7, calm)).rejects.toMatchObject({ code: "github_failed" });
  });
});

describe("readPendingDeployments()", () => {
  it("names people by login and teams by organisation", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7/pending_deployments`).reply(200, [
      {
        environment: { id: 1, name: "talos-main" },
        wait_timer: 5,
        wait_timer_started_at: null,
        current_user_can_approve: false,
        reviewers: [
          { type: "User", reviewer: { id: 12, login: "bob" } },
          { type: "Team", reviewer: { id: 3, slug: "infra", html_url: "https://github.com/orgs/acme/teams/infra" } },
        ],
      },
    ]);
    expect(await readPendingDeployments(github, 7, calm)).toEqual([
      { environment: "talos-main", reviewers: ["bob", "acme/infra"], waitMinutes: 5 },
    ]);
  });

  it("is empty if the token has no access", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7/pending_deployments`).reply(403);
    expect(await readPendingDeployments(github, 7, calm)).toEqual([]);
  });
});

describe("listRequestRuns()", () => {
  const wanted = { workflow: "talos.yaml", branch: "main", requestId: 4711 };
  const place = `${repository}/actions/workflows/talos.yaml/runs`;
  const query = { event: "workflow_dispatch", branch: "main", per_page: 100 };

  it("lists the request's runs that bots started on the branch, including completed ones", async () => {
    const { api, github } = startSingleCalls();
    const runs = [
      run({ id: 9, status: "completed" }),
      run({ id: 8, display_title: "request 47110: /talos reboot talos-m01" }),
      run({ id: 6, actor: { login: "mallory", type: "User" } }),
      run({ id: 5, head_branch: "change" }),
      run({ id: 4 }),
    ];
    api.get(place).query(query).reply(200, { total_count: runs.length, workflow_runs: runs });
    const found = await listRequestRuns(github, wanted, calm);
    expect(found.map(({ runId, startedBy, isOver }) => [runId, startedBy, isOver])).toEqual([
      [4, "talos[bot]", false],
      [9, "talos[bot]", true],
    ]);
  });

  it("is empty for a missing workflow", async () => {
    const { api, github } = startSingleCalls();
    api.get(place).query(query).reply(404);
    expect(await listRequestRuns(github, wanted, calm)).toEqual([]);
  });
});
