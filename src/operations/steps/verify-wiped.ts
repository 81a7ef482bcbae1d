import { UserError } from "../../shared/errors.ts";
import type { BasicTurn } from "../execution/node-work.ts";
import { waitWhile } from "../execution/poll.ts";

/**
 * Waits until the machine is in maintenance mode. Talos stops its API before it wipes, so silence proves nothing.
 * @param next the last sentence of the hint
 * @throws UserError `node_timeout`
 */
export async function verifyWiped(turn: BasicTurn, next: string): Promise<void> {
  const { node, ports, limits } = turn;
  await turn.step("verify", async (detail) => {
    const findProblem = async () => {
      const { kind } = await ports.machines.inspect(node, turn);
      if (kind === "maintenance") {
        detail("in maintenance mode");
        return undefined;
      }
      return kind === "configured" ? "it still has its config" : "it does not answer";
    };

    const problem = await waitWhile(findProblem, turn, limits.rebootSeconds, detail);
    if (problem === undefined) return;

    throw new UserError(`Cannot confirm that ${node.name} was wiped: ${problem}`, {
      code: "node_timeout",
      hint: `Check its console. If it shows another address, add that to \`maintenanceAddresses\`. ${next}`,
    });
  });
}
