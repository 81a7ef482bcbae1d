/** The test pods of a world, and the pod network and the DNS pods that they meet. */
import type { PodCheck, TestPodResult } from "../../../src/health/node-probes/test-pod.ts";
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { type TestPod, type TestPodControl, testPodSeconds } from "../../../src/operations/ports/test-pod-control.ts";
import { UserError } from "../../../src/shared/errors.ts";
import type { Skill } from "./node-work.ts";
import { type Process, pod, servesApi, type World, type WorldNode } from "./world.ts";

/** As on real Talos. A check that gets no answer takes as long again. */
const runMs = 2_000;

export class TestPods {
  /** Each pod that an API server was asked for. */
  readonly requested: TestPod[] = [];
  /** A network policy closes the namespace of the test pods. */
  isDenied = false;
  /** A network policy lets the test pods reach the DNS pods, and no others. */
  allowsOnlyDns = false;
  /** The last warning Event of every pod. */
  warning: string | undefined;
  /** The nodes with a DNS pod. Default: the first two that are in service. */
  dnsHosts = (): readonly WorldNode[] => this.#world.nodes.filter(isInService).slice(0, 2);
  /** The limit of a node's kubelet. */
  maxPods = (_one: WorldNode): number => 110;
  /** Default: the node's pods, without those of Kubernetes itself, have reached its limit. */
  isFull = (one: WorldNode): boolean => one.pods.length >= this.maxPods(one);
  readonly #world: World;
  readonly #createdAt = new Map<string, number>();

  constructor(world: World) {
    this.#world = world;
  }

  /** The names of the pods that exist. */
  get names(): readonly string[] {
    const expiredAt = this.#world.time.now() - testPodSeconds * 1000;
    return [...this.#createdAt].flatMap(([name, at]) => (at > expiredAt ? [name] : []));
  }

  dnsPods(): readonly KubernetesPod[] {
    const system = { namespace: "kube-system", labels: { "k8s-app": "kube-dns" } };
    return this.dnsHosts().map(({ node }) => ({ ...pod(node.name, "dns"), ...system }));
  }

  /** A test pod changes nothing that a resumed operation reads, so it is neither in the log nor a place for a kill. */
  open(process: Process, read: <T>(answer: () => T) => Promise<T>): TestPodControl {
    const world = this.#world;
    const ask = <T>(answer: () => T, server?: TestPod["server"]) =>
      read(() => {
        if (world.hasApi && (server === undefined || servesApi(world.at(server.name)))) return answer();
        throw new UserError("no API server answers", { code: "kubernetes_unreachable" });
      });

    return {
      createTestPod: (wanted) => ask(() => this.#create(wanted, process), wanted.server),
      readTestPod: (wanted) => ask(() => this.#read(wanted)),
      readPodWarning: () => ask(() => this.warning),
      deleteTestPod: ({ name }) => ask(() => void this.#createdAt.delete(name)),
    };
  }

  #create(wanted: TestPod, process: Process): "created" | "refused" {
    const world = this.#world;
    if (world.lease?.process !== process) world.violate("write-without-lock", `test pod on ${wanted.nodeName}`);
    this.requested.push(wanted);

    const server = wanted.server ? world.at(wanted.server.name) : world.nodes.find(servesApi);
    if (server && this.#lacks(server, "admission")) return "refused";
    this.#createdAt.set(wanted.name, world.time.now());
    return "created";
  }

  #read({ name, nodeName, checks }: TestPod): TestPodResult | undefined {
    const ageMs = this.#world.time.now() - (this.#createdAt.get(name) ?? 0);
    if (ageMs < runMs) return undefined;

    const host = this.#world.nodes.find(({ hostname, node }) => (hostname ?? node.name) === nodeName);
    if (host?.phase !== "running" || !host.kubeletReady) return undefined;
    if (this.isFull(host)) return { kind: "no-room" };
    if (this.#lacks(host, "cni", "new-pods")) return undefined;
    if (this.#lacks(host, "image")) return { kind: "lacks-image" };

    const passed = checks.filter((check) => !this.isDenied && this.#passes(check, host));
    const isAnswered = checks.every((check) => check === "wildcard" || passed.includes(check));
    return isAnswered || ageMs >= 2 * runMs ? { kind: "ran", passed } : undefined;
  }

  #passes(check: PodCheck, host: WorldNode): boolean {
    if (check === "search" || check === "wildcard") {
      const isAnswered = this.#passes("service", host) && !this.#lacks(host, "search-answers");
      return isAnswered && this.#lacks(host, "search-list") === (check === "wildcard");
    }
    if (check.startsWith("peer/") && this.allowsOnlyDns) return false;

    if (check === "service") {
      const hosts = this.dnsHosts();
      const chosen = hosts[this.requested.length % hosts.length];
      return chosen !== undefined && !this.#lacks(host, "cluster-dns") && this.#connects(host, chosen);
    }

    const target = this.#world.at(check.replace(/.*@/, ""));
    return (
      this.#connects(host, target) && !(check.startsWith("upstream/") && this.#lacks(target, "names", "forwarding"))
    );
  }

  /** A broken overlay cuts both directions, but not the way between two pods on one node. */
  #connects(from: WorldNode, to: WorldNode): boolean {
    return from === to || [from, to].every((one) => one.phase === "running" && !this.#lacks(one, "pod-network"));
  }

  #lacks(one: WorldNode, ...skills: readonly Skill[]): boolean {
    return skills.some((skill) => this.#world.work.lacks(one, skill));
  }
}

const isInService = ({ phase, kubeletReady, cordon }: WorldNode) => phase === "running" && kubeletReady && !cordon;
