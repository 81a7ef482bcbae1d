/** Lists skipped probes in the operation's result, so that they aren't mistaken for passed probes. */
import { noRoute } from "../../health/node-probes/api-server.ts";
import { describeUntested } from "../../health/node-probes/describe-untested.ts";
import type { ProbeResult, ProbeTarget } from "../../health/node-probes/probe-node.ts";
import type { Execution } from "../execution/execution.ts";
import { mustStillPass } from "../rules/attribute-regressions.ts";

/** Adds a note for the probes that couldn't run, unless `--allow` has disabled them. */
export function noteUntested(probeTargets: readonly ProbeResult[], { progress, intent }: Execution): void {
  const wanted = probeTargets.filter((one) => mustStillPass(one, intent.consents));
  for (const text of describeUntested(wanted)) progress.note(`Probes skipped on one or more nodes: ${text}.`);
}

/**
 * Adds a note for the probes that won't run after a change. Test pod probes are reported separately.
 * @param notPassing the probes that the node didn't pass before the change
 * @param withoutRoute the probes for which the runner has no network route
 */
export function noteLeftOut(
  notPassing: readonly ProbeResult[],
  withoutRoute: readonly ProbeTarget[],
  execution: Execution,
): void {
  // Skip the failures of probes that only run around a change, because the plan already lists the pods that are down.
  const isFailedChangeProbe = ({ probe, state }: ProbeResult) => probe.use === "change" && state === "fails";
  const explained = notPassing
    .filter((one) => !one.probe.podChecks && !isFailedChangeProbe(one))
    .map((one) => ({ ...one, whyUntested: one.whyUntested ?? whyLeftOut(one) }));
  noteUntested([...withoutRoute.map((one) => ({ ...one, ...noRoute })), ...explained], execution);
}

function whyLeftOut({ state }: ProbeResult): string {
  return state === "fails"
    ? "the probe was already failing before the change"
    : "the probe was inconclusive before the change";
}
