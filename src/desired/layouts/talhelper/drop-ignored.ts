/**
 * Removes unknown keys from a talconfig, because talhelper ignores them at any depth. If such a key were passed on, it
 * would either invalidate the config or start to take effect.
 */

import { type Field, list, object } from "../../../talos/fields/field.ts";
import { childField, findField } from "../../../talos/fields/find-field.ts";
import { type ConfigNode, isNull, mapChildren } from "../../../talos/tree/config-node.ts";
import { type Remarks, refusal, startPositionOf } from "../../config/remarks.ts";

const anything: Field = { kind: "any" };
const root = (path: string) => findField(undefined, path.split(".")) ?? anything;
const keys = (names: string, kind = "") =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, findField(kind, [name]) ?? anything]));

/** The keys that are valid both in a node and in the `controlPlane` and `worker` sections. */
const shared = {
  ...keys(`nodeLabels nodeAnnotations nodeTaints disableSearchDomain nameservers extraManifests certSANs patches
    talosImageURL noSchematicValidate schematic imageSchematic filenameTmpl configPatches inlinePatch extensions`),
  machineSpec: object(keys("mode arch secureboot useUKI bootMethod imageSuffix")),
  machineDisks: root("machine.disks"),
  machineFiles: list(object(keys("content permissions path op skipEnvsubst"))),
  kernelModules: root("machine.kernel.modules"),
  networkInterfaces: root("machine.network.interfaces"),
  ingressFirewall: object({
    defaultAction: anything,
    rules: list(object(keys("name portSelector ingress", "NetworkRuleConfig"))),
  }),
  extensionServices: list(object(keys("name configFiles environment", "ExtensionServiceConfig"))),
  volumes: list(object(keys("name provisioning encryption", "VolumeConfig"))),
  userVolumes: list(object(keys("name volumeType provisioning filesystem encryption", "UserVolumeConfig"))),
};

const talconfig = object({
  ...keys(`clusterName talosVersion kubernetesVersion endpoint domain allowSchedulingOnMasters patches imageFactory
    allowSchedulingOnControlPlanes additionalMachineCertSans additionalApiServerCertSans clusterPodNets clusterSvcNets`),
  inlineManifests: list(object(keys("name contents skipEnvsubst"))),
  cniConfig: root("cluster.network.cni"),
  controlPlane: object(shared),
  worker: object(shared),
  nodes: list(
    object({
      ...shared,
      ...keys(`hostname ipAddress controlPlane installDisk ignoreHostname overridePatches overrideExtraManifests
        overrideMachineCertSANs`),
      installDiskSelector: root("machine.install.diskSelector"),
    }),
  ),
});

/** Removes nulls and the keys that talhelper ignores. Warns about each key that doesn't start with `x-`, `.` or `_`. */
export function dropIgnored(node: ConfigNode, remarks: Remarks, field: Field = talconfig): ConfigNode {
  if (node.kind === "scalar" || (field.kind !== "object" && field.kind !== "list")) return node;

  return mapChildren(node, (child, key) => {
    const known = childField(field, key);
    const place = { origin: startPositionOf(child) };
    if (isNull(child)) return undefined;
    if (known !== undefined) return dropIgnored(child, remarks, known);

    if (typeof key === "number") remarks.refuse(refusal(place, "Expected a map, found a list", "Remove the dash."));
    else if (!/^(x-|[._])/.test(key))
      remarks.warn("key_ignored", place, `talhelper ignores ${key}, so it has no effect`);
    return undefined;
  });
}
