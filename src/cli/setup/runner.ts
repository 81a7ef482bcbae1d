/** Chooses the GitHub Actions runner that connects to the nodes. */

import { isSelfHosted } from "../../adapters/github/read-workflow.ts";
import { readContext } from "../../adapters/talos/connect-talos.ts";
import { parseEndpoint } from "../../adapters/talos/talosconfig/parse-endpoint.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { type Note, UserError } from "../../shared/errors.ts";
import { isIpAddress } from "../../talos/fields/ip-address.ts";
import type { CommandCall } from "../terminal/command.ts";
import { talosconfigSearch, withContextOption } from "../terminal/open-repository.ts";
import { chooseRunner, currentRunnerLabel } from "./choose.ts";
import { findScaleSets } from "./find-scale-sets.ts";
import type { SetupLayout } from "./plan-settings.ts";
import { readSavedApp, type SetupState } from "./setup-state.ts";

export interface Runner {
  /**
   * - `own`: a self-hosted runner that the user starts.
   * - `scale-set`: a runner scale set in the repository's manifests.
   * - `tailscale`: a GitHub-hosted runner that joins the user's Tailscale network.
   * - `hosted`: a GitHub-hosted runner with a tunnel that the user adds to the workflows.
   */
  readonly kind: "own" | "scale-set" | "tailscale" | "hosted";
  readonly label: string;
  /** Docker Compose starts the runner, because `--compose` was passed for this label in this or an earlier run. */
  readonly usesCompose?: boolean;
  /** With Tailscale, a node address to ping. A job waits until the router for this address responds. */
  readonly pingAddress?: string;
}

/** The secret names for the OAuth client that Tailscale's action logs in with. */
export const tailscaleSecrets = ["TS_OAUTH_CLIENT_ID", "TS_OAUTH_SECRET"];

/**
 * Asks for the runner. Returns undefined for diffs only.
 *
 * @throws UserError `input_invalid` for `--compose` with one of GitHub's runners
 */
export async function findRunner(
  call: CommandCall,
  state: SetupState,
  layout: SetupLayout,
): Promise<Runner | undefined> {
  const scaleSets = await findScaleSets(state.local.files, state.clients.repository, call.signal);
  const composeLabel = (await readSavedApp(call, state, "runner"))?.["LABEL"];
  const label = await chooseRunner({ call, state }, { scaleSets, composeLabel });
  if (label === undefined) return undefined;
  if (label !== "tailscale" && isSelfHosted([label])) {
    const usesCompose = call.options.flag("compose") || label === composeLabel;
    return { kind: scaleSets.includes(label) ? "scale-set" : "own", label, usesCompose };
  }

  if (call.options.flag("compose")) {
    const message = `Cannot use --compose with the runner ${label}: it is hosted by GitHub`;
    throw new UserError(message, {
      code: "input_invalid",
      hint: "Remove --compose, or add --runner talos to switch to a self-hosted runner.",
    });
  }
  return label === "tailscale" ? throughTailscale(call, state, layout) : { kind: "hosted", label };
}

async function throughTailscale(call: CommandCall, state: SetupState, layout: SetupLayout): Promise<Runner> {
  const endpoints = await Promise.all(layout.clusters.map((cluster) => readEndpointHosts(cluster, call)));
  // Renovate may have moved the jobs to a newer Ubuntu.
  const current = currentRunnerLabel(state);
  return {
    kind: "tailscale",
    label: isSelfHosted([current]) ? "ubuntu-24.04" : current,
    pingAddress: [...listAddresses(layout), ...endpoints.flat()].find(isIpAddress),
  };
}

/** Warns if a GitHub-hosted runner must resolve a host name to reach Talos, as only local DNS may know the name. */
export async function noteHostNames(
  { kind }: Runner,
  clusters: readonly Cluster[],
  call: CommandCall,
): Promise<readonly Note[]> {
  if (kind === "own" || kind === "scale-set") return [];

  const hosts = await Promise.all(clusters.map((cluster) => readEndpointHosts(cluster, call)));
  const [name] = hosts.filter((ofCluster) => !ofCluster.some(isIpAddress)).flat();
  if (name === undefined) return [];

  const message = `GitHub-hosted runners may not resolve ${name}, because they don't use your network's DNS server`;
  const hint = "Use IP addresses as the endpoints of the talosconfig.";
  return [{ code: "unreachable", severity: "warning", message, hint }];
}

/** Reads the hosts of a cluster's Talos endpoints. Empty without a talosconfig, which the secret's step reports. */
async function readEndpointHosts(cluster: Cluster, call: CommandCall): Promise<readonly string[]> {
  try {
    const { endpoints } = await readContext(talosconfigSearch(call), withContextOption(cluster, call).context);
    return endpoints.map((endpoint) => parseEndpoint(endpoint).host);
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}

function listAddresses({ nodes }: SetupLayout): readonly string[] {
  return [...nodes.values()].flat().map(({ node }) => node.address);
}
