/**
 * Each line is a config. `path: value` changes a small valid control plane config, `Kind {…}` adds a document, and
 * ` + ` joins several. Talos 1.10.9, 1.13.9 and 1.14.0-rc.1 accept and refuse them as listed.
 */
import { Document, parseDocument } from "yaml";

const worker = "machine.type: worker + machine.ca.key: ''";
const device = (fields: string) => `machine.network.interfaces: [{interface: eth0, ${fields}}]`;
const disk = (match: string) => `VolumeConfig {name: EPHEMERAL, provisioning: {diskSelector: {match: "${match}"}}}`;
const luks = "{provider: luks2, keys: [{nodeID: {}}]}";
const container = (fields: string) => `ContainerConfig {name: a, image: docker.io/nginx:1, ${fields}}`;

export const refused = cases({
  "v1.10.9": `
    machine.install.grubUseUKICmdline: true
    machine.kubelet.extraArgs: {v: [a]}
    machine.features.kubernetesTalosAPIAccess.enabled: true
    HostnameConfig {hostname: a}
    VolumeConfig {name: STATE}
    VolumeConfig {name: EPHEMERAL, provisioning: {maxSize: 50%}}`,
  "v1.13.9": `
    machines: {}
    cluster.kubelet: {}
    machine.kubelet.nodeIP.validSubnet: [10.0.0.0/8]
    machine.sysctls: [a]
    machine.sysctls.a: {b: c}
    machine.certSANs: a
    machine.install.wipe: "true"
    machine.time.bootTimeout: 1d
    machine.type: control-plane
    machine.type: worker
    machine.ca: null
    machine.ca.crt: $MACHINE_CA
    machine.install: null
    machine.install.disk: ""
    machine.install.extraKernelArgs: [a] + machine.install.grubUseUKICmdline: true
    machine.kubelet.extraConfig.port: 1
    machine.nodeLabels: {a/b/c: a, zone: a b}
    machine.nodeTaints.gpu: "true"
    machine.nodeAnnotations: {talos.dev/owned-labels: a}
    machine.systemDiskEncryption.state.keys: [{nodeID: {}}, {slot: 0}]
    machine.disks: [{partitions: [{mountpoint: /a}, {size: 1GB}]}]
    machine.logging.destinations: [{endpoint: "http://a"}]
    machine.features.hostDNS.forwardKubeDNSToHost: true
    machine.baseRuntimeSpecOverrides.process.rlimits: [{hard: "1"}]
    machine.registries.mirrors.a: null
    machine.network.kubespan: {enabled: true, mtu: 1000}
    persist: false
    ${device("mtu: '9000', addresses: [192.168.5/24], vlans: [{vlanId: 70000}]")}
    ${device("deviceSelector: {}")}
    ${device("routes: [{metric: 1}]")}
    ${device("bond: {mode: active-backup, lacpRate: fast, miimon: 100, updelay: 150}")}
    ${device("dhcp: true}, {interface: bond0, bond: {interfaces: [eth0]}")}
    ${worker} + ${device("vip: {ip: 10.0.0.1}")}
    cluster.controlPlane.endpoint: cluster.example
    cluster.network.cni: {name: none, urls: ["https://a"]}
    cluster.etcd.advertisedSubnets: [10.0.0.0/8]
    cluster.discovery.enabled: true
    cluster.inlineManifests: [{name: a}, {name: a}]
    cluster.apiServer: {authorizationConfig: [], extraArgs: {authorization-mode: Node}}
    cluster.scheduler.resources.limits.gpu: 1
    HostNameConfigs {}
    KubeNodeConfig {}
    VolumeConfig {}
    HostnameConfig {auto: stable, hostname: a}
    HostnameConfig {auto: stable} + machine.network.hostname: a + machine.features.stableHostname: true
    TimeSyncConfig {} + machine.time.servers: [a]
    VolumeConfig {name: STATE, encryption: ${luks}} + machine.systemDiskEncryption.state: ${luks}
    LinkConfig {name: a} + BridgeConfig {name: a}
    LinkConfig {name: a, routes: [{destination: 0.0.0.0/0}]}
    VLANConfig {name: a, vlanID: 5000}
    DHCPv4Config {name: a, clientIdentifier: duid}
    RoutingRuleConfig {name: "32766", fwMask: 1}
    NetworkRuleConfig {name: a, portSelector: {ports: [20-25, 22]}}
    UserVolumeConfig {name: a_b, provisioning: {minSize: 2GB, maxSize: 1GiB}}
    UserVolumeConfig {name: a, volumeType: directory, filesystem: {type: xfs}}
    KmsgLogConfig {name: a, url: "tcp://a/b"}
    WatchdogTimerConfig {device: a, timeout: 5s}
    RegistryTLSConfig {name: a, ca: YWJj}
    ImageVerificationConfig {rules: [{image: "*", skip: true, deny: true}]}
    LinkAliasConfig {name: a, selector: {match: "link.permanent_addr == 'a'"}}
    ${disk("disk.size > 10")}
    ${disk("disk.size > 10 * GB")}
    ${disk("disk.modle == 'a'")}
    ${disk("disk.model = 'a'")}
    ${disk("disk.model")}
    ${disk("disk.model.lowerAscii() == 'a'")}
    ${disk("disk.firmware_version == 'a'")}`,
  "v1.14.0": `
    cluster.ca.crt: YWJj
    KubeCoreDNSConfig {} + cluster.coreDNS: {}
    KubeCoreDNSConfig {} + ${worker}
    KubeSpanConfig {enabled: true}
    KubeNetworkConfig {podSubnets: [10.0.0.1/16], serviceSubnets: [10.0.0.0/8]}
    ResolverConfig {nameservers: [{address: 10.0.0.1, protocol: DoT}]}
    VethConfig {name: a, peer: {name: a}}
    EtcFileConfig {name: ssl/a}
    BGPInstanceConfig {name: a, localASN: 1, importRoutes: [{bgpInstance: b, prefixes: [10.0.0.0/8, 10.1.0.0/16]}]}
    ${container("dependsOn: {containers: [a, b]}")}
    ${container("mounts: [{tmpfs: {destination: a, options: [ro, rw]}}]")}`,
});

