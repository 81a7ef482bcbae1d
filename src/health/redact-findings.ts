import type { Redactor } from "../diff/redaction/create-redactor.ts";
import { createNameRedactor } from "./create-name-redactor.ts";
import type { GateFinding } from "./gate.ts";
import type { ClusterObservation } from "./observation.ts";

/** The code prefixes of the findings whose evidence quotes an object or an error from the cluster. */
const quotingCodes = [
  "check_",
  "storage_",
  "effect_unreadable",
  "kubernetes_unreadable",
  "lock_unavailable",
  "upgrader_unreadable",
];

/** The code prefixes of the findings whose evidence can name objects that aren't in the observation. */
const listingCodes = ["apps_", "check_", "storage_"];

/** The code prefixes of the findings that have names from the cluster. Only node names can be from a pull request. */
const namingCodes = [
  ...quotingCodes,
  ...["apps_", "budget_", "cordoned_", "drain_", "etcd_", "leader_", "node_", "pod_", "runner_", "services_"],
  ...["kubernetes_nodes_differ", "kubernetes_skew", "topology_", "upgrader_", "virtual_ip_", "workers_"],
];

/**
 * Redacts the names and values from the cluster in findings.
 *
 * Other findings may quote a pull request. Hiding a name there would confirm a guess, and keep it from the approver.
 */
export function redactFindings(plan: {
  readonly findings: readonly GateFinding[];
  readonly observation: ClusterObservation;
  readonly redactor: Redactor;
}): readonly GateFinding[] {
  const { findings, observation, redactor } = plan;
  const redactNames = createNameRedactor(observation, redactor);

  return findings.map((finding) =>
    isAmong(namingCodes, finding) ? redactNames(redactEvidence(finding, observation, redactor)) : finding,
  );
}

/** Redacts evidence that quotes the cluster, and withholds it if it can have a private name that isn't known. */
export function redactEvidence(
  finding: GateFinding,
  { suspectNames }: ClusterObservation,
  redactor: Redactor,
): GateFinding {
  const isWithheld = suspectNames !== undefined && isAmong(listingCodes, finding) && finding.evidence.length > 0;
  if (isWithheld) return { ...finding, evidence: ["details withheld, because an inline manifest couldn't be read"] };

  return isAmong(quotingCodes, finding) ? { ...finding, evidence: finding.evidence.map(redactor.liveText) } : finding;
}

function isAmong(prefixes: readonly string[], { code }: GateFinding): boolean {
  return prefixes.some((prefix) => code.startsWith(prefix));
}
