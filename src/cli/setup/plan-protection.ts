/** Plans the ruleset and CODEOWNERS entries, which together require reviews only for the cluster's files. */
import { findRuleset, protectDefaultBranch, readBranchRules, rulesetName } from "../../adapters/github/branch-rules.ts";
import { covers, ownersOf } from "../doctor/code-owners.ts";
import { describeBranchRuleEffects } from "../doctor/examine-credentials.ts";
import {
  needsSecondPerson,
  type Ownership,
  type OwnersSubject,
  ownsEverything,
  readOwnership,
  roleOf,
} from "../doctor/examine-owners.ts";
import type { CommandCall } from "../terminal/command.ts";
import { hasEnvironments, type RemoteState, type SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";
import type { BranchGuard } from "./why-unguarded.ts";

export interface ProtectionPlan {
  readonly steps: readonly SetupStep[];
  readonly files: readonly (readonly [path: string, text: string | undefined])[];
}

const heading = "# talos-chatops runs or applies these files. Keep these lines last, because the last match wins.";
/** Markers that tell `uninstall` which CODEOWNERS lines `setup` has added or commented out. */
const addedMark = " # added by talos-chatops";
const disabledMark = "# turned off by talos-chatops: ";

/**
 * Plans the protection of the default branch. Skipped unless a second user approves, as nobody could review.
 *
 * @returns the plan, and whether the branch `isReviewed` once all steps are complete, including the manual steps
 */
export async function planProtection(
  call: CommandCall,
  state: SetupState,
  subject: Omit<OwnersSubject, "files">,
): Promise<ProtectionPlan & Pick<BranchGuard, "isReviewed">> {
  const { remote, defaultBranch, files } = state;
  const alreadyRequiresReview = remote?.rules.kind === "reviewed";
  if (!hasEnvironments(state) || !needsSecondPerson(subject.settings, subject.reviews))
    return { steps: [], files: [], isReviewed: false };

  const title = `Require a code owner's review on the branch ${defaultBranch}`;
  const manual = "See docs/guides/action.md#3-protect-the-default-branch.";
  if (remote === undefined) return { steps: [{ title, manual }], files: [], isReviewed: true };

  const current = await readOwnership(remote.github, { ...subject, files }, call);
  // `needed` lists the paths that need a code owner, and "/" is the whole repository.
  const needsCatchAll = current.needed.includes("/");
  const disablesCatchAll = !needsCatchAll && (await hadNoRule(call, remote, current));
  const kept = disablesCatchAll ? withoutCatchAll(current) : current;
  const text = withOwners(kept, await chooseOwners(call, remote, kept));

  const details = [
    `${describeBranchRuleEffects(defaultBranch, { reviewsAll: needsCatchAll || ownsEverything(kept) })}.`,
    `Renovate can't automerge changes to these paths: ${current.needed.join(", ")}`,
    `Admins can bypass the rule. Until you merge ${current.path}, anyone with write access can still merge a workflow that reads the secrets.`,
  ];
  if (kept.text !== current.text)
    details.push(`The catch-all rule in ${current.path} will be commented out, because it would block all automerge.`);

  const creates = [`ruleset ${rulesetName}` as const];
  const step = { title, details, manual, creates, apply: () => protectDefaultBranch(remote.github, call) };
  return { steps: alreadyRequiresReview ? [] : [step], files: [[current.path, text]], isReviewed: true };
}

/** Undoes the changes that `setup` made to CODEOWNERS. Returns undefined if no line is left. */
export function restoreOwners(text: string): string | undefined {
  const lines = text.split(/(?<=\n)/);
  const isGapBeforeHeading = (line: string, index: number) =>
    line.trim() === "" && lines[index + 1]?.trim() === heading;
  const isAdded = (line: string) => line.trim() === heading || line.trimEnd().endsWith(addedMark);

  const restored = lines
    .filter((line, index) => !isAdded(line) && !isGapBeforeHeading(line, index))
    .map((line) => (line.startsWith(disabledMark) ? line.slice(disabledMark.length) : line))
    .join("");
  return restored === "" && text !== "" ? undefined : restored;
}

/** Checks whether the branch has no protection. Ignores our own ruleset until our CODEOWNERS lines are merged. */
async function hadNoRule(call: CommandCall, remote: RemoteState, { text }: Ownership): Promise<boolean> {
  const { github, branch, proposal } = remote;
  const isSetupUnmerged = proposal && !text.includes(heading);
  const ignoredRuleset = isSetupUnmerged ? await findRuleset(github, call) : undefined;
  const rules = ignoredRuleset ? await readBranchRules(github, branch.name, call, ignoredRuleset.id) : remote.rules;
  return rules.kind === "open" && rules.classic === undefined && !rules.hasRuleset;
}

/**
 * Comments out catch-all lines such as `* @ann`.
 *
 * On an unprotected branch, such a line only requests reviews. With the new ruleset, it would block every pull request.
 */
function withoutCatchAll(ownership: Ownership): Ownership {
  const lines = ownership.rules.filter(({ pattern }) => covers(pattern, "/")).map(({ line }) => line);
  const text = ownership.text
    .split("\n")
    .map((source, index) => (lines.includes(index + 1) ? disabledMark + source : source));
  return { ...ownership, text: text.join("\n"), rules: ownership.rules.filter(({ line }) => !lines.includes(line)) };
}

/**
 * Chooses the code owners: the approvers that all clusters have in common, because the workflows reach all clusters.
 *
 * The current user is added too. As an admin, that user gains no access, and a sole owner's pull requests would need no
 * review.
 */
async function chooseOwners(call: CommandCall, { github, login }: RemoteState, { approvers }: Ownership) {
  const owners = new Set<string>();
  for (const name of approvers.flat().filter((each) => approvers.every((names) => names.includes(each)))) {
    const isTeam = name.includes("/");
    const mayOwn = isTeam || ["write", "maintain", "admin"].includes(await roleOf(github, name, call));
    if (mayOwn) owners.add(name);
  }
  return [...owners.add(login.toLowerCase())];
}

/** Returns the CODEOWNERS text. Appends all needed paths if any has no owner, or an owner who may not approve. */
function withOwners({ text, rules, needed, outsiders }: Ownership, owners: readonly string[]): string {
  const hasUnsafeOwners = (names: readonly string[]) =>
    names.length === 0 || names.some((name) => outsiders.includes(name));
  if (!needed.some((path) => ownersOf(path, rules).some(hasUnsafeOwners))) return text;

  const added = needed.map((path) => [toPattern(path), ...owners.map((name) => `@${name}`)].join(" ") + addedMark);
  const kept = text.split("\n").filter((line) => line !== heading && !added.includes(line));
  return `${kept.join("\n").trimEnd()}\n\n${heading}\n${added.join("\n")}\n`.trimStart();
}

/** Converts a path to a CODEOWNERS pattern. Unusual characters become `?`, because not all can be escaped. */
function toPattern(path: string): string {
  return path === "/" ? "*" : `/${path.replace(/[^\w./@+-]/g, "?")}`;
}
