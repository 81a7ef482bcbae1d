/** Converts the fields of talconfig.yaml, such as `installDisk`, into equivalent patches for one node. */

import { hasFeature } from "../../../talos/releases.ts";
import { buildMap, type MapData } from "../../../talos/tree/build-map.ts";
import {
  type ConfigNode,
  isEmpty,
  mapChildren,
  mapScalars,
  nodeAt,
  scalarAt,
  withText,
} from "../../../talos/tree/config-node.ts";
import { includeFile } from "./include-file.ts";
import { linkDocuments } from "./link-documents.ts";
import type { TalhelperNode } from "./read-node.ts";
import type { Patch, PatchScope } from "./read-patch.ts";
import { hasAction, renderActions } from "./render-actions.ts";
import { entriesOf, flagAt, type Talconfig, talconfigItemsAt } from "./talconfig.ts";
import { mark } from "./variables.ts";
import { versionContract } from "./versions.ts";

/**
 * A patch as plain data. A document without `kind` patches the v1alpha1 config, and is dropped if it is empty.
 *
 * `keys` names talconfig fields, separated by spaces. It only decides the patch's `sources` and `scope`.
 */
type Draft = readonly [name: string, keys: string, ...documents: MapData[]];

/** The internal variable in which `readBundle` stores the bundle's AES-CBC key. */
export const aescbcVariable = "aescbcencryptionsecret";

/** Converts the fields of talconfig.yaml that apply to a node into patches. Empty patches are left out. */
export async function fieldPatches(node: TalhelperNode, talconfig: Talconfig): Promise<readonly Patch[]> {
  const { root, file } = talconfig;
  const toPatch = ([name, keys, ...data]: Draft, from: ConfigNode, scope: PatchScope): Patch => {
    const sources = keys.split(" ").flatMap((key) => nodeAt(from, key) ?? []);
    const documents = data.flatMap((fields) => {
      if (fields["kind"]) return buildMap({ apiVersion: "v1alpha1", ...fields }, { file });
      return withoutEmpty(buildMap(fields, { file })) ?? [];
    });
    return { name, scope, documents, sources };
  };
  const scopeOf = ([, keys]: Draft) => (keys.split(" ").some((key) => nodeAt(node.declaration, key)) ? "node" : "role");

  return [
    ...(await clusterDrafts(node, talconfig)).map((draft) => toPatch(draft, root, "all")),
    ...(node.role === "controlplane" ? [toPatch(controlPlaneDraft(root), root, "role")] : []),
    ...(await nodeDrafts(node, talconfig)).map((draft) => toPatch(draft, node.fields, scopeOf(draft))),
  ].filter(({ documents }) => documents.length > 0);
}

/** Removes empty lists and empty generated maps. A map that the user wrote has a line number, and is kept. */
function withoutEmpty(node: ConfigNode): ConfigNode | undefined {
  if (node.kind === "scalar") return node;
  if (node.kind === "map" && node.origin?.line !== undefined) return node;
  const pruned = node.kind === "map" ? mapChildren(node, withoutEmpty) : node;
  return isEmpty(pruned) ? undefined : pruned;
}

const usesNetworkDocuments = (talconfig: Talconfig) => hasFeature(versionContract(talconfig).text, "network-documents");

async function clusterDrafts(node: TalhelperNode, talconfig: Talconfig): Promise<readonly Draft[]> {
  const { root, variables } = talconfig;
  const { domain, clusterPodNets, clusterSvcNets, cniConfig, additionalMachineCertSans } = entriesOf(root);
  const network = { dnsDomain: domain, podSubnets: clusterPodNets, serviceSubnets: clusterSvcNets, cni: cniConfig };
  const inlineManifests = await withContents(talconfigItemsAt(root, "inlineManifests"), "contents", talconfig);
  const aescbcEncryptionSecret = variables.byName.has(aescbcVariable) ? mark(aescbcVariable) : undefined;

  // A mark is a token for a value that is filled in later (see variables.ts). Any secret domain follows it unchanged.
  const declaredHostname = scalarAt(node.declaration, "hostname");
  const hostname =
    declaredHostname && withText(declaredHostname, mark(".Node.Host") + declaredHostname.text.slice(node.host.length));
  const hostnamePatch = usesNetworkDocuments(talconfig)
    ? { kind: "HostnameConfig", auto: "off", hostname }
    : { machine: { network: { hostname } } };

  return [
    ["cluster-network", "", { cluster: { network } }],
    ["cert-sans", "", { machine: { certSANs: additionalMachineCertSans } }],
    ["inline-manifests", "inlineManifests", { cluster: { inlineManifests } }],
    ["etcd-encryption", "", { cluster: { aescbcEncryptionSecret } }],
    ["hostname", "", flagAt(node.declaration, "ignoreHostname") ? {} : hostnamePatch],
  ];
}

function controlPlaneDraft(root: ConfigNode): Draft {
  const keys = ["allowSchedulingOnControlPlanes", "allowSchedulingOnMasters"];
  const allowSchedulingOnControlPlanes = keys.some((key) => flagAt(root, key)) || undefined;
  const apiServer = { certSANs: nodeAt(root, "additionalApiServerCertSans") };
  return ["control-plane", keys.join(" "), { cluster: { allowSchedulingOnControlPlanes, apiServer } }];
}

