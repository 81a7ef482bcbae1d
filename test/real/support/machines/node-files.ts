/** The files that Talos would write for containerd, the kubelet and the static pods. */
import { join } from "node:path";
import type { Authority } from "../../../../simulators/certificates/authority.ts";
import { describeNode } from "../../../../simulators/kubernetes/controllers/describe-node.ts";
import { readComponents } from "../../../../simulators/kubernetes/controllers/read-components.ts";
import type { StaticComponent } from "../../../../simulators/kubernetes/controllers/static-components.ts";
import { asObject } from "../../../../simulators/kubernetes/objects/json.ts";
import type { Machine } from "../../../../simulators/talos/state/machine.ts";
import { writeKubeconfig } from "../start-control-plane.ts";
import { findProgram } from "./find-program.ts";
import { apiPort } from "./start-balancer.ts";

/** What all machines of a cluster share. */
export interface Surroundings {
  /** Has the machines' disks. */
  readonly folder: string;
  readonly authority: Authority;
  /** Signs the tokens of service accounts. */
  readonly tokenKey: string;
  /** The address of the cluster's endpoint. */
  readonly endpoint: string;
  readonly serviceSubnet: string;
  /** The address of the DNS Service. */
  readonly clusterDns: string;
  readonly etcdUrl: string;
  readonly registryUrl: string;
}

export const kubePrism = { host: "127.0.0.1", port: 7445 };
export const kubeletStatusPort = 10255;

const secrets = "/etc/kubernetes/secrets";
const admins = ["system:masters"];

/** Returns the text of each file that a boot needs, by its path. */
export function describeBootFiles(machine: Machine, surroundings: Surroundings): Readonly<Record<string, string>> {
  const { authority, tokenKey, endpoint, registryUrl } = surroundings;
  const kubeconfig = (name: string, groups: readonly string[]) =>
    writeKubeconfig(`https://${kubePrism.host}:${kubePrism.port}`, authority, { name, groups });
  const alternativeNames = [machine.address, endpoint, kubePrism.host];
  const serving = authority.issueServer({ commonName: machine.nodeName, alternativeNames });
  const client = authority.issueClient({ commonName: "apiserver-kubelet-client", roles: admins });

  return {
    "/etc/hosts": `127.0.0.1 localhost\n${machine.address} ${machine.nodeName}\n`,
    "/etc/resolv.conf": "",
    "/etc/machine-id": machine.uuid.replaceAll("-", ""),
    "/etc/os-release": `PRETTY_NAME="Talos (${machine.version})"\n`,
    "/etc/containerd/config.toml": configureContainerd(registryUrl),
    "/etc/kubernetes/kubelet.json": JSON.stringify(configureKubelet(machine, surroundings)),
    [`${secrets}/kubelet`]: kubeconfig(`system:node:${machine.nodeName}`, ["system:nodes"]),
    [`${secrets}/controller`]: kubeconfig("controller", admins),
    [`${secrets}/ca.crt`]: authority.certificate,
    [`${secrets}/serving.pem`]: serving.certificate + serving.key,
    [`${secrets}/client.pem`]: client.certificate + client.key,
    [`${secrets}/tokens.key`]: tokenKey,
  };
}

/** In a user namespace, containerd can't use cgroups, AppArmor or overlays of overlays. */
function configureContainerd(registryUrl: string): string {
  return `version = 2
[plugins."io.containerd.internal.v1.opt"]
path = "/var/lib/containerd/opt"
[plugins."io.containerd.grpc.v1.cri"]
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
cni.bin_dir = "/var/lib/cni/bin"
registry.mirrors."*".endpoint = ["${registryUrl}"]
containerd.snapshotter = "native"
containerd.runtimes.runc.runtime_type = "io.containerd.runc.v2"
containerd.runtimes.runc.options.BinaryName = "${join(import.meta.dirname, "runc-with-one-user.sh")}"
`;
}

