/**
 * Bootstraps etcd exactly once, without a lock or a journal.
 *
 * Talos only checks that the node's own etcd data directory is empty. Until etcd has written data, a repeated call
 * restarts etcd or replaces the first request, and a call to another node creates a second cluster.
 * See Talos v1.14.9, internal/app/machined/pkg/system/services/etcd.go, and v1.15.0, internal/pkg/etcd/requests.go.
 */
import type { Node } from "../../desired/cluster/cluster.ts";
import { etcdStateOf, explainUnhealthy } from "../../health/etcd-members.ts";
import type { ObservedNode } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { poll, waitWhile } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import { quoteEtcd } from "./quote-etcd.ts";

/** Whether etcd has been bootstrapped. `waiting` means that the nodes are ready for a bootstrap. */
export type EtcdStart =
  /** A node runs etcd, has its data, or has accepted a bootstrap. */
  | { readonly kind: "started"; readonly node: Node }
  | { readonly kind: "waiting" }
  | { readonly kind: "unknown"; readonly why: string; readonly observed: ObservedNode };

/**
 * Chooses the control plane node whose name sorts first.
 *
 * Every process chooses the same node, so two that run at once can't make two clusters.
 */
export function firstControlPlane(nodes: readonly Node[]): Node {
  const [first] = nodes.filter(({ role }) => role === "controlplane").sort((a, b) => (a.name < b.name ? -1 : 1));
  if (first !== undefined) return first;
  throw new UserError("Cannot bootstrap etcd: no control plane node found", { code: "settings_invalid" });
}

/**
 * Waits until all control plane nodes show that there is no etcd, then calls `send`. It doesn't wait for a leader.
 * @returns false if etcd had been started before, and nothing was sent
 */
export async function bootstrapEtcd(
  execution: Execution,
  detail: Detail,
  send: (node: Node) => Promise<void>,
): Promise<boolean> {
  const node = firstControlPlane(execution.nodes);
  let isSent = false;
  let quoteProblem: () => Promise<string | undefined> = async () => undefined;
  // Returns a reason to try again, or undefined when etcd has been bootstrapped.
  const attempt = async () => {
    const start = await observeStartOrRefuse(execution);
    if (start.kind === "started") return undefined;
    if (start.kind === "unknown") {
      quoteProblem = () => quoteEtcd(start.observed, execution);
      return start.why;
    }

    detail(`bootstrapping etcd on ${node.name}`);
    try {
      await send(node);
    } catch (error) {
      if (error instanceof UserError && error.code === "node_busy") {
        quoteProblem = async () => error.log;
        return error.message;
      }
      if (!(await wasReceived(error, execution))) throw error;
    }
    isSent = true;
    return undefined;
  };

  const problem = await waitWhile(attempt, execution, execution.cluster.operations.rebootSeconds, detail);
  if (problem === undefined) return isSent;

  const hint = "All control plane nodes must be reachable and waiting for etcd. Fix the problem, then run `<command>`.";
  throw new UserError(`etcd was not bootstrapped: ${problem}`, {
    code: "node_timeout",
    hint,
    log: await quoteProblem(),
  });
}

/**
 * Observes whether etcd has started. Throws if all nodes wait for a bootstrap although Kubernetes is available.
 *
 * In that case, the cluster endpoint leads to etcd nodes that are missing from the repository.
 */
async function observeStartOrRefuse(execution: Execution): Promise<EtcdStart> {
  const first = await observeStart(execution);
  if (first.kind !== "waiting") return first;

  const kubernetes = await execution.ports.probes.kubernetes.observe(execution);
  // Read the nodes again, because etcd may have been bootstrapped while Kubernetes was being read.
  const start = await observeStart(execution);
  if (start.kind !== "waiting" || kubernetes.kind !== "read") return start;

  throw new UserError("etcd was not bootstrapped: the Kubernetes API is available, so other machines run etcd", {
    code: "gate_refused",
    hint: "Add all control plane nodes to the repository, or power the old ones off.",
  });
}

const receiptSeconds = 60;

/** Checks whether a bootstrap call whose response was lost has started etcd. Such a call is never retried. */
async function wasReceived(error: unknown, execution: Execution): Promise<boolean> {
  const isResponseLost = error instanceof UserError && (error.code === "unreachable" || error.code === "timeout");
  if (!isResponseLost) return false;

  const isStarted = async () => {
    const { kind } = await observeStart(execution);
    return kind === "started" ? true : undefined;
  };
  return (await poll(isStarted, execution, receiptSeconds)) ?? false;
}

async function observeStart({ nodes, ports, signal }: Execution): Promise<EtcdStart> {
  const observe = async (node: Node) => ({ node, reading: await ports.probes.nodes.observe(node, { signal }) });
  return findEtcdStart(await Promise.all(nodes.map(observe)));
}

/** Finds out whether any node has started etcd. It returns `waiting` only if every control plane node says so. */
export function findEtcdStart(nodes: readonly ObservedNode[]): EtcdStart {
  // A node that the settings call a worker may have the config of a control plane node.
  const candidates = nodes.filter(
    (observed) => observed.node.role === "controlplane" || (etcdStateOf(observed)?.kind ?? "none") !== "none",
  );
  const starts = candidates.map(startOf);

  const find = (kind: EtcdStart["kind"]) => starts.find((start) => start.kind === kind);
  return find("started") ?? find("unknown") ?? { kind: "waiting" };
}

function startOf(observed: ObservedNode): EtcdStart {
  const { node, reading } = observed;
  const state = etcdStateOf(observed);
  if (state?.kind === "running" || (state?.kind === "down" && state.hasData)) return { kind: "started", node };
  if (state?.kind === "waiting") return { kind: "waiting" };

  const why = reading.kind === "problem" ? reading.problem.message : explainUnhealthy(observed);
  return { kind: "unknown", why: `${node.name}: ${why}`, observed };
}