async function nodeDrafts(node: TalhelperNode, talconfig: Talconfig): Promise<readonly Draft[]> {
  const { fields, declaration, section } = node;
  const { installDisk, installDiskSelector, machineDisks, kernelModules, nodeTaints, ingressFirewall } =
    entriesOf(fields);
  const documentsFor = (key: string, kind: string) =>
    talconfigItemsAt(fields, key).map((item) => ({ kind, ...entriesOf(item) }));

  const usesImageArguments = usesNetworkDocuments(talconfig) || flagAt(fields, "machineSpec.useUKI");
  const kernelArguments = "schematic.customization.extraKernelArgs";
  const extraKernelArgs = usesImageArguments ? [] : talconfigItemsAt(fields, kernelArguments);
  const overridesCertSANs = flagAt(declaration, "overrideMachineCertSANs") && nodeAt(declaration, "certSANs");
  const certSANSources = overridesCertSANs ? [declaration] : [declaration, section];
  const certSANs = certSANSources.flatMap((map) => talconfigItemsAt(map, "certSANs"));
  const defaultAction = {
    kind: "NetworkDefaultActionConfig",
    ingress: scalarAt(ingressFirewall, "defaultAction") ?? "accept",
  };

  return [
    [
      "install-disk",
      "installDisk installDiskSelector",
      { machine: { install: { disk: installDisk, diskSelector: installDiskSelector } } },
    ],
    ["kernel-arguments", kernelArguments, { machine: { install: { extraKernelArgs } } }],
    ["disks", "machineDisks", { machine: { disks: machineDisks } }],
    ["kernel-modules", "kernelModules", { machine: { kernel: { modules: kernelModules } } }],
    ["labels", "nodeLabels", { machine: { nodeLabels: labels(node, talconfig) } }],
    [
      "annotations",
      "nodeAnnotations",
      { machine: { nodeAnnotations: renderMapAt("nodeAnnotations", node, talconfig) } },
    ],
    ["taints", "nodeTaints", { machine: { nodeTaints: entriesOf(nodeTaints) } }],
    [
      "files",
      "machineFiles",
      { machine: { files: await withContents(talconfigItemsAt(fields, "machineFiles"), "content", talconfig) } },
    ],
    ["cert-sans", "certSANs", { machine: { certSANs } }],
    ["nameservers", "nameservers disableSearchDomain", resolver(fields, talconfig)],
    [
      "firewall",
      "ingressFirewall",
      ingressFirewall ? defaultAction : {},
      ...documentsFor("ingressFirewall.rules", "NetworkRuleConfig"),
    ],
    ["extension-services", "extensionServices", ...documentsFor("extensionServices", "ExtensionServiceConfig")],
    ["volumes", "volumes", ...documentsFor("volumes", "VolumeConfig")],
    ["user-volumes", "userVolumes", ...documentsFor("userVolumes", "UserVolumeConfig")],
    ["network", "networkInterfaces", ...links(talconfigItemsAt(fields, "networkInterfaces"), talconfig)],
  ];
}

/** Converts a node's labels. `nodeLabels` replaces the generated label of a control plane node. */
function labels(node: TalhelperNode, talconfig: Talconfig): MapData {
  const hasGenerated =
    node.role === "controlplane" && hasFeature(versionContract(talconfig).text, "generates-load-balancer-label");
  const isReplaced = hasGenerated && nodeAt(node.fields, "nodeLabels") !== undefined;
  const deletion = { "node.kubernetes.io/exclude-from-external-load-balancers": { $patch: "delete" } };
  const nodeLabels = renderMapAt("nodeLabels", node, talconfig);
  return isReplaced ? { ...deletion, ...nodeLabels } : nodeLabels;
}

function renderMapAt(key: string, node: TalhelperNode, talconfig: Talconfig): MapData {
  const map = nodeAt(node.fields, key);
  if (map === undefined) return {};

  const result = mapScalars(map, (value) => {
    if (!hasAction(value.text)) return value;
    return withText(value, renderActions(value.text, value.origin ?? talconfig, node, talconfig).text);
  });
  return entriesOf(result);
}

function resolver(fields: ConfigNode, talconfig: Talconfig): MapData {
  const nameservers = talconfigItemsAt(fields, "nameservers");
  const disableDefault = flagAt(fields, "disableSearchDomain");
  if (nameservers.length === 0 && !disableDefault) return {};

  if (usesNetworkDocuments(talconfig)) {
    return {
      kind: "ResolverConfig",
      nameservers: nameservers.map((address) => ({ address })),
      searchDomains: { disableDefault },
    };
  }
  return { machine: { network: { nameservers, disableSearchDomain: disableDefault || undefined } } };
}

function links(interfaces: readonly ConfigNode[], talconfig: Talconfig): readonly MapData[] {
  if (usesNetworkDocuments(talconfig)) return linkDocuments(interfaces, talconfig);
  return [{ machine: { network: { interfaces } } }];
}

/** Replaces `@FILE` by the file's text. */
function withContents(items: readonly ConfigNode[], key: string, talconfig: Talconfig): Promise<readonly MapData[]> {
  const read = async (item: ConfigNode): Promise<MapData> => {
    const entry = scalarAt(item, key);
    const rest = { ...entriesOf(item), skipEnvsubst: undefined };
    if (!entry?.text.startsWith("@")) return rest;
    return { ...rest, [key]: await includeFile(entry, { isVerbatim: flagAt(item, "skipEnvsubst") }, talconfig) };
  };
  return Promise.all(items.map(read));
}
