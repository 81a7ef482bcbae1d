/** Virtual IPs follow the config and etcd. Their holder keeps them while its API server is down. */
import { valueAt, viewConfig } from "../../config-view.ts";
import { asText } from "../../kubernetes/objects/json.ts";
import { operatorSpecs } from "../controllers/network-controllers.ts";
import type { ClusterView, Machine } from "../state/machine.ts";

/** Elects a holder for each virtual IP, now and after every change. It leaves those alone that no config has named. */
export function followVirtualIps(view: ClusterView): void {
  const known = new Set<string>();
  const electAll = () => {
    for (const { address } of view.machines.flatMap(listWanted)) known.add(address);
    for (const address of known) elect(view.machines, address);
  };

  for (const machine of view.machines) machine.onChange(electAll);
  electAll();
}

function elect(machines: readonly Machine[], address: string): void {
  const holds = ({ virtualAddresses }: Machine) => virtualAddresses.includes(address);
  const candidates = machines.filter((machine) => isCandidate(machine, address));
  const holder = candidates.find(holds) ?? candidates[0];

  for (const machine of machines.filter((one) => holds(one) !== (one === holder))) {
    const others = machine.virtualAddresses.filter((held) => held !== address);
    machine.virtualAddresses = machine === holder ? [...others, address] : others;
    machine.refresh();
  }
}

/** If the link is missing or down, nothing fails. The machine just doesn't take part. */
function isCandidate(machine: Machine, address: string): boolean {
  const isUp = (link: string) =>
    machine.controllers.outputs.get("LinkStatuses.net.talos.dev", link)?.spec["operationalState"] === "up";
  const hasEtcd = machine.services.some(({ id, state, healthy }) => id === "etcd" && state === "Running" && healthy);
  return hasEtcd && listWanted(machine).some((wanted) => wanted.address === address && isUp(wanted.link));
}

function listWanted({ controllers }: Machine): readonly { readonly address: string; readonly link: string }[] {
  const specs = controllers.outputs.list(operatorSpecs);
  return specs.map(({ spec }) => ({ address: asText(valueAt(spec, "vip.ip")), link: asText(spec["linkName"]) }));
}

/** If the cluster's endpoint is a virtual IP, it leads only to its holder. Otherwise it is a load balancer. */
export function isBehindEndpoint({ machines }: ClusterView, machine: Machine): boolean {
  const endpoint = viewConfig(machine.activeConfig).section("KubeClusterConfig", "cluster.controlPlane")["endpoint"];
  const host = URL.parse(asText(endpoint))?.hostname.replace(/^\[|\]$/g, "") ?? "";
  const isVirtual = machines.flatMap(listWanted).some(({ address }) => address === host);
  return !isVirtual || machine.virtualAddresses.includes(host);
}
