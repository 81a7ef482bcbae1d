/** Stands in for the script of a test pod: its arguments come in, and the checks that have passed go out. */
import { testPodPrefix } from "../../../src/operations/ports/test-pod-control.ts";
import { textsIn, valueAt, viewConfig } from "../../config-view.ts";
import type { ApiState } from "../api/api-state.ts";
import { networkPolicyKind, podKind, serviceKind } from "../objects/built-in-kinds.ts";
import { asList, asObject, asText } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { matchSelector } from "../objects/select-labels.ts";
import { isReady, type Pod, podSchema, viewAs } from "../objects/shapes.ts";
import type { MachineView } from "./machine-view.ts";
import { listBackends, type Network, reachesPod } from "./reach-pods.ts";

/** Recognizes a test pod by its name, because it can have any image. */
export const isTestPod = ({ metadata }: KubeObject): boolean => metadata.name.startsWith(testPodPrefix);

const dnsService = { namespace: "kube-system", name: "kube-dns" };

/** Runs the test pods of a cluster. */
export class TestPods {
  readonly #network: Network;
  /** How often each machine has used the DNS Service. */
  readonly #lookups = new Map<MachineView, number>();

  constructor(network: Network) {
    this.#network = network;
  }

  /** Returns the pod's termination message. */
  run(pod: Pod, machine: MachineView): string {
    if (deniesEgress(this.#network.api, pod)) return "";

    const checks = pod.spec.containers[0]?.args ?? [];
    const passed = checks.filter((check) => this.#passes(String(check), machine));
    return passed.map((check) => `${check}\n`).join("");
  }

  #passes(check: string, machine: MachineView): boolean {
    const [kind, address = ""] = check.split("/");
    const target = kind === "service" ? this.#chooseDnsPod(machine) : findPodAt(this.#network.api, address);
    if (target === undefined || !reachesPod(this.#network, machine.name, target)) return false;
    if (kind === "peer") return true;
    if (!servesDns(target)) return false;

    const host = this.#network.machines.find(({ nodeName }) => nodeName === target.spec.nodeName);
    return kind !== "upstream" || host?.hasNameserver !== false;
  }

  /** A real Service chooses at random. Here each machine gets one pod after the other, so that tests are repeatable. */
  #chooseDnsPod(machine: MachineView): Pod | undefined {
    const { api } = this.#network;
    if (!usesDnsService(api, machine)) return undefined;

    const pods = listBackends(api, dnsService);
    const count = this.#lookups.get(machine) ?? 0;
    this.#lookups.set(machine, count + 1);
    return pods[count % pods.length];
  }
}

/** The rules of a NetworkPolicy aren't read: any egress rule allows everything. */
function deniesEgress({ store }: ApiState, { metadata }: Pod): boolean {
  const policies = store
    .list(networkPolicyKind, metadata.namespace)
    .map(({ spec }) => asObject(spec))
    .filter(({ podSelector }) => matchSelector(asObject(podSelector))(metadata.labels));

  const isIsolated = policies.some(({ policyTypes }) => textsIn(policyTypes).includes("Egress"));
  return isIsolated && policies.every(({ egress }) => asList(egress).length === 0);
}

function findPodAt({ store }: ApiState, address: string): Pod | undefined {
  const object = store.list(podKind).find((pod) => valueAt(pod, "status.podIP") === address);
  return object && viewAs(podSchema, object);
}

function servesDns(pod: Pod): boolean {
  return isReady(pod) && ["kube-dns", "coredns"].includes(pod.metadata.labels["k8s-app"] ?? "");
}

/** The simulated Service has the same address in each cluster. So the one that Talos would give it counts too. */
function usesDnsService({ store }: ApiState, { activeConfig }: MachineView): boolean {
  const view = viewConfig(activeConfig);
  const { config, extraConfig, clusterDNS } = view.section("KubeletConfig", "machine.kubelet");
  const nameservers = textsIn(valueAt(config ?? extraConfig, "clusterDNS") ?? clusterDNS);
  if (nameservers.length === 0) return true;

  const subnets = textsIn(view.section("KubeNetworkConfig", "cluster.network")["serviceSubnets"]);
  const tenthAddresses = subnets.map((subnet) => subnet.replace(/\.0\/\d+$/, ".10"));
  const clusterIp = asText(valueAt(store.get(serviceKind, dnsService), "spec.clusterIP"));
  return [clusterIp, ...tenthAddresses].some((address) => nameservers.includes(address));
}
