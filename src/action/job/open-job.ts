/** Connects the action to the runner's environment. Nothing is called yet. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { connectGitHub } from "../../adapters/github/connect-github.ts";
import type { Connector } from "./connector.ts";
import { createConnector } from "./connector.ts";
import type { Inputs } from "./inputs.ts";
import { readInputs } from "./inputs.ts";
import type { Publisher, PublisherOptions } from "./publisher.ts";
import { createPublisher } from "./publisher.ts";
import type { CurrentRun, Repository } from "./repository.ts";
import { openRepository } from "./repository.ts";
import type { RunLog } from "./run-log.ts";

/** Only the entry point of a phase takes a job. It passes each step the parts that the step needs. */
export interface Job {
  readonly inputs: Inputs;
  readonly repository: Repository;
  readonly publisher: Publisher;
  readonly connector: Connector;
}

/** @throws UserError `input_invalid` */
export function openJob(environment: NodeJS.ProcessEnv, options: PublisherOptions): Job {
  const { log, signal } = options;
  const inputs = readInputs(environment);
  redactCredentials(inputs, log);
  const { GITHUB_API_URL: apiUrl = "https://api.github.com", GITHUB_REPOSITORY: name = "" } = environment;
  const connect = (token: string) => connectGitHub({ token, apiUrl, repository: name, log });
  const github = connect(inputs.token);
  const teams = inputs.teamToken === undefined ? undefined : connect(inputs.teamToken);
  const run = readCurrentRun(environment);
  const repositoryUrl = `${environment["GITHUB_SERVER_URL"] ?? "https://github.com"}/${name}`;
  const links = { repositoryUrl, runUrl: `${repositoryUrl}/actions/runs/${run.id}` };
  const openArtifacts = async () =>
    (await import("../../adapters/github/artifacts.ts")).openArtifacts(github, { ...links, environment });
  const workflow = { isPublic: async () => (await readDefaultBranch(github, { signal })).isPublic };
  return {
    inputs,
    repository: openRepository({ github, teams, run, signal }, inputs),
    publisher: createPublisher(github, links, options),
    connector: createConnector(inputs.talosconfig, environment, { ...options, openArtifacts, workflow }),
  };
}

function redactCredentials({ token, teamToken, talosconfig = "" }: Inputs, log: RunLog): void {
  for (const redactor of [log.redactor, log.credentials]) redactor.learnValue(token);
  if (teamToken !== undefined) log.addSecret(teamToken);
  // The runner knows the talosconfig as a secret, but not the keys in it.
  const keys = talosconfig.matchAll(/\b(?:ca|crt|key)["']?:\s*["']?([A-Za-z0-9+/=]{20,})/g);
  for (const [, key = ""] of keys) log.addSecret(key);
}

function readCurrentRun(environment: NodeJS.ProcessEnv): CurrentRun {
  const { GITHUB_RUN_ID: id = "", GITHUB_RUN_ATTEMPT: attempt = "", GITHUB_REF: ref = "" } = environment;
  const workflow = /\/\.github\/workflows\/([^/@]+)@/.exec(environment["GITHUB_WORKFLOW_REF"] ?? "")?.[1];
  return { id, attempt, ref, workflow };
}
