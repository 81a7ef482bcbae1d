import type { ProbeResult } from "./probe-node.ts";

/**
 * Describes the probes that couldn't run, with one text for each reason: "time servers, because …".
 *
 * The texts don't mention the node, so that a report can deduplicate them.
 */
export function describeUntested(results: readonly ProbeResult[]): readonly string[] {
  const untested = results.filter(({ whyUntested }) => whyUntested !== undefined);
  return [...Map.groupBy(untested, ({ whyUntested }) => whyUntested)].map(([reason, alike]) => {
    const topics = new Set(alike.map(({ probe }) => probe.topic ?? "pods"));
    return `${[...topics].join(", ")}, because ${reason}`;
  });
}
