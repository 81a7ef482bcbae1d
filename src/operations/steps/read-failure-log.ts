import { isNetworkAgent } from "../../health/daemon-pods.ts";
import { podTitle } from "../../health/drained-pods.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { LogSource } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { NodeWatch } from "./read-symptoms.ts";

const maxDetails = 5;

/** Returns the symptoms' details, or else the last log lines of the failed component, if any. Both are redacted. */
export async function readFailureLog(context: NodeWatch, symptoms: readonly Symptom[]): Promise<string | undefined> {
  const { node, ports, signal } = context;
  const details = symptoms.flatMap(({ text, detail }) => (detail === undefined ? [] : [`${text}: ${detail}`]));
  if (details.length > 0) {
    const lines = await ports.redactLog(node, details.slice(0, maxDetails).join("\n").split("\n"), { signal });
    return [`Reported by ${node.name}:`, ...lines].join("\n");
  }

  const agentLogs = listAgentLogs(context, symptoms);
  for (const source of [...agentLogs, ...listSystemLogs(context, symptoms)]) {
    try {
      const log = await ports.components.logTail(node, source, { signal });
      const lines = await (agentLogs.includes(source)
        ? redactPodLog(log, context)
        : ports.redactLog(node, log, { signal }));
      if (lines.length > 0) return [`Last log lines of ${source.name} on ${node.name}:`, ...lines].join("\n");
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
    }
  }
  return undefined;
}

/**
 * Lists the logs of a failing network agent, which would be lost when a rollback replaces the pod.
 *
 * Returns nothing for a public report, because the logs may contain secrets that aren't in any config.
 */
function listAgentLogs({ isPublished }: NodeWatch, [first]: readonly Symptom[]): readonly LogSource[] {
  const pod = first?.pod;
  const isKnownPrivate = isPublished === false;
  if (pod === undefined || !isNetworkAgent(pod) || !isKnownPrivate) return [];
  return Object.keys(pod.images).map((name) => ({ name, pod: podTitle(pod) }));
}

/** Redacts a pod's log like a Job's log, because a pod can print the secrets of any node. */
async function redactPodLog(log: readonly string[], { ports, signal }: NodeWatch): Promise<readonly string[]> {
  const text = await ports.redactJobText(log, { signal });
  return text.kind === "redacted" ? text.lines.filter((line) => line.trim() !== "") : [];
}

function listSystemLogs(
  { node, kubernetesName = node.name }: NodeWatch,
  symptoms: readonly Symptom[],
): readonly LogSource[] {
  // Only services and static pods have a `name`. For a symptom of the Kubernetes Node, read the kubelet's log.
  const failed = symptoms.find(({ name, kind }) => name !== undefined || kind === "node");
  if (failed === undefined) return [];

  const name = failed.name ?? "kubelet";
  // If the container never started, the kubelet's log has the reason.
  const podSources = [{ name, pod: `kube-system/${name}-${kubernetesName}` }, { name: "kubelet" }];
  return failed.kind === "static-pod" ? podSources : [{ name }];
}
