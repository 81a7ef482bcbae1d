/** The kubelet's address and settings. The kubelet restarts when its KubeletSpec changes. */
import { textsIn, valueAt } from "../../config-view.ts";
import { readComponents } from "../../kubernetes/controllers/read-components.ts";
import { asObject, without } from "../../kubernetes/objects/json.ts";
import type { Controller, ControllerContext } from "./controller.ts";
import { decodeStrictly } from "./decode-strictly.ts";
import { kubeletShape } from "./kubernetes-shapes.ts";
import { refuseManagedFlags } from "./managed-flags.ts";
import { hostOf, listOwnAddresses, matchesSubnets } from "./own-addresses.ts";

export const kubeletSpecs = "KubeletSpecs.kubernetes.talos.dev";
const nodeIpConfigs = "NodeIPConfigs.kubernetes.talos.dev";
const nodeIps = "NodeIPs.kubernetes.talos.dev";

export const kubeletControllers: readonly Controller[] = [
  { name: "k8s.NodeIPConfigController", run: writeNodeIpConfig },
  { name: "k8s.NodeIPController", run: chooseNodeIp },
  { name: "k8s.KubeletSpecController", run: writeKubeletSpec },
];

function writeNodeIpConfig({ machine, config, put }: ControllerContext): undefined {
  const configured = textsIn(valueAt(config.section("KubeNodeConfig", "machine.kubelet"), "nodeIP.validSubnets"));
  const validSubnets = configured.length > 0 ? configured : [machine.address.includes(":") ? "::/0" : "0.0.0.0/0"];
  put(nodeIpConfigs, { id: "kubelet", spec: { validSubnets, excludeSubnets: ["10.244.0.0/16", "10.96.0.0/12"] } });
}

/** If no address matches, the controller doesn't fail, and the old choice stays. */
function chooseNodeIp(context: ControllerContext): undefined {
  const { machine, outputs, put } = context;
  const subnets = textsIn(outputs.get(nodeIpConfigs, "kubelet")?.spec["validSubnets"]);
  const matching = listOwnAddresses(context).find((address) => matchesSubnets(address, subnets));

  // A loopback address only stands in for a real one, so we believe the first config about the machine's network.
  const network = hostOf(subnets.find((subnet) => !subnet.startsWith("!")) ?? "");
  machine.leasedAddress ??= matching ?? network;

  const chosen = matching ?? [machine.leasedAddress].find((address) => matchesSubnets(address, subnets));
  if (chosen !== undefined) put(nodeIps, { id: "kubelet", spec: { addresses: [chosen] } });
}

function writeKubeletSpec({ machine, config, outputs, put }: ControllerContext): string | undefined {
  const nodeIp = outputs.get(nodeIps, "kubelet");
  if (nodeIp === undefined) return undefined;

  const settings = config.section("KubeletConfig", "machine.kubelet");
  const flagError = refuseManagedFlags("kubelet", settings, machine.profile);
  if (flagError !== undefined) return `error merging arguments: ${flagError}`;

  const extraConfig = asObject(settings["config"] ?? settings["extraConfig"]);
  const error = decodeStrictly(extraConfig, kubeletShape);
  if (error !== undefined) {
    return `error creating kubelet configuration: error unmarshalling extra kubelet configuration: ${error}`;
  }

  const { images, arguments: given } = readComponents(machine);
  const own = [`--hostname-override=${machine.nodeName}`, `--node-ip=${textsIn(nodeIp.spec["addresses"])}`];
  const spec = {
    image: images.kubelet,
    args: ["--config=/etc/kubernetes/kubelet.yaml", ...own, ...given.kubelet],
    expectedNodename: machine.nodeName,
    config: { ...extraConfig, apiVersion: "kubelet.config.k8s.io/v1beta1", kind: "KubeletConfiguration" },
  };
  put(kubeletSpecs, { id: "kubelet", spec, source: without(settings, "nodeIP") });
  return undefined;
}
