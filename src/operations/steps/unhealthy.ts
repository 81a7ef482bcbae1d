import type { Node } from "../../desired/cluster/cluster.ts";
import { adviseOnPod } from "../../health/daemon-pods.ts";
import { isMismatch, isRegression, type Symptom, waitsForTime } from "../../health/node-symptoms.ts";
import { revertHint } from "../../health/repair.ts";
import { shortList } from "../../shared/plain-text.ts";
import { UnhealthyNodeError } from "../execution/unhealthy-node.ts";

const acceptNoEffect = "run `<command> --allow no-effect`, which disables all probes and the test pod on every node.";

export const keepIneffectiveHint = `To keep a config that isn't in effect, ${acceptNoEffect}`;

export const intendedRegressionHint = `If the loss of functionality is intended, ${acceptNoEffect}`;

export const elsewhereHint = `Run \`continue\` when the problem is resolved. To proceed anyway, ${acceptNoEffect} ${revertHint}`;

export const timeSyncHint =
  "Check the node's time servers, and that it can reach them. The default server is on the internet.";

/** Returns the next step for a node that is up, but has this symptom. */
export function unhealthyHint(symptom: Symptom | undefined): string {
  if (waitsForTime(symptom)) return `${timeSyncHint} Then run \`continue\`.`;
  return `${revertHint} Otherwise fix the node and run \`continue\`.`;
}

/** Creates the error for a node whose first symptom hasn't gone away. */
export function unhealthy(node: Node, symptoms: readonly Symptom[], limit?: UnhealthyNodeError["limit"]) {
  const [first] = symptoms;
  const { lead, hint } = leadAndHintFor(node.name, first);
  const message = `${lead}: ${first?.text}${describeFurtherRegressions(symptoms)}`;
  return new UnhealthyNodeError(message, {
    code: "node_timeout",
    hint: withPodAdvice(first, hint),
    node,
    symptoms,
    limit,
  });
}

const maxRegressions = 6;

function describeFurtherRegressions(symptoms: readonly Symptom[]): string {
  // A problem that other nodes have too is probably one outage, which would be listed for every probe.
  if (symptoms[0]?.kind === "elsewhere") return "";

  const [, ...further] = symptoms
    .filter(isRegression)
    .flatMap(({ text, consequences = [] }) => [text, ...consequences]);
  return further.length === 0 ? "" : `. Also, ${shortList([...new Set(further)], maxRegressions)}`;
}

/** Starts a hint with the command for the log of the symptom's pod, or else with the symptom's own advice. */
export function withPodAdvice(symptom: Symptom | undefined, hint: string): string {
  const advice = symptom?.pod ? adviseOnPod(symptom.pod) : symptom?.advice;
  return advice ? `${advice} ${hint}` : hint;
}

function leadAndHintFor(name: string, symptom: Symptom | undefined) {
  if (isMismatch(symptom))
    return { lead: `The config of ${name} isn't in effect`, hint: `${revertHint} ${keepIneffectiveHint}` };
  // A regression has the kind `ability` if it is blamed on the change, and `elsewhere` if it may have another cause.
  if (symptom?.kind === "ability")
    return {
      lead: `${name} is degraded after the change`,
      hint: `${revertHint} ${intendedRegressionHint}`,
    };
  if (symptom?.kind === "elsewhere") return { lead: `Cannot verify ${name}`, hint: elsewhereHint };
  return { lead: `${name} is unhealthy`, hint: unhealthyHint(symptom) };
}
