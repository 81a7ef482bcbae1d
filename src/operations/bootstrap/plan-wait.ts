/** The stage `wait` waits until all nodes are registered in Kubernetes, and stay registered. */

import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import { watchSeconds } from "../steps/verify-node.ts";
import { awaitCluster, type Condition, describeNodes, whyMet } from "./await-cluster.ts";
import type { Stage, StageSource } from "./stage.ts";

/** The node states that complete the stage. A node can't become Ready until a later stage installs the CNI. */
const metStates = { ready: "Ready", awaitsCni: "registered, no CNI yet" };

/** Plans the stage `wait`. The nodes have to stay registered for the stabilization time. */
export function planWait({ cluster }: StageSource): Stage {
  const seconds = watchSeconds({ role: "controlplane" }, cluster.operations);
  return {
    summary: "wait until all nodes are registered in Kubernetes",
    digestText: "",
    timeoutSeconds: cluster.operations.rebootSeconds + seconds,
    stabilizes: seconds > 0,
    whyDone: whyMet(areRegistered),
    run: (context) => awaitCluster(areRegistered, context, { seconds }),
  };
}

function areRegistered({ nodes, kubernetes }: ClusterObservation): Condition {
  if (kubernetes.kind === "problem") return { isMet: false, text: kubernetes.problem.message };

  const stateOf = (observed: ObservedNode) => {
    const found = findKubernetesNode(observed, kubernetes);
    // The Node object of a wiped machine can still exist.
    if (found === undefined || observed.reading.kind === "maintenance") return "not registered";

    // Static pods use the host's network, so they need no CNI.
    const symptom = findSymptoms(observed, kubernetes).find(({ type }) => type === "StaticPodsReady");
    if (symptom !== undefined) return symptom.text;
    if (found.ready) return metStates.ready;
    return found.awaitsCni ? metStates.awaitsCni : "registered, but not Ready";
  };

  const isMet = nodes.map(stateOf).every((state) => state === metStates.ready || state === metStates.awaitsCni);
  return { isMet, text: describeNodes(nodes, stateOf) };
}
