import { readAuthority, type TalosAuthority } from "../../adapters/talos/talosconfig/read-authority.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { desireNodes, resolveDesired } from "../../desired/layouts/desire-nodes.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import { openStores } from "../../open-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { revealTextAt } from "../../talos/tree/config-node.ts";
import { rootDocument } from "../../talos/tree/machine-config.ts";
import type { CommandCall } from "../terminal/command.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import { clusterOptions, openContext, type Repository } from "../terminal/open-repository.ts";
import { requireBuilt } from "../terminal/render-one-node.ts";

export interface FoundAuthority {
  readonly authority: TalosAuthority;
  readonly controlPlane: readonly Node[];
}

/**
 * Reads the Talos CA from the desired config of the first control plane node. It contacts no node.
 *
 * @param files the revision to render, which can differ from the checkout `local`
 * @throws UserError if the config doesn't render, a secret is missing, or the CA can't sign
 */
export async function findAuthority(
  call: CommandCall,
  cluster: Cluster,
  { local, files }: { readonly local: Repository; readonly files: RepositoryFiles },
): Promise<FoundAuthority> {
  const context = await openContext(call, cluster, { ...local, files });
  const identified = await identifyNodes(cluster, context);
  const controlPlane = identified.filter(isNode).filter(({ role }) => role === "controlplane");
  if (controlPlane.length === 0) {
    throw new UserError(`Cannot find the Talos CA of ${cluster.name}: no control plane node found`, {
      code: "settings_invalid",
      hint: "Run `talos-chatops validate`, and fix what it reports.",
    });
  }

  const rendered = await desireNodes(cluster, controlPlane.slice(0, 1), context, { concurrency: 1 });
  const stores = await openStores(cluster, files, clusterOptions(call, await confirmBranch(call, local, cluster)));
  const { node, config } = requireBuilt(await resolveDesired(rendered, stores, call.signal));

  const root = rootDocument(config)?.root;
  const values = { crt: revealTextAt(root, "machine.ca.crt"), key: revealTextAt(root, "machine.ca.key") };
  return { authority: readAuthority(values, { node: node.name, now: new Date() }), controlPlane };
}
