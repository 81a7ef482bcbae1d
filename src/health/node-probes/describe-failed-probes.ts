/**
 * Runs the probes for `status`, `health` and plans.
 *
 * There is no baseline to compare with, so a probe that can also fail in a healthy cluster only causes a warning.
 */
import pMap from "p-map";
import { shortList } from "../../shared/plain-text.ts";
import type { GateFinding } from "../gate.ts";
import { findSymptoms } from "../node-conditions.ts";
import type { KubernetesReading, ObservedNode } from "../observation.ts";
import { describeUntested } from "./describe-untested.ts";
import { openSource, type ProbeAccess } from "./open-source.ts";
import type { ProbeSource } from "./probe.ts";
import { describeProbeFailure, listProbeTargets, type ProbeResult, type ProbeTarget, runProbes } from "./probe-node.ts";

/**
 * Gives one finding for each healthy node with a failed or inconclusive probe. Other gates report unhealthy nodes.
 * @param kubernetes a reading with all pods
 * @param access.withOptional also runs the probes that only `health` uses, and names those that can't run
 */
export async function describeFailedProbes(
  nodes: readonly ObservedNode[],
  kubernetes: KubernetesReading,
  access: ProbeAccess & { readonly withOptional?: boolean },
): Promise<readonly GateFinding[]> {
  const probeIfHealthy = async ({ node, reading }: ObservedNode) => {
    if (reading.kind !== "read" || findSymptoms({ node, reading }, kubernetes).length > 0) return [];

    const { facts } = reading;
    const steadySince = Number.POSITIVE_INFINITY; // No crash counts as recent.
    const source = await openSource({ node, facts, reading: kubernetes, steadySince }, access);
    const probeTargets = [...listProbeTargets(source, "always"), ...(access.withOptional ? listOptional(source) : [])];
    return [{ name: node.name, tested: await runAndConfirm(source, probeTargets) }];
  };
  const results = (await pMap(nodes, probeIfHealthy, { concurrency: 8, signal: access.signal })).flat();

  const failures = results.flatMap(({ name, tested }) => toFindings(name, tested));
  return access.withOptional ? [...failures, ...findUntested(results)] : failures;
}

/** Runs the probes, and retries the `health`-only probes that found an error. The second result counts. */
async function runAndConfirm(source: ProbeSource, targets: readonly ProbeTarget[]): Promise<readonly ProbeResult[]> {
  const results = await runProbes(source, targets);
  const unconfirmed = results.filter((result) => result.probe.use === "health" && isError(result));
  return [...results.filter((result) => !unconfirmed.includes(result)), ...(await runProbes(source, unconfirmed))];
}

const isError = ({ state, probe, onlyWarns }: ProbeResult) => state === "fails" && !probe.onlyWarns && !onlyWarns;

function findUntested(results: readonly { name: string; tested: readonly ProbeResult[] }[]): readonly GateFinding[] {
  const untested = results.flatMap(({ name, tested }) => describeUntested(tested).map((text) => ({ name, text })));
  return [...Map.groupBy(untested, ({ text }) => text)].map(([text, alike]) => {
    const names = alike.map(({ name }) => name);
    const message = `Probes skipped on ${shortList(names, 3)}: ${text}`;
    return { code: "probe_not_run", severity: "warning", message, evidence: [] };
  });
}

/** Lists the targets of the `health`-only probes. Hides the apps' pods, whose registries may need a pull secret. */
function listOptional(source: ProbeSource): readonly ProbeTarget[] {
  const pods = source.pods?.filter(({ namespace }) => namespace === "kube-system");
  return listProbeTargets({ ...source, pods }, "health");
}

function toFindings(name: string, results: readonly ProbeResult[]): readonly GateFinding[] {
  const errors = results.filter(isError);
  const warnings = results.filter((result) => result.state === "fails" && !isError(result));
  const failed = [...errors, ...warnings];
  const inconclusive = results.filter(({ state, whyUntested }) => state === "unknown" && whyUntested === undefined);
  const texts = [...failed, ...inconclusive].map(describeProbeFailure);
  if (texts.length === 0) return [];

  const severity = errors.length > 0 ? "error" : "warning";
  const message = `${name} runs, but ${texts[0]}`;
  const evidence = texts.slice(1).map((text) => `${name}: ${text}`);
  return [{ code: "probe_failed", severity, message, evidence, hint: failed[0]?.probe.advice, node: name }];
}
