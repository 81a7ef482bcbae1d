import type { ProbeResult } from "./probe-node.ts";

/**
 * Says which probes couldn't run, with one text for each reason: "time servers, because …".
 *
 * The texts name no node, so that a report has each only once.
 */
export function describeUntested(probeTargets: readonly ProbeResult[]): readonly string[] {
  const untested = probeTargets.filter(({ whyUntested }) => whyUntested !== undefined);
  return [...Map.groupBy(untested, ({ whyUntested }) => whyUntested)].map(([reason, alike]) => {
    const topics = new Set(alike.map(({ probe }) => probe.topic ?? "pods"));
    return `${[...topics].join(", ")}, because ${reason}`;
  });
}
