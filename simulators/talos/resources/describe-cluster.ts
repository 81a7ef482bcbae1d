/** The resources for a machine's config, cluster membership and Kubernetes node. */
import { create, toBinary } from "@bufbuild/protobuf";
import { MachineConfigSpecSchema } from "../../../src/adapters/talos/proto/resource/config/config_pb.ts";
import type { Machine } from "../state/machine.ts";
import { readTimeSettings } from "../state/way-out.ts";
import { isAtLeast } from "../version-profile.ts";
import { etcdDescribers } from "./describe-etcd.ts";
import { describeResource, describeValue } from "./describe-resource.ts";
import { encodeYamlSpec } from "./encode-spec.ts";
import type { ResourceDescription } from "./resource-store.ts";

type Describe = (machine: Machine) => readonly ResourceDescription[];

const configured =
  (describe: Describe): Describe =>
  (machine) =>
    machine.inMaintenance ? [] : describe(machine);

export const clusterDescribers = {
  "MachineConfigs.config.talos.dev": configured((machine) => [
    ...describeConfig(machine, "v1alpha1", machine.activeConfig).map((one) => ({
      ...one,
      version: machine.configVersion,
      ...machine.configTimes,
    })),
    ...describeConfig(machine, "persistent", machine.persistentConfig)
      .map((one) => ({ ...one, version: machine.savesSinceBoot }))
      .filter(({ version }) => version > 0),
  ]),
  "MachineTypes.config.talos.dev": configured(({ role }) => [
    describeValue("MachineTypes.config.talos.dev", "machine-type", role),
  ]),
  "Infos.cluster.talos.dev": configured(({ cluster }) => [
    describeResource("Infos.cluster.talos.dev", "current", { clusterId: cluster.id, clusterName: cluster.name }),
  ]),
  "Members.cluster.talos.dev": configured(({ cluster }) =>
    cluster.machines.filter((member) => !member.inMaintenance).map(describeMember),
  ),
  "EtcdMembers.etcd.talos.dev": configured(({ etcd, name }) => {
    const member = etcd.member(name);
    if (member === undefined) return [];
    const memberID = member.id.toString(16).padStart(16, "0");
    return [describeResource("EtcdMembers.etcd.talos.dev", "local", { memberID })];
  }),
  // From Talos 1.15 on, the simulated controller writes the spec.
  "EtcdSpecs.etcd.talos.dev": configured(({ role, profile, hostname: name, address }) =>
    role === "controlplane" && !isAtLeast(profile, "1.15")
      ? [describeResource("EtcdSpecs.etcd.talos.dev", "etcd", { name, advertisedAddresses: [address] })]
      : [],
  ),
  ...etcdDescribers,
  "HostnameStatuses.net.talos.dev": ({ hostname, fullName }: Machine) => [
    describeResource("HostnameStatuses.net.talos.dev", "hostname", {
      hostname,
      domainname: fullName.slice(hostname.length + 1),
    }),
  ],
  "NodeAddresses.net.talos.dev": configured(describeAddresses),
  "AddressSpecs.net.talos.dev": configured(({ virtualAddresses }) => virtualAddresses.map(describeVirtualAddress)),
  "TimeServerStatuses.net.talos.dev": (machine: Machine) => {
    const { servers, usesNts } = readTimeSettings(machine);
    const spec = { timeServers: servers, ...(isAtLeast(machine.profile, "1.14") && { useNTS: usesNts }) };
    return [describeResource("TimeServerStatuses.net.talos.dev", "timeservers", spec)];
  },
  // It stays synced after it has lost its servers.
  "TimeStatuses.v1alpha1.talos.dev": (machine: Machine) => [
    describeResource("TimeStatuses.v1alpha1.talos.dev", "node", {
      synced: !machine.faults.has("time-not-synced"),
      epoch: 0,
      syncDisabled: readTimeSettings(machine).isDisabled,
    }),
  ],
  "Nodenames.kubernetes.talos.dev": configured(({ nodeName }) => [
    describeResource("Nodenames.kubernetes.talos.dev", "nodename", {
      nodename: nodeName,
      hostnameVersion: "1",
      skipNodeRegistration: false,
    }),
  ]),
  "NodeStatuses.kubernetes.talos.dev": configured((machine) => [describeNodeStatus(machine)]),
} as const;

function describeConfig(machine: Machine, id: string, bytes: Uint8Array | undefined): readonly ResourceDescription[] {
  if (bytes === undefined) return [];
  const text = Buffer.from(bytes).toString();
  const protoSpec = toBinary(MachineConfigSpecSchema, create(MachineConfigSpecSchema, { yamlMarshalled: bytes }));
  const config = { ...describeResource("MachineConfigs.config.talos.dev", id, {}), protoSpec };
  if (!machine.profile.configAsYamlString) return [{ ...config, yamlSpec: text }];

  // Our library doesn't indent a block at the top of a document, and talosctl would read that as an empty text.
  const yamlSpec = encodeYamlSpec({ spec: text }).slice("spec: ".length);
  return [{ ...config, yamlSpec, annotations: { "talos.dev/yaml-spec": "" } }];
}

function describeVirtualAddress(address: string): ResourceDescription {
  const isV6 = address.includes(":");
  const prefix = `${address}/${isV6 ? 128 : 32}`;
  return describeResource("AddressSpecs.net.talos.dev", `vip/eth0/eth0/${prefix}`, {
    address: prefix,
    linkName: "eth0",
    family: isV6 ? "inet6" : "inet4",
    scope: "global",
    flags: "permanent",
    ...(isV6 ? {} : { announceWithARP: true }),
    layer: "operator",
  });
}

const members = new WeakMap<Machine, { readonly version: string; readonly description: ResourceDescription }>();

/** Cached per machine and version, because every other machine lists it. */
function describeMember(member: Machine): ResourceDescription {
  const known = members.get(member);
  if (known?.version === member.version) return known.description;
  const description = describeResource("Members.cluster.talos.dev", member.name, {
    nodeId: Buffer.from(member.uuid).toString("base64url"),
    addresses: [member.address],
    hostname: member.name,
    machineType: member.role,
    operatingSystem: `Talos (${member.version})`,
    ...(member.role === "controlplane" ? { controlPlane: { port: 6443 } } : {}),
  });
  members.set(member, { version: member.version, description });
  return description;
}

function describeNodeStatus(machine: Machine): ResourceDescription {
  return describeResource("NodeStatuses.kubernetes.talos.dev", machine.nodeName, {
    nodename: machine.nodeName,
    nodeReady: machine.nodeReady,
    unschedulable: machine.unschedulable,
    labels: {
      "kubernetes.io/hostname": machine.nodeName,
      "kubernetes.io/os": "linux",
      ...(machine.role === "controlplane" ? { "node-role.kubernetes.io/control-plane": "" } : {}),
    },
    annotations: {},
    podCIDRs: [],
  });
}

/** A virtual IP is among its holder's addresses, without a subnet. */
function describeAddresses({ address, virtualAddresses }: Machine): readonly ResourceDescription[] {
  const own = `${address}/${address.includes(":") ? 64 : 24}`;
  const all = [own, ...virtualAddresses.map((one) => `${one}/${one.includes(":") ? 128 : 32}`)].sort();
  return ["current", "current-no-k8s", "default", "routed", "routed-no-k8s"].map((id) =>
    describeResource("NodeAddresses.net.talos.dev", id, {
      addresses: id === "default" ? [own] : all,
      sortAlgorithm: "v1",
    }),
  );
}
