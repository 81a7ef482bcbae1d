/** Reads what all commands of an event share: commits, settings and the requester's permissions. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { connectPeople } from "../../adapters/github/people.ts";
import { readThread, type Thread } from "../../adapters/github/thread.ts";
import {
  decideAccess,
  type RequesterAccess,
  type Rights,
  resolvePermissions,
} from "../../chatops/authorize-command.ts";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { isAboutFiles, UserError } from "../../shared/errors.ts";
import type { BotRepository, SettingsCache } from "../github/repository.ts";
import type { BotCommandEvent } from "./command-event.ts";

export interface BotCommandContext {
  readonly access: RequesterAccess;
  readonly defaultBranch: string;
  readonly pull: Thread;
  /** From the default branch. An error if they are missing or invalid. */
  readonly settings: Settings | UserError;
  /** By cluster name. */
  readonly rights: ReadonlyMap<string, Rights>;
}

/** Reads the pull request, the settings and the requester's permissions. Invalid settings are returned as an error. */
export async function readCommandContext(
  repo: BotRepository,
  { pullRequest, requester }: Pick<BotCommandEvent, "pullRequest" | "requester">,
  cachedSettings: SettingsCache,
): Promise<BotCommandContext> {
  const [{ name: defaultBranch, sha, isPublic }, pull] = await Promise.all([
    readDefaultBranch(repo.github, repo),
    readThread(repo.github, pullRequest, repo),
  ]);

  const people = connectPeople(repo.github);
  // A fork must not define nodes.
  const nodesSha = pull.fork || pull.defaultSince ? sha : pull.headSha;
  const [role, settings] = await Promise.all([
    people.role(requester, repo),
    cachedSettings(repo, sha, nodesSha).catch(keepSettingsError),
  ]);
  if (settings instanceof UserError) {
    const access = decideAccess(undefined, { role, isPublic });
    return { access, defaultBranch, pull, settings, rights: new Map() };
  }

  // Several clusters may name the same users and teams.
  const cached = { role: async () => role, userId: once(people.userId), isTeamMember: once(people.isTeamMember) };
  const rightsIn = async ({ name, permissions }: Cluster) =>
    [name, await resolvePermissions(permissions, requester, cached, repo)] as const;
  const rights = new Map(await Promise.all(settings.clusters.map(rightsIn)));
  const access = decideAccess([...rights.values()], { role, isPublic });
  return { access, defaultBranch, pull, settings, rights };
}

function keepSettingsError(error: unknown): UserError {
  if (isAboutFiles(error)) return error;
  throw error;
}

function once<Rest extends unknown[], T>(read: (name: string, ...rest: Rest) => Promise<T>): typeof read {
  const results = new Map<string, Promise<T>>();
  return (name, ...rest) => {
    const result = results.get(name) ?? read(name, ...rest);
    results.set(name, result);
    return result;
  };
}
