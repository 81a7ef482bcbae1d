/** The job-started hook of our runners, under a stand-in for the process in which GitHub's runner executes a job. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { temporaryFolder } from "../support/temporary-folder.ts";

const hook = resolve("deploy/compose/refuse-fork-jobs.sh");
/** Like GitHub's runner, the stand-in goes on to an `if: always()` step even if the hook has failed. */
const worker = '"$BASH" -e "$0" 2>/dev/null; echo "the hook ended with $?, and a step ran"';

async function runJob(event: unknown, env = {}) {
  const folder = await temporaryFolder({ "event.json": typeof event === "string" ? event : JSON.stringify(event) });
  const variables = { PATH: process.env["PATH"], GITHUB_EVENT_PATH: join(folder, "event.json"), ...env };
  // The runner reads the worker's error output from a pipe. Node.js would use a socket, which can't be opened again.
  const script = '"$BASH" -c "$0" "$1" 2>&1 | /bin/cat';
  return spawnSync("/bin/bash", ["-c", script, worker, hook], { env: variables, encoding: "utf8" }).stdout;
}

const [repository, fork] = [{ id: 1 }, { id: 2 }];
const pull = (repo: unknown) => ({ repository, pull_request: { head: { repo }, base: { repo: repository } } });
const run = (head: unknown) => ({ repository, workflow_run: { repository, head_repository: head } });

describe("refuse-fork-jobs.sh", () => {
  test.each([
    { name: "a push", event: { repository, ref: "refs/heads/main" } },
    { name: "a schedule", event: { schedule: "0 3 * * *" } },
    { name: "a pull request from a branch", event: pull(repository) },
    { name: "a run after such a pull request", event: run(repository) },
    { name: "a comment on a fork's pull request", event: { repository, issue: { pull_request: { url: "" } } } },
    { name: "a repository that is itself a fork", event: { ...pull(repository), repository: { id: 1, fork: true } } },
  ])("lets the job of $name run", async ({ event }) => {
    expect(await runJob(event)).toBe("the hook ended with 0, and a step ran\n");
  });

  test.each([
    { name: "a pull request from a fork", event: pull(fork) },
    { name: "a pull request from a deleted fork", event: pull(null) },
    { name: "a run after a fork's pull request", event: run(fork) },
    { name: "a run after a deleted fork's pull request", event: run(null) },
    { name: "a pull request without repositories", event: { pull_request: {} } },
    { name: "an empty event", event: "" },
    { name: "a broken event", event: "{" },
    { name: "a missing event", event: {}, env: { GITHUB_EVENT_PATH: "" } },
    { name: "a runner without jq", event: pull(fork), env: { PATH: "/nonexistent" } },
  ])("ends the job of $name before any step", async ({ event, env }) => {
    expect(await runJob(event, env)).toMatch(/^This runner [^\n]* fork[^\n]*\n$/);
  });

  test("is the hook of the scale set in the runner guide", () => {
    const guide = readFileSync("docs/guides/runners.md", "utf8");
    const { containers, volumes } = parse(/```yaml\n(githubConfigUrl[^`]*)/.exec(guide)?.[1] ?? "").template.spec;
    const [{ env, volumeMounts }] = containers;

    const value = `${volumeMounts[0].mountPath}/refuse-fork-jobs.sh`;
    expect(env).toContainEqual({ name: "ACTIONS_RUNNER_HOOK_JOB_STARTED", value });
    expect(volumes[0].name).toBe(volumeMounts[0].name);
    expect(guide).toMatch(
      new RegExp(`configmap ${volumes[0].configMap.name} --from-file=\\S*deploy/compose/refuse-fork-jobs.sh`),
    );
  });
});
