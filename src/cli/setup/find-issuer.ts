/** Lets a node issue the workflows' certificate, with the user's own talosconfig. */

import { parse } from "yaml";
import type { TalosConnection } from "../../adapters/talos/connect-talos.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import { openTalos } from "../../open-cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { noteUnsupportedNodes, probeNodes } from "../doctor/examine-talos.ts";
import type { CommandCall } from "../terminal/command.ts";
import { clusterOptions, openContext, type Repository, withContextOption } from "../terminal/open-repository.ts";
import { showNotes } from "../terminal/show-error.ts";

export interface IssuedContext {
  /** The context in talosconfig format, including the private key. */
  readonly entry: { readonly endpoints: readonly string[] } & Readonly<Record<"ca" | "crt" | "key", string>>;
  readonly expires: Date;
  /** The name of a node that accepted the certificate. */
  readonly acceptedBy: string;
}

/**
 * The role and lifetime of the workflows' certificate. Only os:admin can read a machine config.
 *
 * See Talos v1.13.9, internal/app/resources/access.go and pkg/machinery/resources/config/machine_config.go.
 */
export const workflowAccess = { roles: ["os:admin"], hours: 365 * 24 } as const;

/**
 * Finds a reachable control plane node, and returns a function that lets it issue the cluster's context.
 *
 * @throws UserError `unreachable` if no control plane node accepts the user's talosconfig
 */
export async function findIssuer(call: CommandCall, local: Repository, cluster: Cluster) {
  const target = withContextOption(cluster, call);
  const withTalos = async <Result>(work: (talos: TalosConnection) => Promise<Result>) => {
    const talos = await openTalos(target, clusterOptions(call, local));
    return work(talos).finally(() => talos.close());
  };

  const identified = await identifyNodes(cluster, await openContext(call, cluster, local));
  const nodes = identified.filter(isNode).filter(({ role }) => role === "controlplane");
  const answers = await withTalos((talos) => probeNodes(talos, nodes, call));
  showNotes(noteUnsupportedNodes(answers), call.output);

  const node = nodes.find((_, index) => answers[index]?.problem === undefined);
  if (node === undefined)
    throw new UserError(`No control plane node of the cluster ${cluster.name} is reachable from here`, {
      code: "unreachable",
    });

  const issue = async (): Promise<IssuedContext> => {
    const { text, expiresAt } = await withTalos((talos) => talos.issueTalosconfig(node, workflowAccess, call));
    const issued = parse(text);
    return { entry: issued.contexts[issued.context], expires: new Date(expiresAt), acceptedBy: node.name };
  };
  return { cluster, issue };
}
