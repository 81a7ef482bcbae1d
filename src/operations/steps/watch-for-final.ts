import type { Symptom } from "../../health/node-symptoms.ts";
import { keyOf } from "../rules/classify-failure.ts";
import type { NodeWatch } from "./read-symptoms.ts";
import { unhealthy } from "./unhealthy.ts";

/** How long an `isFinal` symptom is tolerated. During boot, services can fail and a DHCP hostname can be late. */
const finalSeconds = 30;

/**
 * Returns a function to call on each poll. The function throws UnhealthyNodeError once a symptom looks permanent.
 *
 * For example, if the kubelet exits at each start because of an unknown flag, the wait ends after 30 seconds instead of
 * timing out. Three crashes of a static pod also end the wait. Symptoms from before the change are ignored, because a
 * repaired node still reports its earlier failures for a while.
 */
export function watchForFinal({ node, before, clock }: Pick<NodeWatch, "node" | "before" | "clock">) {
  const finalSince = new Map<string, number>();
  const findCrashLoop = watchForCrashLoop();
  const isNew = (symptom: Symptom) => !before?.symptoms.includes(keyOf(symptom));
  return (symptoms: readonly Symptom[]): void => {
    const crashing = findCrashLoop(symptoms);
    if (crashing && isNew(crashing)) throw unhealthy(node, [crashing]);

    // Reset a timer only when its symptom is gone. While a service restarts, the symptom briefly isn't final.
    const currentKeys = symptoms.map(keyOf);
    for (const key of finalSince.keys()) {
      if (!currentKeys.includes(key)) finalSince.delete(key);
    }

    for (const symptom of symptoms.filter((one) => one.isFinal && isNew(one))) {
      const since = finalSince.get(keyOf(symptom)) ?? clock.now();
      finalSince.set(keyOf(symptom), since);
      if (clock.now() - since >= finalSeconds * 1000) throw unhealthy(node, [symptom]);
    }
  };
}

/** The number of restarts that counts as a crash loop. With the kubelet's back-off, they take at least 30 seconds. */
const maxCrashes = 3;

/** Returns a function that detects a crash-looping static pod, unless another symptom could explain the crashes. */
function watchForCrashLoop(): (symptoms: readonly Symptom[]) => Symptom | undefined {
  let countingFrom: Symptom | undefined;
  return (symptoms) => {
    // Talos also reports an unready static pod as an unmet machine condition.
    // See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/machine_status.go.
    const [symptom, ...others] = symptoms.filter(({ kind }) => kind !== "machine");
    if (others.length > 0) {
      countingFrom = undefined;
      return undefined;
    }
    // Keep counting, because the pod can look healthy between two crashes.
    if (symptom?.restarts === undefined) return undefined;

    const isOtherPod = countingFrom?.name !== symptom.name;
    const wasResetByNewManifest = symptom.restarts < (countingFrom?.restarts ?? 0);
    if (isOtherPod || wasResetByNewManifest) countingFrom = symptom;
    const crashes = symptom.restarts - (countingFrom?.restarts ?? 0);
    return crashes >= maxCrashes ? { ...symptom, text: `${symptom.name} is crash-looping` } : undefined;
  };
}
