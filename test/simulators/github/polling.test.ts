/** The endpoints that an App uses instead of a webhook. */
import { describe, expect, it, onTestFinished } from "vitest";
import { mintToken } from "../../../simulators/github/apps.ts";
import { copyState } from "../../../simulators/github/copy-state.ts";
import { startGitHub } from "../../../simulators/github/start-github.ts";
import { createWorld } from "../../../simulators/github/world.ts";
import { home, startInstalledApp } from "./start-installed-app.ts";

/** Starts GitHub with two issues. Each gets a comment and a label, at 12:01 and at 12:02. */
async function startWithActivity() {
  let minute = 0;
  const world = createWorld(() => new Date(Date.UTC(2027, 0, 1, 12, minute)));
  const repository = world.addRepository("acme/home-ops");
  const app = world.addApp({ slug: "talos-bot", permissions: { issues: "read" } });
  const installation = world.install(app, repository);
  const server = await startGitHub(world);
  onTestFinished(() => server.close());

  const addActivity = (name: string) => {
    minute++;
    const issue = world.openIssue(repository, { author: "alice", title: name });
    world.addLabel(issue, name, "alice");
    return { issue, comment: world.comment(issue, { author: "alice", body: name }) };
  };
  const first = addActivity("first");
  addActivity("second");
  minute++;

  const defaultToken = mintToken(world.state, installation).value;
  const get = async (path: string, { token = defaultToken, etag = "" } = {}) => {
    const headers = { authorization: `bearer ${token}`, "if-none-match": etag };
    const response = await fetch(`${server.url}/repos/acme/home-ops/issues/${path}`, { headers });
    return {
      status: response.status,
      body: response.ok ? await response.json() : await response.text(),
      etag: response.headers.get("etag") ?? "",
      link: response.headers.get("link"),
      used: response.headers.get("x-ratelimit-used"),
    };
  };
  return { world, repository, installation, server, addActivity, get, ...first };
}

describe("a repository's issue comments", () => {
  it.each([
    { query: "", bodies: ["edited", "second"] },
    { query: "direction=desc", bodies: ["edited", "second"] },
    { query: "sort=created&direction=desc", bodies: ["second", "edited"] },
    { query: "sort=updated&direction=asc", bodies: ["second", "edited"] },
    { query: "sort=updated&direction=desc", bodies: ["edited", "second"] },
    { query: "since=2027-01-01T12:02:30Z", bodies: ["edited"] },
  ])("are $bodies for the query $query", async ({ query, bodies }) => {
    const { world, comment, get } = await startWithActivity();
    world.editComment(comment, "edited");

    expect((await get(`comments?${query}`)).body).toMatchObject(bodies.map((body) => ({ body })));
  });
});

describe("a repository's issue events", () => {
  it("are listed newest first, with the current state of their issue", async () => {
    const { world, issue, get } = await startWithActivity();
    world.closePullRequest(issue, "bob");

    const { body } = await get("events");
    expect(body).toMatchObject([
      { event: "closed", actor: { login: "bob" }, issue: { number: 1 } },
      { event: "labeled", label: { name: "second" }, issue: { number: 2 } },
      { event: "labeled", label: { name: "first" }, issue: { number: 1, state: "closed" } },
    ]);
    expect(body).not.toHaveProperty("0.label");
    expect((await get("1/events")).body).toMatchObject([{ event: "labeled" }, { event: "closed" }]);
  });

  it("can be read by ID after the label is removed, but only in their own repository", async () => {
    const { world, repository, asInstallation } = await startInstalledApp();
    const issue = world.openIssue(repository, { author: "alice", title: "Upgrade" });
    world.addLabel(issue, "talos/sync", "alice");
    world.removeLabel(issue, "talos/sync", "bob");
    world.addRepository("acme/other");
    const read = (repo: string) =>
      asInstallation.issues.getEvent({ ...home, repo, event_id: issue.events[0]?.id ?? 0 });

    expect((await read(home.repo)).data).toMatchObject({ label: { name: "talos/sync" }, issue: { labels: [] } });
    await expect(read("other")).rejects.toMatchObject({ status: 404 });
  });
});

