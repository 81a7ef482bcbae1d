/** A healthy node may still run its old processes, and keep only its old connections. */
import { findGaps } from "../../health/effects/find-gaps.ts";
import type { Gap, GapSource } from "../../health/effects/gap.ts";
import { judgeGaps } from "../../health/effects/judge-gaps.ts";
import { kubernetesSilent, type Symptom } from "../../health/node-symptoms.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { BasicNodeContext } from "../execution/node-task.ts";

type EffectWatch = Pick<BasicNodeContext, "node" | "ports" | "kubernetesName" | "before" | "signal">;

export interface EffectSample {
  readonly symptoms: readonly Symptom[];
  readonly gaps: readonly Gap[];
}

export const lockedOut: Symptom = { kind: "locked-out", text: "it accepts no new connection from this runner" };

/**
 * Lists what keeps a node's new config from being in effect. Empty if its change has no config.
 * @param earlier the gaps at the start of the stabilization time
 */
export async function sampleEffects(
  context: EffectWatch,
  facts: NodeFacts,
  earlier?: readonly Gap[],
): Promise<EffectSample> {
  const { effects } = context.before ?? {};
  if (await isLockedOut(context)) return { symptoms: [lockedOut], gaps: [] };
  if (effects === undefined) return { symptoms: [], gaps: [] };

  try {
    const gaps = await findGaps(gapSourceOf(context, facts), effects.evidence);
    return { symptoms: judgeGaps(gaps, effects, earlier), gaps };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const symptom: Symptom = error.code.startsWith("kubernetes_")
      ? kubernetesSilent
      : { kind: "silent", text: error.message };
    return { symptoms: [symptom], gaps: [] };
  }
}

/** Checks whether a new config has closed a route by which a new run would reach the node. */
export async function isLockedOut({ node, before, ports, signal }: EffectWatch): Promise<boolean> {
  if (before?.endpoints === undefined) return false;
  return !(await ports.components.acceptsConnection(node, before.endpoints, { signal }));
}

/** Leaves Kubernetes out if the node's task has begun without it. */
export function gapSourceOf({ node, ports, kubernetesName, signal }: EffectWatch, facts: NodeFacts): GapSource {
  const kubernetes = kubernetesName === undefined ? undefined : ports.probes.kubernetes;
  return { node, facts, nodes: ports.components, liveNodes: ports.liveNodes, kubernetes, signal };
}
