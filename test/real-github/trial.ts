/** What the steps share: the connection to GitHub, and what earlier steps have made. */
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Octokit } from "@octokit/rest";
import { readHead } from "../../src/adapters/workspace/git.ts";
import { readRemote } from "../../src/adapters/workspace/read-remote.ts";
import { UserError } from "../../src/shared/errors.ts";

export interface TrialOptions {
  /** `owner/name` of the repository to create. */
  readonly name: string;
  readonly token: string;
  /** `owner/talos-chatops@commit`. Default: this clone's origin and commit. */
  readonly action?: string;
  /** The folder with the built programs. */
  readonly bundles: string;
  /** The lab's ports for the secret store and the factory, separated by a comma. */
  readonly ports: string;
  readonly say: (text: string) => void;
  readonly signal: AbortSignal;
}

export interface Trial extends Required<TrialOptions> {
  readonly api: Octokit["rest"];
  readonly repo: { readonly owner: string; readonly repo: string };
  readonly login: string;
  /** For the report of a failure: the last request with its answer, and the last lines of `setup` and the bot. */
  readonly seen: { exchange: string; readonly lines: string[] };
  /** What the clean-up has to remove. It touches nothing else. */
  readonly made: { repositoryId?: number; home?: string; appPage?: string; readonly programs: ChildProcess[] };
  /** The default branch. */
  main: { readonly name: string; readonly sha: string };
  /** The pull request that the steps work on, or the dashboard with the head of the default branch. */
  pull: { readonly number: number; readonly sha: string };
  /** The runs that a step has seen end. A list can still show them as waiting. */
  readonly endedRuns: Set<number>;
}

export const project = join(import.meta.dirname, "../..");
export const apiUrl = process.env["GITHUB_API_URL"] || "https://api.github.com";

const neededScopes = ["repo", "workflow", "delete_repo"];

/**
 * Checks the token, the name and the action. It creates nothing.
 *
 * @throws UserError if a scope is missing, the repository exists, or the action isn't on GitHub
 */
export async function openTrial(options: TrialOptions): Promise<Trial> {
  const seen = { exchange: "", lines: [] };
  const api = connect(options.token, seen);
  const [owner = "", repo = ""] = options.name.split("/");

  const { data: user, headers } = await api.users.getAuthenticated();
  const missing = neededScopes.filter((scope) => !headers["x-oauth-scopes"]?.split(/, */).includes(scope));
  if (missing.length > 0) {
    throw refusal(`The token lacks ${missing.join(", ")}`, `Use a classic token with ${neededScopes.join(", ")}.`);
  }
  if (await api.repos.get({ owner, repo }).catch(ignoreNotFound)) {
    throw refusal(`${options.name} exists`, "Choose a new name. This script uses only a repository that it creates.");
  }

  return {
    ...options,
    action: await findAction(api, options.action ?? (await readOwnCommit())),
    api,
    repo: { owner, repo },
    login: user.login,
    seen,
    made: { programs: [] },
    main: { name: "", sha: "" },
    pull: { number: 0, sha: "" },
    endedRuns: new Set(),
  };
}

function connect(token: string, seen: Trial["seen"]): Trial["api"] {
  const silent = () => undefined;
  const log = { debug: silent, info: silent, warn: silent, error: silent };
  const octokit = new Octokit({ auth: token, baseUrl: apiUrl, log });

  octokit.hook.wrap("request", async (send, parameters) => {
    const { method, url } = octokit.request.endpoint.parse(parameters);
    const note = (status: unknown, answer: unknown) => {
      seen.exchange = `request: ${method} ${url}\nanswer: ${status} ${JSON.stringify(answer ?? "").slice(0, 1500)}`;
    };

    const response = await Promise.resolve(send(parameters)).catch((error) => {
      note(error.status, error.response?.data ?? error.message);
      throw error;
    });
    note(response.status, response.data);
    return response;
  });
  return octokit.rest;
}

async function readOwnCommit(): Promise<string> {
  const [origin, head] = await Promise.all([readRemote(project), readHead(project)]);
  return `${origin?.repository ?? "talos-chatops"}@${head?.commit}`;
}

async function findAction(api: Trial["api"], source: string): Promise<string> {
  const [, owner = "", ref = ""] = /^([\w-]+)\/talos-chatops@(.+)$/.exec(source) ?? [];
  const found = ref && (await api.repos.getCommit({ owner, repo: "talos-chatops", ref }).catch(ignoreNotFound));
  if (found) return `${owner}/talos-chatops@${found.data.sha}`;
  throw refusal(
    `${source} isn't on GitHub`,
    "Push this commit to a repository that is public, and named talos-chatops.",
  );
}

/**
 * Asks until there is an answer. A failed request counts as "not yet", because GitHub shows a write with a delay.
 *
 * @param goal completes "waited until …"
 * @throws after the minutes. The default is enough for the lab to install its programs.
 */
export async function waitUntil<Value>(
  goal: string,
  ask: () => Promise<Value | false | undefined>,
  { signal, minutes = 10 }: { readonly signal?: AbortSignal; readonly minutes?: number },
): Promise<Value> {
  const startedAt = Date.now();
  for (let waitedMs = 0; waitedMs < minutes * 60_000; waitedMs = Date.now() - startedAt) {
    const answer = await ask().catch(() => undefined);
    if (answer) return answer;

    // The longer it takes, the less often we ask.
    await sleep(Math.min(200 + waitedMs / 20, 10_000), undefined, { signal });
  }
  throw new Error(`waited in vain until ${goal}`);
}

function ignoreNotFound(error: { readonly status?: number }): undefined {
  if (error.status !== 404 && error.status !== 422) throw error;
}

export function refusal(message: string, hint: string): UserError {
  return new UserError(message, { code: "input_invalid", hint });
}
