import artifactClient from "@actions/artifact";
import { expect, onTestFinished, test, vi } from "vitest";
import { openArtifacts } from "../../../src/adapters/github/artifacts.ts";
import { connectToolkit } from "../../../src/adapters/github/connect-toolkit.ts";
import { NameTakenError } from "../../../src/shared/errors.ts";
import { startStubApi } from "../../support/stub-api.ts";

const abortable = { signal: new AbortController().signal };
const connection = { token: "t", repository: "acme/lab", log: console, paced: false, retryUnitMs: 1 };
const openStore = (apiUrl: string) =>
  openArtifacts(connectToolkit({ ...connection, apiUrl }), { repositoryUrl: "", runUrl: "" });

test.each([
  { status: 503, isOutage: true },
  { status: 429, isOutage: true },
  { status: 200, headers: { "content-length": "1000" }, isOutage: true },
  { status: 403, isOutage: false },
  { status: 404, isOutage: false },
])(
  "a failed download of an artifact with status $status is an outage: $isOutage",
  async ({ isOutage, ...response }) => {
    const location = await startStubApi(() => ({ ...response, body: "" }));
    const artifacts = [{ id: 1, workflow_run: { head_branch: "main" } }];
    const apiUrl = await startStubApi(({ url = "" }) => {
      if (url.endsWith("/zip")) return { status: 302, headers: { location }, body: "" };
      if (url.includes("/artifacts")) return { status: 200, body: { total_count: 1, artifacts } };
      return { status: 200, body: { default_branch: "main", owner: {}, object: {}, commit: {} } };
    });

    const [file] = await openStore(apiUrl).list(abortable);
    await expect(file?.read(abortable)[Symbol.asyncIterator]().next()).rejects.toMatchObject({ isOutage });
  },
);

// The package retries for half a minute before it throws some of these errors, so the test replaces its upload.
test.each([
  ["Failed to make request after 5 attempts: Failed request: (503) Service Unavailable", true],
  ["Unable to make request: ECONNRESET", true],
  ["Received non-retryable error: Failed request: (409) Conflict", true],
  ["Received non-retryable error: Failed request: (403) Forbidden", false],
  ["Artifact storage quota has been hit", false],
  ["Unable to get the ACTIONS_RUNTIME_TOKEN env variable", false],
])("an upload that fails with `%s` is an outage: %s", async (message, isOutage) => {
  const upload = vi.spyOn(artifactClient, "uploadArtifact").mockRejectedValue(new Error(message));
  onTestFinished(() => upload.mockRestore());

  const uploading = openStore("http://github.invalid").upload?.("a.db", abortable);
  const error = await uploading?.catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ isOutage });
  expect(error instanceof NameTakenError).toBe(message.includes("409"));
});

test.each([200, 404])(
  "after a long outage, requests are retried again once GitHub responds with %i",
  async (status) => {
    const server = { status: 503, requests: 0 };
    const apiUrl = await startStubApi(() => {
      server.requests++;
      return { status: server.status, body: {} };
    });
    const { request } = await connectToolkit({ ...connection, apiUrl, outlastsOutages: true }).octokit();

    const attempts: number[] = [];
    for (const next of [503, 503, status, 503]) {
      Object.assign(server, { status: next, requests: 0 });
      await request("GET /").catch(() => undefined);
      attempts.push(server.requests);
    }

    expect(attempts).toEqual([9, 1, 1, 9]);
  },
);
