/** The runner that reaches the nodes. */
import { isSelfHosted } from "../../adapters/github/read-workflow.ts";
import { readContext } from "../../adapters/talos/connect-talos.ts";
import { parseEndpoint } from "../../adapters/talos/talosconfig/parse-talosconfig.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { type Note, UserError } from "../../shared/errors.ts";
import { isIpAddress } from "../../talos/fields/parse-scalar.ts";
import type { CommandCall } from "../terminal/command.ts";
import { clusterOptions } from "../terminal/open-repository.ts";
import { chooseRunner, currentLabel } from "./choose.ts";
import { findScaleSets } from "./find-scale-sets.ts";
import type { SetupLayout } from "./plan-settings.ts";
import { readSavedApp, type SetupState } from "./setup-state.ts";

export interface Runner {
  /**
   * - `own`: you start it.
   * - `scale-set`: the repository's manifests start it.
   * - `tailscale`: GitHub's runner, which joins your Tailscale network.
   * - `hosted`: GitHub's runner, with a tunnel that you add to the workflows.
   */
  readonly kind: "own" | "scale-set" | "tailscale" | "hosted";
  readonly label: string;
  /** Docker Compose starts it: you have passed `--compose` for this label, now or in an earlier run. */
  readonly usesCompose?: boolean;
  /** For Tailscale: a job waits until the router for this address answers. */
  readonly pingAddress?: string;
}

/** The OAuth client that Tailscale's action logs in with. */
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
  const endpoints = await Promise.all(layout.clusters.map((cluster) => readEndpointHosts(cluster, call, state)));
  // Renovate may have moved the jobs to a newer Ubuntu.
  const current = currentLabel(state);
  return {
    kind: "tailscale",
    label: isSelfHosted([current]) ? "ubuntu-24.04" : current,
    pingAddress: [...listAddresses(layout), ...endpoints.flat()].find(isIpAddress),
  };
}

/** Warns if GitHub's runner has to look up a name to reach Talos, because only the DNS server at home may know it. */
export async function noteHostNames(
  { kind }: Runner,
  clusters: readonly Cluster[],
  call: CommandCall,
  state: SetupState,
): Promise<readonly Note[]> {
  if (kind === "own" || kind === "scale-set") return [];

  const hosts = await Promise.all(clusters.map((cluster) => readEndpointHosts(cluster, call, state)));
  const [name] = hosts.filter((ofCluster) => !ofCluster.some(isIpAddress)).flat();
  if (name === undefined) return [];

  const message = `GitHub-hosted runners may not resolve ${name}, because they don't use your network's DNS server`;
  const hint = "Use IP addresses as the endpoints of the talosconfig.";
  return [{ code: "unreachable", severity: "warning", message, hint }];
}

/** Empty without a talosconfig. The step that creates the secret reports that. */
async function readEndpointHosts(
  cluster: Cluster,
  call: CommandCall,
  { local }: SetupState,
): Promise<readonly string[]> {
  try {
    const { talosconfig } = clusterOptions(call, local);
    const { endpoints } = await readContext(talosconfig, call.options.text("context") ?? cluster.context);
    return endpoints.map((endpoint) => parseEndpoint(endpoint).host);
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}

function listAddresses({ nodes }: SetupLayout): readonly string[] {
  return [...nodes.values()].flat().map(({ node }) => node.address);
}
