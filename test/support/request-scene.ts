/** A bot request and the workflow run that was started for it. There are no nodes. */
import type { Comment, Issue } from "../../simulators/github/state.ts";
import type { Job } from "../../src/action/job/open-job.ts";
import type { BotRequest } from "../../src/chatops/request-record.ts";
import type { Clock } from "../../src/operations/ports/clock.ts";
import { startTestGitHub, type TestGitHub } from "./github.ts";
import { type InstalledBot, installBot } from "./install-bot.ts";
import { quietJob } from "./quiet-job.ts";

export interface RequestScene extends TestGitHub {
  readonly bot: InstalledBot;
  readonly issue: Issue;
  /** "/talos reboot talos-m02", by alice. */
  readonly comment: Comment;
  readonly request: BotRequest;
  /** Replaces the settings on the default branch. */
  settle(settings: string): void;
  /** The run that the bot started, with extra variables. */
  run(environment?: Readonly<Record<string, string>>): Job;
}

export const runId = 4242;

/** A clock that advances only during sleep. */
export function quickClock(
  meanwhile: () => Promise<unknown> = async () => undefined,
): Clock & { readonly slept: () => number } {
  let now = Date.now();
  let slept = 0;
  return {
    now: () => now,
    sleep: async (ms) => {
      now += ms;
      slept += ms;
      await meanwhile();
    },
    slept: () => slept,
  };
}

const settings = `clusters:
  main:
    environment: talos-main
    config: { base: talos/machineconfig.yaml.j2 }
    nodes:
      talos-m01: { address: 192.168.5.201, role: controlplane }
      talos-m02: { address: 192.168.5.202, role: controlplane }
`;

export async function startRequestScene(): Promise<RequestScene> {
  const test = await startTestGitHub();
  const { world, repository, server } = test;
  const bot = installBot(test);
  const settle = (text: string) => void world.push(repository, "main", { ".github/talos-chatops.yaml": text });
  settle(`${settings}${bot.settings}`);
  world.push(repository, "change", { "talos/nodes/talos-m02.yaml.j2": "machine: {}\n" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  for (const login of ["alice", "bob"]) world.setRole(repository, login, "write");
  const comment = world.comment(issue, { author: "alice", body: "/talos reboot talos-m02" });
  const request = await bot.bind(await bot.record(issue, comment), runId);
  const token = world.addWorkflowToken(repository, {
    contents: "read",
    pull_requests: "read",
    checks: "read",
    actions: "read",
  }).value;
  return {
    ...test,
    ...{ bot, issue, comment, request, settle },
    run: (environment = {}) =>
      quietJob({
        "INPUT_GITHUB-TOKEN": token,
        GITHUB_API_URL: server.url,
        GITHUB_REPOSITORY: "acme/home-ops",
        GITHUB_RUN_ID: String(runId),
        GITHUB_RUN_ATTEMPT: "1",
        GITHUB_REF: "refs/heads/main",
        ...environment,
      }),
  };
}

export const clusterSettings = settings;
