/**
 * Stops the apps that have volumes while their storage still runs. A node that shuts down with a network volume
 * mounted can hang, or lose the writes that it can't flush anymore.
 *
 * Rook and Longhorn both advise scaling such apps to zero first. That would have to be undone after the power returns,
 * and so would a cordon. So we delete the pods instead, and pause the scheduler, which keeps their replacements pending.
 * @see https://rook.io/docs/rook/latest-release/Upgrade/node-maintenance/
 * @see https://github.com/longhorn/longhorn/issues/11371
 */

import pMap from "p-map";
import type { KubernetesFacts, KubernetesPod } from "../../health/observation.ts";
import { findServedStorage } from "../../health/operators/table.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { poll, type Timing } from "../execution/poll.ts";
import type { ShutdownPorts } from "./shutdown-ports.ts";
import { tryBriefly } from "./try-briefly.ts";

/** `still-running`: a pod or a volume outlasted its time. `unknown`: Kubernetes stopped answering. */
export type AppsOutcome = "stopped" | "still-running" | "unknown";

/** The scheduler's leader works for another 10 seconds after it has lost its Lease. */
const stepDownMs = 12_000;
/** Another scheduler takes over a Lease that hasn't changed for 15 seconds. */
const renewMs = 3_000;
/** How long the volumes get to detach, after the last grace period or the last pod has ended. */
const detachMs = 20_000;
/** How long to repeat a failed read, so that one lost answer doesn't stop the storage under its apps. */
const retrySeconds = 15;
const pauseMs = 1_000;
const concurrency = 16;

/** Lists the pods to stop. The storage's own pods keep running, and a pod without an owner would never come back. */
export function listApps(kubernetes: KubernetesFacts): readonly KubernetesPod[] {
  const readyNodes = new Set(kubernetes.nodes.filter(({ ready }) => ready).map(({ name }) => name));
  return kubernetes.pods
    .filter((pod) => usesVolume(pod) && readyNodes.has(pod.node ?? ""))
    .filter((pod) => pod.owner !== undefined && !pod.mirror && findServedStorage(pod) === undefined);
}

function usesVolume({ claims = [], phase }: KubernetesPod): boolean {
  return claims.length > 0 && phase !== "Succeeded" && phase !== "Failed";
}

/**
 * Keeps the scheduler from placing pods until the signal aborts, by taking its Lease again and again.
 *
 * Nothing needs to be undone, even if this process dies: a scheduler takes the Lease back 15 seconds later.
 */
export async function pauseScheduler({ kubernetesControl }: ShutdownPorts, timing: Timing): Promise<void> {
  const { clock, signal } = timing;
  try {
    for (;;) {
      await tryBriefly((limit) => kubernetesControl.startElection("kube-scheduler", limit), timing);
      await clock.sleep(renewMs, signal);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/**
 * Deletes the apps' pods regardless of disruption budgets, and waits until their volumes are detached.
 *
 * Start `pauseScheduler` first.
 */
export async function stopApps(ports: ShutdownPorts, timing: Timing): Promise<AppsOutcome> {
  const { clock, signal } = timing;
  await clock.sleep(stepDownMs, signal);

  const before = await poll(() => readKubernetes(ports, timing), timing, retrySeconds);
  if (before === undefined) return "unknown";

  const apps = listApps(before);
  // One time limit covers all pods, so that an API that hangs costs it only once.
  await tryBriefly(
    (limit) =>
      pMap(apps, (pod) => ports.kubernetesControl.deletePod(pod, limit).catch(ignoreUserError), { concurrency }),
    timing,
  );
  return waitForApps(apps, ports, timing);
}

async function waitForApps(apps: readonly KubernetesPod[], ports: ShutdownPorts, timing: Timing): Promise<AppsOutcome> {
  const { clock, signal } = timing;
  const deletedAt = clock.now();
  const nodeNames = [...new Set(apps.flatMap(({ node }) => node ?? []))];
  let lastTerminatingAt = deletedAt;

  for (;;) {
    const kubernetes = await poll(() => readKubernetes(ports, timing), timing, retrySeconds);
    if (kubernetes === undefined) return "unknown";

    // This includes a replacement that names its node, and so doesn't need the scheduler.
    const running = listApps(kubernetes);
    const isInGracePeriod = ({ grace }: KubernetesPod) => clock.now() < deletedAt + (grace?.seconds ?? 0) * 1000;
    if (running.some(isInGracePeriod)) lastTerminatingAt = clock.now();

    if (running.length === 0 && (await areDetached(nodeNames, kubernetes, ports, timing))) return "stopped";
    if (clock.now() >= lastTerminatingAt + detachMs) return "still-running";
    await clock.sleep(pauseMs, signal);
  }
}

/** A Node doesn't say which pod uses a volume, so this checks that it has no more volumes than its pods claim. */
async function areDetached(
  nodeNames: readonly string[],
  { pods }: KubernetesFacts,
  { kubernetesControl }: ShutdownPorts,
  timing: Timing,
): Promise<boolean> {
  const podsByNode = Map.groupBy(pods.filter(usesVolume), ({ node }) => node);
  const answers = await pMap(nodeNames, async (name) => {
    const volumes = await tryBriefly((limit) => kubernetesControl.volumesOn(name, limit), timing);
    const claims = new Set(podsByNode.get(name)?.flatMap((pod) => pod.claims ?? []));
    return volumes !== undefined && new Set([...volumes.attached, ...volumes.inUse]).size <= claims.size;
  });
  return answers.every(Boolean);
}

async function readKubernetes({ kubernetes }: ShutdownPorts, timing: Timing): Promise<KubernetesFacts | undefined> {
  const reading = await tryBriefly((limit) => kubernetes.observe(limit), timing);
  return reading?.kind === "read" ? reading.facts : undefined;
}
