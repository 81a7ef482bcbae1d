/** Invariant: nothing is written that the plan didn't list. */

import { brotliDecompressSync } from "node:zlib";
import { isApproved } from "../../src/operations/state/object-change.ts";
import type { OperationRecord } from "../../src/operations/state/operation-record.ts";
import { asObject, asText, type JsonObject } from "../kubernetes/objects/json.ts";
import type { RecordedRequest } from "../kubernetes/server/request-log.ts";
import type { SimulatedKubernetes } from "../kubernetes/simulated-kubernetes.ts";
import type { RecordedWrite } from "../talos/state/write-log.ts";
import type { GatedCluster } from "./gate-invariants.ts";
import { findUnlisted, type ShownPlan, type Write } from "./listed-writes.ts";
import { changesCluster, lockNamespace, runningJournal, writesTestPod } from "./lock-invariants.ts";

/**
 * Requires that a plan lists every write to Talos and Kubernetes.
 *
 * @param shown the output of `--dry-run --json`. Default: what the journal of the running operation records of its
 *   approved plan, which is the command, the nodes and the objects.
 */
export function requirePlan(cluster: GatedCluster, shown?: ShownPlan): void {
  const { invariants, kubernetes, view } = cluster;
  const check = (write: Write | undefined) => {
    const plan = write && (shown ?? recordedPlan(kubernetes, write));
    const problem = plan && findUnlisted(write, plan);
    if (problem !== undefined) invariants.violate("write-not-in-plan", problem);
  };

  view.writes.onWrite((write) => {
    if (write.method !== "EtcdSnapshot") check(talosWrite(write, cluster));
  });
  kubernetes.log.onRequest((request) => {
    if (changesCluster(request)) check(kubernetesWrite(request, kubernetes));
  });
}

function talosWrite({ node, method, detail }: RecordedWrite, { view }: GatedCluster): Write | undefined {
  const { image, partitions, memberId } = detail;
  // A member is removed through another one.
  const subject = memberId === undefined ? node : view.etcd.members.find(({ id }) => id === memberId)?.name;
  if (subject === undefined) return undefined;

  const labels = Array.isArray(partitions) ? partitions : undefined;
  return { method, node: subject, image: method.endsWith("Upgrade") ? String(image) : undefined, partitions: labels };
}

function kubernetesWrite(request: RecordedRequest, kubernetes: SimulatedKubernetes): Write | undefined {
  const { verb, resource, namespace, name, body } = request;
  if (resource === "pods/eviction") return podWrite("Evict", request, kubernetes);
  if (resource === "pods" && verb === "delete" && !writesTestPod(request))
    return podWrite("DeletePod", request, kubernetes);
  if (resource === "nodes" && verb === "delete") return { method: "DeleteNode", node: name };
  if (resource === "nodes") {
    const { unschedulable } = asObject((body as JsonObject)["spec"]); // the body was parsed from JSON
    return { method: unschedulable ? "Cordon" : "Uncordon", node: name };
  }

  const [plural] = resource.split(".");
  const kind = kubernetes.api.kinds.all().find((known) => known.plural === plural)?.kind ?? resource;
  return { method: verb.startsWith("delete") ? "DeleteObject" : "PutObject", object: { kind, namespace, name } };
}

/** Undefined if the pod is gone already. */
function podWrite(
  method: string,
  { namespace, name }: RecordedRequest,
  kubernetes: SimulatedKubernetes,
): Write | undefined {
  const pod = kubernetes.get("pods", name, namespace);
  if (pod === undefined) return undefined;

  const { nodeName, volumes = [] } = asObject(pod["spec"]);
  const isLost = pod.metadata.ownerReferences === undefined || JSON.stringify(volumes).includes('"emptyDir"');
  return { method, node: asText(nodeName), pod: { title: `${namespace}/${name}`, isLost } };
}

/** Undefined without a running operation, which `requireLock` reports, and for `bootstrap`, whose stages aren't recorded. */
function recordedPlan(kubernetes: SimulatedKubernetes, write: Write): ShownPlan | undefined {
  const journal = runningJournal(kubernetes);
  if (journal === undefined) return undefined;

  const { brotli } = JSON.parse(journal);
  const json = brotli === undefined ? journal : brotliDecompressSync(Buffer.from(brotli, "base64")).toString();
  const { command, nodes, digestParts }: OperationRecord = JSON.parse(json);
  if (command.startsWith("bootstrap")) return undefined;
  if ("node" in write) return { command, nodes: nodes.map(({ name }) => ({ name, state: "planned" })) };

  // The journal has only a hash of each object, and one of all Jobs.
  const { kind, name, namespace = "" } = write.object;
  const group = kubernetes.api.kinds.all().find((known) => known.kind === kind)?.group ?? "";
  const listed = { action: write.method === "DeleteObject" ? "delete" : "change", group, kind, name } as const;
  const objects = [listed, { ...listed, namespace }].filter((object) => isApproved(object, digestParts));
  const kubernetesJobs = "jobs" in digestParts ? [{ namespace, name: name.replace(/-\w+$/, "") }] : [];
  // It doesn't say whether the plan has a test pod.
  return { command, nodes: [], objects, kubernetesJobs, testPod: { namespace: lockNamespace } };
}
