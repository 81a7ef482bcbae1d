import MarkdownIt from "markdown-it";
import { describe, expect, test } from "vitest";
import { openArtifacts } from "../../../src/adapters/github/artifacts.ts";
import { convertManifest, readAppHome } from "../../../src/adapters/github/connect-app.ts";
import { connectToolkit } from "../../../src/adapters/github/connect-toolkit.ts";
import { readEnvironmentRules } from "../../../src/adapters/github/environment.ts";
import { queryFile } from "../../../src/adapters/github/query-repository.ts";
import { readFingerprints } from "../../../src/adapters/github/read-fingerprints.ts";
import { describeError } from "../../../src/bot/telemetry/describe-error.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { renderErrorComment } from "../../../src/report/render-error.ts";
import { calm, startTestGitHub } from "../../support/github.ts";
import { type StubResponse, startStubApi } from "../../support/stub-api.ts";

async function connectTo(response: StubResponse) {
  const apiUrl = await startStubApi(() => response);
  const connection = { token: "t", apiUrl, repository: "acme/lab", log: console, paced: false, retryUnitMs: 1 };
  const logged: string[] = [];
  return { connection, logged, github: connectToolkit({ ...connection, onFailure: (line) => logged.push(line) }) };
}

const headers = { "x-accepted-github-permissions": "issues=write; pull_requests=write" };
const tooComplex = { type: "MAX_NODE_LIMIT_EXCEEDED", message: "Too complex" };
const graphqlFailure = { status: 200, body: { errors: [tooComplex, tooComplex] } };
const caught = (error: unknown) => error;

