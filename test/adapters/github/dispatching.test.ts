/** Dispatching a workflow, finding its run, and removing a command label. */
import { describe, expect, it } from "vitest";
import { dispatchWorkflow } from "../../../src/adapters/github/dispatch-workflow.ts";
import { removeLabel } from "../../../src/adapters/github/pull-request.ts";
import { calm } from "../../support/github.ts";
import { startSingleCalls } from "../../support/single-calls.ts";

const dispatch = { workflow: "talos.yaml", ref: "main", inputs: { "request-id": "4711" } };
const path = "/repos/acme/home-ops/actions/workflows/talos.yaml/dispatches";
const plain = { ref: "main", inputs: { "request-id": "4711" } };
const detailed = { ...plain, return_run_details: true };
const details = { workflow_run_id: 88, run_url: "https://api.github.test/88", html_url: "https://github.test/88" };

describe("dispatchWorkflow()", () => {
  it("returns the new run", async () => {
    const { api, github } = startSingleCalls();
    api.post(path, detailed).reply(200, details);
    expect(await dispatchWorkflow(github, dispatch, calm)).toEqual({ runId: 88, url: "https://github.test/88" });
  });

  it("accepts a server that doesn't return the run", async () => {
    const { api, github } = startSingleCalls();
    api.post(path, detailed).reply(204);
    expect(await dispatchWorkflow(github, dispatch, calm)).toBeUndefined();
  });

  it.each([400, 422])("stops asking for run details after a %i", async (status) => {
    const { api, github } = startSingleCalls(`https://ghes-${status}.test`);
    api.post(path, detailed).reply(status, { message: "return_run_details is not a permitted key" });
    api.post(path, plain).twice().reply(204);
    expect(await dispatchWorkflow(github, dispatch, calm)).toBeUndefined();
    expect(await dispatchWorkflow(github, dispatch, calm)).toBeUndefined();
    expect(api.isDone()).toBe(true);
  });

  it("doesn't mistake another error for missing run details support", async () => {
    const { api, github } = startSingleCalls("https://ghes-other.test");
    api.post(path, detailed).reply(422, { message: "Unexpected inputs provided" });
    api.post(path, plain).reply(422, { message: "Unexpected inputs provided" });
    await expect(dispatchWorkflow(github, dispatch, calm)).rejects.toMatchObject({ code: "github_failed" });
    api.post(path, detailed).reply(200, details);
    expect(await dispatchWorkflow(github, dispatch, calm)).toMatchObject({ runId: 88 });
  });

  it.each([500, 502])("doesn't retry after %i, because the run may have started", async (status) => {
    const { api, github } = startSingleCalls();
    api.post(path, detailed).reply(status);
    // A retry would get this answer, and succeed.
    api.post(path, detailed).reply(200, details);
    await expect(dispatchWorkflow(github, dispatch, calm)).rejects.toMatchObject({ code: "github_failed" });
    expect(await dispatchWorkflow(github, dispatch, calm)).toMatchObject({ runId: 88 });
  });
});

describe("removeLabel()", () => {
  it.each([200, 404])("ignores a %i", async (status) => {
    const { api, github } = startSingleCalls();
    api
      .delete("/repos/acme/home-ops/issues/7/labels/talos%2Fdiff")
      .times(status === 404 ? 5 : 1)
      .reply(status, []);
    await removeLabel(github, { number: 7, label: "talos/diff" }, calm);
    expect(api.isDone()).toBe(true);
  });
});