function configureKubelet(machine: Machine, { clusterDns }: Surroundings): object {
  return {
    apiVersion: "kubelet.config.k8s.io/v1beta1",
    kind: "KubeletConfiguration",
    containerRuntimeEndpoint: "unix:///run/containerd/containerd.sock",
    staticPodPath: "/etc/kubernetes/manifests",
    registerWithTaints: asObject(describeNode(machine)["spec"])["taints"],
    authentication: { x509: { clientCAFile: `${secrets}/ca.crt` } },
    clusterDNS: [clusterDns],
    clusterDomain: "cluster.local",
    // The machines share one network.
    address: machine.address,
    readOnlyPort: kubeletStatusPort,
    healthzPort: 0,
    // The host's cgroups, kernel and disk aren't the kubelet's.
    featureGates: { KubeletInUserNamespace: true },
    volumePluginDir: "/var/lib/kubelet/volume-plugins",
    cgroupsPerQOS: false,
    enforceNodeAllocatable: [],
    failSwapOn: false,
    localStorageCapacityIsolation: false,
    makeIPTablesUtilChains: false,
    evictionHard: { "memory.available": "0%" },
    // By default, a mirror pod that the API server didn't accept is missing for a minute.
    syncFrequency: "5s",
  };
}

/** Describes a static pod with the image and the extra arguments of the active config. It runs the host's program. */
export function describeStaticPod(machine: Machine, name: StaticComponent, surroundings: Surroundings): object {
  const { images, arguments: extra } = readComponents(machine);
  const { labels, annotations } = machine.manifestOf(name) ?? {};
  const program = `/usr/local/bin/${name}`;
  const flags = Object.entries(listFlags(machine, surroundings)[name]).map(([flag, value]) => `--${flag}=${value}`);

  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name,
      namespace: "kube-system",
      labels,
      annotations,
    },
    spec: {
      hostNetwork: true,
      priorityClassName: "system-cluster-critical",
      containers: [
        {
          name,
          image: images[name],
          command: [program, ...extra[name], ...flags, `--bind-address=${machine.address}`],
          volumeMounts: [
            { name: "program", mountPath: program },
            { name: "secrets", mountPath: secrets },
          ],
          startupProbe: describeProbe(machine, name),
        },
      ],
      volumes: [
        { name: "program", hostPath: { path: findProgram(name) } },
        { name: "secrets", hostPath: { path: secrets } },
      ],
    },
  };
}

/** As before Talos 1.14, the API server has no probe. The others get as long as a busy machine needs. */
function describeProbe({ address }: Machine, name: StaticComponent): object | undefined {
  if (name === "kube-apiserver") return undefined;

  const port = name === "kube-scheduler" ? 10259 : 10257;
  return {
    httpGet: { scheme: "HTTPS", host: address, port, path: "/healthz" },
    periodSeconds: 1,
    failureThreshold: 600,
  };
}

function listFlags({ address }: Machine, { etcdUrl, endpoint, serviceSubnet }: Surroundings) {
  const serving = { "tls-cert-file": `${secrets}/serving.pem`, "tls-private-key-file": `${secrets}/serving.pem` };
  const controller = {
    ...serving,
    kubeconfig: `${secrets}/controller`,
    // A leader that misses its deadline ends itself, so it gets a long one. See `releaseLeases`.
    "leader-elect-lease-duration": "10m",
    "leader-elect-renew-deadline": "9m",
  };

  return {
    "kube-apiserver": {
      ...serving,
      "advertise-address": address,
      "etcd-servers": etcdUrl,
      // The cache asks etcd for the progress of its watches, which etcd answers reliably only since 3.4.31.
      "watch-cache": false,
      "client-ca-file": `${secrets}/ca.crt`,
      "kubelet-client-certificate": `${secrets}/client.pem`,
      "kubelet-client-key": `${secrets}/client.pem`,
      "kubelet-preferred-address-types": "InternalIP",
      "service-account-issuer": `https://${endpoint}:${apiPort}`,
      "service-account-key-file": `${secrets}/tokens.key`,
      "service-account-signing-key-file": `${secrets}/tokens.key`,
      "service-cluster-ip-range": serviceSubnet,
      "authorization-mode": "Node,RBAC",
      "anonymous-auth": false,
      "allow-privileged": true,
    },
    "kube-controller-manager": {
      ...controller,
      "root-ca-file": `${secrets}/ca.crt`,
      "service-account-private-key-file": `${secrets}/tokens.key`,
    },
    "kube-scheduler": controller,
  };
}
