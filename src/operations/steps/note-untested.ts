/** A probe that can't run is never a pass, so the operation's result names it. */
import { noRoute } from "../../health/node-probes/api-server.ts";
import { describeUntested } from "../../health/node-probes/describe-untested.ts";
import type { ProbeResult, ProbeTarget } from "../../health/node-probes/probe-node.ts";
import type { Execution } from "../execution/execution.ts";
import { mustStillPass } from "../rules/attribute-regressions.ts";

/** Notes the probes that couldn't run, unless a consent has turned them off. */
export function noteUntested(probeTargets: readonly ProbeResult[], { progress, intent }: Execution): void {
  const wanted = probeTargets.filter((one) => mustStillPass(one, intent.consents));
  for (const text of describeUntested(wanted)) progress.note(`Probes skipped on one or more nodes: ${text}.`);
}

/** Notes the probes that won't run after a change, because the node hasn't passed them before. The test pod has its own notes. */
export function noteLeftOut(
  lacking: readonly ProbeResult[],
  withoutRoute: readonly ProbeTarget[],
  execution: Execution,
): void {
  // The plan names the pods that are down already.
  const isUntold = ({ probe, state }: ProbeResult) => !probe.podChecks && (probe.use !== "change" || state !== "fails");
  const explained = lacking
    .filter(isUntold)
    .map((one) => ({ ...one, whyUntested: one.whyUntested ?? whyLeftOut(one) }));
  noteUntested([...withoutRoute.map((one) => ({ ...one, ...noRoute })), ...explained], execution);
}

function whyLeftOut({ state }: ProbeResult): string {
  return state === "fails"
    ? "the probe was already failing before the change"
    : "the probe was inconclusive before the change";
}