export const accepted = cases({
  "v1.13.9": `
    ${worker}
    machine.install.wipe: "yes"
    machine.nodeTaints: {a: NoSchedule, example.com/b: "true:NoExecute"}
    ${device("mtu: 1_500, vlans: [{vlanId: 0x10}, {vlanId: 1e3}]")}
    ${device("ignore: true, addresses: [a]")}
    ${device("bond: {mode: 802.3ad, lacpRate: fast, miimon: 100, updelay: 200}")}
    HostnameConfig {auto: stable} + machine.network.hostname: "" + machine.features.stableHostname: false
    HostnameConfig {auto: OFF, hostname: a}
    VolumeConfig {name: EPHEMERAL, encryption: ${luks}} + machine.systemDiskEncryption.state: ${luks}
    VolumeConfig {name: EPHEMERAL, encryption: {cipher: a}}
    LinkAliasConfig {name: net%d, selector: {match: "glob('00:*', mac(link.permanent_addr)) && link.type == 1"}}
    OOMConfig {triggerExpression: "memory_full_avg10 > 12.0 && time_since_trigger > duration('5s')"}
    OOMConfig {cgroupRankingExpression: "{Besteffort: 1.0}[class] * double(memory_current.orValue(0u))"}
    ${disk("disk.size > 10u * GB && !system_disk && int(disk.size) > 5 && 'a' in disk.symlinks")}`,
  "v1.14.0": `
    machine.install: null
    KubeProxyConfig {enabled: false}
    KubeNetworkConfig {podSubnets: [10.244.0.0/16], serviceSubnets: [10.96.0.0/12]}`,
});

function cases(byVersion: Record<string, string>) {
  return Object.entries(byVersion).flatMap(([version, lines]) =>
    lines
      .trim()
      .split(/\n\s*/)
      .map((change) => ({ version, change })),
  );
}

export function configWith(changes: string): string {
  const root = new Document({
    machine: { type: "controlplane", ca: { crt: "YWJj", key: "YWJj" }, install: { disk: "/dev/sda" } },
    cluster: { controlPlane: { endpoint: "https://example.com:6443" } },
  });
  const documents: string[] = [];
  for (const change of changes.split(" + ")) {
    const [, name = "", colon, value = ""] = /^([\w.]+)(:?) (.*)$/.exec(change) ?? [];
    if (colon) root.setIn(name.split("."), parseDocument(value).contents);
    else documents.push(`{apiVersion: v1alpha1, kind: ${name}, ${value.slice(1)}\n`);
  }
  return [String(root), ...documents].join("---\n");
}
