import { etcdStateOf } from "../../health/etcd-members.ts";
import { isStopped } from "../../health/etcd-state.ts";
import type { ObservedNode } from "../../health/observation.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { WaitContext } from "../execution/node-task.ts";

/** Returns Talos' own reason why the node's etcd isn't running, redacted, as the `log` of an error. */
export async function quoteEtcd(
  observed: ObservedNode,
  { ports, signal }: Pick<WaitContext, "ports" | "signal">,
): Promise<string | undefined> {
  const { node } = observed;
  const state = etcdStateOf(observed);
  if (!isStopped(state) || state.output === undefined) return undefined;

  const lines = (await ports.redactLog(node, state.output.lines(), { signal }).catch(ignoreUserError)) ?? [];
  return lines.length === 0 ? undefined : [`Reported by ${node.name}:`, ...lines].join("\n");
}
