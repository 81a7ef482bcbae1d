import type { Node } from "../../desired/cluster/cluster.ts";
import { etcdOf, whyUnhealthy } from "../../health/etcd-members.ts";
import { withoutSpaceAlarm } from "../../health/etcd-space.ts";
import type { EtcdFacts } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import { bytesText } from "../../shared/plain-text.ts";
import type { NodeContext, NodeTask, StepContext } from "../execution/node-task.ts";
import type { Deadline, NoteState } from "../execution/poll.ts";
import { poll } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";

/**
 * Plans the defragmentation of a node's etcd member.
 *
 * The status is always `pending`, because `continue` can safely repeat an interrupted defragmentation.
 * @param etcd undefined if the member is unreachable, which a gate reports
 */
export function defragmentMember(node: Node, etcd: EtcdFacts | undefined): NodeTask {
  const sizes = etcd && `: ${bytesText(etcd.databaseBytes)} → about ${bytesText(etcd.usedBytes)}`;
  return {
    intent: { node, disrupts: false, drains: false, leavesEtcd: false, pausesEtcd: true },
    unchanged: false,
    summary: `defragments etcd${sizes ?? ""}`,
    status: async () => "pending",
    run: defragment,
  };
}

async function defragment(context: NodeContext): Promise<void> {
  const { node, ports, signal } = context;
  const before = etcdOf(context)?.databaseBytes;

  // Recheck the gates after the snapshot, which can take minutes. Another member may fail in the meantime.
  await context.snapshot();
  await context.endPreparation();
  await context.gate();

  await context.write("defragment", () => ports.nodeControl.defragment(node, { signal }));
  await context.step("verify", async (detail) => {
    const after = bytesText((await awaitMember(context, detail)).databaseBytes);
    detail(before === undefined ? after : `${bytesText(before)} → ${after}`);
  });
}

/**
 * Waits until the member is healthy, and has caught up with the writes made during its defragmentation.
 *
 * @throws UserError `node_timeout`
 */
async function awaitMember(context: StepContext, detail: Detail): Promise<EtcdFacts> {
  const { node, ports, limits, signal } = context;
  let catchUpIndex: bigint | undefined;
  let problem: string | undefined;

  const attempt = async (_: NoteState, deadline: Deadline) => {
    const [observed] = withoutSpaceAlarm([{ node, reading: await ports.probes.nodes.observe(node, { signal }) }]);
    const facts = observed && etcdOf(observed);
    // Only the first index counts, because a busy member may always have new entries to apply.
    catchUpIndex ??= facts?.raftIndex;

    problem = observed && whyUnhealthy(observed);
    if (facts && catchUpIndex !== undefined && facts.raftAppliedIndex < catchUpIndex) problem ??= "catching up";
    if (problem === undefined) return facts;

    detail(problem, deadline());
    return undefined;
  };

  const facts = await poll(attempt, context, limits.rebootSeconds);
  if (facts !== undefined) return facts;
  throw new UserError(`etcd on ${node.name} didn't recover after defragmentation: ${problem}`, {
    code: "node_timeout",
    hint: `Read its log: \`talosctl -n ${node.address} logs etcd\`. Run \`<command>\` when the member is healthy.`,
  });
}
