import type { ApplicationFunction, Context } from "probot";
import { botPageSize } from "../adapters/github/issue-feeds.ts";
import type { HandlerTable } from "./create-handlers.ts";
import { logFor, readScope } from "./deliveries/delivery.ts";
import type { BotRepository } from "./github/repository.ts";
import type { BotLog } from "./telemetry/create-log.ts";

export interface AppOptions {
  readonly appId: number;
  /** GitHub's web URL, such as `https://github.com`. */
  readonly serverUrl: string;
  readonly log: BotLog;
  /** Aborts the API calls of all handlers. */
  readonly signal: AbortSignal;
  /** The length of a second in milliseconds. Tests lower it to speed up retries. */
  readonly secondMs?: number;
}

/** Creates the bot's Probot app, for `probot.load`. It ignores events that belong to no repository. */
export function createApp(handlers: HandlerTable, options: AppOptions): ApplicationFunction {
  return (app) => {
    for (const [event, handler] of handlers) {
      app.on(event, async (context) => {
        const repository = repositoryOf(context, options);
        if (repository !== undefined) await handler(context, repository);
      });
    }
  };
}

function repositoryOf(
  context: Context,
  { appId, serverUrl, log, signal, secondMs }: AppOptions,
): BotRepository | undefined {
  const scope = readScope(context.payload);
  if (scope === undefined) return undefined;

  const { owner, repo } = scope;
  const { octokit } = context;
  const github = { octokit: async () => octokit, at: { owner, repo }, secondMs, commentsPerPage: botPageSize };
  return { github, url: `${serverUrl}/${owner}/${repo}`, appId, log: logFor(context, log), signal };
}
