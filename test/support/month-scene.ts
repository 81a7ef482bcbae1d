/** A lone owner's repository with a weekly window and a phone, in which days can pass. Day 1 is next Monday, in UTC. */

import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { parse, parseDocument } from "yaml";
import { commentEvent, pushEvent, scheduleEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { clockAheadVariables } from "../../simulators/process/spawn-node.ts";
import { runWorkflow } from "../../simulators/runner/run-workflow.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { startImageFactory } from "../../simulators/services/start-image-factory.ts";
import type { Notice } from "../../src/operations/ports/notifier.ts";
import { storeEnvironment } from "./action-scene.ts";
import { atEnd } from "./at-end.ts";
import { dashboardsOf } from "./dashboard.ts";
import { settings } from "./drive-action.ts";
import { type FirstDay, startFirstDay } from "./first-day-scene.ts";
import { textsOf } from "./setup-scene.ts";

export type Month = Awaited<ReturnType<typeof startMonth>>;

export type NightlyJob = (typeof nightlyJobs)[number];

/** In the order of the schedule. */
export const nightlyJobs = ["snapshot", "sync", "drift"] as const;

const cronPatterns = { snapshot: /^43 /, sync: /^7 .* \*$/, drift: /^17 /, friday: /^7 .* 5$/ };

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** GitHub starts each scheduled run so much later than its cron entry says. */
const lateHours = 3;

const template = "talos/machineconfig.yaml.j2";

const ownSettings = `    windows: [{ days: [sat], from: "02:00", to: "05:00", timezone: UTC }]
    notifications: [{ type: webhook }]
`;

/** Starts at noon on day 1, when alice has merged the pull request of `setup`. */
export async function startMonth() {
  const phone = await startHttpService(() => ({ status: 200 }));
  atEnd(phone.close);

  const clock = { kind: "clock" as const, offsetMs: 0 };
  const scene = await setUp(runnerWith(clock), phone.url);
  const { cluster, from, repository, trigger, world } = scene;

  // GitHub, the Kubernetes API and the action share one date. The machines keep their own, faster clock.
  Object.assign(world.state, { now: () => new Date(Date.now() + clock.offsetMs) });
  cluster.kubernetes.addFault(clock);
  const monday = nextMonday(new Date());
  const skipTo = (day: number, hours: number) => {
    clock.offsetMs = Math.round(monday + (day - 1) * dayMs + hours * hourMs) - Date.now();
  };

  const changeMain = (change: () => unknown, sender = from.sender) => {
    const before = repository.branches.get("main") ?? "";
    change();
    return trigger(pushEvent({ ...from, sender }, { branch: "main", before }));
  };

  /** Runs a cron entry for the last of its hours. GitHub has dropped the runs for the others. */
  const runLate = (pattern: RegExp, day: number) => {
    const cron = cronsOf(scene).find((one) => pattern.test(one)) ?? expect.fail(`no cron entry matches ${pattern}`);
    skipTo(day, lastTimeOf(cron) + lateHours);
    return trigger(scheduleEvent(from, cron));
  };

  skipTo(1, 12);
  await changeMain(scene.merge);

  return {
    ...scene,
    skipTo,
    /** What the phone has got. */
    messages: (): readonly Notice[] => phone.requests.map(({ text }) => JSON.parse(text)),
    /** Friday's last run is so late that it starts in the window. */
    runInWindow: (saturday: number) => runLate(cronPatterns.friday, saturday - 1),
    async runNightlyJobs(day: number, jobs: readonly NightlyJob[]) {
      for (const job of jobs) await runLate(cronPatterns[job], day);
    },
    /** Like a label sync whose list has none of our labels. */
    deleteLabels() {
      repository.labels.clear();
      for (const { labels } of repository.issues.values()) labels.clear();
    },
    /** alice pushes an edit of the template to the default branch. */
    push: (old: string, now: string) =>
      changeMain(() => world.push(repository, "main", editTemplate(scene, old, now), { author: "alice" })),
    /** Renovate opens a pull request, waits for its live diff, and merges it. */
    async renovate(title: string, old: string, now: string) {
      const [author, branch] = ["renovate[bot]", `renovate/${now}`];
      const origin = { ...from, sender: world.addUser(author, { type: "Bot" }) };
      world.push(repository, branch, editTemplate(scene, old, now), { author });
      const issue = world.openPullRequest({ base: repository, branch, author, title });

      await trigger(workflowRunEvent(origin, issue));
      await changeMain(() => world.mergePullRequest(issue, author, "squash"), origin.sender);
    },
    /** alice comments on the dashboard. */
    command(body: string) {
      const [issue = expect.fail("there is no dashboard")] = dashboardsOf(scene);
      return trigger(commentEvent(from, { issue, comment: world.comment(issue, { author: "alice", body }) }));
    },
  };
}

/** Returns a runner with that clock. To save time, it admits everyone, and skips `admit`, `watch` and the offline diff. */
function runnerWith(clock: { readonly offsetMs: number }): typeof runWorkflow {
  return (workflow, event, options) => {
    const document = parseDocument(workflow.text.replaceAll("needs.admit.outputs.author == 'admitted'", "true"));
    for (const job of ["admit", "watch", "diff"]) {
      if (document.hasIn(["jobs", job])) document.setIn(["jobs", job, "if"], "false");
    }

    const environment = { ...options.environment, ...clockAheadVariables(clock.offsetMs) };
    return runWorkflow({ ...workflow, text: String(document) }, event, { ...options, environment });
  };
}

/** Runs `setup`. The nodes use a simulated image factory, because a plan warns if it can't look up an installer. */
async function setUp(runner: typeof runWorkflow, phoneUrl: string): Promise<FirstDay> {
  const factory = await startImageFactory({ versions: ["v1.11.5", "v1.11.6"], schematics: "any" });
  atEnd(factory.close);

  const edit = ["factory.talos.dev", new URL(factory.url).host] as const;
  const node = { edits: [edit] };
  const scene = await startFirstDay({ drift: { "talos-m01": node, "talos-m02": node, "talos-m03": node }, runner });
  const files = editTemplate(scene, ...edit);
  scene.world.push(scene.repository, "main", files, { author: "alice" });
  await scene.write(template, files[template]);

  await appendFile(join(scene.root, settings), `${ownSettings}    factory: ${factory.url}\n`);
  const secrets = { ...storeEnvironment, TALOS_WEBHOOK_URL: `${phoneUrl}/secret-path` };
  await scene.setup("--reviewers none --on-merge sync --yes", secrets);
  return scene;
}

function editTemplate({ repository }: FirstDay, old: string, now: string) {
  return { [template]: textsOf(repository)[template]?.replaceAll(old, now) ?? "" };
}

function nextMonday(now: Date): number {
  const daysSinceMonday = (now.getUTCDay() + 6) % 7;
  return new Date(now).setUTCHours(0, 0, 0, 0) + (7 - daysSinceMonday) * dayMs;
}

function cronsOf({ repository }: FirstDay): readonly string[] {
  return Object.entries(textsOf(repository))
    .filter(([path]) => path.startsWith(".github/workflows/"))
    .flatMap(([, text]) => parse(text).on.schedule ?? [])
    .map(({ cron }) => cron);
}

/** @returns hours after midnight */
function lastTimeOf(cron: string): number {
  const [minute, hours = ""] = cron.split(" ");
  return Number(hours.split(",").at(-1)) + Number(minute) / 60;
}
