import { selectNodes } from "../../chatops/select-nodes.ts";
import type { DesiredNode } from "../../desired/config/desired-node.ts";
import { type Desired, desireNodes, templateNotes } from "../../desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "./command.ts";
import { openContext, openRepository, readCluster } from "./open-repository.ts";

/** Renders one node, without resolving its secret references. Throws if the selector matches several nodes. */
export async function renderOneNode(call: CommandCall, selector: string) {
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, [selector]);
  const context = await openContext(call, cluster, repository);
  const nodes = selectNodes(cluster.name, await identifyNodes(cluster, context), [selector]);

  if (nodes.length !== 1) {
    throw new UserError(`Cannot render ${nodes.length} nodes at once`, {
      code: "input_invalid",
      hint: `Specify one of ${nodes.map((node) => node.name).join(", ")}.`,
    });
  }

  const rendered = await desireNodes(cluster, nodes, context, { concurrency: 1 });
  return { repository, cluster, rendered, templateNotes: templateNotes(cluster, context) };
}

/** Returns the first node's desired state, or throws its error if it failed. */
export function requireBuilt([node]: readonly Desired[]): DesiredNode {
  if (node?.kind === "built") return node.desired;
  throw node?.error ?? new Error("rendering returned no node");
}
