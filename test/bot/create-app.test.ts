import { Probot, ProbotOctokit } from "probot";
import { describe, expect, test } from "vitest";
import { createApp } from "../../src/bot/create-app.ts";
import { createHandlers } from "../../src/bot/create-handlers.ts";
import { createLog } from "../../src/bot/telemetry/create-log.ts";
import { interceptHttp } from "../support/intercept-http.ts";
import { realClock } from "../support/start-bot.ts";

const alice = { id: 1, login: "alice", type: "User" };
const repository = { id: 1, name: "home-ops", owner: { login: "acme" }, default_branch: "main", private: false };
const sha = "a".repeat(40);

/** Loads the app into a plain Probot, without our server and queue, and sends it a comment. */
async function receiveComment(body: string): Promise<void> {
  const Octokit = ProbotOctokit.defaults((given: object) => ({
    ...given,
    retry: { enabled: false },
    throttle: { enabled: false },
  }));
  const probot = new Probot({ githubToken: "test", Octokit, logLevel: "fatal" });
  const metrics = { acknowledged() {}, dispatched() {}, request() {} };
  const handlers = createHandlers(".github/talos-chatops.yaml", metrics, realClock);
  const log = createLog({ level: "error", secrets: [], write() {} });
  const { signal } = new AbortController();
  await probot.load(createApp(handlers, { appId: 5, serverUrl: "https://github.com", log, signal }));

  const issue = { number: 7, state: "open", pull_request: {} };
  const payload = {
    action: "created",
    issue,
    comment: commentOf(body),
    repository,
    sender: alice,
    installation: { id: 2 },
  };
  await probot.receive({ id: "1", name: "issue_comment", payload } as Parameters<Probot["receive"]>[0]);
}

const createdAt = new Date().toISOString();
const commentOf = (body: string) => ({
  id: 9,
  body,
  user: alice,
  created_at: createdAt,
  updated_at: createdAt,
  issue_url: "https://api.github.com/repos/acme/home-ops/issues/7",
  html_url: "https://github.com/acme/home-ops/pull/7#issuecomment-9",
});

/** Expects the calls that find out whether alice may use the bot. Any call that isn't expected fails. */
function expectAccessCheck(permission: string) {
  interceptHttp("https://api.github.com").get("/repos/acme/home-ops").reply(200, repository);

  const github = interceptHttp("https://api.github.com/repos/acme/home-ops");
  github.get("/git/ref/heads%2Fmain").reply(200, { object: { sha } });
  github.get(`/git/trees/${sha}`).query(true).reply(200, { tree: [] });
  github.get("/collaborators/alice/permission").reply(200, { permission, user: alice });
  return github;
}

describe("createApp()", () => {
  test("reacts to a writer's command and answers it", async () => {
    const github = expectAccessCheck("write");
    const branch = { sha, ref: "change", repo: repository };
    github.get("/pulls/7").reply(200, { number: 7, state: "open", head: branch, base: branch, merged_at: null });
    interceptHttp("https://api.github.com")
      .post("/graphql", /lastEditedAt/)
      .reply(200, { data: { node: { lastEditedAt: null } } });
    github.get("/issues/comments/9").reply(200, commentOf("/talos help"));
    github.post("/issues/comments/9/reactions", { content: "eyes" }).reply(201, {});
    // The bot waits for seconds until GitHub lists its reply.
    const listed: object[] = [commentOf("/talos help")];
    github.post("/issues/7/comments", { body: /talos upgrade/ }).reply(201, async (request: Request) => {
      const { body } = Object(await request.json());
      const user = { id: 2, login: "github-actions[bot]", type: "Bot" };
      listed.push({ ...commentOf(body), id: 10, user });
      return { id: 10 };
    });
    const comments = interceptHttp("https://api.github.com/repos/acme/home-ops").persist();
    comments
      .get("/issues/7/comments")
      .query(true)
      .reply(200, () => listed);

    await receiveComment("/talos help");

    expect(github.pendingMocks()).toEqual([]);
  });

  test("doesn't answer a stranger", async () => {
    const github = expectAccessCheck("read");

    await receiveComment("/talos help");

    expect(github.pendingMocks()).toEqual([]);
  });

  test("fails the delivery if GitHub fails, so that polling retries it", async () => {
    interceptHttp("https://api.github.com").persist().get(/.*/).reply(500);

    await expect(receiveComment("/talos help")).rejects.toMatchObject({ errors: [{ code: "github_failed" }] });
  });
});
