/** Asks what Renovate should do with new versions, and plans its configuration. */

import type { CommandCall } from "../../terminal/command.ts";
import { chooseRenovate, type RenovateAnswer } from "../choose.ts";
import type { SetupLayout } from "../plan-settings.ts";
import type { SetupState } from "../setup-state.ts";
import type { SetupStep } from "../setup-step.ts";
import { disablesOurManagers, readAnswer, readConfig, withRules } from "./edit-config.ts";
import { findVersionPatterns, type VersionPattern } from "./find-versions.ts";
import { renovateRules } from "./renovate-rules.ts";

export interface RenovatePlan {
  readonly answer: RenovateAnswer;
  /** After the merge, one of our managers finds the Talos version. */
  readonly followsTalos: boolean;
  readonly files: readonly (readonly [path: string, text: string])[];
  /** The manual steps for the user. */
  readonly steps: readonly SetupStep[];
}

/** The config for a repository that is new to Renovate. Limiting the managers avoids pull requests for apps. */
const firstConfig = {
  path: "renovate.json",
  text: '{\n  "enabledManagers": ["custom.regex", "github-actions"]\n}\n',
};

const installRenovate: SetupStep = {
  title: "Install Renovate for this repository",
  manual: "Open https://github.com/apps/renovate.",
};

const enableManagers: SetupStep = {
  title: "Add custom.regex to enabledManagers in Renovate's configuration",
  manual: "Until then, Renovate doesn't find your Talos and Kubernetes versions.",
};

/**
 * Asks the Renovate question, and plans the matching rules.
 *
 * The rules go into the repository's own config file, which takes precedence over presets.
 * @throws UserError `input_invalid` if that file must be changed but is invalid
 */
export async function planRenovate(call: CommandCall, state: SetupState, layout: SetupLayout): Promise<RenovatePlan> {
  const { files, local } = state;
  const existing = await readConfig(files, call);
  const config = existing ?? firstConfig;
  const current = readAnswer(config);
  const answer = await chooseRenovate({ call, state }, current);
  if (answer === "none" && current === "none") return { answer, followsTalos: false, files: [], steps: [] };

  const versions = await findVersionPatterns(layout, local);
  const text = withRules(config, renovateRules(answer, versions));
  const steps = [
    ...(existing === undefined ? [installRenovate] : []),
    ...(disablesOurManagers(config) ? [enableManagers] : []),
    ...planUnfound(versions),
  ];
  return {
    // Report what the rules really do: without a version to update, "merge" adds no automerge rule.
    answer: readAnswer({ ...config, text }),
    followsTalos: answer !== "none" && versions.some(({ product }) => product === "Talos"),
    files: [[config.path, text]],
    steps: answer === "none" ? [] : steps,
  };
}

function planUnfound(versions: readonly VersionPattern[]): readonly SetupStep[] {
  return ["Talos", "Kubernetes"]
    .filter((name) => !versions.some(({ product }) => product === name))
    .map((name) => ({
      title: `Tell Renovate where your ${name} version is, because setup found none that Renovate can edit`,
      manual: "See docs/guides/renovate.md.",
    }));
}
