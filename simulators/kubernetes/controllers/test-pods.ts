/** Stands in for the script of a test pod: its arguments come in, and the checks that have passed go out. */
import { testPodPrefix } from "../../../src/operations/ports/test-pod-control.ts";
import { textsIn, valueAt, viewConfig } from "../../config-view.ts";
import type { ApiState } from "../api/api-state.ts";
import { podKind, serviceKind } from "../objects/built-in-kinds.ts";
import { asText } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { isReady, type Pod, podSchema, viewAs } from "../objects/shapes.ts";
import { allowsEgress } from "./allows-egress.ts";
import type { MachineView } from "./machine-view.ts";
import { listBackends, type Network, reachesPod } from "./reach-pods.ts";
import { dnsDomainOf, type ResolvConf } from "./resolv-conf.ts";

/** Recognizes a test pod by its name, because it can have any image. */
export const isTestPod = ({ metadata }: KubeObject): boolean => metadata.name.startsWith(testPodPrefix);

const dnsService = { namespace: "kube-system", name: "kube-dns" };

interface Sender {
  readonly pod: Pod;
  readonly machine: MachineView;
  readonly resolvConf: ResolvConf;
  /** Where the DNS Service sends its lookups. */
  readonly dnsPod: Pod | undefined;
}

/** Runs the test pods of a cluster. */
export class TestPods {
  readonly #network: Network;
  /** How often each machine has used the DNS Service. */
  readonly #lookups = new Map<MachineView, number>();

  constructor(network: Network) {
    this.#network = network;
  }

  /** Returns the pod's termination message. */
  run(pod: Pod, machine: MachineView, resolvConf: ResolvConf): string {
    const checks = (pod.spec.containers[0]?.args ?? []).map(String);
    const usesService =
      checks.some((check) => !check.includes("/")) && usesDnsService(this.#network.api, machine, resolvConf);
    const sender = { pod, machine, resolvConf, dnsPod: usesService ? this.#chooseDnsPod(machine) : undefined };

    const passed = checks.filter((check) => this.#passes(check, sender));
    return passed.map((check) => `${check}\n`).join("");
  }

  #passes(check: string, { pod, machine, resolvConf, dnsPod }: Sender): boolean {
    const { api, machines } = this.#network;
    const [kind, address] = check.split("/");
    const target = address === undefined ? dnsPod : findPodAt(api, address);
    if (target === undefined || !reachesPod(this.#network, machine.name, target)) return false;
    if (kind === "peer") return allowsEgress(api, pod, target, 9);

    const host = machines.find(({ nodeName }) => nodeName === target.spec.nodeName);
    if (host === undefined || !servesDns(target) || !allowsEgress(api, pod, target, 53)) return false;
    if (kind === "dns") return true;
    if (kind === "upstream") return host.hasNameserver !== false;
    return passesLookup(check, resolvConf, host);
  }

  /** A real Service chooses at random. Here each machine gets one pod after the other, so that tests are repeatable. */
  #chooseDnsPod(machine: MachineView): Pod | undefined {
    const pods = listBackends(this.#network.api, dnsService);
    const count = this.#lookups.get(machine) ?? 0;
    this.#lookups.set(machine, count + 1);
    return pods[count % pods.length];
  }
}

/** A search domain with `wildcard` in its name has an address for every name. One with `silent` gives no answer. */
function passesLookup(check: string, { search }: ResolvConf, dnsHost: MachineView): boolean {
  const [, , clusterDomain, ...ofNode] = search;
  if (clusterDomain !== dnsDomainOf(dnsHost)) return false;
  if (check === "service") return true;

  const isSilent = (domain: string) => dnsHost.hasNameserver === false || domain.includes("silent");
  const obstacle = ofNode.find((domain) => isSilent(domain) || domain.includes("wildcard"));
  if (obstacle === undefined) return check === "search";
  return check === "wildcard" && !isSilent(obstacle);
}

function findPodAt({ store }: ApiState, address: string): Pod | undefined {
  const object = store.list(podKind).find((pod) => valueAt(pod, "status.podIP") === address);
  return object && viewAs(podSchema, object);
}

function servesDns(pod: Pod): boolean {
  return isReady(pod) && ["kube-dns", "coredns"].includes(pod.metadata.labels["k8s-app"] ?? "");
}

/** The simulated Service has the same address in each cluster. So the one that Talos would give it counts too. */
function usesDnsService({ store }: ApiState, { activeConfig }: MachineView, { nameservers }: ResolvConf): boolean {
  if (nameservers.length === 0) return true;

  const subnets = textsIn(viewConfig(activeConfig).section("KubeNetworkConfig", "cluster.network")["serviceSubnets"]);
  const tenthAddresses = subnets.map((subnet) => subnet.replace(/\.0\/\d+$/, ".10"));
  const clusterIp = asText(valueAt(store.get(serviceKind, dnsService), "spec.clusterIP"));
  return [clusterIp, ...tenthAddresses].some((address) => nameservers.includes(address));
}
