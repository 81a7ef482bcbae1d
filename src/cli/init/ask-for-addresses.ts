import type { RenderContext } from "../../desired/config/open-render-context.ts";
import { discoverNodes } from "../../desired/layouts/discover-nodes.ts";
import { formatSettings, type Proposal } from "../../desired/layouts/proposal.ts";
import { readProposed } from "../../desired/settings/propose-clusters.ts";

/**
 * Adds a TODO to the proposal if a node list has addresses that can't be read, such as secret ones.
 *
 * The node's name is used instead of such an address, and could resolve to another machine.
 */
export async function askForAddresses(proposal: Proposal, context: RenderContext): Promise<Proposal> {
  const [cluster] = await readProposed(formatSettings([proposal]), context.files);
  if (cluster === undefined) return proposal;

  const { nodes } = await discoverNodes(cluster.config, context.files, context);
  const names = nodes.flatMap(({ name, hasUnreadAddress }) => (hasUnreadAddress ? name : []));
  if (names.length === 0) return proposal;

  const question = `Cannot read the address of ${names.join(", ")} in ${cluster.config.base}, so the node name is used instead. If the name doesn't resolve to the node, list all nodes under nodes, and set address.`;
  return { ...proposal, config: { ...proposal.config, todo: [...(proposal.config.todo ?? []), question] } };
}
