/** A command on a pull request, and jobs of the action that run in this process. */

import type { Comment, Issue } from "../../simulators/github/state.ts";
import type { Connector } from "../../src/action/job/connector.ts";
import type { Job } from "../../src/action/job/open-job.ts";
import { withSecretScope } from "../../src/diff/redaction/secret-scope.ts";
import { startTestGitHub, type TestGitHub } from "./github.ts";
import { quietJob } from "./quiet-job.ts";
import { portsOf } from "./world/operate-scene.ts";
import { World } from "./world/world.ts";

export interface RequestScene extends TestGitHub {
  readonly issue: Issue;
  /** "/talos reboot talos-m02", by alice. */
  readonly comment: Comment;
  /** The head of the pull request. */
  readonly sha: string;
  /** Replaces the settings on the default branch. */
  settle(settings: string): void;
  /** Opens a job, with extra variables. */
  run(environment?: Readonly<Record<string, string>>): Job;
}

export const runId = 4242;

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
  const settle = (text: string) => void world.push(repository, "main", { ".github/talos-chatops.yaml": text });
  settle(`${settings}bot: { appId: 1, workflow: bot.yaml }\n`);
  const sha = world.push(repository, "change", { "talos/nodes/talos-m02.yaml.j2": "machine: {}\n" });
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
  for (const login of ["alice", "bob"]) world.setRole(repository, login, "write");
  const comment = world.comment(issue, { author: "alice", body: "/talos reboot talos-m02" });
  const token = world.addWorkflowToken(repository, {
    contents: "read",
    pull_requests: "read",
    checks: "read",
    actions: "read",
  }).value;
  return {
    ...test,
    ...{ issue, comment, sha, settle },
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

const ignore = async () => undefined;

/** Opens the ports of a job on an in-memory cluster. */
export function memoryPorts(world: World) {
  return {
    ...portsOf(world, world.process("job"), {}),
    timeLimitSeconds: 3600,
    audit: { readHistory: async () => [], saveEntry: ignore, removeEntry: ignore, postEvent: ignore },
    notifier: { send: async () => [], holdSilences: async () => [], endSilences: async () => [] },
  };
}

/** Connects a job to an in-memory cluster. */
export function inMemory(connector: Connector, world = new World({})) {
  const ports = memoryPorts(world);
  const withCluster: Connector["withCluster"] = (_cluster, _files, work) =>
    withSecretScope((scope) => work(ports, scope));
  return { connector: { ...connector, withCluster }, lock: ports.write.lock, access: ports.access };
}
