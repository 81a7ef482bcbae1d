/** Renders, merges and validates one node's config. Secret references stay unresolved. */

import { type Note, UserError } from "../../shared/errors.ts";
import { shortId } from "../../shared/plain-text.ts";
import { type InstallImage, readInstallImage } from "../../talos/images/read-install-image.ts";
import { applyPatches } from "../../talos/merge/apply-patches.ts";
import { checkReferences } from "../../talos/references/check-references.ts";
import { newestTalos } from "../../talos/releases.ts";
import { placeholderScheme } from "../../talos/tree/placeholder.ts";
import { checkNewerTalos } from "../../talos/validation/check-newer-talos.ts";
import { validateConfig } from "../../talos/validation/validate-config.ts";
import type { Cluster, Node } from "../cluster/cluster.ts";
import { type NodeSources, nodeSources } from "../cluster/node-sources.ts";
import type { DesiredNode, DesiredSchematic } from "../config/desired-node.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { watchBlanks } from "../config/watch-blanks.ts";
import { configuredSchemes } from "../secrets/configured-schemes.ts";
import { layoutOf } from "./table.ts";

/** Matches a value that the user's tools fill in later: `${NAME}`, `$NAME`, `$(command)`, or a whole `<name>`. */
const filledInLater = /\$[{(A-Z_]|^<[\w:/#. -]+>$/;

/**
 * Builds one node's desired config from its base and patches, and validates it.
 * @throws UserError if the config can't be built. Validation errors are notes instead.
 */
export async function renderNode(cluster: Cluster, node: Node, context: RenderContext): Promise<DesiredNode> {
  if (!context.allowsPlaceholders) refuseUnfinished(nodeSources(cluster, node.name));

  const watch = watchBlanks(context, cluster);
  try {
    const desired = await buildNode(cluster, node, watch.context);
    return { ...desired, notes: watch.explainNotes(desired.notes) };
  } catch (error) {
    throw error instanceof UserError ? watch.explainError(error) : error;
  }
}

async function buildNode(cluster: Cluster, node: Node, context: RenderContext): Promise<DesiredNode> {
  const layout = layoutOf(cluster.config);
  const { base, patches, schematic, talosVersion, notes } = await layout.readLayers(cluster, node, context);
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
      // A detected cluster has no configured stores to check against. The repository's own tools fill in its references
      // and shell variables.
      ...(cluster.detected ? [] : checkReferences(merged.config, schemes)),
      ...merged.notes,
      ...(await validateConfig(merged.config, {
        talosVersion: talosVersion ?? image?.tag,
        role: node.role,
        secretSchemes: schemes,
        ignores: cluster.detected && (({ text }) => filledInLater.test(text)),
      })),
      ...checkNewerTalos(talosVersion ?? image?.tag ?? ""),
      ...checkInstallSchematic(image, schematic),
    ],
  };
}

/** Throws `settings_invalid` if the settings still have a missing value or an open question from `init`. */
export function refuseUnfinished({ variables, definitions, todo }: NodeSources): void {
  const missing = Object.entries({ variables, definitions }).flatMap(([key, values]) =>
    Object.keys(values).flatMap((name) => (values[name] === null ? [`${key}.${name}`] : [])),
  );
  if (missing.length > 0) {
    throw new UserError(`The settings have no value for ${missing.join(", ")}`, {
      code: "settings_invalid",
      hint: 'Fill in each value under config. For an empty value, write "" and remove the TODO comment.',
    });
  }

  refuseOpenQuestions({ todo });
}

/** Throws `settings_invalid` if the settings still have an open question from `init`. */
export function refuseOpenQuestions({ todo = [] }: Pick<NodeSources, "todo">): void {
  if (todo.length === 0) return;
  throw new UserError(`The settings have an open question: ${todo[0]}`, {
    code: "settings_invalid",
    hint: "Resolve each entry of config.todo, then remove it.",
  });
}

/**
 * Warns if the schematic ID in the install image differs from the ID of the schematic file.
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
      message: `The install image uses schematic ${shortId(image.schematic)}, but the schematic file has the ID ${shortId(schematic.id)}`,
      hint: `Use the ID of ${schematic.file} in the image, or a variable that holds it.`,
      location: image.origin ?? { file: schematic.file },
    },
  ];
}
