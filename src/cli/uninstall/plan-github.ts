/**
 * Plans the removal of our resources on GitHub. Secrets are deleted before the branch protection that guards them.
 *
 * The receipt (setup/receipt.ts) lists what `setup` created. Workflows are disabled separately, in plan-workflows.ts.
 */
import { deleteRuleset, findRuleset, listRequiredChecks, rulesetName } from "../../adapters/github/branch-rules.ts";
import { deleteLabel, dismissIssue, listMarkedIssues } from "../../adapters/github/clean-repository.ts";
import { findLabel } from "../../adapters/github/configure-repository.ts";
import { deleteBranch, listProposedBranches } from "../../adapters/github/setup-pull-request.ts";
import { labelsOf } from "../setup/plan-repository.ts";
import { receiptVariable, writeReceipt } from "../setup/receipt.ts";
import type { RemoteState } from "../setup/setup-state.ts";
import { readBranchGuard, whyUnguarded } from "../setup/why-unguarded.ts";
import type { CommandCall } from "../terminal/command.ts";
import { type CredentialsRemoval, findEnvironmentNeedingRuleset, planCredentials } from "./plan-credentials.ts";
import { planFileRemoval } from "./plan-file-removal.ts";
import { joinRemovals, notCreated, type Removal } from "./removal.ts";
import { type RemovalState, type UninstallState, validSettings } from "./uninstall-state.ts";

/** Plans the removal from the repository. Without a token, only the files in the working tree are covered. */
export async function planGitHub(call: CommandCall, state: UninstallState): Promise<Removal> {
  const { remote } = state;
  if (remote === undefined) {
    const manual =
      "Run gh auth login or set GITHUB_TOKEN, pass --repository unless it is your remote origin, and run uninstall again.";
    const unread = [{ title: "GitHub: the token or the repository is unknown", manual }];
    // Secrets may remain on GitHub, so keep the code owners that protect them.
    return { ...(await planFileRemoval(call, state, { keepsOwners: true })), unread };
  }

  const credentials = await planCredentials(call, state, remote);
  // Keep the branch protection for any remaining environment secret, even if the settings trusted every writer.
  const protectedEnvironment = findEnvironmentNeedingRuleset(credentials, remote, { trustsWriters: false });
  const removal = joinRemovals([
    credentials,
    await planExposed(call, state, remote, credentials),
    await planRuleset(call, state, remote, protectedEnvironment),
    await planIssues(call, remote),
    await planLabels(call, state, remote),
    await planBranches(call, remote),
    await planRequiredChecks(call, remote),
    await planFileRemoval(call, state, { keepsOwners: protectedEnvironment !== undefined }),
    planForkApproval(state),
    credentials.hasTalosconfig ? { kept: [certificate] } : {},
  ]);
  return joinRemovals([removal, planReceipt(call, state, remote, removal.keptReceiptLines)]);
}

const certificate = {
  title: "The admin certificate from TALOSCONFIG stays valid, because Talos can't revoke it",
  manual:
    "If setup issued it, it expires after one year. If anyone may have a copy, rotate the CA. See docs/guides/rotate-keys.md.",
};

/**
 * Plans manual steps to delete the remaining secrets that are already exposed.
 *
 * Keeping the ruleset doesn't protect such secrets, for example before the pull request of `setup` is merged.
 */
async function planExposed(
  call: CommandCall,
  state: UninstallState,
  remote: RemoteState,
  { environmentsWithSecrets }: CredentialsRemoval,
): Promise<Removal> {
  if (environmentsWithSecrets.length === 0) return {};

  const branch = await readBranchGuard(call, remote, { settings: validSettings(state), files: state.files });
  const steps = environmentsWithSecrets
    .flatMap((place) => whyUnguarded(place, branch) ?? [])
    .map(({ reason }) => ({
      title: `Delete the remaining secrets, because ${reason}`,
      manual: "Open Settings, Environments.",
    }));
  return { steps };
}

/**
 * Plans to delete our ruleset if the receipt lists it and the user hasn't added rules.
 *
 * @param protectedEnvironment an environment whose remaining secrets need the ruleset. If set, the ruleset is kept.
 */
