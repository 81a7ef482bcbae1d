import type { GateFinding } from "../../../health/gate.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import { parseImageReference } from "../../../talos/images/image-reference.ts";
import { isNewerMinor } from "../../../talos/releases.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

/** Warns about the checks that are skipped because an upgrade involves a Talos version that we have no data for. */
export function gateNewerTalos({ intent, prepared, rounds = [] }: ExecutablePlan): readonly GateFinding[] {
  const intermediateVersions = rounds.flatMap((round) => (round.kind === "talos" ? [round.version] : []));
  const changesKubernetes = intent.kubernetesVersion !== undefined || rounds.some(({ kind }) => kind === "kubernetes");
  const finalVersions = intent.nodes.flatMap(({ node, target }) => {
    if (target?.image !== undefined) return parseImageReference(target.image)?.tag ?? [];
    return changesKubernetes ? (factsIn(prepared.observation, node.name)?.version ?? []) : [];
  });

  const unchecked = [...new Set([...intermediateVersions, ...finalVersions])].filter(isNewerMinor);
  const guessed = intermediateVersions.filter(isNewerMinor);

  const base = { code: "version_unchecked", severity: "warning", evidence: [] } as const;
  return [
    ...unchecked.map((version) => ({
      ...base,
      message: `Cannot check what Talos ${version} changes, and which Kubernetes versions it supports`,
      hint: "Read Talos' release notes and support matrix, or update talos-chatops.",
    })),
    ...guessed.map((version) => ({
      ...base,
      message: `The sync passes through Talos ${version}, because talos-chatops knows no later patch release`,
      hint: "To choose the patch release yourself, sync one minor version at a time.",
    })),
  ];
}
