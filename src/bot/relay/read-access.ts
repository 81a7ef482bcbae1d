import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { connectPeople } from "../../adapters/github/people.ts";
import { readThread } from "../../adapters/github/thread.ts";
import {
  decideAccess,
  type RequesterAccess,
  type Rights,
  resolvePermissions,
} from "../../chatops/authorize-command.ts";
import type { BotSettings, Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { isAboutFiles, UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import type { BotRepository, SettingsCache } from "../github/repository.ts";
import type { Announcement } from "./read-payload.ts";

export interface SenderAccess {
  readonly access: RequesterAccess;
  readonly defaultBranch: string;
  /** The default branch's settings, or an error if they are missing or invalid. */
  readonly settings: Settings | UserError;
  readonly bot: BotSettings | undefined;
  /** The sender's permissions, by cluster name. */
  readonly rights: ReadonlyMap<string, Rights>;
}

/** Reads the settings and the sender's permissions. Invalid settings are returned as an error. */
export async function readAccess(
  repo: BotRepository,
  { number, sender }: Announcement,
  cachedSettings: SettingsCache,
): Promise<SenderAccess> {
  const people = connectPeople(repo.github);
  const [branch, role] = await Promise.all([readDefaultBranch(repo.github, repo), people.role(sender, repo)]);
  const { name: defaultBranch, sha: defaultSha, isPublic } = branch;

  // Several clusters may name the same users and teams.
  const cached = {
    role: async () => role,
    userId: memoizeByName(people.userId),
    isTeamMember: memoizeByName(people.isTeamMember),
  };
  const rightsIn = async ({ name, permissions }: Cluster) =>
    [name, await resolvePermissions(permissions, sender, cached, repo)] as const;

  const accessWithNodesOf = async (nodesSha: string): Promise<SenderAccess> => {
    const settings = await cachedSettings(repo, defaultSha, nodesSha).catch(keepSettingsError);
    if (settings instanceof UserError) {
      const access = decideAccess(undefined, { role, isPublic });
      return { access, defaultBranch, settings, bot: undefined, rights: new Map() };
    }

    const rights = new Map(await Promise.all(settings.clusters.map(rightsIn)));
    const access = decideAccess([...rights.values()], { role, isPublic });
    return { access, defaultBranch, settings, bot: settings.bot, rights };
  };

  // A stranger chooses the pull request, so nothing of it is read before the sender is known to have access.
  const onDefaultBranch = await accessWithNodesOf(defaultSha);
  if (onDefaultBranch.access === "ignored") return onDefaultBranch;

  // The nodes come from the pull request's head, but a fork must not define nodes.
  const pull = await readThread(repo.github, number, repo);
  const isMergedOrIssue = Boolean(pull.defaultSince);
  return pull.fork || isMergedOrIssue ? onDefaultBranch : accessWithNodesOf(pull.headSha);
}

function keepSettingsError(error: unknown): UserError {
  if (isAboutFiles(error)) return error;
  throw error;
}

/** Caches by the first argument alone, so all calls must pass the same remaining arguments. */
function memoizeByName<Rest extends unknown[], T>(read: (name: string, ...rest: Rest) => Promise<T>): typeof read {
  const results = new Map<string, Promise<T>>();
  return (name, ...rest) => once(results, name, () => read(name, ...rest));
}
