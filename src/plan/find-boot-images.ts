/** Finds the Image Factory's boot images that match the nodes' install images. */
import type { DownloadCommand } from "../chatops/command.ts";
import { selectNodes } from "../chatops/select-nodes.ts";
import type { Cluster } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import type { DesiredNode } from "../desired/config/desired-node.ts";
import { openRenderContext } from "../desired/config/open-render-context.ts";
import { desireNodes } from "../desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../desired/layouts/identify-nodes.ts";
import { UserError } from "../shared/errors.ts";
import { emptySchematic, isSchematicId, parseImageReference } from "../talos/images/image-reference.ts";
import type { ImageFactory } from "../talos/schematic/image-factory.ts";
import { parseSchematic } from "../talos/schematic/parse-schematic.ts";

export interface BootImage {
  readonly url: string;
  /** The file name for the download, such as `talos-v1.13.9-37656798-metal-amd64.iso`. */
  readonly file: string;
  readonly schematic: string;
  readonly nodes: readonly string[];
}

/**
 * Lists the boot images for the selected nodes.
 *
 * Nodes can share an image. Submits each schematic, because the factory serves only those that it has seen.
 */
export async function findBootImages(
  cluster: Cluster,
  files: RepositoryFiles,
  command: DownloadCommand,
  { factory, signal }: { readonly factory: ImageFactory; readonly signal: AbortSignal },
): Promise<readonly BootImage[]> {
  const context = await openRenderContext(files, { signal, factory });
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), [command.node ?? "all"]);

  const images = new Map<string, BootImage>();
  for (const rendered of await desireNodes(cluster, nodes, context, { concurrency: 1 })) {
    if (rendered.kind === "failed") throw rendered.error;

    const { node, schematic } = rendered.desired;
    const image = bootImageOf(rendered.desired, command, cluster.factory);
    const sharing = images.get(image.url)?.nodes ?? [];
    if (sharing.length === 0 && schematic?.id === image.schematic) await factory.submit(schematic.text, { signal });
    images.set(image.url, { ...image, nodes: [...sharing, node.name] });
  }
  return [...images.values()];
}

function bootImageOf(
  { node, image = "", schematic: declared }: DesiredNode,
  command: DownloadCommand,
  factory: string,
) {
  const { installer, path, tag } = parseImageReference(image) ?? {};
  const fallback = path === "siderolabs/installer" ? emptySchematic : "";
  const schematic = installer?.schematic ?? declared?.id ?? fallback;
  const version = command.version?.replace(/^v?/, "v") ?? tag ?? "";
  if (!isSchematicId(schematic)) throw unknown(node.name, "schematic", "Set config.schematic in the settings.");
  if (!/^v\d+\.\d+\.\d+/.test(version)) throw unknown(node.name, "Talos version", "Add --version.");

  // Single-board computers have an overlay, and boot from a disk image.
  const isBoard = declared !== undefined && Boolean(parseSchematic(declared.text, declared).schematic.overlay?.name);
  const arch = command.arch ?? (isBoard ? "arm64" : "amd64");
  const platform = installer?.platform ?? "metal";
  const variant = installer?.secureBoot ? "-secureboot" : "";
  const extension = isBoard ? "raw.xz" : "iso";

  const name = `${platform}-${arch}${variant}.${extension}`;
  const url = `${factory.replace(/\/+$/, "")}/image/${schematic}/${version}/${name}`;
  return { url, schematic, file: `talos-${version}-${schematic.slice(0, 8)}-${name}` };
}

function unknown(node: string, what: string, hint: string): UserError {
  const message = `Cannot choose a boot image for ${node}: its install image doesn't specify a ${what}`;
  return new UserError(message, { code: "config_invalid", hint });
}
