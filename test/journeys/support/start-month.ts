import { expect } from "vitest";
import { parse, parseDocument } from "yaml";
import { commentEvent, scheduleEvent, workflowRunEvent } from "../../../simulators/github/event-payloads.ts";
import { runWorkflow } from "../../../simulators/runner/run-workflow.ts";
import { textsOf } from "../../support/clone-for-setup.ts";
import { dashboardsOf } from "../../support/dashboard.ts";
import type { FirstDay } from "../../support/start-first-day.ts";
import { editTemplate, startOwner } from "./start-owner.ts";

export type Month = Awaited<ReturnType<typeof startMonth>>;

export type NightlyJob = (typeof nightlyJobs)[number];

/** In the order of the schedule. */
export const nightlyJobs = ["snapshot", "sync", "drift"] as const;

const cronPatterns = { snapshot: /^43 /, sync: /^7 .* \*$/, drift: /^17 /, friday: /^7 .* 5$/ };

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** GitHub starts each scheduled run so much later than its cron entry says. */
const lateHours = 3;

const weeklyWindow = '    windows: [{ days: [sat], from: "02:00", to: "05:00", timezone: UTC }]\n';

/** Starts at noon on day 1, when alice has merged the pull request of `setup`. */
export async function startMonth() {
  const scene = await startOwner({ moreSettings: weeklyWindow, runner: runMainJobs });
  const { changeMain, clock, from, repository, trigger, world } = scene;
  await scene.setup("--reviewers none --on-merge sync --yes", scene.variables);

  const monday = nextMonday(new Date());
  const skipTo = (day: number, hours: number) => {
    clock.offsetMs = Math.round(monday + (day - 1) * dayMs + hours * hourMs) - Date.now();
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
      const issue = scene.openUpdate(title, old, now);
      const origin = { ...from, sender: issue.user };

      await trigger(workflowRunEvent(origin, issue));
      await changeMain(() => world.mergePullRequest(issue, issue.user.login, "squash"), origin.sender);
    },
    /** alice comments on the dashboard. */
    command(body: string) {
      const [issue = expect.fail("there is no dashboard")] = dashboardsOf(scene);
      return trigger(commentEvent(from, { issue, comment: world.comment(issue, { author: "alice", body }) }));
    },
  };
}

/** To save time, this runner admits everyone, and skips `admit`, `watch` and the offline diff. */
const runMainJobs: typeof runWorkflow = (workflow, event, options) => {
  const document = parseDocument(workflow.text.replaceAll("needs.admit.outputs.author == 'admitted'", "true"));
  for (const job of ["admit", "watch", "diff"]) {
    if (document.hasIn(["jobs", job])) document.setIn(["jobs", job, "if"], "false");
  }
  return runWorkflow({ ...workflow, text: String(document) }, event, options);
};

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
