import type { Role } from "../../cluster/cluster.ts";
import { renderGoTemplate } from "../../templates/go/render-go-template.ts";
import { Struct } from "../../templates/go/values.ts";
import { atLeast } from "../images/talos-version.ts";
import { refusal } from "../remarks.ts";
import { schematicId } from "../schematic/schematic-id.ts";
import { emptySchematic } from "../topf/read-topf-layers.ts";
import { requiredAt } from "../topf/topf-file.ts";
import { type ConfigNode, nodeAt, type ScalarNode, scalarAt, withText } from "../tree/config-node.ts";
import { entriesOf, flagAt, type Talconfig, talconfigPlainAt } from "./talconfig.ts";
import { hasMark, mark, replaceMarks } from "./variables.ts";

export interface TalhelperNode {
  readonly host: string;
  readonly role: Role;
  /** Its entry under `nodes`. */
  readonly declaration: ConfigNode;
  /** The `controlPlane` or `worker` section. */
  readonly section: ConfigNode | undefined;
  /** Its own fields, and those of the section that it doesn't have. */
  readonly fields: ConfigNode;
  /** The version and a computed schematic id are marks. */
  readonly image: string;
  readonly schematic: { readonly id: string; readonly text?: string };
}

/** Reads an entry of `nodes`, with the fields that it inherits from its role's section. */
export function readNode(declaration: ConfigNode, talconfig: Talconfig): TalhelperNode {
  const isControlPlane = flagAt(declaration, "controlPlane");
  const section = nodeAt(talconfig.root, isControlPlane ? "controlPlane" : "worker");
  const given = Object.entries(entriesOf(declaration)).filter(([key, node]) =>
    key === "machineSpec" ? !Object.values(entriesOf(node)).every(isZero) : !isZero(node),
  );
  const fields = { kind: "map", entries: new Map([...Object.entries(entriesOf(section)), ...given]) } as const;

  const url = talconfigPlainAt(fields, "talosImageURL")?.text;
  return {
    host: readHost(declaration),
    role: isControlPlane ? "controlplane" : "worker",
    declaration,
    section,
    fields,
    image: url ? `${url}:${mark(".TalosVersion")}` : factoryImage(fields, talconfig),
    schematic: url ? { id: /[\da-f]{64}$/.exec(url)?.[0] ?? emptySchematic } : readSchematic(fields, talconfig),
  };
}

/** Checks for the values that Go can't tell from an absent field. */
const isZero = (node: ConfigNode) => node.kind === "scalar" && (node.text === "" || node.value === false);

function readHost(declaration: ConfigNode): string {
  const address = requiredAt(declaration, "ipAddress", scalarAt);
  if (address.text.includes(","))
    throw refusal(address, "A node has several addresses", "Write one node for each machine.");

  const hostname = requiredAt(declaration, "hostname", scalarAt);
  // A secret domain stays out of the node's name.
  const host = hasMark(hostname.text) ? hostname.text.replace(/\..*/, "") : hostname.text;
  if (/^\w[\w.-]*$/.test(host)) return host;
  throw refusal(
    hostname,
    "Cannot name a folder after this hostname",
    "Write the part before the first dot as plain text.",
  );
}

function factoryImage(fields: ConfigNode, { root, file }: Talconfig): string {
  const values = {
    RegistryURL: talconfigPlainAt(root, "imageFactory.registryURL")?.text ?? "factory.talos.dev",
    Mode: talconfigPlainAt(fields, "machineSpec.mode")?.text ?? "metal",
    Secureboot: flagAt(fields, "machineSpec.secureboot"),
    ID: mark(".SchematicID"),
    Version: mark(".TalosVersion"),
  };

  const template = talconfigPlainAt(root, "imageFactory.installerURLTmpl");
  if (template) return renderGoTemplate(template.text, { file, data: new Struct(values), environment: new Map() }).text;
  return `${values.RegistryURL}/${values.Mode}-installer${values.Secureboot ? "-secureboot" : ""}/${values.ID}:${values.Version}`;
}

/** Returns topf's settings for a node's install image, without defaults. Undefined if topf can't describe it. */
export function imageSettings({ image, schematic }: TalhelperNode) {
  const [, factory, platform, secureboot, end] = /^(.+)\/([\w-]+)-installer(-secureboot)?\/([^/]+)$/.exec(image) ?? [];
  if (![schematic.id, mark(".SchematicID")].some((id) => end === `${id}:${mark(".TalosVersion")}`)) return undefined;

  const settings: { factory?: string; platform?: string; secureboot?: boolean } = {};
  if (factory !== "factory.talos.dev") settings.factory = factory;
  if (platform !== "metal") settings.platform = platform;
  if (secureboot) settings.secureboot = true;
  return settings;
}

function readSchematic(fields: ConfigNode, { comments, file }: Talconfig): TalhelperNode["schematic"] {
  const node = nodeAt(fields, "schematic");
  if (node === undefined) return { id: emptySchematic };

  const text = comments.encode([node], [node]);
  const computed = schematicId(text, { file, origins: text.split("\n").map(() => node.origin) });
  if (computed.kind === "computed" && !hasMark(text)) return { id: computed.id, text };

  const reason = computed.kind === "computed" ? "it needs a variable that is encrypted or not set" : computed.reason;
  throw refusal(
    node,
    `Cannot compute the schematic's id: ${reason}`,
    "Set talosImageURL to the image without its tag.",
  );
}

/** Replaces the marks for the node's host, schematic id and Talos version by their values. */
export function withNodeValues(text: string, { host, schematic }: TalhelperNode, talconfig: Talconfig): string {
  const values: Readonly<Record<string, string>> = {
    ".Node.Host": host,
    ".SchematicID": schematic.id,
    ".TalosVersion": talosVersion(talconfig).text,
  };
  return replaceMarks(text, (name) => values[name]);
}

/** Reads `talosVersion`, with a leading `v`. Refuses 1.14 and later. */
export function talosVersion({ root }: Talconfig): ScalarNode {
  const node = requiredAt(root, "talosVersion", talconfigPlainAt);
  if (!atLeast(node.text, "1.14")) return withText(node, node.text.replace(/^v?/, "v"));
  throw refusal(
    node,
    "talhelper has no released form of the config for Talos 1.14",
    "Set talosVersion to the version that you last generated the configs for. Raise it again after the migration.",
  );
}
