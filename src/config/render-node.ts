/** Renders, merges and validates one node's config. Secret references stay unresolved. */

import type { Cluster, Node, PatchLayer } from "../cluster/cluster.ts";
import { layerPath, type NodeSources, nodeSources } from "../cluster/discover-nodes.ts";
import { isGenerated } from "../cluster/layouts.ts";
import { type Note, UserError } from "../shared/errors.ts";
import { once } from "../shared/memoize.ts";
import type { RenderedText } from "../templates/jinja/index.ts";
import type { ConfigLayers, DesiredNode, DesiredSchematic } from "./desired-node.ts";
import { type InstallImage, readInstallImage } from "./images/image-reference.ts";
import { applyPatches } from "./merge/apply-patches.ts";
import { parsePatch } from "./merge/parse-patch.ts";
import { nodeVariables } from "./node-variables.ts";
import type { RenderContext } from "./open-render-context.ts";
import { placeholder, placeholderScheme } from "./placeholder.ts";
import { resolveSchematicId } from "./schematic/schematic-id.ts";
import { checkReferences } from "./secrets/check-references.ts";
import { configuredSchemes } from "./secrets/find-references.ts";
import { type MachineConfig, parseMachineConfig } from "./tree/machine-config.ts";
import { checkNewerTalos } from "./validation/check-newer-talos.ts";
import { validateConfig } from "./validation/validate-config.ts";
import { watchBlanks } from "./watch-blanks.ts";

/** Its merge rules apply if neither the settings nor the install image have a version. */
const newestTalos = "v1.14.0";

