import { describe, expect, it } from "vitest";
import { readPendingDeployments } from "../../../src/adapters/github/environment.ts";
import { listJobs, readRun } from "../../../src/adapters/github/workflow-run.ts";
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
    run_number: 3,
    actor: { id: 5, login: "talos[bot]", type: "Bot" },
    ...more,
  };
}

describe("readRun()", () => {
  it("returns the run's state", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7`).reply(200, run());
    expect(await readRun(github, 7, calm)).toEqual({
      id: 7,
      url: "https://github.test/acme/home-ops/actions/runs/7",
      title: "Talos reboot talos-m01 (request 4711)",
      event: "workflow_dispatch",
      status: "in_progress",
      createdAt: "2026-11-02T10:00:05Z",
      number: 3,
      actor: { id: 5, login: "talos[bot]", isBot: true },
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
        completedAt: "2026-11-02T10:00:40Z",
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

describe("readPendingDeployments()", () => {
  it("names the environments", async () => {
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
    expect(await readPendingDeployments(github, 7, calm)).toEqual(["talos-main"]);
  });

  it("is empty if the token has no access", async () => {
    const { api, github } = startSingleCalls();
    api.get(`${repository}/actions/runs/7/pending_deployments`).reply(403);
    expect(await readPendingDeployments(github, 7, calm)).toEqual([]);
  });
});
