import pMap from "p-map";
import type { OperationCommandOf } from "../../chatops/command.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { pendingInstall, previousSystem } from "../../diff/install-record.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { Consents } from "../../health/intent.ts";
import type { NodeFacts } from "../../health/observation.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import { requireConsent } from "../../health/require-consent.ts";
import { unplannable } from "../engine/gates/gate-plan.ts";
import { cannotPlanUnreadableError } from "../engine/planning/choose-tasks.ts";
import type { PlanInputs } from "../engine/planning/executable-plan.ts";
import type { OperationSpec } from "../engine/planning/operation-spec.ts";
import { rebootedSince, viewOf } from "../execution/node-task.ts";
import { mayHaveRebooted } from "../state/node-attempt.ts";
import { gateRollback } from "../steps/gate-rollback.ts";

/** Checks that the other boot entry of each selected node is known to boot, and can read the config on its disk. */
export async function gateRollbacks(
  { ordered, observation, bound }: Pick<PlanInputs, "ordered" | "observation" | "bound">,
  { command, previous }: OperationSpec<OperationCommandOf<"rollback">>,
  liveNodes: LiveNodes,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  const gate = async (node: Node) => {
    // A node that the resumed operation has rolled back only has to be verified.
    const entry = previous?.nodes.find(({ name }) => name === node.name);
    if (mayHaveRebooted(entry) && rebootedSince(viewOf(node.name, observation, entry))) return [];

    const facts = factsIn(observation, node.name);
    const reading = facts && (await liveNodes.read(node, abortable));
    if (facts === undefined || reading?.kind !== "read")
      return [unplannable(node.name, cannotPlanUnreadableError(node))];

    const { config, persistent } = parseLiveConfig(node, reading.live);
    bound.redactor.learn(persistent ?? config);
    const refusals = await gateRollback(node, facts, reading.live.persistentConfig ?? reading.live.config);
    return refusals.length > 0 ? refusals : gateUnknownEntry(node, facts, command);
  };
  return (await pMap(ordered, gate, { concurrency: 16 })).flat();
}

/**
 * Requires consent unless the other boot entry has run an installer, which proves that it boots.
 *
 * Our install record says so, and so does the fallback of another tool's upgrade while the node still has it.
 */
function gateUnknownEntry({ name }: Node, facts: NodeFacts, consents: Consents): readonly GateFinding[] {
  if (pendingInstall(facts) ?? previousSystem(facts) ?? facts.fallbackPending) return [];

  const finding = {
    code: "fallback_lost",
    message: `The other boot entry of ${name} isn't known to boot, and a rollback has no fallback`,
    evidence: [`${name}: talos-chatops didn't install ${facts.version}`],
    hint: `Run \`upgrade ${name} --version <version> --allow downgrade\` instead, which installs the older version with a fallback.`,
    node: name,
  } as const;
  return [requireConsent("lose-fallback", finding, consents)];
}
