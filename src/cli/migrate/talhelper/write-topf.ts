/**
 * Generates the files of a topf layout from converted talhelper nodes.
 *
 * In the converted patches, each talhelper variable is a placeholder called a "mark". A patch with marks becomes a Go
 * template: what was `name: ${DOMAIN}` becomes `name: {{ .Data.DOMAIN }}`, and topf.yaml gets `data.DOMAIN`.
 */
import { posix } from "node:path";
import type { Talconfig } from "../../../desired/layouts/talhelper/talconfig.ts";
import { hasMark, replaceMarks } from "../../../desired/layouts/talhelper/variables.ts";
import { talosVersion } from "../../../desired/layouts/talhelper/versions.ts";
import { isIpAddress } from "../../../talos/fields/ip-address.ts";
import { emptySchematic } from "../../../talos/images/image-reference.ts";
import { buildMap, buildScalar, type MapData } from "../../../talos/tree/build-map.ts";
import { mapScalars, type ScalarNode, scalarAt, withText } from "../../../talos/tree/config-node.ts";
import { type ConvertedNode, imageSettings, type Source } from "./convert-node.ts";
import { placePatches, topfRole } from "./place-patches.ts";

const contractComment = `# talos-chatops generates the config in the format of this version, which the patches are written for.
# Keep it when you raise talosVersion: newer versions of Talos accept this format. topf itself ignores it.
`;

/** Returns the texts of topf.yaml, its patches and its schematics, by their paths from the repository root. */
export async function writeTopf(
  nodes: readonly ConvertedNode[],
  bundleFile: string,
  talconfig: Source,
): Promise<Map<string, string>> {
  const { folder } = talconfig;
  const patchesDir = await choosePatchesDir(talconfig);
  const writes = new Map<string, string>();
  const write = (path: string, text: string) => writes.set(posix.join(folder, patchesDir ?? "", path), text);

  // `toTemplate` fills `data`, so the patches must be written before topf.yaml.
  const data: Record<string, ScalarNode> = {};
  for (const [{ text }, path] of placePatches(nodes)) {
    if (hasMark(text)) write(`${path}.yaml.tpl`, toTemplate(text, data, talconfig));
    else write(`${path}.yaml`, text);
  }

  const images = nodes.map((node) => {
    const { id, text } = node.schematic;
    if (text === undefined) return imageFields(node, id);

    const path = `schematics/${schematicName(node, nodes)}.yaml`;
    write(path, text);
    // With `@`, topf reads the schematic from a file.
    return imageFields(node, `@${posix.join(patchesDir ?? "", path)}`);
  });

  const topfYaml = formatTopfYaml({ nodes, images, data, bundleFile, patchesDir }, talconfig);
  return writes.set(posix.join(folder, "topf.yaml"), topfYaml);
}

function imageFields(node: ConvertedNode, schematicId: string): MapData {
  const settings = imageSettings(node) ?? {};
  return schematicId === emptySchematic ? settings : { ...settings, schematicId };
}

interface TopfContents {
  readonly nodes: readonly ConvertedNode[];
  /** The install image fields of each node, in the order of `nodes`. */
  readonly images: readonly MapData[];
  readonly data: MapData;
  readonly bundleFile: string;
  readonly patchesDir: string | undefined;
}

