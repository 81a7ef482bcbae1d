import type { Ability } from "../../../health/abilities/probe-node.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { waitWhile } from "../../execution/poll.ts";
import { limitOf } from "../../rules/obstacles.ts";
import { openChangeOf, waitingCode } from "../../state/operation-record.ts";
import { watchAbilities } from "../../steps/verify-abilities.ts";
import { elsewhereHint } from "../../steps/verify-node.ts";

/**
 * Makes sure that what the next node's test pod lacks wasn't lost during this operation.
 *
 * For example, a webhook on m01 crashes a minute after m01 was verified, and no API server admits a pod any more.
 * On m02 that looks like an old policy. Only m01, whose test pod has worked, shows that it is new.
 *
 * @returns whether a verified node had the loss too, and has recovered
 * @throws UserError `waiting` if it doesn't recover
 */
export async function awaitVerified(lacking: readonly Ability[], execution: Execution): Promise<boolean> {
  const { journal, nodes, ports, cluster, clock } = execution;
  const isLacking = (key: string) => lacking.some((one) => one.key === key);
  const entry = journal.nodes().find((one) => one.podKeys?.some(isLacking) && openChangeOf(one) === undefined);
  const node = nodes.find(({ name }) => name === entry?.name);
  if (node === undefined) return false;

  const abilities = { keys: entry?.podKeys?.filter(isLacking) ?? [], at: clock.now() };
  const findLosses = watchAbilities(node, { abilities }, execution);
  const findProblem = async () => {
    const reading = await ports.probes.nodes.observe(node, execution);
    return reading.kind === "read" ? (await findLosses(reading.facts))[0]?.text : "it does not answer";
  };
  if ((await findProblem()) === undefined) return false;

  const problem = await waitWhile(findProblem, execution, limitOf("broken_elsewhere", cluster.operations));
  if (problem === undefined) return true;
  throw new UserError(`${node.name} no longer passes its test pod: ${problem}`, {
    code: waitingCode,
    hint: elsewhereHint,
  });
}