/** `${NAME}`, `$NAME`, `$(command)`, or `<name>` as the whole value. */
const filledInLater = /\$[{(A-Z_]|^<[\w:/#. -]+>$/;

/**
 * Builds one node's desired config from its base and patches, and validates it.
 * @throws UserError if the config can't be built. Validation errors are notes instead.
 */
export async function renderNode(cluster: Cluster, node: Node, context: RenderContext): Promise<DesiredNode> {
  if (!context.allowsPlaceholders) refuseUnfinished(nodeSources(cluster, node.name));

  const watch = watchBlanks(context);
  try {
    const desired = await buildNode(cluster, node, watch.context);
    return { ...desired, notes: watch.explainNotes(desired.notes) };
  } catch (error) {
    throw error instanceof UserError ? watch.explainError(error) : error;
  }
}

async function buildNode(cluster: Cluster, node: Node, context: RenderContext): Promise<DesiredNode> {
  const { base, patches, schematic, talosVersion, notes } = await readLayers(cluster, node, context);
  const merged = applyPatches(base, patches, {
    talosVersion: talosVersion ?? readInstallImage(base)?.tag ?? newestTalos,
  });
  const image = readInstallImage(merged.config);

  const schemes = [...configuredSchemes(cluster.secrets), ...(context.allowsPlaceholders ? [placeholderScheme] : [])];
  return {
    node,
    config: merged.config,
    schematic,
    image: image?.reference,
    talosVersion,
    notes: [
      ...notes,
      // The repository's own tools fill in its references and shell variables. Only settings say which ones we can.
      ...(cluster.detected ? [] : checkReferences(merged.config, schemes)),
      ...merged.notes,
      ...(await validateConfig(merged.config, {
        talosVersion: talosVersion ?? image?.tag,
        role: node.role,
        secretSchemes: schemes,
        ignores: cluster.detected && (({ text }) => filledInLater.test(text)),
      })),
      ...checkNewerTalos(talosVersion ?? image?.tag ?? "", { isGenerated: isGenerated(cluster.config) }),
      ...checkInstallSchematic(image, schematic),
    ],
  };
}

/** Throws `settings_invalid` if the settings still have a missing value or an open question from `init`. */
export function refuseUnfinished({ variables, definitions, todo = [] }: NodeSources): void {
  const missing = Object.entries({ variables, definitions }).flatMap(([key, values]) =>
    Object.keys(values).flatMap((name) => (values[name] === null ? [`${key}.${name}`] : [])),
  );
  if (missing.length > 0) {
    throw new UserError(`The settings have no value for ${missing.join(", ")}`, {
      code: "settings_invalid",
      hint: 'Fill in each value under config. For an empty value, write "" and remove the TODO comment.',
    });
  }

  if (todo.length === 0) return;
  throw new UserError(`The settings have an open question: ${todo[0]}`, {
    code: "settings_invalid",
    hint: "Resolve each entry of config.todo, then remove it.",
  });
}

async function readLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers> {
  const { topf, talhelper, generate } = cluster.config;
  if (talhelper !== undefined) {
    const { readTalhelperLayers } = await import("./talhelper/read-talhelper-layers.ts");
    return readTalhelperLayers(talhelper, cluster, node, context);
  }
  if (topf !== undefined) {
    const { readTopfLayers } = await import("./topf/read-topf-layers.ts");
    return readTopfLayers(topf, cluster, node, context);
  }

  const schematic = await renderSchematic(cluster, node, context);
  const render = await renderer(cluster, node, context, schematic?.id);

  const file = nodePath(cluster.config.base, cluster, node);
  if (cluster.config.base.includes("{node}") && (await context.files.read(file, context)) === undefined) {
    throw new UserError(`Cannot find the node's config ${cluster.config.base}`, {
      code: "file_missing",
      hint: "Correct config.base in the settings. If a tool generates the file, run that first.",
    });
  }

  let base: MachineConfig;
  if (generate) {
    const scope = { node: { ...node, schematic: schematic?.id ?? "" }, cluster: { name: cluster.name } };
    const { generateBase } = await import("./generate/generate-base.ts");
    base = await generateBase(generate, scope, context, cluster.detected?.recipeFile);
  } else {
    base = parseBase(file, await render(file));
  }

  const layers = nodeSources(cluster, node.name).patches.map((layer) =>
    renderLayer(cluster, layer, node, render, context),
  );
  const patches = (await Promise.all(layers)).filter((patch) => patch !== undefined);
  const notes = base.documents.length === 0 ? [emptyBase(file)] : [];
  return { base, patches, schematic, talosVersion: cluster.talosVersion, notes };
}

function nodePath(path: string, cluster: Cluster, { name, role }: Node): string {
  return layerPath(path, { name: nodeSources(cluster, name).fileName, role }, cluster.config.roleNames);
}

/** Nodes with the same role usually render the same files, and can share what is made from them. */
const parsedBases = new WeakMap<RenderedText, MachineConfig>();
const parsedPatches = new WeakMap<RenderedText, ReturnType<typeof parsePatch>>();
const schematicIds = new WeakMap<RenderedText, Promise<string>>();

function parseBase(file: string, rendered: RenderedText): MachineConfig {
  return once(parsedBases, rendered, () => parseMachineConfig(rendered.text, { file, origins: rendered.origins }));
}

/** Warns about an empty base. This can be intended, but more often the file lost its content. */
function emptyBase(file: string): Note {
  const message = `${file} renders to nothing, so the config consists only of patches`;
  return { code: "base_empty", severity: "warning", message, location: { file } };
}

type Render = (path: string) => Promise<RenderedText>;

async function renderer(cluster: Cluster, node: Node, context: RenderContext, schematic = ""): Promise<Render> {
  const { strict, ...sources } = nodeSources(cluster, node.name);
  const definitionFiles = (sources.definitionFiles ?? []).map((path) => nodePath(path, cluster, node));
  const scope = { node: { ...node, schematic }, cluster: { name: cluster.name } };
  const values = await nodeVariables({ ...sources, definitionFiles }, scope, context);

  const options = strict === undefined ? values : { ...values, strict };
  const mayHaveShellVariables = cluster.detected !== undefined && context.allowsPlaceholders;
  return async (path) => {
    const rendered = await context.render(path, options);
    return mayHaveShellVariables ? withUnknownImages(rendered) : rendered;
  };
}

/** Replaces the shell variables in images by placeholders. Unlike other values, an image is parsed to build the node. */
function withUnknownImages(rendered: RenderedText): RenderedText {
  const replace = (line: string) =>
    line.replace(/\$\{(\w+)\}|\$(\w+)/g, (_, braced, bare) => placeholder(braced ?? bare));
  const text = rendered.text.replace(/^ *image: .*/gm, replace);
  return text === rendered.text ? rendered : { ...rendered, text };
}

async function renderSchematic(
  cluster: Cluster,
  node: Node,
  context: RenderContext,
): Promise<DesiredSchematic | undefined> {
  const { schematic } = nodeSources(cluster, node.name);
  if (schematic === undefined) return undefined;

  const file = nodePath(schematic, cluster, node);
  const render = await renderer(cluster, node, context);
  const rendered = await render(file);
  const { text, origins } = rendered;
  const id = await once(schematicIds, rendered, () => resolveSchematicId(text, { ...context, file, origins }));
  return { id, text, file };
}

async function renderLayer(cluster: Cluster, layer: PatchLayer, node: Node, render: Render, context: RenderContext) {
  const file = nodePath(layer.path, cluster, node);
  if (layer.inline !== undefined) return parseInline(layer.inline, cluster.detected?.recipeFile ?? file);

  const source = await context.files.read(file, context);
  if (source === undefined && layer.optional) return undefined;
  if (source !== undefined && cluster.config.plainPatches) return parsePatch(source, { file });

  const rendered = await render(file);
  return once(parsedPatches, rendered, () => parsePatch(rendered.text, { file, origins: rendered.origins }));
}

/** Parses an inline patch. Its line numbers aren't those of the file, so it keeps none. */
function parseInline(text: string, file: string) {
  return parsePatch(text, { file, origins: text.split("\n").map(() => ({ file })) });
}

/**
 * Warns if the install image names another schematic than the schematic file gives.
 *
 * An upgrade to an image with a different schematic can lose extensions.
 */
export function checkInstallSchematic(
  image: InstallImage | undefined,
  schematic: DesiredSchematic | undefined,
): readonly Note[] {
  if (schematic === undefined || image?.schematic === undefined || schematic.id === image.schematic) return [];
  return [
    {
      code: "image_schematic_mismatch",
      severity: "warning",
      // A full id would be redacted, because it looks like a secret.
      message: `The install image names schematic ${image.schematic.slice(0, 8)}…, but ${schematic.file} gives ${schematic.id.slice(0, 8)}…`,
      hint: "Write the new id into the image, or a variable that holds it.",
      location: image.origin ?? { file: schematic.file },
    },
  ];
}
