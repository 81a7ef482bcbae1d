/**
 * Runs a real Kubernetes on simulated Talos machines.
 *
 * Each machine has its own containerd and kubelet, which runs the control plane as static pods.
 * One real etcd has the data. Its members, their quorum and their leader are simulated.
 */
import { generateKeyPairSync } from "node:crypto";
import { join } from "node:path";
import type { SimulatedTalos } from "../../../../simulators/talos/start-simulated-cluster.ts";
import { prepareEtcd } from "../real-etcd.ts";
import { kubePrism, type Surroundings } from "./node-files.ts";
import { RealNode } from "./real-node.ts";
import { reportToTalos } from "./report-to-talos.ts";
import { apiPort, startBalancer } from "./start-balancer.ts";
import { startNameserver } from "./start-nameserver.ts";
import { startRegistry } from "./start-registry.ts";

/** Nothing here can be stopped: it all ends with the namespaces of this process. */
export async function attachPrograms(
  { view, kubernetesAuthority: authority }: SimulatedTalos,
  place: Pick<Surroundings, "folder" | "endpoint" | "serviceSubnet">,
): Promise<void> {
  const servers = view.machines.filter(({ role }) => role === "controlplane").map(({ address }) => address);
  await startBalancer(kubePrism.host, kubePrism.port, servers);
  if (!servers.includes(place.endpoint)) await startBalancer(place.endpoint, apiPort, servers);

  const etcd = await prepareEtcd(place.folder, "127.0.0.1");
  const { url: registryUrl } = await startRegistry(join(place.folder, "image"));
  const clusterDns = startNameserver(place.serviceSubnet);
  const surroundings = { ...place, clusterDns, authority, tokenKey: createTokenKey(), etcdUrl: etcd.url, registryUrl };
  const nodes = view.machines.map((machine) => new RealNode(machine, surroundings));
  for (const node of nodes) node.machine.onChange(() => node.follow());

  let loaded = Promise.resolve();
  view.hasKubernetes = true;
  view.kubernetesEndpoint = `https://${place.endpoint}:${apiPort}`;
  view.programs = {
    takeSnapshot: () => loaded.then(etcd.snapshot),
    loadEtcd(snapshot) {
      loaded = loaded.then(async () => {
        await etcd.stop();
        await (snapshot === undefined ? etcd.wipe() : etcd.restore(snapshot));
        await etcd.start();
      });
    },
    readLog: (machine, pod) => nodes.find((node) => node.machine === machine)?.readLog(pod) ?? [],
  };
  reportToTalos(nodes, authority);
}

/** Kubernetes can't sign tokens with Ed25519. */
function createTokenKey(): string {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  return privateKey.export({ type: "sec1", format: "pem" }).toString();
}