describe("awaitApi()", () => {
  test.each([
    {
      name: "each form of validation error, without the value",
      status: 422,
      body: {
        message: "Validation Failed",
        errors: ["one", { message: "two" }, { resource: "Label", field: "name", code: "invalid", value: "private" }],
      },
      reason: "Validation Failed: one; two; Label name invalid",
    },
    {
      name: "a missing permission",
      status: 403,
      body: { message: "Resource not accessible by integration" },
      reason: 'Resource not accessible by integration (the token needs "issues: write or pull-requests: write")',
    },
    {
      name: "another 403 without a guess",
      status: 403,
      body: { message: "Must have push access." },
      reason: "Must have push access",
    },
    { name: "the title of a page", status: 502, body: "<html><title>Unicorn!</title>…", reason: "Unicorn!" },
    {
      name: "no credentials",
      status: 400,
      body: `ghs_${"a".repeat(36)} https://me:pw@host/file?sig=abc`,
      reason: "*** https://***@host/file?***",
    },
    {
      name: "no query of any URL",
      status: 400,
      body: "https://host/a?sig=abc redirects to https://host/b?sig=def",
      reason: "https://host/a?*** redirects to https://host/b?***",
    },
    { name: "no control sequences", status: 400, body: "a\n\u001b ##[error]", reason: "a \\u{1b} #\\u{23}[error]" },
    { name: "only whole words of a long message", status: 400, body: `Bad ${"x".repeat(400)}`, reason: "Bad …" },
  ])("reports $name", async ({ status, body, reason }) => {
    const { github } = await connectTo({ status, body, headers });
    await expect(readAppHome(github, calm)).rejects.toMatchObject({
      message: `Cannot read the repository: GET /repos/acme/lab returned ${status}: ${reason}`,
      hint: undefined,
    });
  });

  test("reports GraphQL errors", async () => {
    const { github } = await connectTo(graphqlFailure);
    await expect(readFingerprints(github, ["a"], ["."], calm)).rejects.toThrow(
      /POST \/graphql returned 200: Too complex$/,
    );
  });

  test("hides the manifest code, which is a credential", async () => {
    const { connection } = await connectTo({ status: 422, body: { message: "No" } });
    await expect(convertManifest(connection, "private", calm)).rejects.toThrow(
      "POST /app-manifests/{code}/conversions returned 422: No",
    );
  });

  test("doesn't let GitHub's message add markup to a comment", async () => {
    const { github } = await connectTo({ status: 422, body: { message: "Refused <img src=x> [a](//evil.example)" } });
    const error = createRedactor().error(await readAppHome(github, calm).catch(caught));
    const comment = renderErrorComment(error, {
      repositoryUrl: "https://github.com/acme/lab",
      runUrl: "https://github.com/run",
    });

    const html = new MarkdownIt({ html: true }).render(comment);
    expect(html).toContain("returned 422: Refused");
    expect(html).not.toMatch(/<img|href="\/\/evil/);
  });
});

describe("an unexpected response", () => {
  const page = "\n<html><title>Blocked https://proxy/?user=me</title></html>";

  test.each([
    ...[200, 401, 403, 404].map((status) => ({
      status,
      body: page,
      received: "an HTML page: Blocked https://proxy/?***",
    })),
    { status: 200, body: "<p>Sign in", received: "an HTML page" },
    { status: 200, body: '{"name":"ta', received: "incomplete JSON" },
    { status: 200, body: '[{"id":1}', received: "incomplete JSON" },
  ])("is an outage for REST and GraphQL: $status with $received", async ({ received, ...response }) => {
    const { github } = await connectTo(response);
    const outage = { isOutage: true, message: expect.stringContaining(`returned ${response.status} with ${received}`) };

    await expect(readEnvironmentRules(github, "talos", calm)).rejects.toMatchObject(outage);
    await expect(readFingerprints(github, ["a"], ["."], calm)).rejects.toMatchObject(outage);
  });
});

test("lookUp() keeps the reason for a 403", async () => {
  const { github } = await connectTo({ status: 403, body: { message: "SAML is enforced" } });
  expect(await readEnvironmentRules(github, "talos", calm)).toEqual({
    kind: "forbidden",
    reason: "GET /repos/acme/lab/environments/talos returned 403: SAML is enforced",
  });
});

test("openArtifacts() reports why the storage refused a download, without the signed URL", async () => {
  const storage = await startStubApi(() => ({ status: 403, body: "<Error><Message>Expired</Message></Error>" }));
  const artifacts = [{ id: 1, workflow_run: { head_branch: "main" } }];
  const apiUrl = await startStubApi(({ url = "" }) => {
    if (url.endsWith("/zip")) return { status: 302, headers: { location: `${storage}/a?sig=private` }, body: "" };
    if (url.includes("/artifacts")) return { status: 200, body: { total_count: 1, artifacts } };
    return { status: 200, body: { default_branch: "main", owner: {}, object: {}, commit: {} } };
  });
  const github = connectToolkit({ token: "t", apiUrl, repository: "acme/lab", log: console, paced: false });
  const options = { signal: new AbortController().signal };

  const [file] = await openArtifacts(github, { repositoryUrl: "", runUrl: "" }).list(options);
  await expect(file?.read(options)[Symbol.asyncIterator]().next()).rejects.toThrow(
    /artifact: GET from the artifact storage returned 403: Expired$/,
  );
});

describe("connectToolkit()", () => {
  test("reports a GraphQL failure that the caller ignores", async () => {
    const { github, logged } = await connectTo(graphqlFailure);
    await queryFile(github, "main:a", calm);
    expect(logged).toEqual(["POST /graphql returned 200: Too complex"]);
  });

  test("reports a retried request once", async () => {
    const { github, logged } = await connectTo({ status: 503, body: "" });
    await readAppHome(github, calm).catch(caught);
    expect(logged).toEqual(["GET /repos/acme/lab returned 503"]);
  });
});

describe("describeError()", () => {
  test("keeps a path with a SHA readable after redaction", async () => {
    const { github } = await connectTo({ status: 409, body: { message: "Empty" } });
    const { request } = await github.octokit();
    const error = await request(`GET /repos/acme/lab/git/trees/${"3f".repeat(20)}?recursive=1`).catch(caught);
    expect(describeError(error, createRedactor())).toMatchObject({
      status: 409,
      message: "GET /repos/acme/lab/git/trees/{sha} returned 409: Empty",
    });
  });

  test("reports no status if the connection failed", async () => {
    const { connect, server } = await startTestGitHub();
    server.faults.add({ fault: { kind: "drop" }, times: 9 });
    const error = await readAppHome(connect(), calm).catch(caught);
    expect(describeError(error, createRedactor())).toMatchObject({
      message: expect.stringMatching(/GET \/repos\/acme\/home-ops failed: [A-Z_]+$/),
      cause: { status: undefined },
    });
  });
});
