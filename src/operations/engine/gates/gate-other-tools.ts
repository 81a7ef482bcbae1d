import type { GateFinding } from "../../../health/gate.ts";
import { gateOmni } from "../../../health/gates/gate-omni.ts";
import { gateUpgraderConflict } from "../../../health/gates/gate-upgraders.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { findKubernetesNode, runningComponents } from "../../../health/kubernetes-objects.ts";
import { type ExecutablePlan, kubernetesVersionsOf } from "../planning/executable-plan.ts";

/** Reports the other tools that manage what the plan changes: Omni, tuppr and system-upgrade-controller. */
export function gateOtherTools(plan: ExecutablePlan): readonly GateFinding[] {
  if (plan.intent.traits.lock === "none") return [];

  const { observation } = plan.prepared;
  const changes = { Talos: listTalosChanges(plan), Kubernetes: listKubernetesChanges(plan) };
  return [...gateOmni(observation), ...gateUpgraderConflict(observation, changes)];
}

/** Lists the Kubernetes names of the nodes whose Talos version may change. */
function listTalosChanges({
  intent: { traits },
  rollouts = [],
  prepared: { observation },
}: ExecutablePlan): readonly string[] {
  const work = rollouts.flatMap(({ tasks }) => tasks.map(({ intent }) => intent));
  const byNode = Map.groupBy(work, ({ node }) => node.name);

  return observation.nodes.flatMap((observed) => {
    const { node, reading } = observed;
    if (reading.kind !== "read") return [];

    // A rollback always counts, because the other boot entry can have any version.
    const changesVersion = ({ target }: NodeIntent) =>
      traits.choosesBootEntry || (target?.version ?? reading.facts.version) !== reading.facts.version;
    const changes = byNode.get(node.name)?.some(changesVersion);
    return changes ? (findKubernetesNode(observed, observation.kubernetes)?.name ?? []) : [];
  });
}

function listKubernetesChanges({ intent, rounds = [], prepared }: ExecutablePlan): readonly string[] {
  const { kubernetes } = prepared.observation;
  const target = intent.kubernetesVersion ?? kubernetesVersionsOf(rounds).at(-1);
  if (target === undefined || kubernetes.kind === "problem") return [];

  return runningComponents(kubernetes.facts).flatMap(({ node, version }) => (version === target ? [] : [node]));
}
