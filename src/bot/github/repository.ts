import { LruMap } from "toad-cache";
import { type Reaction, reactToComment } from "../../adapters/github/comments.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { UserError } from "../../shared/errors.ts";
import type { BotLog } from "../telemetry/create-log.ts";

/** The App's access to one repository, for one event. */
export interface BotRepository {
  readonly github: GitHub;
  /** The repository's web URL, which is also its key in caches. */
  readonly url: string;
  readonly appId: number;
  /** Adds the delivery and the repository to each line. */
  readonly log: BotLog;
  /** Aborts at shutdown. The next process finds unfinished requests by polling. */
  readonly signal: AbortSignal;
}

/** Adds a reaction, and returns whether it is new. A failure is only logged. */
export function react(repo: BotRepository, commentId: number, content: Reaction): Promise<boolean> {
  return reactToComment(repo.github, { commentId, content }, repo).catch(logFailure(repo));
}

/** Returns a `catch` handler that only logs a failed acknowledgment, because the command can run anyway. */
export function logFailure({ log }: BotRepository): (error: unknown) => false {
  return (error) => {
    if (!(error instanceof UserError)) throw error;
    log.failure("cannot acknowledge the request", error);
    return false;
  };
}

/** Reads the settings at `sha`. Nodes that the settings don't list are discovered at `nodesSha`. */
export type SettingsCache = (repo: BotRepository, sha: string, nodesSha?: string) => Promise<Settings>;

/** Creates a cached reader of settings. A commit never changes, so entries don't expire. */
export function createSettingsCache(path: string): SettingsCache {
  const cache = new LruMap<Settings>(500);
  return async ({ github, url, signal }, sha, nodesSha = sha) => {
    const key = `${url} ${sha}`;
    const keyWithNodes = `${key} ${nodesSha}`;
    const cached = cache.get(key) ?? cache.get(keyWithNodes);
    if (cached !== undefined) return cached;

    const trusted = openRepositoryFiles(github, sha);
    const nodesFrom = nodesSha === sha ? trusted : openRepositoryFiles(github, nodesSha);
    const settings = await readSettings(trusted, { path, nodesFrom, signal });
    const dependsOnNodeFiles = settings.clusters.some(({ findsNodes }) => findsNodes);

    cache.set(dependsOnNodeFiles ? keyWithNodes : key, settings);
    return settings;
  };
}
