import { expect, test } from "vitest";
import { addJob, beginJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { openCommand } from "../../src/action/command/command-context.ts";
import { openInbox, triageAborts } from "../../src/action/operate-phase/abort-inbox.ts";
import { refuseCommentedAbort } from "../../src/action/operate-phase/refuse-abort.ts";
import { relayAbort } from "../../src/action/operate-phase/relay-abort.ts";
import { connectGitHub } from "../../src/adapters/github/connect-github.ts";
import { openWorkspace } from "../../src/adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { issueMarker } from "../../src/shared/own-issue.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { hostileComments } from "../support/hostile-comments.ts";
import { pausedFor } from "../support/journals.ts";
import { quietJob } from "../support/quiet-job.ts";

const cluster = chooseCluster(await readSettings(await openWorkspace("examples/talos-v1.11")), { name: "main" });
const runner = { id: 1, name: "nas", labels: [], version: "2.331.0", isOnline: true, isBusy: false };

/** A running job, and a pull request to comment on. */
async function startJob(ownerType = "Organization") {
  const time = { now: Date.now() };
  const { world, repository, server } = await startTestGitHub({ now: () => new Date(time.now) });
  Object.assign(repository, { owner: { ...repository.owner, type: ownerType } });
  world.push(repository, "change", { "a.yaml": "1" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "acme" });
  const run = startRun(world.state, repository, { path: "talos.yaml", event: "push", actor: issue.user, ref: "main" });
  const site = { state: world.state, repository, run };
  const plan = addJob(site, { name: "plan", labels: [], environment: "", steps: [] });
  beginJob(site, plan, runner);
  plan.status = "completed";
  time.now += 3000;
  beginJob(site, addJob(site, { name: "sync", labels: [], environment: "", steps: [] }), runner);

  const job = quietJob({ GITHUB_RUN_ID: String(run.id) });
  const { log } = job.publisher;
  const token = world.addWorkflowToken(repository, { actions: "read", issues: "read", pull_requests: "read" });
  const github = connectGitHub({
    token: token.value,
    apiUrl: server.url,
    repository: "acme/home-ops",
    log,
    paced: false,
    retryUnitMs: 1,
  });

  /** Polls once after each step. Returns who was passed on to the lock. */
  const relay = async (steps: readonly (() => unknown)[], { lockedAtTry = 1, pausedAt = 0 } = {}) => {
    const ended = new AbortController();
    const left = [...steps];
    const sleep = async () => void (left.shift() ?? (() => ended.abort()))();
    const requests: string[] = [];
    const ports = {
      cluster,
      paused: pausedAt === 0 ? undefined : { status: pausedFor("time_limit", pausedAt) },
      context,
      lock: { requestAbort: async (by: string) => requests.push(by) >= lockedAtTry },
      publisher: { log, react: async () => undefined },
    };
    await relayAbort(ports, { clock: { now: () => time.now, sleep }, signal: ended.signal });
    return requests;
  };

  const say = (author: string, body: string) => world.comment(issue, { author, body });
  const event = { author: issue.user, lines: [], requestedAt: new Date(time.now).toISOString() };
  const context = openCommand(event, { ...job.repository, github });
  return { context, time, world, issue, repository, server, quota: token.quota, say, relay };
}

const wait = () => undefined;
const later = "2099-01-01T00:00:00Z";
const edited = { editedAt: later, updatedAt: later };
const times = <T>(count: number, make: (index: number) => T) =>
  Array.from({ length: count }, (_, index) => make(index));

test.each([
  { name: "passes on a permitted abort", asked: ["acme"] },
  { name: "tries again until the operation has the lock", lockedAtTry: 2, asked: ["acme", "acme"] },
  { name: "ignores a stranger", author: "mallory", asked: [] },
  { name: "ignores a quote", body: "> /talos abort", asked: [] },
  { name: "ignores another cluster", body: "/talos abort --cluster lab", asked: [] },
  { name: "ignores a cluster with a similar name", body: "/talos abort --cluster main-lab", asked: [] },
  { name: "passes on an abort after another command", body: "/talos status\n/talos abort", asked: ["acme"] },
  { name: "passes on an edited comment", edit: edited, asked: ["acme"] },
  {
    name: "passes on an abort below an added reason",
    body: "No\n/talos abort",
    edit: { updatedAt: later },
    asked: ["acme"],
  },
  { name: "ignores an edited quote", body: "No\n> /talos abort", edit: { updatedAt: later }, asked: [] },
  {
    name: "ignores an abort from before the run that is hidden later",
    afterMs: -5000,
    edit: { updatedAt: later },
    asked: [],
  },
  { name: "passes on an older comment that is edited into an abort", afterMs: -99_000, edit: edited, asked: ["acme"] },
  {
    name: "ignores a stranger's older comment that is edited",
    author: "mallory",
    afterMs: -99_000,
    edit: edited,
    asked: [],
  },
  {
    name: "passes on an abort that is added below the command",
    body: "/talos sync\n\nEdit: wrong!\n`/talos abort`",
    afterMs: -99_000,
    edit: edited,
    asked: ["acme"],
  },
  {
    name: "ignores an edit from before the run",
    afterMs: -99_000,
    edit: { editedAt: "2020-01-01T00:00:00Z", updatedAt: later },
    asked: [],
  },
  { name: "passes on a formatted abort", body: "@talos-chatops `/talos abort`", asked: ["acme"] },
  { name: "passes on a capitalized abort with a reason", body: "/talos Abort wrong version\nSorry", asked: ["acme"] },
  { name: "passes on an abort for this cluster", body: "/talos abort --cluster main", asked: ["acme"] },
  { name: "ignores another cluster on the next line", body: "/talos abort\n--cluster lab", asked: [] },
  { name: "passes on a hidden comment", edit: { updatedAt: later }, asked: ["acme"] },
  { name: "passes on the alias", body: "/talos cancel", asked: ["acme"] },
  { name: "ignores an abort below other text", body: "No\n/talos abort", asked: [] },
  { name: "passes on an abort from during the plan", afterMs: -1000, asked: ["acme"] },
  { name: "ignores an abort from before the run", afterMs: -5000, asked: [] },
  { name: "passes on an abort from between two jobs", afterMs: -5000, pausedMs: -9000, asked: ["acme"] },
  { name: "ignores an abort from before the earlier job's end", afterMs: -99_000, pausedMs: -9000, asked: [] },
])(
  "relayAbort() $name",
  async ({ author = "acme", body = "/talos abort", afterMs = 5000, lockedAtTry, edit, pausedMs, asked }) => {
    const { time, say, relay } = await startJob();
    const pausedAt = pausedMs && time.now + pausedMs;
    time.now += afterMs;
    Object.assign(say(author, body), edit);

    expect(await relay([wait, wait, wait], { lockedAtTry, pausedAt })).toEqual(asked);
  },
);

test("relayAbort() passes on an edit that GitHub reports late", async () => {
  const { time, say, relay } = await startJob();
  time.now -= 99_000;
  const comment = Object.assign(say("acme", "/talos abort"), { updatedAt: later });
  const staleAnswers = [null];
  Object.defineProperty(comment, "editedAt", { get: () => (staleAnswers.length > 0 ? staleAnswers.pop() : later) });

  expect(await relay([wait])).toEqual(["acme"]);
});

test("relayAbort() reads a flood once, and pays nothing while no comment is new", async () => {
  const { time, quota, say, relay } = await startJob();
  time.now += 5000;
  const flood = times(250, () => say("mallory", "Thanks"));
  const editAll = () => flood.map((comment) => Object.assign(comment, { updatedAt: "2099-01-01T00:00:00Z" }));

  await relay([...times(10, () => wait), editAll, wait]);

  // The job's start, and four overlapping pages each for the comments and for their edits.
  expect(quota.used).toBe(9);
});

test("relayAbort() finds an abort under a flood of strangers' aborts, and looks each stranger up once", async () => {
  const { time, quota, say, relay } = await startJob();
  time.now += 5000;
  const flood = () => times(120, (index) => say(`stranger${index % 2}`, "/talos abort"));

  expect(await relay([flood, () => [say("acme", "/talos abort"), flood()]])).toEqual(["acme"]);
  expect(quota.used).toBeLessThan(15);
});

test("relayAbort() leaves half of the calls to those who have access, however many strangers ask", async () => {
  const { time, world, quota, say, relay } = await startJob();
  world.state.rateLimit = 40;
  time.now += 5000;
  const flood = () => times(90, (index) => say(`stranger${index}`, "/talos abort"));

  expect(await relay([flood, wait, () => say("acme", "/talos abort")])).toEqual(["acme"]);
  expect(quota.used).toBeLessThan(28);
});

test.each([
  { used: 600, polls: 1 },
  { used: 950, polls: 7 },
])("relayAbort() finds an abort amid a flood within $polls polls if $used calls are used", async ({ used, polls }) => {
  const { time, quota, say, relay } = await startJob();
  Object.assign(quota, { used, resetsAt: Number.MAX_SAFE_INTEGER });
  for (let count = 0; count < 1000; count++) {
    time.now += 1000;
    say(count === 500 ? "acme" : "mallory", "/talos abort");
  }

  expect(await relay(times(polls, () => wait))).toEqual(["acme"]);
  expect(quota.used - used).toBeLessThan(20);
});

test("relayAbort() finds an abort among hostile comments of the largest size", async () => {
  const { say, relay } = await startJob();
  const flood = () => hostileComments.map((body) => say("mallory", body));

  expect(await relay([() => [flood(), say("acme", "/talos abort"), flood()]])).toEqual(["acme"]);
});

test("relayAbort() finds an abort that GitHub lists after a stranger's newer comment", async () => {
  const { repository, say, relay } = await startJob();
  const comments = repository.issues.get(1)?.comments ?? [];
  const abort = say("acme", "/talos abort");
  say("mallory", "Thanks");

  expect(await relay([() => comments.shift(), () => comments.unshift(abort)])).toEqual(["acme"]);
});

test("relayAbort() checks the other aborts if one author's lookup fails", async () => {
  const { world, repository, server, say, relay } = await startJob();
  world.setRole(repository, "bob", "write");
  server.faults.add({ path: /bob\/permission/, fault: { kind: "status", status: 422 }, times: Infinity });
  say("bob", "/talos abort");
  say("acme", "/talos abort");

  expect(await relay([wait])).toEqual(["acme"]);
});

test("triageAborts() starts with another abort after a lookup has used up a poll's time", async () => {
  const { context, world, repository, server, say } = await startJob();
  const inbox = openInbox({ cluster, context }, 0);
  for (const writer of ["bob", "carol"]) {
    world.setRole(repository, writer, "write");
    say(writer, "/talos abort");
  }
  await inbox.read(calm);
  const poll = new AbortController();
  server.faults.add({ path: /bob\/permission/, fault: { kind: "drop" }, onHit: () => poll.abort() });

  await expect(triageAborts(inbox, poll.signal)).rejects.toThrow();

  expect(await triageAborts(inbox, calm.signal)).toMatchObject({ author: { login: "carol" } });
});

test.each([/collaborators\/acme\/permission/, /issues\/comments\/\d+$/, /issues\/comments\?/])(
  "relayAbort() keeps an abort after a failed read of %s",
  async (path) => {
    const { server, say, relay } = await startJob();
    server.faults.add({ path, fault: { kind: "status", status: 422 }, times: 1 });
    say("acme", "/talos abort");

    expect(await relay([wait])).toEqual([]);
    server.faults.add({ path, fault: { kind: "status", status: 422 }, times: 1 });
    expect(await relay([wait, wait])).toEqual(["acme"]);
  },
);

test("relayAbort() passes on a typo that is corrected after a poll", async () => {
  const { time, world, say, relay } = await startJob();
  const comment = say("acme", "/talos abrot");
  const correct = () => {
    time.now += 15_000;
    world.editComment(comment, "/talos abort");
  };

  expect(await relay([wait, correct])).toEqual(["acme"]);
});

test("relayAbort() drops an abort that is deleted before the operation has the lock", async () => {
  const { repository, say, relay } = await startJob();
  say("acme", "/talos abort");
  const remove = () => repository.issues.get(1)?.comments.pop();

  expect(await relay([wait, remove, wait], { lockedAtTry: 2 })).toEqual(["acme"]);
});

test.each([
  { listed: "guest", login: "Guest" },
  { listed: "Guest", login: "guest" },
])("refuseCommentedAbort() obeys $login if a rule lists $listed", async ({ listed, login }) => {
  const { context, say } = await startJob("User");
  say(login, "/talos abort");
  const permissions = [{ role: "read" as const, users: [listed] }];

  await expect(refuseCommentedAbort({ ...cluster, permissions }, context)).rejects.toMatchObject({ code: "cancelled" });
});

test("relayAbort() ignores an abort that an App has posted on a user's behalf", async () => {
  const { world, issue, relay } = await startJob();
  world.comment(issue, {
    author: "acme",
    body: "/talos abort",
    app: world.addApp({ slug: "helper", permissions: {} }),
  });

  expect(await relay([wait])).toEqual([]);
});

test.each([
  { strangers: 9, used: 600 },
  { strangers: 12, used: 0 },
])("refuseCommentedAbort() obeys an unknown user after $strangers strangers, with $used calls used", async (given) => {
  const { context, server, quota, say } = await startJob();
  Object.assign(quota, { used: given.used, resetsAt: Number.MAX_SAFE_INTEGER });
  // Like a private member of the organization, a reader is only recognized by a lookup.
  const permissions = [{ role: "read" as const }];
  server.faults.add({ path: /stranger\d+\/permission/, fault: { kind: "status", status: 404 }, times: Infinity });
  times(given.strangers, (index) => say(`stranger${index}`, "/talos abort"));
  say("member", "/talos abort");

  await expect(refuseCommentedAbort({ ...cluster, permissions }, context)).rejects.toMatchObject({ code: "cancelled" });
});

test("refuseCommentedAbort() ignores the aborts up to the command's own comment", async () => {
  const { context, say } = await startJob();
  say("acme", "/talos abort");
  const event = { ...context.event, commentId: say("acme", "/talos abort\n/talos reboot all").id };

  await expect(refuseCommentedAbort(cluster, { ...context, event })).resolves.toBeUndefined();
});

test("refuseCommentedAbort() refuses with the reason if an abort can't be checked", async () => {
  const { context, server, say } = await startJob();
  server.faults.add({ path: /acme\/permission/, fault: { kind: "status", status: 422 }, times: Infinity });
  say("acme", "/talos abort");

  await expect(refuseCommentedAbort(cluster, context)).rejects.toThrow("422");
});

test("refuseCommentedAbort() looks no stranger up in a personal repository", async () => {
  const { context, quota, say } = await startJob("User");
  times(90, (index) => say(`stranger${index}`, "/talos abort"));

  await refuseCommentedAbort(cluster, context);
  expect(quota.used).toBe(2);
});

test.each([
  { place: "the dashboard", author: "acme", of: "main", asked: ["acme"] },
  { place: "another cluster's dashboard", author: "acme", of: "lab", asked: [] },
  { place: "a stranger's look-alike", author: "mallory", of: "main", asked: [] },
])("relayAbort() passes on $asked for an abort on $place", async ({ author, of, asked }) => {
  const { relay, repository, time, world } = await startJob();
  const issue = world.openIssue(repository, { author, title: "Dashboard", body: issueMarker(`dashboard ${of}`) });
  time.now += 5000;
  world.comment(issue, { author: "acme", body: "/talos abort" });

  expect(await relay([wait, wait])).toEqual(asked);
});

test.each([
  { flood: "comments", count: 150, body: "Thanks", rateLimit: 1 },
  { flood: "strangers' aborts", count: 90, body: "/talos abort", rateLimit: 40 },
])("refuseCommentedAbort() refuses if a flood of $flood may hide an abort", async ({ count, body, rateLimit }) => {
  const { context, world, say } = await startJob();
  world.state.rateLimit = rateLimit;
  times(count, (index) => say(`stranger${index}`, body));

  await expect(refuseCommentedAbort(cluster, context)).rejects.toThrow("rate limit is too low");
});
