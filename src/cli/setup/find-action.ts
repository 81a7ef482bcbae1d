/** Chooses the repository and commit of the talos-chatops action that the workflows are pinned to. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import packageJson from "../../../package.json" with { type: "json" };
import { findPublicCommit, isAncestor } from "../../adapters/github/commits.ts";
import type { GitHub, GitHubCallOptions } from "../../adapters/github/connect-github.ts";
import { readHead } from "../../adapters/workspace/git.ts";
import { readRemote } from "../../adapters/workspace/read-remote.ts";
import { UserError } from "../../shared/errors.ts";
import { ownerPlaceholder, publisher } from "../../shared/publisher.ts";
import type { CommandCall } from "../terminal/command.ts";
import { findUpward } from "../terminal/open-repository.ts";
import type { SetupState } from "./setup-state.ts";

export interface ActionSource {
  readonly owner: string;
  /** A full commit id. */
  readonly commit: string;
  /** The tag or branch that Renovate and Dependabot look at for updates. */
  readonly follows: string;
}

/** An unresolved `owner/talos-chatops@ref`, where `ref` is a commit, tag or branch. */
export interface NamedSource {
  readonly owner: string;
  readonly ref: string;
  /** The tag or branch in the comment after a pinned commit. */
  readonly follows?: string;
}

const releaseTag = `v${packageJson.version}`;

/** The root folder of the clone or npm package that this program runs from. */
export const packageRoot = findUpward(import.meta.dirname, "package.json") ?? import.meta.dirname;

/** Finds the copy of talos-chatops to pin the workflows to: `--action`, else the default source. */
export async function findAction(call: CommandCall, state: SetupState): Promise<ActionSource> {
  const actionOption = call.options.text("action");
  if (actionOption === undefined)
    return chooseAction(await runningSource(), pinnedSource(state), state.remote?.github, call);

  const source = parseSource(actionOption);
  if (source === undefined) throw cannotPinError(`invalid --action ${JSON.stringify(actionOption)}`);
  return lookUp(source, state.remote?.github, call);
}

/**
 * Chooses the running CLI's version, unless the workflows use another owner's fork or a newer commit.
 *
 * @param pinned the workflows' current pin, which Renovate may have updated
 */
export async function chooseAction(
  running: NamedSource | undefined,
  pinned: NamedSource | undefined,
  github: GitHub | undefined,
  options: GitHubCallOptions,
): Promise<ActionSource> {
  if (pinned && pinned.owner !== running?.owner) return lookUp(pinned, github, options);
  if (running === undefined) throw cannotPinError("this copy of talos-chatops isn't on GitHub");

  const runningAction = await lookUp(running, github, options);
  if (!github || !pinned || !isCommit(pinned.ref)) return runningAction;

  const isBehind = await isAncestor(
    repositoryOf(runningAction, github),
    { commit: runningAction.commit, of: pinned.ref },
    options,
  );
  return isBehind ? lookUp(pinned, github, options) : runningAction;
}

/** Resolves a ref to a full commit ID, and chooses the tag or branch to track for updates. */
async function lookUp(source: NamedSource, github: GitHub | undefined, options: GitHubCallOptions) {
  const { owner, ref, follows } = source;
  const name = `${owner}/talos-chatops@${ref}`;
  if (github === undefined) {
    if (isCommit(ref)) return { owner, commit: ref, follows: follows ?? "main" };
    throw cannotPinError(
      `there is no token to look up ${name}`,
      "Run gh auth login, or pass --action with a full commit id.",
    );
  }

  // Require a public commit, because a private action only runs in its owner's repositories that were given access.
  const found = await findPublicCommit(repositoryOf(source, github), ref, options);
  if (found === undefined) throw cannotPinError(`${name} doesn't exist or isn't public`);
  const isTagOrBranch = !found.sha.startsWith(ref);
  if (isTagOrBranch) return { owner, commit: found.sha, follows: ref };

  const release = await findPublicCommit(repositoryOf(source, github), releaseTag, options);
  const fallback = release?.sha === found.sha ? releaseTag : found.defaultBranch;
  return { owner, commit: found.sha, follows: follows ?? fallback };
}

function repositoryOf({ owner }: { readonly owner: string }, github: GitHub): GitHub {
  return { ...github, at: { owner, repo: "talos-chatops" } };
}

function isCommit(ref: string): boolean {
  return /^[0-9a-f]{40}$/.test(ref);
}

/** Returns the first pin in the workflows. In `acme/talos-chatops@<commit> # v1.0.0`, `follows` is `v1.0.0`. */
function pinnedSource({ workflows }: SetupState): NamedSource | undefined {
  const [source] = workflows.flatMap(({ uses }) => uses.flatMap((name) => parseSource(name) ?? []));
  const textAfterPin = workflows.map(({ text }) => text.split(`@${source?.ref}`)[1]).find(Boolean) ?? "";
  return source && { ...source, follows: /^["']? +# *(\S+)/.exec(textAfterPin)?.[1] };
}

async function runningSource(): Promise<NamedSource | undefined> {
  if (!existsSync(join(packageRoot, ".git"))) return parseSource(`${publisher}@${releaseTag}`);
  const [origin, head] = await Promise.all([readRemote(packageRoot), readHead(packageRoot)]);
  return origin?.host === "github.com" && head ? parseSource(`${origin.repository}@${head.commit}`) : undefined;
}

function parseSource(text: string): NamedSource | undefined {
  const [, owner, ref] = /^([\w-]+)\/talos-chatops@([\w./-]+)$/.exec(text) ?? [];
  return owner && ref && owner !== ownerPlaceholder ? { owner, ref } : undefined;
}

function cannotPinError(
  reason: string,
  hint = "Push talos-chatops to a public repository of that name. Then pass it like this: --action acme/talos-chatops@main.",
): UserError {
  return new UserError(`Cannot pin the workflows: ${reason}`, { code: "input_invalid", hint });
}
