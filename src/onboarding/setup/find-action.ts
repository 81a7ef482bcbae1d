/** The copy of talos-chatops that the workflows use. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import packageJson from "../../../package.json" with { type: "json" };
import { findPublicCommit } from "../../adapters/github/commits.ts";
import { readHead, readRemote } from "../../adapters/workspace/git.ts";
import { UserError } from "../../shared/errors.ts";
import { ownerPlaceholder, publisher } from "../../shared/publisher.ts";
import type { CommandCall } from "../../terminal/command.ts";
import { findUpward } from "../../terminal/open-repository.ts";
import type { SetupState } from "./setup-state.ts";

export interface ActionSource {
  readonly owner: string;
  /** A full commit id. */
  readonly commit: string;
  /** The tag or branch that Renovate and Dependabot look at for updates. */
  readonly follows: string;
}

interface NamedSource {
  readonly owner: string;
  readonly ref: string;
}

const releaseTag = `v${packageJson.version}`;

/** The clone or npm package that this program runs from. */
export const packageRoot = findUpward(import.meta.dirname, "package.json") ?? import.meta.dirname;

/** Finds the copy of talos-chatops to pin the workflows to: `--action`, else the default source. */
export async function findAction(call: CommandCall, state: SetupState): Promise<ActionSource> {
  const given = call.options.text("action");
  const source = given === undefined ? await defaultSource(state) : parseSource(given);
  if (source === undefined) {
    if (given === undefined) throw unusable("this copy of talos-chatops isn't on GitHub");
    throw unusable(`invalid --action ${JSON.stringify(given)}`);
  }

  const { owner, ref } = source;
  const name = `${owner}/talos-chatops@${ref}`;
  const isCommit = /^[0-9a-f]{40}$/.test(ref);
  if (state.remote === undefined) {
    if (isCommit) return { owner, commit: ref, follows: "main" };
    throw unusable(
      `there is no token to look up ${name}`,
      "Run gh auth login, or pass --action with a full commit id.",
    );
  }

  // GitHub runs a private action only in those of its owner's repositories that were given access.
  const github = { ...state.remote.github, at: { owner, repo: "talos-chatops" } };
  const found = await findPublicCommit(github, ref, call);
  if (found === undefined) throw unusable(`${name} doesn't exist or isn't public`);
  if (!found.sha.startsWith(ref)) return { owner, commit: found.sha, follows: ref };

  const release = await findPublicCommit(github, releaseTag, call);
  return { owner, commit: found.sha, follows: release?.sha === found.sha ? releaseTag : found.defaultBranch };
}

/** Chooses the copy that is running. Workflows that use another owner's copy keep it. */
async function defaultSource({ workflows }: SetupState): Promise<NamedSource | undefined> {
  const running = await runningSource();
  const [used] = workflows.flatMap(({ uses }) => uses.flatMap((name) => parseSource(name) ?? []));
  return used === undefined || used.owner === running?.owner ? running : used;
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

function unusable(
  reason: string,
  hint = "Push talos-chatops to a public repository of that name. Then pass it like this: --action acme/talos-chatops@main.",
): UserError {
  return new UserError(`Cannot pin the workflows: ${reason}`, { code: "input_invalid", hint });
}
