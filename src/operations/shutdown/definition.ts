import type { OperationCommandOf } from "../../chatops/command.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import { planNodes } from "../engine/plan-nodes.ts";
import type { OperationDefinition } from "../engine/planning/operation-definition.ts";
import { factsOf, type NodeTask, rebootedSince } from "../execution/node-task.ts";
import { disruptNode } from "../steps/disrupt-node.ts";
import { waitUntilGone } from "../steps/wait-for-node.ts";

/** Powers a node off. */
export const shutdownOperation: OperationDefinition<OperationCommandOf<"shutdown">> = {
  traits: { lock: "optional", otherRoles: ["os:operator"], nodesMayStayDown: true },

  async plan(spec, inputs, ports, abortable) {
    const plan = await planNodes(spec, inputs, ports, abortable, {
      planNode: (node) => shutdownNode(node, spec.command),
    });

    const isAnotherDown = inputs.observation.nodes.some(
      ({ node, reading }) => reading.kind !== "read" && !inputs.ordered.some(({ name }) => name === node.name),
    );
    if (!isAnotherDown) return plan;
    return { ...plan, prepared: { ...plan.prepared, findings: plan.prepared.findings.map(pointToWholeCluster) } };
  },
};

function pointToWholeCluster(finding: GateFinding): GateFinding {
  if (finding.severity !== "error") return finding;
  return { ...finding, hint: `${finding.hint ?? ""} ${wholeClusterHint}`.trim() };
}

const wholeClusterHint = "To power off all nodes, run `talos-chatops shutdown-cluster` in a terminal.";

function shutdownNode(node: Node, { force }: { readonly force: boolean }): NodeTask {
  return {
    intent: { node, disrupts: true, drains: !force, leavesEtcd: false, staysAway: true },
    unchanged: false,
    summary: force ? "shuts down without a drain" : "shuts down",
    status: async (view) => {
      // Don't shut down a node again if it has been powered back on since.
      const isDone = view.reading.kind === "problem" || rebootedSince(view);
      return view.entry?.attempt?.disruption?.by === "shutdown" && isDone ? "done" : "pending";
    },
    run: async (context) => {
      // Throws if the node couldn't be read.
      factsOf(node, context.reading);
      await disruptNode(context, {
        act: (power) => context.write("shutdown", () => power.shutdown(node, { force }, { signal: context.signal })),
        wait: () => waitUntilGone(context),
      });
    },
  };
}
