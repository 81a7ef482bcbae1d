import { expect, test } from "vitest";
import { addJob, beginJob } from "../../simulators/github/runs/job-lifecycle.ts";
import { startRun } from "../../simulators/github/runs/run-lifecycle.ts";
import { relayAbort } from "../../src/action/operate-phase/relay-abort.ts";
import { openWorkspace } from "../../src/adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../../src/cluster/choose-cluster.ts";
import { readSettings } from "../../src/cluster/read-settings.ts";
import { startTestGitHub } from "../support/github.ts";
import { quietJob } from "../support/quiet-job.ts";

const cluster = chooseCluster(await readSettings(await openWorkspace("examples/talos-v1.11")), { name: "main" });
const runner = { id: 1, name: "nas", labels: [], version: "2.331.0", isOnline: true, isBusy: false };

test.each([
  { name: "passes on a permitted abort", asked: ["acme"] },
  { name: "tries again until the operation has the lock", lockedAtTry: 2, asked: ["acme", "acme"] },
  { name: "ignores a stranger", author: "mallory", asked: [] },
  { name: "ignores a quote", body: "> /talos abort", asked: [] },
  { name: "ignores another cluster", body: "/talos abort --cluster lab", asked: [] },
  { name: "ignores an edited comment", edit: { updatedAt: "2099-01-01T00:00:00Z" }, asked: [] },
  { name: "ignores an abort from before the job", afterMs: -5000, asked: [] },
  { name: "passes on an abort from between two jobs", afterMs: -5000, pausedMs: -9000, asked: ["acme"] },
  { name: "ignores an abort from before the earlier job's end", afterMs: -99_000, pausedMs: -9000, asked: [] },
])(
  "relayAbort() $name",
  async ({ author = "acme", body = "/talos abort", afterMs = 5000, lockedAtTry = 1, edit, pausedMs, asked }) => {
    let now = Date.now();
    const { world, repository, connect } = await startTestGitHub({ now: () => new Date(now) });
    world.push(repository, "change", { "a.yaml": "1" });
    const issue = world.openPullRequest({ base: repository, branch: "change", author: "acme" });
    const run = startRun(world.state, repository, {
      path: "talos.yaml",
      event: "push",
      actor: issue.user,
      ref: "main",
    });
    const site = { state: world.state, repository, run };
    beginJob(site, addJob(site, { name: "sync", labels: [], environment: "", steps: [] }), runner);

    const paused = pausedMs === undefined ? undefined : { pausedAt: now + pausedMs };
    now += afterMs;
    Object.assign(world.comment(issue, { author, body }), edit);

    const ended = new AbortController();
    let polls = 0;
    const clock = { now: () => now, sleep: async () => void (++polls > 3 && ended.abort()) };
    const requests: string[] = [];
    const job = quietJob({ GITHUB_RUN_ID: String(run.id) });
    const relay = {
      cluster,
      paused,
      context: { repository: { ...job.repository, github: connect({ actions: "read", pull_requests: "read" }) } },
      lock: { requestAbort: async (by: string) => requests.push(by) >= lockedAtTry },
      publisher: { log: job.publisher.log, react: async () => undefined },
    };
    await relayAbort(relay, { clock, signal: ended.signal });

    expect(requests).toEqual(asked);
  },
);
