import { emptySchematic } from "../../../talos/images/image-reference.ts";
import type { Role } from "../../../talos/role.ts";
import { resolveSchematicId, unknownId } from "../../../talos/schematic/schematic-id.ts";
import { type ConfigNode, mapScalars, nodeAt, scalarAt, scalarsOf, withText } from "../../../talos/tree/config-node.ts";
import { encodeYaml } from "../../../talos/tree/encode-yaml.ts";
import { refusal } from "../../config/remarks.ts";
import { renderGoTemplate } from "../../templates/go/render-go-template.ts";
import { Struct } from "../../templates/go/values.ts";
import { requiredAt } from "../topf/topf-file.ts";
import { entriesOf, flagAt, type Talconfig, talconfigPlainAt } from "./talconfig.ts";
import { hasMark, mark, replaceMarks } from "./variables.ts";
import { talosVersion } from "./versions.ts";

export interface TalhelperNode {
  /** The hostname, without the domain if that is a secret. Empty if the first label is a secret. */
  readonly host: string;
  readonly role: Role;
  /** The node's entry under `nodes`. */
  readonly declaration: ConfigNode;
  /** The `controlPlane` or `worker` section. */
  readonly section: ConfigNode | undefined;
  /** The fields of `declaration`, with missing fields inherited from `section`. */
  readonly fields: ConfigNode;
  /** The install image. The version and a computed schematic ID are still marks (see variables.ts). */
  readonly image: string;
  /** `text` and `written` are absent if the node has no `schematic`, or if `talosImageURL` overrides it. */
  readonly schematic: { readonly id: string; readonly text?: string; readonly written?: ConfigNode };
}

/** Reads an entry of `nodes`, with the fields that it inherits from its role's section. */
export async function readNode(declaration: ConfigNode, talconfig: Talconfig): Promise<TalhelperNode> {
  const isControlPlane = flagAt(declaration, "controlPlane");
  const section = nodeAt(talconfig.root, isControlPlane ? "controlPlane" : "worker");
  // A node's `""` or `false` doesn't override its section. Neither does a `machineSpec` with only such values.
  const ownFields = Object.entries(entriesOf(declaration)).filter(([key, node]) =>
    key === "machineSpec" ? !Object.values(entriesOf(node)).every(isGoZeroValue) : !isGoZeroValue(node),
  );
  const fields = { kind: "map", entries: new Map([...Object.entries(entriesOf(section)), ...ownFields]) } as const;

  const url = talconfigPlainAt(fields, "talosImageURL", talconfig)?.text;
  return {
    host: readHost(declaration),
    role: isControlPlane ? "controlplane" : "worker",
    declaration,
    section,
    fields,
    image: url ? `${url}:${mark(".TalosVersion")}` : factoryImage(fields, talconfig),
    schematic: url ? { id: /[\da-f]{64}$/.exec(url)?.[0] ?? emptySchematic } : await readSchematic(fields, talconfig),
  };
}

/** Checks for the values that Go can't tell from an absent field. */
const isGoZeroValue = (node: ConfigNode) => node.kind === "scalar" && (node.text === "" || node.value === false);

function readHost(declaration: ConfigNode): string {
  const { text } = requiredAt(declaration, "hostname", scalarAt);
  if (!hasMark(text)) return text;
  const firstLabel = text.replace(/\..*/, "");
  return hasMark(firstLabel) ? "" : firstLabel;
}

function factoryImage(fields: ConfigNode, talconfig: Talconfig): string {
  const { root, file } = talconfig;
  const values = {
    RegistryURL: talconfigPlainAt(root, "imageFactory.registryURL", talconfig)?.text ?? "factory.talos.dev",
    Mode: talconfigPlainAt(fields, "machineSpec.mode")?.text ?? "metal",
    Secureboot: flagAt(fields, "machineSpec.secureboot"),
    ID: mark(".SchematicID"),
    Version: mark(".TalosVersion"),
  };

  const template = talconfigPlainAt(root, "imageFactory.installerURLTmpl");
  if (template) return renderGoTemplate(template.text, { file, data: new Struct(values), environment: new Map() }).text;
  return `${values.RegistryURL}/${values.Mode}-installer${values.Secureboot ? "-secureboot" : ""}/${values.ID}:${values.Version}`;
}

async function readSchematic(fields: ConfigNode, talconfig: Talconfig): Promise<TalhelperNode["schematic"]> {
  const { file, variables, allowsPlaceholders } = talconfig;
  const node = nodeAt(fields, "schematic");
  if (node === undefined) return { id: emptySchematic };

  const needsSecret = scalarsOf(node).some((value) => hasMark(value.text));
  if (needsSecret && !allowsPlaceholders)
    throw refusal(
      node,
      "Cannot compute the schematic ID: it needs a variable that is encrypted or not set",
      "Set talosImageURL to the image without its tag.",
    );

  const filled = mapScalars(node, (value) =>
    hasMark(value.text) ? withText(value, variables.withStandIns(value.text)) : value,
  );
  const text = encodeYaml(filled, { secret: String });
  const origins = text.split("\n").map(() => node.origin);
  const id = await resolveSchematicId(text, { ...talconfig, file, origins });

  // A schematic with stand-in values has an ID that belongs to no real image.
  return { id: needsSecret ? unknownId(text) : id, text, written: node };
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
