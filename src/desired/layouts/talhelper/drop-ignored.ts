/**
 * Removes unknown keys from a talconfig, because talhelper ignores them at any depth. If such a key were passed on, it
 * would either invalidate the config or start to take effect.
 * See Talos v1.13.9, pkg/machinery/config/configloader/internal/decoder/decoder.go (`CheckUnknownKeys`).
 */

import { type Field, list, object } from "../../../talos/fields/field.ts";
import { childField, findField } from "../../../talos/fields/find-field.ts";
import { schematicKeys } from "../../../talos/schematic/parse-schematic.ts";
import { type ConfigNode, isNull, mapChildren } from "../../../talos/tree/config-node.ts";
import { type Remarks, refusal, startPositionOf } from "../../config/remarks.ts";

const anything: Field = { kind: "any" };
/** Returns the schema of a field in the v1alpha1 config. */
const configField = (path: string) => findField(undefined, path.split(".")) ?? anything;
/** Declares space-separated keys. They take their schemas from the Talos document `kind`, or else accept anything. */
const fieldsNamed = (names: string, kind = "") =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, findField(kind, [name]) ?? anything]));

/** Declares a map of a schematic. Its keys accept anything, except for those in `nested`. */
const schematicMap = (keys: readonly string[], nested: Readonly<Record<string, Field>> = {}) =>
  object({ ...fieldsNamed(keys.join(" ")), ...nested });

/** The Image Factory refuses unknown keys, but never sees them, because talhelper decodes and re-encodes a schematic. */
const schematic = schematicMap(schematicKeys.root, {
  overlay: schematicMap(schematicKeys.overlay),
  customization: schematicMap(schematicKeys.customization, {
    meta: list(schematicMap(schematicKeys.meta)),
    systemExtensions: schematicMap(schematicKeys.systemExtensions),
    secureboot: schematicMap(schematicKeys.secureboot),
    diskImage: schematicMap(schematicKeys.diskImage),
  }),
});

/** The keys that are valid both in a node and in the `controlPlane` and `worker` sections. */
const shared = {
  ...fieldsNamed(`nodeLabels nodeAnnotations nodeTaints disableSearchDomain nameservers extraManifests certSANs patches
    talosImageURL noSchematicValidate imageSchematic filenameTmpl configPatches inlinePatch extensions`),
  schematic,
  machineSpec: object(fieldsNamed("mode arch secureboot useUKI bootMethod imageSuffix")),
  machineDisks: configField("machine.disks"),
  machineFiles: list(object(fieldsNamed("content permissions path op skipEnvsubst"))),
  kernelModules: configField("machine.kernel.modules"),
  networkInterfaces: configField("machine.network.interfaces"),
  ingressFirewall: object({
    defaultAction: anything,
    rules: list(object(fieldsNamed("name portSelector ingress", "NetworkRuleConfig"))),
  }),
  extensionServices: list(object(fieldsNamed("name configFiles environment", "ExtensionServiceConfig"))),
  volumes: list(object(fieldsNamed("name provisioning encryption", "VolumeConfig"))),
  userVolumes: list(object(fieldsNamed("name volumeType provisioning filesystem encryption", "UserVolumeConfig"))),
};

const talconfigSchema = object({
  ...fieldsNamed(`clusterName talosVersion kubernetesVersion endpoint domain allowSchedulingOnMasters patches
    allowSchedulingOnControlPlanes additionalMachineCertSans additionalApiServerCertSans clusterPodNets clusterSvcNets`),
  imageFactory: object(fieldsNamed("registryURL schematicEndpoint protocol installerURLTmpl ISOURLTmpl")),
  inlineManifests: list(object(fieldsNamed("name contents skipEnvsubst"))),
  cniConfig: configField("cluster.network.cni"),
  controlPlane: object(shared),
  worker: object(shared),
  nodes: list(
    object({
      ...shared,
      ...fieldsNamed(`hostname ipAddress controlPlane installDisk ignoreHostname overridePatches overrideExtraManifests
        overrideMachineCertSANs`),
      installDiskSelector: configField("machine.install.diskSelector"),
    }),
  ),
});

/** Removes nulls and the keys that talhelper ignores. Warns about each key unless it starts with `x-`, `.` or `_`. */
export function dropIgnored(node: ConfigNode, remarks: Remarks, field: Field = talconfigSchema): ConfigNode {
  if (node.kind === "scalar" || (field.kind !== "object" && field.kind !== "list")) return node;

  return mapChildren(node, (child, key) => {
    const childSchema = childField(field, key);
    const place = { origin: startPositionOf(child) };
    if (isNull(child) && typeof key === "number")
      remarks.addError(refusal(place, "A list item is empty", "Fill it in, or remove its dash."));
    if (isNull(child)) return undefined;
    if (childSchema !== undefined) return dropIgnored(child, remarks, childSchema);

    if (typeof key === "number") remarks.addError(refusal(place, "Expected a map, found a list", "Remove the dash."));
    else if (!/^(x-|[._])/.test(key))
      remarks.warn("key_ignored", place, `talhelper ignores ${key}, so it has no effect`);
    return undefined;
  });
}
