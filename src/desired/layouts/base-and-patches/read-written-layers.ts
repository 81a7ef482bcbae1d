import { type Note, UserError } from "../../../shared/errors.ts";
import { movedFileHint } from "../../../shared/init-hints.ts";
import { once } from "../../../shared/memoize.ts";
import { type MachineConfig, parseMachineConfig } from "../../../talos/tree/machine-config.ts";
import type { Cluster, Node } from "../../cluster/cluster.ts";
import type { ConfigLayers } from "../../config/desired-node.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import type { RenderedText } from "../../templates/jinja/index.ts";
import { nodePath, renderLayers } from "../render-layers.ts";

/** Renders a node's base file and its patches. */
export function readWrittenLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers> {
  return renderLayers(cluster, node, context, async (render) => {
    const file = nodePath(cluster.config.base, cluster, node);
    if (cluster.config.base.includes("{node}") && (await context.files.read(file, context)) === undefined) {
      throw new UserError(`Cannot find the node's config ${cluster.config.base}`, {
        code: "file_missing",
        hint: `If a tool generates the file, run that tool first. ${movedFileHint}`,
      });
    }

    const base = parseBase(file, await render(file));
    return { base, notes: base.documents.length === 0 ? [emptyBase(file)] : [] };
  });
}

/** Caches parsed bases, because nodes with the same role usually render the same text. */
const parsedBases = new WeakMap<RenderedText, MachineConfig>();

function parseBase(file: string, rendered: RenderedText): MachineConfig {
  return once(parsedBases, rendered, () =>
    parseMachineConfig(rendered.text, { file, origins: rendered.origins, isSource: true }),
  );
}

/** Warns about an empty base. This can be intended, but more often the file lost its content. */
function emptyBase(file: string): Note {
  const message = "The base renders to nothing, so the config consists only of patches";
  return { code: "base_empty", severity: "warning", message, location: { file } };
}
