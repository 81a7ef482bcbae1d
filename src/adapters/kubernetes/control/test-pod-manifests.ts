/** Builds the manifests of a test pod, which checks a node's DNS and network. It passes Pod Security `restricted`. */
import type { V1Job, V1Pod, V1PodSpec } from "@kubernetes/client-node";
import type { TestPod } from "../../../operations/ports/test-pod-control.ts";
import { managedBy } from "../../../shared/managed-by.ts";

const labels = { ...managedBy, "app.kubernetes.io/name": "talos-chatops-test" };

/**
 * Builds the Job that owns a test pod, so that the pod is garbage collected even if this process is killed.
 *
 * A Job is the only built-in kind that expires. With zero completions, the Job starts no pod and finishes immediately.
 * The Job can't create the test pod itself, because we couldn't choose which API server the Job controller uses.
 * See https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/.
 */
export function describeOwner(pod: TestPod): V1Job {
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: pod.name, labels },
    spec: { completions: 0, parallelism: 0, ttlSecondsAfterFinished: pod.lifeSeconds, template: { spec: specOf(pod) } },
  };
}

/** Builds a test pod. The pod's termination message lists the checks that passed, one on each line. */
export function describeTestPod(pod: TestPod, ownerUid: string): V1Pod {
  const owner = { apiVersion: "batch/v1", kind: "Job", name: pod.name, uid: ownerUid };
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: pod.name, labels, ownerReferences: [owner] },
    spec: specOf(pod),
  };
}

export const testContainer = "test";
const nobody = 65_534;

function specOf({ name, nodeName, image, checks }: TestPod): V1PodSpec {
  return {
    nodeName,
    tolerations: [{ operator: "Exists" }],
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 0,
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: nobody,
      runAsGroup: nobody,
      seccompProfile: { type: "RuntimeDefault" },
    },
    containers: [
      {
        name: testContainer,
        image,
        // The registry may run on the node that is being tested.
        imagePullPolicy: "IfNotPresent",
        command: ["sh", "-c", script, name],
        args: [...checks],
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ["ALL"] },
        },
      },
    ],
  };
}

/**
 * A BusyBox script that runs each `PodCheck` argument in parallel. `$0` is the pod's name, which no DNS cache has seen.
 * Don't use `$$` or `$(VARIABLE)` in the script, because the kubelet expands both.
 *
 * - `api` is fully qualified, because BusyBox's nslookup ignores the search domains for a name with a dot.
 * - `ask` repeats a lookup every second, in case a packet was lost.
 * - `resolve` uses wget, which resolves like an app: a name with fewer than five dots is tried in each search domain
 *   first. wget prints the address on its first line, so the script doesn't wait for the connection.
 * - `service` needs only one of three lookups to succeed, because the Service may pick a faulty DNS pod.
 * - `search` tests the node's search domains, which follow the cluster's three. Each must return NXDOMAIN, because
 *   Alpine's resolver stops at any other response, even where BusyBox's resolver continues.
 * - `wildcard` passes if the name resolves to a wrong address. It only tells why `search` fails.
 * - `dns/<IP>` and `upstream/<IP>` ask one DNS pod for a name inside or outside the cluster. NXDOMAIN passes too.
 * - `peer/<IP>` connects to a pod's closed port 9. A refusal shows that packets pass both ways.
 */
const script = `
seconds=2
api=kubernetes.default.$(grep -o ' svc\\.[^ ]*' /etc/resolv.conf | head -n 1 | tr -d ' ')
case $KUBERNETES_SERVICE_HOST in *:*) type=aaaa ;; *) type=a ;; esac
ask() { nslookup -type=$type -timeout=$seconds -retry=$seconds "$@" 2>&1; }
answers() { said=$(ask "$@") || echo "$said" | grep -q NXDOMAIN; }
resolve() { (timeout $seconds wget -Y off -O /dev/null "http://$api:9" 2>&1 &) | head -n 1 | tr -d '[]'; }
right="($KUBERNETES_SERVICE_HOST:9)"
passes() {
  to=\${1#*/}
  case $1 in
    service) (ask "$api" & ask "$api" & ask "$api") | grep -q '^Name:' ;;
    search)
      for domain in $(grep '^search ' /etc/resolv.conf | cut -d ' ' -f 5-); do
        ask "$api.$domain" | grep -q NXDOMAIN || return
      done
      resolve | grep -qF "$right" ;;
    wildcard) resolve | grep '^Connecting' | grep -qvF "$right" ;;
    dns/*) answers "$api" "$to" ;;
    upstream/*) answers "$0.example.com" "$to" ;;
    peer/*)
      case $to in *:*) to="[$to]" ;; esac
      timeout $seconds wget -Y off -O /dev/null "http://$to:9" 2>&1 | grep -q refused ;;
  esac
}
for check; do passes "$check" && echo "$check" >> /dev/termination-log & done
wait
`;
