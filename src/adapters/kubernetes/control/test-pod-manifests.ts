/** What a test pod is made of. It passes the Pod Security level `restricted`. */
import type { V1Job, V1Pod, V1PodSpec } from "@kubernetes/client-node";
import type { TestPod } from "../../../operations/ports/test-pod-control.ts";
import { managedBy } from "../../../shared/managed-by.ts";

const labels = { ...managedBy, "app.kubernetes.io/name": "talos-chatops-test" };

/**
 * Describes the owner of a test pod, which is there to get the pod deleted if this process is killed.
 *
 * Of all built-in kinds, only a Job expires. This one needs no completion, so it starts no pod and is finished at once.
 * It can't create the test pod itself, because its controller would use any API server.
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

/** Describes a test pod. Its termination message lists the checks that have passed, one on each line. */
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
 * Runs each `PodCheck` in its arguments at the same time, with BusyBox. `$0` is the pod's name, which no cache has seen.
 *
 * BusyBox's nslookup ignores the search domains for a name with a dot, so the script completes the name itself.
 * wget resolves as an app does: a name with fewer than five dots is tried in each search domain first. Its first line
 * has the address, so nothing waits for its connection. The node's domains follow the cluster's three. Each has to say
 * NXDOMAIN, because the resolver of Alpine images gives up at any other answer, even where that of BusyBox goes on.
 * A Service may send a lookup to a DNS pod that has a problem of its own, so one answer in three is enough.
 * A lookup is sent again each second, in case a packet was lost.
 * The kubelet replaces `$$` and `$(VARIABLE)` in a command, so the script must have neither.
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
