/** The probes that every change and `health` use. After a change to the list, run `npm run generate:docs`. */

import { UserError } from "../../shared/errors.ts";
import { apiClients, kubeletRoute } from "./api-server.ts";
import { names, registries, time } from "./egress.ts";
import { endpoint, virtualIpHolder, virtualIpLink } from "./endpoint.ts";
import { clusterNames, outsideNames, podNetwork, podStart, searchList } from "./new-pod.ts";
import { podLimit } from "./pod-limit.ts";
import { findPodTargets } from "./pod-targets.ts";
import { apps, daemonSets, resources } from "./pods.ts";
import type { Outcome, PodRun, Probe, ProbeSource } from "./probe.ts";

/** All probes, by the name that the journal stores. Causes come before their effects. */
export const probes: ReadonlyMap<string, Probe> = new Map([
  ["names", names],
  ["registry", registries],
  ["time", time],
  ["api-client", apiClients],
  ["virtual-ip-link", virtualIpLink],
  ["virtual-ip-holder", virtualIpHolder],
  ["endpoint", endpoint],
  ["kubelet-route", kubeletRoute],
  ["resources", resources],
  ["pod-limit", podLimit],
  ["daemon-set", daemonSets],
  ["pod-start", podStart],
  ["pod-network", podNetwork],
  ["cluster-names", clusterNames],
  ["outside-names", outsideNames],
  ["search-list", searchList],
  ["apps", apps],
]);

export interface ProbeTarget {
  /** The names of the probe and of its subject, as the journal stores them: `registry:ghcr.io/siderolabs/flannel`. */
  readonly key: string;
  readonly probe: Probe;
  readonly subject: string;
}

export type ProbeResult = ProbeTarget & Outcome;

/** Lists the targets that can be tested on a node now, optionally only for the probes with the given `use`. */
export function listProbeTargets(source: ProbeSource, use?: Probe["use"]): readonly ProbeTarget[] {
  const chosen = [...probes].filter(([, probe]) => use === undefined || probe.use === use);
  const keys = chosen.flatMap(([name, probe]) => {
    // A probe without subjects runs once, with a key such as `time:`.
    const subjects = probe.subjects?.(source) ?? [""];
    return subjects.map((subject) => `${name}:${subject}`);
  });
  return parseProbeTargets([...new Set(keys)]);
}

/** Parses stored target keys. Unknown probes, which come from another version of talos-chatops, are skipped. */
export function parseProbeTargets(keys: readonly string[]): readonly ProbeTarget[] {
  return keys.flatMap((key) => {
    const [name = "", ...rest] = key.split(":");
    const probe = probes.get(name);
    return probe === undefined ? [] : [{ key, probe, subject: rest.join(":") }];
  });
}

/**
 * Probes all targets at the same time. A target that can't be tested is `unknown`.
 * @throws UserError `lock_held`
 */
export function runProbes(source: ProbeSource, probeTargets: readonly ProbeTarget[]): Promise<readonly ProbeResult[]> {
  let podRun: Promise<PodRun> | undefined;
  const runPodOnce = () => {
    podRun ??= runPod(source, probeTargets);
    return podRun;
  };

  const test = async ({ key, probe, subject }: ProbeTarget): Promise<ProbeResult> => {
    if (probe.podChecks && source.runTestPod === undefined) return { key, probe, subject, state: "gone" };
    return { key, probe, subject, ...(await probe.test(source, subject, runPodOnce).catch(toUnknownOutcome)) };
  };
  return Promise.all(probeTargets.map(test));
}

function toUnknownOutcome(error: unknown): Outcome {
  if (!(error instanceof UserError) || error.code === "lock_held") throw error;
  if (error.code !== "credential_invalid") return { state: "unknown" };
  return { state: "unknown", whyUntested: "the talosconfig doesn't have the required permission" };
}

async function runPod(source: ProbeSource, probeTargets: readonly ProbeTarget[]): Promise<PodRun> {
  const { node, facts, server, runTestPod } = source;
  if (runTestPod === undefined) throw new Error("only an operation can run a test pod");

  const nodeName = facts.kubernetesName ?? node.name;
  const targets = await findPodTargets(nodeName, source);
  const checks = [...new Set(probeTargets.flatMap(({ probe }) => probe.podChecks?.(targets) ?? []))];
  return { targets, result: await runTestPod({ nodeName, server, checks }) };
}

/** Completes "The node is unhealthy: …" for a probe that fails, or may fail. */
export function describeProbeFailure({ probe, subject, state, text }: ProbeResult): string {
  const failure = probe.describeProbeFailure(subject);
  return text ?? (state === "unknown" ? `the probe was inconclusive, so it is possible that ${failure}` : failure);
}
