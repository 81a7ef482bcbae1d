import type { GateFinding } from "../../../health/gate.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { shortList } from "../../../shared/plain-text.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

/** Requires consent for a network change that can't be applied in try mode. */
export function gateUntriedNetwork(plan: ExecutablePlan): readonly GateFinding[] {
  const names = listUntried(plan);
  if (names.length === 0) return [];

  const message = `The network change can't be tried on ${shortList(names, 8)}, so it can't be rolled back if it cuts a node off`;
  const evidence = ["a node that is cut off stays offline until its config is replaced at its console"];
  const hint =
    plan.prepared.command.name === "apply"
      ? "`sync` tries a network change on the running node first."
      : "Talos can only try a change that needs no reboot, on a node that has no staged config and isn't in try mode.";
  return [requireConsent("network", { code: "dangerous_change", message, evidence, hint }, plan.intent.consents)];
}

/** Names the nodes with a network change that isn't tried. A revert doesn't count: it restores settings that worked. */
export function listUntried({ rollouts = [], rounds, nodesToRevert = [] }: ExecutablePlan): readonly string[] {
  const names = rollouts.flatMap(({ tasks }, index) =>
    tasks
      .filter(({ networkChange }) => networkChange === "untried")
      .map(({ intent }) => intent.node.name)
      .filter((name) => !isRevertOf(name, { nodesToRevert, rounds: rounds?.slice(index) })),
  );
  return [...new Set(names)];
}
