import { existsSync, readFileSync } from "node:fs";
import type { RunnerPlace } from "../../operations/engine/planning/operation-spec.ts";

/**
 * Finds out whether this process runs in Kubernetes, and on which node and in which pod.
 * Tries the usual variable names of the downward API and of Actions Runner Controller.
 */
export function findRunnerPlace(environment: NodeJS.ProcessEnv): RunnerPlace {
  const firstVariable = (...names: readonly string[]) => names.map((name) => environment[name]).find((value) => value);
  const inCluster = firstVariable("KUBERNETES_SERVICE_HOST") !== undefined;

  // Only trust NODE inside a cluster. npm sets NODE to a path, and in a shell it often holds the node to change.
  const fallback = inCluster && !environment["NODE"]?.includes("/") ? environment["NODE"] : undefined;
  const node = firstVariable("TALOS_CHATOPS_NODE", "NODE_NAME", "K8S_NODE_NAME", "KUBERNETES_NODE_NAME") ?? fallback;
  const place = node ? { inCluster, node } : { inCluster };
  if (!inCluster) return place;

  const name = firstVariable("ACTIONS_RUNNER_POD_NAME", "POD_NAME", "HOSTNAME");
  const namespace = firstVariable("POD_NAMESPACE") ?? readNamespace();
  return name && namespace ? { ...place, pod: { namespace, name } } : place;
}

function readNamespace(): string | undefined {
  const file = "/var/run/secrets/kubernetes.io/serviceaccount/namespace";
  return existsSync(file) ? readFileSync(file, "utf8").trim() : undefined;
}
