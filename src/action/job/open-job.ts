/** Builds a `Job` from the runner's environment, without making any API calls. */

import type { context } from "@actions/github";
import { findLastPusher, readDefaultBranch } from "../../adapters/github/commits.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { connectToolkit } from "../../adapters/github/connect-toolkit.ts";
import { isPerson } from "../../report/text/markdown.ts";
import { versionVariable } from "../../shared/workflow-version.ts";
import type { Connector } from "./connector.ts";
import { createConnector } from "./connector.ts";
import type { Inputs } from "./inputs.ts";
import { readInputs } from "./inputs.ts";
import type { Publisher, PublisherOptions } from "./publisher.ts";
import { createPublisher } from "./publisher.ts";
import type { CurrentRun, JobRepository } from "./repository.ts";
import { openJobRepository } from "./repository.ts";
import type { RunLog } from "./run-log.ts";

/** A workflow job's inputs and connections. Prefer passing a function only the parts that it needs. */
export interface Job {
  readonly inputs: Inputs;
  readonly repository: JobRepository;
  readonly publisher: Publisher;
  readonly connector: Connector;
}

/** The event context and environment variables that the runner provides. */
export interface Runner {
  readonly context: typeof context;
  readonly environment: NodeJS.ProcessEnv;
}

/**
 * Reads the inputs, and prepares the connections to GitHub and the clusters.
 *
 * @throws UserError `input_invalid`
 */
export function openJob({ context, environment }: Runner, options: PublisherOptions): Job {
  const { log, signal } = options;
  const inputs = readInputs();
  redactCredentials(inputs, log);

  const { apiUrl, serverUrl, repo, payload } = context;
  const name = `${repo.owner}/${repo.repo}`;
  // These aren't warnings, because some failures are expected, such as a 404 for a label that was already removed.
  const onFailure = (description: string) => log.info(`GitHub API: ${description}`);
  // These jobs keep retrying for several minutes if GitHub or a notification target is down.
  const outlastsOutages = ["operate", "close"].includes(inputs.phase) || ["snapshot", "sync"].includes(inputs.mode);
  const connect = (token: string) =>
    connectToolkit({ token, apiUrl, repository: name, log, onFailure, outlastsOutages });
  const github = connect(inputs.token);
  const teams = inputs.teamToken === undefined ? undefined : connect(inputs.teamToken);
  const run = readCurrentRun({ context, environment });
  const repositoryUrl = `${serverUrl}/${name}`;
  const docsUrl = run.action && `${serverUrl}/${run.action.replace("@", "/blob/")}/docs`;
  const links = { repositoryUrl, runUrl: `${repositoryUrl}/actions/runs/${run.id}`, docsUrl };
  const openArtifacts = async () => (await import("../../adapters/github/artifacts.ts")).openArtifacts(github, links);
  const workflow = { isPublic: async () => (await readDefaultBranch(github, { signal })).isPublic };
  // If the payload doesn't say, assume that anyone can read what the job posts.
  const isPublished = payload.repository?.["private"] !== true;

  const repository = openJobRepository({ github, teams, run, signal }, inputs);
  const connector = createConnector(inputs, environment, {
    ...options,
    isPublicRepository: isPublished,
    outlastsOutages,
    openArtifacts,
    workflow,
  });
  const notify: Publisher["notify"] = (notice, clusters) =>
    connector.notify(notice, clusters, repository.filesAt(run.sha));
  const usersToMention: Publisher["usersToMention"] = async (involved = []) =>
    involved.some(isPerson) ? involved.filter(isPerson) : [await findMaintainer(context, github)];

  return {
    inputs,
    repository,
    connector,
    publisher: createPublisher(github, links, { ...options, usersToMention, isPublished, notify }),
  };
}

/**
 * Picks the user to mention if no person is involved: the run's actor, the repository's owner, or the last pusher.
 *
 * A scheduled run's actor is whoever last changed the schedule. Mentioning an organization notifies nobody.
 */
async function findMaintainer({ actor, payload, ref, repo }: Runner["context"], github: GitHub): Promise<string> {
  if (actor && isPerson(actor)) return actor;
  if (payload.repository?.owner?.["type"] === "User") return repo.owner;

  const pusher = await findLastPusher(github, ref, { signal: AbortSignal.timeout(10_000) }).catch(() => undefined);
  return pusher ?? repo.owner;
}

function redactCredentials({ token, teamToken, talosconfig = "" }: Inputs, log: RunLog): void {
  for (const redactor of [log.redactor, log.credentials]) redactor.learnValue(token);
  if (teamToken !== undefined) log.addSecret(teamToken);

  // The runner knows the talosconfig as a secret, but not the base64 values in it, such as `key: LS0tLS1CRUdJTi…`.
  const keys = talosconfig.matchAll(/\b(?:ca|crt|key)["']?:\s*["']?([A-Za-z0-9+/=]{20,})/g);
  for (const [, key = ""] of keys) log.addSecret(key);
}

function readCurrentRun({ context, environment }: Runner): CurrentRun {
  // For example, `acme/home/.github/workflows/talos.yaml@refs/heads/main` gives `talos.yaml`.
  const workflow = /\/\.github\/workflows\/([^/@]+)@/.exec(environment["GITHUB_WORKFLOW_REF"] ?? "")?.[1];
  const { GITHUB_ACTION_REPOSITORY: source, GITHUB_ACTION_REF: commit } = environment;

  return {
    id: String(context.runId),
    attempt: String(context.runAttempt),
    ref: context.ref,
    sha: context.sha,
    workflow,
    workflowVersion: environment[versionVariable],
    // Shorten a full commit id to 12 digits, because it looks like a secret and would be redacted.
    action: source && commit ? `${source}@${commit.replace(/^([0-9a-f]{12})[0-9a-f]{28}$/, "$1")}` : undefined,
  };
}
