import { tryGit } from "./git.ts";

export interface Remote {
  /** `github.com` */
  readonly host: string;
  /** `owner/name` */
  readonly repository: string;
}

/** Reads `origin`. Returns undefined if it is missing or doesn't name a hosted repository. */
export async function readRemote(folder: string): Promise<Remote | undefined> {
  const url = await tryGit(folder, ["config", "--get", "remote.origin.url"]);
  return parseRemote(url?.trim() ?? "");
}

/** Reads the name of the repository `origin`, without its owner. */
export async function readRepositoryName(folder: string): Promise<string | undefined> {
  return (await readRemote(folder))?.repository.split("/")[1];
}

/**
 * Reads the host and repository from a remote's address, such as
 * `https://github.com/owner/name.git`, `git@github.com:owner/name.git`, `ssh://git@github.com/owner/name`.
 */
export function parseRemote(address: string): Remote | undefined {
  const schemeAndUser = /(?:(?:https?|ssh|git):\/\/)?(?:[^@/]*@)?/.source;
  const hostAndPort = /([A-Za-z0-9.-]+)(?::\d+)?/.source;
  const ownerAndName = /([\w.-]+)\/([\w.-]+?)(?:\.git)?\/?/.source;
  const [, host, owner, name] = new RegExp(`^${schemeAndUser}${hostAndPort}[/:]${ownerAndName}$`).exec(address) ?? [];
  if (host === undefined || owner === undefined || name === undefined) return undefined;
  return { host: host.toLowerCase(), repository: `${owner}/${name}` };
}
