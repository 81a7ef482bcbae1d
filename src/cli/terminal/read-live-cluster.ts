/** Discovers a cluster's nodes and versions through the user's talosconfig, without changing anything. */

import { readContext } from "../../adapters/talos/connect-talos.ts";
import { parseEndpoint } from "../../adapters/talos/talosconfig/parse-endpoint.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { formatSettings } from "../../desired/layouts/proposal.ts";
import { readProposed } from "../../desired/settings/propose-clusters.ts";
import type { KubernetesNode } from "../../health/observation.ts";
import { openInspectAccess } from "../../open-cluster.ts";
import { type Problem, UserError } from "../../shared/errors.ts";
import type { LiveCluster } from "../init/propose-versions.ts";
import type { CommandCall } from "./command.ts";
import { clusterOptions, type Repository, talosconfigSearch } from "./open-repository.ts";
import { formatNote } from "./show-error.ts";

const timeoutMs = 15_000;

/** Reads the live cluster. Warns and returns undefined if the talosconfig is missing or the cluster is unreachable. */
export async function readLiveCluster(call: CommandCall, repository: Repository): Promise<LiveCluster | undefined> {
  const signal = AbortSignal.any([call.signal, AbortSignal.timeout(timeoutMs)]);
  try {
    return await askKubernetes({ ...call, signal }, repository);
  } catch (error) {
    call.signal.throwIfAborted();
    if (signal.aborted) return warn(call, { message: `The request timed out after ${timeoutMs / 1000} seconds` });
    if (error instanceof UserError) return warn(call, error);
    throw error;
  }
}

function warn({ output }: CommandCall, { message: cause, hint }: Problem): undefined {
  const message = `Cannot read the nodes and their versions from the cluster. ${cause}`;
  output.say(formatNote({ code: "unreachable", severity: "warning", message, hint }, output.color.stderr));
}

async function askKubernetes(call: CommandCall, repository: Repository): Promise<LiveCluster | undefined> {
  const { name: context, endpoints } = await readContext(talosconfigSearch(call), call.options.text("context"));
  const cluster = await withEndpoints(endpoints, repository.files);
  if (cluster === undefined) return undefined;

  const endpointNodes = cluster.nodes.map(
    ({ name, address = name }) => ({ name, address, role: "controlplane" }) as const,
  );
  const access = await openInspectAccess({ ...cluster, context }, endpointNodes, clusterOptions(call, repository));
  const reading = await access.kubernetes.observe({ signal: call.signal, podsOn: [] }).finally(access.close);
  if (reading.kind === "problem") return warn(call, reading.problem);

  const controlPlaneFirst = reading.facts.nodes.toSorted((a, b) => Number(b.controlPlane) - Number(a.controlPlane));
  const versions = { Talos: controlPlaneFirst[0]?.talosVersion, Kubernetes: controlPlaneFirst[0]?.kubeletVersion };
  return { context, versions, nodes: controlPlaneFirst.filter(({ talosVersion }) => talosVersion).map(toNode) };
}

/**
 * Builds temporary settings that treat each endpoint as a control plane node, because workers don't forward requests.
 *
 * See Talos v1.13.9, internal/app/apid/service.go and internal/app/machined/pkg/controllers/secrets/api.go.
 */
async function withEndpoints(endpoints: readonly string[], files: RepositoryFiles) {
  const nodes = endpoints.map((endpoint, index) => {
    const address = parseEndpoint(endpoint).host;
    return { name: `endpoint-${index + 1}`, role: "controlplane", address } as const;
  });
  return (await readProposed(formatSettings([{ name: "main", folder: "", remarks: [], config: {}, nodes }]), files))[0];
}

function toNode({ name, controlPlane, addresses: [address = name] }: KubernetesNode): Node {
  return { name, role: controlPlane ? "controlplane" : "worker", address };
}
