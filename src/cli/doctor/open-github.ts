/** Creates GitHub clients from the user's token and the App's private key. */

import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { promisify } from "node:util";
import { readAppCredentials } from "../../adapters/github/app-credentials.ts";
import { connectApp } from "../../adapters/github/connect-app.ts";
import { connectGitHub, type GitHub } from "../../adapters/github/connect-github.ts";
import type { GitHubConnection } from "../../adapters/github/github-connection.ts";
import { appFileOf, readAppFile } from "../../adapters/workspace/app-file.ts";
import { findCheckout } from "../../adapters/workspace/git-command.ts";
import { readRemote } from "../../adapters/workspace/read-remote.ts";
import { decodeFile } from "../../shared/decode-text.ts";
import { UserError } from "../../shared/errors.ts";
import { pathOutside } from "../../shared/search-path.ts";
import type { CommandCall } from "../terminal/command.ts";

export interface GitHubClients {
  /** The repository as `owner/name`, if known. */
  readonly repository: string | undefined;
  readonly apiUrl: string;
  /** The client for the user's token. Undefined if the token or the repository is unknown. */
  readonly github: GitHub | undefined;
  /** The client for the App's private key. Undefined without a key. */
  readonly app: GitHub | undefined;
  readonly byToken: (token: string) => GitHub;
}

const publicApi = "https://api.github.com";

/**
 * Creates the GitHub clients for which there are credentials. The token comes from `--token-file`, else
 * `GITHUB_TOKEN`, else gh's login.
 *
 * @throws UserError `input_invalid`, `credential_invalid`
 */
export async function openGitHub(
  call: CommandCall,
  root: string,
  onFailure?: GitHubConnection["onFailure"],
): Promise<GitHubClients> {
  const { output } = call;
  const { repository, apiUrl } = await findRepository(call, root);
  const log = { warn: (message: string) => output.say(`note: ${message}`) };
  const connection = { apiUrl, repository: repository ?? "", log, onFailure, paced: false };

  const token = (await readToken(call)) ?? (repository && (await readGhToken(call, root, apiUrl)));
  const credentials = await readAppKey(call, repository);

  return {
    repository,
    apiUrl,
    github: repository === undefined || token === undefined ? undefined : connectGitHub({ ...connection, token }),
    app: credentials && (await connectApp(credentials, connection)),
    byToken: (value) => connectGitHub({ ...connection, token: value }),
  };
}

/** Reads the App's ID and key from the environment, else from the file that `setup` wrote for the repository. */
async function readAppKey({ environment }: CommandCall, repository: string | undefined) {
  const fromEnvironment = await readAppCredentials(environment);
  if (fromEnvironment !== undefined || repository === undefined) return fromEnvironment;
  return readAppCredentials((await readAppFile(appFileOf(environment, repository, "bot"))) ?? {});
}

/**
 * Finds the repository's name and the API's URL.
 *
 * The token goes only to github.com or GITHUB_API_URL, never to the Git remote's host.
 */
async function findRepository({ options, environment }: CommandCall, root: string) {
  const repositoryOption = options.text("repository");
  const apiUrl = environment["GITHUB_API_URL"] || publicApi;
  if (!isSafe(apiUrl)) {
    throw new UserError("Cannot connect to GitHub: GITHUB_API_URL isn't an https URL", {
      code: "input_invalid",
      hint: "Use a URL such as https://github.example.com/api/v3.",
    });
  }
  if (repositoryOption !== undefined && !/^[\w.-]+\/[\w.-]+$/.test(repositoryOption)) {
    throw new UserError(`Invalid repository name ${JSON.stringify(repositoryOption)}`, {
      code: "input_invalid",
      hint: "Write it as owner/name, such as acme/home-ops.",
    });
  }
  if (repositoryOption !== undefined) return { repository: repositoryOption, apiUrl };

  const remote = await readRemote(root);
  if (remote === undefined) return { repository: undefined, apiUrl };

  const { hostname } = new URL(apiUrl);
  const isGitHubRemote =
    remote.host === "github.com" || hostname === remote.host || hostname.endsWith(`.${remote.host}`);
  return { repository: isGitHubRemote ? remote.repository : undefined, apiUrl };
}

/** Checks whether a token may be sent to the URL. Plain HTTP is allowed only on loopback. */
function isSafe(address: string): boolean {
  const url = URL.parse(address);
  return url?.protocol === "https:" || (url?.protocol === "http:" && /^(127\.0\.0\.1|localhost)$/.test(url.hostname));
}

async function readToken({ options, environment, directory }: CommandCall): Promise<string | undefined> {
  const path = options.text("tokenFile");
  if (path === undefined) return environment["GITHUB_TOKEN"] || undefined;

  const bytes = await readFile(resolve(directory, path)).catch(() => new Uint8Array());
  const token = decodeFile(bytes, path).trim();
  if (/^[\w.-]{1,1000}$/.test(token)) return token;
  throw new UserError(`Cannot read a token from ${path}`, {
    code: "input_invalid",
    hint: "Put only the token in the file, and make the file readable only by you.",
  });
}

/** Reads the token from the GitHub CLI. Returns undefined if `gh` is missing or not logged in to the API's host. */
async function readGhToken({ environment, signal }: CommandCall, root: string, apiUrl: string) {
  const env = { ...environment, PATH: pathOutside(findCheckout(root), environment["PATH"]) };
  const args = ["auth", "token", "--hostname", new URL(apiUrl).hostname.replace(/^api\./, "")];
  const result = await promisify(execFile)("gh", args, { env, signal, timeout: 60_000 }).catch(() => undefined);
  return result?.stdout.trim() || undefined;
}