it.each([
  { permission: "issues", statuses: [200, 200, 200, 200] },
  { permission: "pull_requests", statuses: [200, 200, 403, 200] },
  { permission: "contents", statuses: [403, 403, 403, 403] },
])("a token with $permission gets $statuses for comments and events", async ({ permission, statuses }) => {
  const { world, repository, issue, comment, get } = await startWithActivity();
  const token = world.addWorkflowToken(repository, { [permission]: "read" }).value;
  const paths = ["comments", `comments/${comment.id}`, "events", `events/${issue.events[0]?.id}`];

  const responses = await Promise.all(paths.map((path) => get(path, { token })));
  expect(responses.map(({ status }) => status)).toEqual(statuses);
});

describe.each(["comments", "events"])("polling the %s", (path) => {
  it("is paginated", async () => {
    const { get } = await startWithActivity();

    expect(await get(`${path}?per_page=1`)).toMatchObject({
      body: [{}],
      link: expect.stringContaining('page=2>; rel="next"'),
    });
    expect(await get(`${path}?per_page=1&page=2`)).toMatchObject({
      body: [{}],
      link: expect.not.stringContaining("next"),
    });
  });

  it("doesn't count against the rate limit until something changes", async () => {
    const { addActivity, get } = await startWithActivity();
    const { etag } = await get(path);

    const unchanged = await get(path, { etag });
    expect(unchanged).toMatchObject({ status: 304, used: "1" });
    expect(await get(path, { etag: unchanged.etag })).toMatchObject({ status: 304, used: "1" });

    addActivity("third");
    expect(await get(path, { etag })).toMatchObject({ status: 200, used: "2" });
  });

  it("returns the full response to a renewed token", async () => {
    const { world, installation, get } = await startWithActivity();
    const { etag } = await get(path);

    expect((await get(path, { etag, token: mintToken(world.state, installation).value })).status).toBe(200);
  });

  it("misses a change while GitHub lags", async () => {
    const { world, server, addActivity, get } = await startWithActivity();
    const { etag } = await get(path);
    server.faults.add({ fault: { kind: "stale", state: copyState(world.state) } });
    addActivity("third");

    expect((await get(path, { etag })).status).toBe(304);
    expect((await get(path, { etag })).body).toHaveLength(3);
  });
});

it("an App finds its installations, newest first, and the repositories of each", async () => {
  const { world, app, installation, asApp, asInstallation } = await startInstalledApp();
  const newer = world.install(app, world.addRepository("bob/lab"));
  world.install(app, world.addRepository("acme/staging"));

  const installations = await asApp.paginate("GET /app/installations", { per_page: 1 });
  const repositories = await asInstallation.paginate("GET /installation/repositories", { per_page: 1 });
  expect(installations).toMatchObject([{ id: newer.id }, { id: installation.id }]);
  expect(repositories).toMatchObject([{ name: "home-ops" }, { name: "staging" }]);
});

describe("an App's webhook", () => {
  const manifest = { name: "poller", default_permissions: { issues: "read" }, default_events: ["issues"] };

  it.each([
    { active: true, secret: expect.any(String), events: ["issues", "installation"] },
    { active: false, secret: null, events: [] },
  ])("gets the deliveries $events if the manifest has active: $active", async ({ active, secret, events }) => {
    const { world, server, repository } = await startWithActivity();
    const code = world.confirmManifest(
      { ...manifest, hook_attributes: { url: "http://127.0.0.1:1", active } },
      { person: "acme" },
    );
    const response = await fetch(`${server.url}/app-manifests/${code}/conversions`, { method: "POST" });
    const app = world.state.apps.get("poller") ?? expect.unreachable();

    world.install(app, repository);
    world.openIssue(repository, { author: "alice", title: "Upgrade" });
    expect(await response.json()).toMatchObject({ webhook_secret: secret });
    expect(app.deliveries.map(({ event }) => event)).toEqual(events);
  });

  it("has no configuration while it is inactive", async () => {
    const { app, asApp } = await startInstalledApp();
    app.isWebhookActive = false;

    await expect(asApp.apps.getWebhookConfigForApp()).rejects.toMatchObject({ status: 404 });
    await expect(asApp.apps.updateWebhookConfigForApp({ secret: "new" })).rejects.toMatchObject({ status: 404 });
  });

  it.each([manifest, { hook_attributes: { active: false } }])("requires a URL in the manifest %j", (invalid) => {
    expect(() => createWorld().confirmManifest(invalid, { person: "acme" })).toThrow();
  });
});