function formatTopfYaml({ nodes, images, data, bundleFile, patchesDir }: TopfContents, talconfig: Source): string {
  const { folder, root, file, comments, variables } = talconfig;
  const isShared = new Set(images.map((image) => JSON.stringify(image))).size === 1;
  const sharedImage = isShared ? images[0] : undefined;
  const nodeImages = isShared ? [] : images;

  const resolveMarks = (node: ScalarNode) =>
    hasMark(node.text) ? withText(node, variables.withReferences(node.text)) : node;
  const encode = (map: MapData) => comments.encode([mapScalars(buildMap(map, { file }), resolveMarks)]);

  const version = talosVersion(talconfig);
  const sections = [
    encode({
      clusterName: scalarAt(root, "clusterName"),
      clusterEndpoint: scalarAt(root, "endpoint"),
      talosVersion: withVariableOrigin(version, "talosVersion", talconfig),
      kubernetesVersion: withVariableOrigin(scalarAt(root, "kubernetesVersion"), "kubernetesVersion", talconfig),
      ...sharedImage,
      secretsPath: posix.relative(folder, bundleFile),
      patchesDir,
    }),
    contractComment + encode({ versionContract: version.text.split(".", 2).join(".") }),
    Object.keys(data).length > 0 ? encode({ data }) : "",
    encode({
      nodes: nodes.map((node, index) =>
        buildMap({ ...nodeEntry(node), ...nodeImages[index] }, node.declaration.origin ?? { file }),
      ),
    }),
    // Keep this last: each `encode` above records which comments it has written.
    comments.unwritten().replace(/^#/, "# Other comments from talhelper's files:\n#"),
  ];
  return sections.filter(Boolean).join("\n");
}

/** Returns the subfolder `topf` if topf's default folders already have files, because topf reads every file there. */
async function choosePatchesDir({ files, folder }: Talconfig): Promise<string | undefined> {
  const lists = ["all", "control-plane", "worker", "node", "schematics"].map((name) =>
    files.list(posix.join(folder, name)),
  );
  return (await Promise.all(lists)).flat().length > 0 ? "topf" : undefined;
}

/** Matches text that would start a Go template action: `{{`, or a `{` before a mark, which starts with U+E000. */
const literalBraces = /\{\{+|\{(?=\uE000)/g;

/** Turns marks into Go template expressions, and adds the variables that they read to `data`. */
function toTemplate(text: string, data: Record<string, ScalarNode>, talconfig: Talconfig): string {
  const expression = (name: string) => {
    const variable = talconfig.variables.byName.get(name);
    // A mark without a variable is already a topf field, such as `.Node.Host`.
    if (variable === undefined) return name;
    if (variable.kind === "shell") return `env "${name}"`;
    if (name === variableNameAt("kubernetesVersion", talconfig)) return ".KubernetesVersion";
    if (name === variableNameAt("talosVersion", talconfig))
      return variable.text.startsWith("v") ? ".TalosVersion" : 'trimPrefix "v" .TalosVersion';

    // A secret reference ends in `+`, which delimits it inside other text. Here, the reference is the whole value.
    const value = variable.kind === "plain" ? variable.text : variable.text.slice(0, -1);
    data[name] = buildScalar(value, variable.origin);
    return `.Data.${name}`;
  };

  const escaped = text.replace(literalBraces, '{{ "$&" }}');
  return replaceMarks(escaped, (name) => `{{ ${expression(name)} }}`);
}

/** Returns the variable's name if a talconfig key is set to just `$NAME` or `${NAME}`. */
function variableNameAt(key: string, { written }: Talconfig): string | undefined {
  return /^\$\{?(\w+)\}?$/.exec(scalarAt(written, key)?.text ?? "")?.[1];
}

/** Points a version's origin to the variable's definition, so that Renovate's comment there is carried over. */
function withVariableOrigin(node: ScalarNode | undefined, key: string, talconfig: Talconfig): ScalarNode | undefined {
  if (node === undefined) return undefined;

  const variable = talconfig.variables.byName.get(variableNameAt(key, talconfig) ?? "");
  return { ...node, origin: variable?.origin ?? node.origin };
}

/** Names a schematic's file after the nodes that use it: `all`, exactly one role, or else the first such node. */
function schematicName(node: ConvertedNode, nodes: readonly ConvertedNode[]): string {
  const isSame = ({ schematic }: ConvertedNode) => schematic.text === node.schematic.text;
  if (nodes.every(isSame)) return "all";

  const belongsToRole = nodes.every((other) => isSame(other) === (other.role === node.role));
  if (belongsToRole) return topfRole(node);
  return (nodes.find(isSame) ?? node).host;
}

function nodeEntry(node: ConvertedNode): MapData {
  return {
    host: node.host,
    ip: dnsAddress(node) ? undefined : scalarAt(node.declaration, "ipAddress"),
    role: topfRole(node),
  };
}

/** Returns a node's `ipAddress` if it is a DNS name. talhelper allows that, but topf's `ip` doesn't. */
export function dnsAddress({ declaration }: ConvertedNode): string | undefined {
  const address = scalarAt(declaration, "ipAddress")?.text ?? "";
  return isIpAddress(address) || hasMark(address) ? undefined : address;
}
