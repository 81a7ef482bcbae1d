/** Decides where secrets are safe. Every command checks here before it stores a secret or removes a protection. */
import { type EnvironmentRules, readEnvironmentRules } from "../../adapters/github/environment.ts";
import { defaultSettingsPath, type Settings } from "../../desired/cluster/cluster.ts";
import { listUnowned, needsSecondPerson, readOwnership, readReviews } from "../doctor/examine-owners.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { RemoteState, SetupState } from "./setup-state.ts";

/** Where secrets are kept. */
export type SecretPlace =
  | { readonly kind: "environment"; readonly name: string; readonly branches: EnvironmentRules["branches"] }
  | { readonly kind: "repository" };

/** How the default branch is protected from writers, meaning users with write access. */
export interface BranchGuard {
  readonly name: string;
  /** A rule requires a code owner's review, and the workflows and the clusters' files have owners. */
  readonly isReviewed: boolean;
  /** The settings don't require a second user's approval, so every writer is trusted as a cluster admin. */
  readonly trustsWriters: boolean;
}

export interface Exposure {
  /** How the secrets are exposed. Starts in lowercase, for use inside a sentence. */
  readonly reason: string;
  readonly hint: string;
}

/**
 * Explains how an untrusted writer could read the secrets in a place. Returns undefined if the place is protected.
 *
 * Pass the place and the branch as they will be after the planned steps. The same rule applies to every secret.
 */
export function whyUnguarded(place: SecretPlace, branch: BranchGuard): Exposure | undefined {
  if (place.kind === "repository") {
    if (branch.trustsWriters) return undefined;
    return {
      reason: "any branch can read the secrets of the repository, so anyone with write access could bypass approval",
      hint: "Upgrade to GitHub Pro or Team and run setup again, or run setup with --reviewers none.",
    };
  }

  const { name, branches } = place;
  // `branches` is a list of patterns, or else "all" or "protected".
  if (typeof branches === "string" || branches.some((pattern) => pattern !== branch.name)) {
    return {
      reason: `branches other than ${branch.name} can use the environment ${name}`,
      hint: `Open Settings, Environments, ${name}. Under "Deployment branches and tags", select only ${branch.name}.`,
    };
  }

  if (branch.isReviewed || branch.trustsWriters) return undefined;
  return {
    reason: `anyone with write access can change the branch ${branch.name} without a code owner's review, and so read the secrets in ${name}`,
    hint: "Run talos-chatops setup, and merge its pull request.",
  };
}

/** Reads an environment's branch rules, or returns the repository without `name`. Unreadable rules count as open. */
export async function readPlace(call: CommandCall, { github }: RemoteState, name?: string): Promise<SecretPlace> {
  if (name === undefined) return { kind: "repository" };

  const found = await readEnvironmentRules(github, name, call);
  return { kind: "environment", name, branches: found.kind === "found" ? found.value.branches : "all" };
}

/** Reads the default branch's current protection. Without settings, writers aren't trusted. */
export async function readBranchGuard(
  call: CommandCall,
  { github, branch, rules }: RemoteState,
  { settings: existingSettings, files }: { readonly settings: Settings | undefined } & Pick<SetupState, "files">,
): Promise<BranchGuard> {
  const settings = existingSettings ?? { path: defaultSettingsPath, clusters: [] };
  const reviews = await readReviews(github, settings, call);
  const trustsWriters = existingSettings !== undefined && !needsSecondPerson(settings, reviews);
  const ownership = rules.kind === "reviewed" && (await readOwnership(github, { settings, files, reviews }, call));
  return { name: branch.name, trustsWriters, isReviewed: ownership && listUnowned(ownership).length === 0 };
}
