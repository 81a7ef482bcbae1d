import type { Node } from "../../../desired/cluster/cluster.ts";
import type { ProbeTarget } from "../../../health/node-probes/probe-node.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { waitWhile } from "../../execution/poll.ts";
import { limitOf } from "../../rules/obstacles.ts";
import { openChangeOf, waitingCode } from "../../state/operation-record.ts";
import { elsewhereHint } from "../../steps/unhealthy.ts";
import { watchRegressions } from "../../steps/watch-regressions.ts";

/**
 * Retests a verified node, to find out whether the test pod failures on the next node began during this operation.
 * If the verified node fails too, waits for it to recover.
 *
 * For example, a webhook on m01 crashes a minute after m01 was verified, and no API server admits pods anymore. On m02,
 * the failure looks like an existing policy. Only m01, whose test pod worked earlier, shows that the failure is new. A
 * node without room for the test pod is skipped.
 *
 * @param failingProbes the probes that the next node doesn't pass before its change
 * @returns whether a verified node had the regression too, and has recovered
 * @throws UserError `waiting` if the verified node doesn't recover
 */
export async function awaitVerified(failingProbes: readonly ProbeTarget[], execution: Execution): Promise<boolean> {
  const { journal, nodes } = execution;
  let hasWaited = false;
  for (const entry of journal.nodes().filter((one) => openChangeOf(one) === undefined)) {
    const node = nodes.find(({ name }) => name === entry.name);
    const keys = entry.verified?.passedPodProbes.filter((key) => failingProbes.some((one) => one.key === key)) ?? [];
    if (node === undefined || keys.length === 0) continue;

    const result = await testAgain(node, keys, execution);
    hasWaited ||= result.hasWaited;
    if (result.hasRoom) break;
  }
  return hasWaited;
}

const unreachable = "it is unreachable";

async function testAgain(node: Node, keys: readonly string[], execution: Execution) {
  const { ports, cluster, clock } = execution;
  let hasRoom = true;
  const onNoRoom = () => {
    hasRoom = false;
  };
  const findRegressions = watchRegressions(node, { probeTargets: { keys, at: clock.now() } }, execution, { onNoRoom });
  const findProblem = async () => {
    const reading = await ports.probes.nodes.observe(node, execution);
    return reading.kind === "read" ? (await findRegressions(reading.facts))[0]?.text : unreachable;
  };
  const firstProblem = await findProblem();
  if (firstProblem === undefined) return { hasWaited: false, hasRoom };

  const obstacle = firstProblem === unreachable ? "no_answer" : "broken_elsewhere";
  const problem = await waitWhile(findProblem, execution, limitOf(obstacle, cluster.operations));
  if (problem === undefined) return { hasWaited: true, hasRoom };
  throw new UserError(`${node.name} now fails the test pod probe: ${problem}`, {
    code: waitingCode,
    hint: elsewhereHint,
  });
}
