import { UserError } from "../../shared/errors.ts";
import type { BasicNodeContext } from "../execution/node-task.ts";
import { waitWhile } from "../execution/poll.ts";

/**
 * Waits until the machine is in maintenance mode. Talos stops its API before it wipes, so silence proves nothing.
 * @param next the last sentence of the hint
 * @throws UserError `node_timeout`
 */
export async function verifyWiped(context: BasicNodeContext, next: string): Promise<void> {
  const { node, ports, limits } = context;
  await context.step("verify", async (detail) => {
    const findProblem = async () => {
      const { kind } = await ports.machines.inspect(node, context);
      if (kind === "maintenance") {
        detail("in maintenance mode");
        return undefined;
      }
      return kind === "configured" ? "it still has its config" : "it does not answer";
    };

    const problem = await waitWhile(findProblem, context, limits.rebootSeconds, detail);
    if (problem === undefined) return;

    throw new UserError(`Cannot confirm that ${node.name} was wiped: ${problem}`, {
      code: "node_timeout",
      hint: `Check its console. If it shows another address, add that to \`maintenanceAddresses\`. ${next}`,
    });
  });
}
