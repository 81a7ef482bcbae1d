/** Checks the talosconfig, and whether the nodes are reachable from this machine. */

import type { TalosConnection } from "../../adapters/talos/connect-talos.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import { gateEndpoints } from "../../health/gates/gate-access.ts";
import type { ObservedNode, TalosAccess } from "../../health/observation.ts";
import { openTalos } from "../../open-cluster.ts";
import type { Note } from "../../shared/errors.ts";
import { isDueForRenewal, renewCommand } from "../../shared/renewal.ts";
import { checkRunningVersion } from "../../talos/validation/check-supported.ts";
import type { CommandCall } from "../terminal/command.ts";
import { clusterOptions, openContext, type Repository, withContextOption } from "../terminal/open-repository.ts";
import { type Finding, type Findings, findingsOf, tryCheck } from "./finding.ts";

/** The timeout for reaching a node, including the attempts on all endpoints. */
const nodeMs = 15_000;

/** Checks a cluster's talosconfig and, unless `--offline` is given, whether the nodes are reachable. */
export async function examineTalos(call: CommandCall, cluster: Cluster, repository: Repository): Promise<Findings> {
  const target = withContextOption(cluster, call);
  const talos = await openTalos(target, clusterOptions(call, repository));

  try {
    const credential = checkCredential(cluster, talos.context, talos.nodes.access);
    if (call.options.flag("offline")) return credential;

    const reachability = await tryCheck("talosconfig", () => examineNodes(call, cluster, repository, talos));
    return [...credential, ...reachability];
  } finally {
    talos.close();
  }
}

async function examineNodes(call: CommandCall, cluster: Cluster, repository: Repository, talos: TalosConnection) {
  const identified = await identifyNodes(cluster, await openContext(call, cluster, repository));
  const nodes = identified.filter(isNode);
  const answers = await probeNodes(talos, nodes, call);
  const unsupported = noteUnsupportedNodes(answers).map(({ code, message, hint }) => warning(code, message, hint));
  return [...checkReachability(cluster, answers), ...unsupported, ...checkEndpoints(talos.nodes.access, answers)];
}

/** Contacts all nodes in parallel, and returns the results in the same order. A timeout becomes a `problem`. */
export async function probeNodes(talos: TalosConnection, nodes: readonly Node[], call: CommandCall) {
  const signal = AbortSignal.any([call.signal, AbortSignal.timeout(nodeMs)]);
  const answers = await Promise.all(nodes.map((node) => probe(talos, node, signal)));
  call.signal.throwIfAborted();
  return answers;
}

async function probe(talos: TalosConnection, node: Node, signal: AbortSignal): Promise<ProbeResult> {
  try {
    const reading = await talos.nodes.observe(node, { signal });
    const problem = reading.kind === "problem" ? reading.problem.kind : undefined;
    return { node: node.name, problem, observed: { node, reading } };
  } catch (error) {
    if (!signal.aborted) throw error;
    return { node: node.name, problem: "timeout" };
  }
}

const { ok, warning, error } = findingsOf("talosconfig");

/** Checks the role and expiry of the talosconfig's certificate. */
export function checkCredential({ name }: Cluster, context: string, access: TalosAccess): readonly Finding[] {
  return [...checkRole(name, context, access.roles), ...checkExpiry(name, access)];
}

/**
 * Reports what the certificate's roles allow. Only os:admin can read a machine config or get a kubeconfig.
 *
 * See Talos v1.13.9, internal/app/resources/access.go and internal/app/machined/pkg/system/services/machined.go.
 */
function checkRole(cluster: string, context: string, roles: readonly string[]): readonly Finding[] {
  const subject = `The context ${context} of ${cluster}`;
  if (roles.includes("os:admin")) return [ok("role_admin", `${subject} has the role os:admin`)];

  const fix = "Create an admin talosconfig: talosctl config new --roles os:admin.";
  if (roles.includes("os:operator")) {
    return [warning("role_operator", `${subject} has the role os:operator: it can't diff, apply or upgrade`, fix)];
  }
  if (roles.includes("os:reader")) {
    return [warning("role_reader", `${subject} has the role os:reader: it can only read node and etcd status`, fix)];
  }
  return [error("role_insufficient", `${subject} has no usable role (${roles.join(", ") || "none"})`, fix)];
}

/** A certificate with fewer days left is reported as an error instead of a warning. */
const dueDays = 7;

function checkExpiry(cluster: string, { daysLeft, shortLived = false }: TalosAccess): readonly Finding[] {
  if (shortLived)
    return [ok("certificate_renewed", `The certificate for ${cluster} is short-lived and renewed automatically`)];

  const message = `The certificate for ${cluster} expires in ${daysLeft} days`;
  const fix = `Run ${renewCommand}.`;
  if (daysLeft < dueDays) return [error("certificate_due", message, fix)];
  if (isDueForRenewal({ daysLeft })) return [warning("certificate_soon", message, fix)];
  return [ok("certificate_valid", `The certificate for ${cluster} is valid for ${daysLeft} days`)];
}

export interface ProbeResult {
  readonly node: string;
  /** The kind of failure, such as `timeout`. Undefined if the node responded. */
  readonly problem: string | undefined;
  readonly observed?: ObservedNode;
}

/** Warns of the nodes that no command would change, because their Talos is too old. */
export function noteUnsupportedNodes(answers: readonly ProbeResult[]): readonly Note[] {
  return answers.flatMap(({ node, observed }) =>
    observed?.reading.kind === "read" ? checkRunningVersion(node, observed.reading.facts.version) : [],
  );
}

/** Warns if the talosconfig reaches the nodes through their virtual IP. */
export function checkEndpoints(access: TalosAccess, answers: readonly ProbeResult[]): readonly Finding[] {
  const nodes = answers.flatMap(({ observed }) => observed ?? []);
  return gateEndpoints(access, nodes).map(({ code, message, hint }) => warning(code, message, hint));
}

/** Reports unreachable nodes: as an error if all are unreachable, and otherwise as a warning. */
export function checkReachability({ name }: Cluster, answers: readonly ProbeResult[]): readonly Finding[] {
  const unreachable = answers.filter(({ problem }) => problem !== undefined);
  if (answers.length === 0) return [];
  if (unreachable.length === 0)
    return [ok("nodes_reachable", `All ${answers.length} nodes of the cluster ${name} are reachable`)];

  const list = unreachable.map(({ node, problem }) => `${node} (${problem})`).join(", ");
  const hint = "Run doctor on the runner: only its network access matters. To skip this check, use --offline.";
  if (unreachable.length === answers.length)
    return [error("nodes_unreachable", `No node of the cluster ${name} is reachable from here: ${list}`, hint)];
  return [warning("node_unreachable", `Some nodes of the cluster ${name} are unreachable from here: ${list}`, hint)];
}
