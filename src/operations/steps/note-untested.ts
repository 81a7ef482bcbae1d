/** A probe that can't run is never a pass, so the operation's result names it. */
import { noRoute } from "../../health/abilities/api-server.ts";
import { describeUntested } from "../../health/abilities/describe-untested.ts";
import type { Ability, TestedAbility } from "../../health/abilities/probe-node.ts";
import type { Execution } from "../execution/execution.ts";
import { hasToKeep } from "../rules/whose-fault.ts";

/** Notes the probes that couldn't run, unless a consent has turned them off. */
export function noteUntested(abilities: readonly TestedAbility[], { progress, intent }: Execution): void {
  const wanted = abilities.filter((one) => hasToKeep(one, intent.consents));
  for (const text of describeUntested(wanted)) progress.note(`Not tested on every node: ${text}.`);
}

/** Notes the probes that won't run after a change, because the node hasn't passed them before. The test pod has its own notes. */
export function noteLeftOut(
  lacking: readonly TestedAbility[],
  withoutRoute: readonly Ability[],
  execution: Execution,
): void {
  // The plan names the pods that are down already.
  const isUntold = ({ probe, state }: TestedAbility) =>
    !probe.podChecks && (probe.use !== "change" || state !== "fails");
  const explained = lacking
    .filter(isUntold)
    .map((one) => ({ ...one, whyUntested: one.whyUntested ?? whyLeftOut(one) }));
  noteUntested([...withoutRoute.map((one) => ({ ...one, ...noRoute })), ...explained], execution);
}

function whyLeftOut({ state }: TestedAbility): string {
  return state === "fails" ? "the test failed even without the change" : "there was no answer before the change";
}
