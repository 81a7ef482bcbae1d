/** Renders a node's schematic, base and patches, for the layouts that list these files in the settings. */

import { once } from "../../shared/memoize.ts";
import { parsePatch } from "../../talos/merge/parse-patch.ts";
import { resolveSchematicId } from "../../talos/schematic/schematic-id.ts";
import { placeholder } from "../../talos/tree/placeholder.ts";
import type { Cluster, Node, PatchLayer } from "../cluster/cluster.ts";
import { layerPath, nodeSources } from "../cluster/node-sources.ts";
import type { ConfigLayers, DesiredSchematic } from "../config/desired-node.ts";
import { nodeVariables } from "../config/node-variables.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import type { RenderedText } from "../templates/jinja/index.ts";

type ReadBase = (render: Render, schematicId: string | undefined) => Promise<Pick<ConfigLayers, "base" | "notes">>;

/** Renders a node's schematic, then its base with `readBase`, then its patches. */
export async function renderLayers(
  cluster: Cluster,
  node: Node,
  context: RenderContext,
  readBase: ReadBase,
): Promise<ConfigLayers> {
  // The schematic comes first, because the other templates can use its ID as `node.schematic`.
  const schematic = await renderSchematic(cluster, node, context);
  const render = await createRenderer(cluster, node, context, schematic?.id);
  const { base, notes } = await readBase(render, schematic?.id);

  const layers = nodeSources(cluster, node.name).patches.map((layer) =>
    readPatch(cluster, layer, node, render, context),
  );
  const patches = (await Promise.all(layers)).filter((patch) => patch !== undefined);
  return { base, patches, schematic, talosVersion: cluster.talosVersion, notes };
}

/** Fills in a node's name and role in a path of the settings. */
export function nodePath(path: string, cluster: Cluster, { name, role }: Node): string {
  return layerPath(path, { name: nodeSources(cluster, name).fileName, role }, cluster.config.roleNames);
}

/** Caches by rendered text, because nodes with the same role usually render the same files. */
const parsedPatches = new WeakMap<RenderedText, ReturnType<typeof parsePatch>>();
const schematicIds = new WeakMap<RenderedText, Promise<string>>();

/** Renders a file with one node's values. */
export type Render = (path: string) => Promise<RenderedText>;

async function createRenderer(cluster: Cluster, node: Node, context: RenderContext, schematic = ""): Promise<Render> {
  const { strict, ...sources } = nodeSources(cluster, node.name);
  const definitionFiles = (sources.definitionFiles ?? []).map((path) => nodePath(path, cluster, node));
  const scope = { node: { ...node, schematic }, cluster: { name: cluster.name } };
  const values = await nodeVariables({ ...sources, definitionFiles }, scope, context);

  // A detected cluster has no settings, and the repository's own tools may fill in `$NAME` after rendering.
  const mayHaveShellVariables = cluster.detected !== undefined && context.allowsPlaceholders;
  return async (path) => {
    const rendered = await context.render(path, { ...values, strict });
    return mayHaveShellVariables ? withUnknownImages(rendered) : rendered;
  };
}

/** Replaces shell variables in `image:` lines with placeholders. Unlike other values, an image has to be parsed. */
function withUnknownImages(rendered: RenderedText): RenderedText {
  const replace = (line: string) =>
    line.replace(/\$\{(\w+)\}|\$(\w+)/g, (_, braced, bare) => placeholder(braced ?? bare));
  const text = rendered.text.replace(/^ *image: .*/gm, replace);
  return text === rendered.text ? rendered : { ...rendered, text };
}

/** Renders the schematic file that the settings name for a node, if any, and computes its id. */
export async function renderSchematic(
  cluster: Cluster,
  node: Node,
  context: RenderContext,
): Promise<DesiredSchematic | undefined> {
  const { schematic } = nodeSources(cluster, node.name);
  if (schematic === undefined) return undefined;

  const file = nodePath(schematic, cluster, node);
  const render = await createRenderer(cluster, node, context);
  const rendered = await render(file);
  const { text, origins } = rendered;
  const id = await once(schematicIds, rendered, () => resolveSchematicId(text, { ...context, file, origins }));
  return { id, text, file };
}

async function readPatch(cluster: Cluster, layer: PatchLayer, node: Node, render: Render, context: RenderContext) {
  const file = nodePath(layer.path, cluster, node);
  if (layer.inline !== undefined) return parseInline(layer.inline, file);

  const source = await context.files.read(file, context);
  if (source === undefined && layer.optional) return undefined;
  if (source !== undefined && cluster.config.plainPatches) return parsePatch(source, { file, isSource: true });

  // If a required patch is missing, `render` throws the error, even for a plain patch.
  const rendered = await render(file);
  return once(parsedPatches, rendered, () =>
    parsePatch(rendered.text, { file, origins: rendered.origins, isSource: true }),
  );
}

/** Parses an inline patch. Line numbers are omitted, because they wouldn't match the settings file. */
function parseInline(text: string, file: string) {
  return parsePatch(text, { file, origins: text.split("\n").map(() => ({ file })) });
}