export async function planRuleset(
  call: CommandCall,
  { receipt }: RemovalState,
  { github }: RemoteState,
  protectedEnvironment: string | undefined,
): Promise<Removal> {
  const ruleset = await findRuleset(github, call);
  if (ruleset === undefined) return {};

  const subject = `ruleset "${rulesetName}"`;
  const keptReceiptLines = receipt.filter((line) => line === `ruleset ${rulesetName}`);
  const keep = (manual: string) => ({ kept: [{ title: `The ${subject}`, manual }], keptReceiptLines });
  if (keptReceiptLines.length === 0) return keep(notCreated);
  if (ruleset.hasOtherRules) return keep("It has rules that setup didn't add. Edit it under Settings, Rules.");
  if (protectedEnvironment)
    return keep(
      `It protects the remaining secrets in ${protectedEnvironment}. After you delete them, run uninstall again.`,
    );

  const apply = () => deleteRuleset(github, ruleset.id, call);
  return { steps: [{ title: `Delete the ${subject}`, manual: "Open Settings, Rules.", apply }] };
}

async function planIssues(call: CommandCall, { github, login }: RemoteState): Promise<Removal> {
  const steps = (await listMarkedIssues(github, login, call)).map(({ number, title }) => ({
    title: `Close the issue #${number}: ${title}`,
    manual: "Open Issues.",
    apply: () => dismissIssue(github, number, call),
  }));
  return { steps };
}

/** Plans to delete the labels that the receipt lists. */
export async function planLabels(call: CommandCall, state: RemovalState, { github }: RemoteState): Promise<Removal> {
  const created = state.receipt.flatMap((line) => /^label (.+)$/.exec(line)?.[1] ?? []);
  const parts: Removal[] = [];
  for (const name of new Set([...created, ...labelsOf(validSettings(state)?.bot)])) {
    if ((await findLabel(github, name, call)).kind === "missing") continue;

    const step = {
      title: `Delete the label ${name}`,
      manual: "Open Issues, Labels.",
      apply: () => deleteLabel(github, name, call),
    };
    parts.push(
      created.includes(name) ? { steps: [step] } : { kept: [{ title: `The label ${name}`, manual: notCreated }] },
    );
  }
  return joinRemovals(parts);
}

/** Plans to delete our branches. The branch of `uninstall` is kept until its pull request is merged or closed. */
async function planBranches(call: CommandCall, { github }: RemoteState): Promise<Removal> {
  const ofSetup = await listProposedBranches(github, "setup", call);
  const ofUninstall = (await listProposedBranches(github, "uninstall", call)).filter(({ pull }) => !pull?.isOpen);

  const parts = [...ofSetup, ...ofUninstall].map(({ name, pull, isDisposable }): Removal => {
    if (!isDisposable)
      return {
        kept: [{ title: `The branch ${name}`, manual: "It has commits that aren't part of any pull request." }],
      };

    const details = pull?.isOpen ? [`This closes ${pull.url}.`] : [];
    const apply = () => deleteBranch(github, name, call);
    return { steps: [{ title: `Delete the branch ${name}`, details, manual: "Open Code, Branches.", apply }] };
  });
  return joinRemovals(parts);
}

/** Plans manual steps to stop requiring our status checks. `setup` never adds such rules, so they are the user's. */
async function planRequiredChecks(call: CommandCall, { github, branch }: RemoteState): Promise<Removal> {
  const required = await listRequiredChecks(github, branch.name, call);
  const ours = new Set(required.filter((name) => /^talos (plan|drift|sync)( \/ |$)/.test(name)));
  const steps = [...ours].map((name) => ({
    title: `Stop requiring the check "${name}" for ${branch.name}`,
    manual:
      "Every pull request would wait for this check, including the one that removes the files. Open Settings, Rules or Branches.",
  }));
  return { steps };
}

function planForkApproval({ receipt }: UninstallState): Removal {
  if (!receipt.includes("fork approval")) return {};

  const title = 'The setting "Require approval for all external contributors"';
  const manual = "It protects your runners from forks. To disable it, open Settings, Actions, General.";
  return { kept: [{ title, manual }] };
}

/** Plans to update or delete the receipt. This step is last, so that an interrupted `uninstall` can be repeated. */
function planReceipt(
  call: CommandCall,
  { receipt }: UninstallState,
  remote: RemoteState,
  keptReceiptLines: readonly string[],
): Removal {
  const remainingLines = receipt.filter((line) => keptReceiptLines.includes(line));
  const title =
    remainingLines.length > 0 ? `Update the variable ${receiptVariable}` : `Delete the variable ${receiptVariable}`;
  const step = {
    title,
    manual: "Open Settings, Secrets and variables, Actions.",
    apply: () => writeReceipt(call, remote, remainingLines),
  };

  const kept = {
    title: `The variable ${receiptVariable}`,
    manual: "It tells the next uninstall what setup has created.",
  };
  return { steps: remainingLines.length < receipt.length ? [step] : [], kept: remainingLines.length > 0 ? [kept] : [] };
}
