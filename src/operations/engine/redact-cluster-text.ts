/**
 * Redacts text from the cluster before it is mixed with text from a pull request.
 *
 * For example, a pull request sets a label to `hunter2-prod`, as a guess at a password. If the report hid that label,
 * the author would know that the guess is right. So the last redaction of a report leaves the pull request's words
 * alone. An error from Kubernetes that quotes the real password therefore has to be redacted here, where its source is
 * known.
 */

import { parseLiveConfig } from "../../diff/compare-node.ts";
import type { NodeConfigs } from "../../diff/digest-plan.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import { rewriteError } from "../../diff/redaction/secret-scope.ts";
import { createNameRedactor } from "../../health/create-name-redactor.ts";
import type { GateFinding } from "../../health/gate.ts";
import { catchMethods } from "../../shared/catch-methods.ts";
import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import type { KubernetesControl } from "../ports/kubernetes-control.ts";
import { isLateWarning, type NodeProgress, type OperationProgress, type StepProgress } from "../state/operation.ts";
import type { OperationPlan } from "./planning/operation-spec.ts";

/** Wraps a port so that its errors are redacted like logs. A server can quote both a secret and a guess at it. */
export function withRedactedErrors<Port extends object>(
  port: Port,
  redactor: Redactor,
  configs: readonly NodeConfigs[],
): Port {
  const fail = (error: unknown) => {
    // The lead is our own text. Only the rest of the message comes from the server.
    const lead = error instanceof UserError && error.lead ? `${error.lead}: ` : "";
    const redactAnswer = (text: string) => {
      const ownPrefix = text.startsWith(lead) ? lead : "";
      return ownPrefix + redactor.log(text.slice(ownPrefix.length), joinConfigs(configs));
    };
    return Promise.reject(rewriteError(error, redactAnswer));
  };

  return catchMethods(port, fail);
}

/** Wraps `control` so that a webhook's reason for refusing an eviction is redacted like an error. */
export function withRedactedDenials(
  control: KubernetesControl,
  { redactor, configs }: OperationPlan,
): KubernetesControl {
  const evict: KubernetesControl["evict"] = async (pod, abortable) => {
    const eviction = await control.evict(pod, abortable);
    if (eviction.kind !== "blocked" || eviction.denial === undefined) return eviction;
    return { ...eviction, denial: redactor.log(eviction.denial, joinConfigs(configs)) };
  };
  return { ...control, evict };
}

/** Joins the configs of all nodes, because Kubernetes can quote any of them. */
function joinConfigs(configs: readonly NodeConfigs[]) {
  const live = configs.flatMap(({ desired, live }) =>
    desired && live ? parseLiveConfig(desired.node, live).config.documents : [],
  );
  const desired = configs.flatMap((node) => node.desired?.config?.documents ?? []);
  return { live: { documents: live }, desired: { documents: desired } };
}

/** Returns a function that redacts an operation's progress. Its steps and reasons can name pods and budgets. */
export function createProgressRedactor({ observation, redactor }: OperationPlan) {
  const redactNames = createNameRedactor(observation, redactor);
  const redact = <Data>(data: Data) => redactor.data(redactNames(data));

  // An update only replaces one step of one node, so cache the redaction of the unchanged objects.
  const redactStep = memoizeByIdentity(redact<StepProgress>);
  const redactNode = memoizeByIdentity((node: NodeProgress) => ({
    ...redact<NodeProgress>({ ...node, steps: [] }),
    steps: node.steps.map(redactStep),
  }));
  // The plan's findings have been through `redactFindings`. A *late* warning is added while the operation runs.
  const redactLateWarning = (finding: GateFinding) =>
    redactNames({ ...finding, evidence: finding.evidence.map(redactor.liveText) });
  const redactProgressFindings = memoizeByIdentity((findings: readonly GateFinding[]) =>
    redactor.data(findings.map((finding) => (isLateWarning(finding) ? redactLateWarning(finding) : finding))),
  );

  return (progress: OperationProgress): Safe<OperationProgress> => ({
    ...redact<OperationProgress>({ ...progress, nodes: [], findings: [] }),
    nodes: progress.nodes.map(redactNode),
    findings: redactProgressFindings(progress.findings),
  });
}

function memoizeByIdentity<Key extends object, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const results = new WeakMap<Key, Result>();
  return (key) => once(results, key, () => compute(key));
}
