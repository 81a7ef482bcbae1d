import type { GateFinding } from "../../../health/gate.ts";
import { gateOmni } from "../../../health/gates/gate-omni.ts";
import { gateUpgraderConflict } from "../../../health/gates/gate-upgraders.ts";
import { findKubernetesNode, runningComponents } from "../../../health/kubernetes-objects.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

/** Reports the other tools that manage what the plan changes: Omni, tuppr and system-upgrade-controller. */
export function gateOtherTools(plan: ExecutablePlan): readonly GateFinding[] {
  if (plan.intent.traits.lock === "none") return [];

  const { observation } = plan.prepared;
  const changes = { Talos: listTalosChanges(plan), Kubernetes: listKubernetesChanges(plan) };
  return [...gateOmni(observation), ...gateUpgraderConflict(observation, changes)];
}

function listTalosChanges({ passes = [], prepared: { observation } }: ExecutablePlan): readonly string[] {
  const work = passes.flatMap(({ tasks }) => tasks.map(({ intent }) => intent));
  const byNode = Map.groupBy(work, ({ node }) => node.name);

  return observation.nodes.flatMap((observed) => {
    const { node, reading } = observed;
    const targets = byNode.get(node.name)?.flatMap(({ target }) => target?.version ?? []) ?? [];
    const changes = reading.kind === "read" && targets.some((version) => version !== reading.facts.version);
    return changes ? (findKubernetesNode(observed, observation.kubernetes)?.name ?? []) : [];
  });
}

function listKubernetesChanges({ intent, rounds = [], prepared }: ExecutablePlan): readonly string[] {
  const { kubernetes } = prepared.observation;
  const versions = rounds.flatMap((round) => (round.kind === "kubernetes" ? [round.version] : []));
  const target = intent.kubernetesVersion ?? versions.at(-1);
  if (target === undefined || kubernetes.kind === "problem") return [];

  return runningComponents(kubernetes.facts).flatMap(({ node, version }) => (version === target ? [] : [node]));
}
