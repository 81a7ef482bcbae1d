/** Verifies that a config has taken effect. A healthy node may still run old processes or refuse new connections. */

import { findBlockingMismatches } from "../../health/effects/blocking-mismatches.ts";
import { findMismatches } from "../../health/effects/find-mismatches.ts";
import type { Mismatch, MismatchSource } from "../../health/effects/mismatch.ts";
import { kubernetesUnreachableSymptom, type Symptom } from "../../health/node-symptoms.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { WaitContext } from "../execution/node-task.ts";
import { apiSeconds, poll } from "../execution/poll.ts";
import { unhealthy } from "./unhealthy.ts";

type EffectWatch = Pick<WaitContext, "node" | "ports" | "kubernetesName" | "before" | "signal">;

export interface EffectSample {
  readonly symptoms: readonly Symptom[];
  readonly mismatches: readonly Mismatch[];
}

const lockedOut: Symptom = { kind: "locked-out", text: "it doesn't accept new connections from this runner" };

/**
 * Compares a node's config with its running state. `findBlockingMismatches` decides which mismatches are symptoms.
 * A lockout or a failed read is a symptom too.
 * @param earlier the mismatches at the start of the stabilization time
 */
export async function sampleEffects(
  context: EffectWatch,
  facts: NodeFacts,
  earlier?: readonly Mismatch[],
): Promise<EffectSample> {
  const { effects } = context.before ?? {};
  if (await isLockedOut(context)) return { symptoms: [lockedOut], mismatches: [] };
  if (effects === undefined) return { symptoms: [], mismatches: [] };

  try {
    const mismatches = await findMismatches(mismatchSourceOf(context, facts), effects.names);
    return { symptoms: findBlockingMismatches(mismatches, effects, earlier), mismatches };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const symptom: Symptom = error.code.startsWith("kubernetes_")
      ? kubernetesUnreachableSymptom
      : { kind: "silent", text: error.message };
    return { symptoms: [symptom], mismatches: [] };
  }
}

/** Checks whether the change has closed a route by which a new run would reach the node. */
async function isLockedOut({ node, before, ports, signal }: EffectWatch): Promise<boolean> {
  if (before?.endpoints === undefined) return false;
  return !(await ports.components.acceptsConnection(node, before.endpoints, { signal }));
}

/** Waits until the node accepts a new connection. @throws UnhealthyNodeError */
export async function requireReachable(context: WaitContext): Promise<void> {
  const tryConnect = async () => ((await isLockedOut(context)) ? undefined : true);
  if (!(await poll(tryConnect, context, apiSeconds))) throw unhealthy(context.node, [lockedOut]);
}

/** Builds the input for `findMismatches`. Kubernetes is omitted if the node's task started without it. */
export function mismatchSourceOf(
  { node, ports, kubernetesName, signal }: EffectWatch,
  facts: NodeFacts,
): MismatchSource {
  const kubernetes = kubernetesName === undefined ? undefined : ports.probes.kubernetes;
  return { node, facts, nodes: ports.components, liveNodes: ports.liveNodes, kubernetes, signal };
}
