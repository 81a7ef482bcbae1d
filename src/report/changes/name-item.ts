import { type ConfigNode, scalarAt } from "../../talos/tree/config-node.ts";

/** The fields that identify an item in the lists of a machine config or talconfig.yaml. The first match wins. */
const namingFields = [
  "name",
  "metadata.name",
  "hostname",
  "interface",
  "deviceSelector.hardwareAddr",
  "deviceSelector.permanentAddr",
  "deviceSelector.busPath",
  "deviceSelector.pciID",
  "deviceSelector.driver",
  "vlanId",
  "path",
  "destination",
  "mountPath",
  "mountpoint",
  "device",
  "network",
  "subnet",
  "address",
  "ip",
  "slot",
];

/** Finds the field that identifies an item of a redacted list. Its value may be any text, including a placeholder. */
export function identifyItem(item: ConfigNode | undefined): { field: string; value: string } | undefined {
  for (const field of namingFields) {
    const value = scalarAt(item, field)?.text;
    if (value !== undefined) return { field, value };
  }
  return undefined;
}

/** Matches a plain name, path or address. It rejects the placeholders of secrets, and any markup. */
const plainName = /^[\w./:-]{1,200}$/;

/**
 * Names an item of a redacted list, such as `eth0`, `/var/lib/longhorn` or `vlanId 20`.
 *
 * @returns undefined if the item has no identifying field, or its value isn't a plain name
 */
export function nameItem(item: ConfigNode): string | undefined {
  const { field = "", value = "" } = identifyItem(item) ?? {};
  if (!plainName.test(value) || value.includes("://")) return undefined;

  const needsLabel = /^\d+$/.test(value) || field.startsWith("deviceSelector.");
  return needsLabel ? `${field.split(".").at(-1)} ${value}` : value;
}
