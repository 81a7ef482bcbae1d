import { UserError } from "../../shared/errors.ts";
import type { StepContext } from "../execution/node-task.ts";
import { waitWhile } from "../execution/poll.ts";

const unreachableText = "it is unreachable";

/**
 * How long to wait before suggesting that the wiped machine may have received another address from DHCP.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/operator_config.go.
 */
const usualDowntimeMs = 50_000;

/**
 * Waits until the machine is in maintenance mode.
 *
 * An unreachable machine may not be wiped yet, because Talos stops its API first.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
 * @param next the last sentence of the error's hint
 * @throws UserError `node_timeout`
 */
export async function verifyWiped(context: StepContext, next: string): Promise<void> {
  const { node, ports, limits } = context;
  await context.step("verify", async (detail) => {
    const findProblem = async () => {
      const { kind } = await ports.machines.inspect(node, context);
      if (kind === "maintenance") {
        detail("in maintenance mode");
        return undefined;
      }
      return kind === "configured" ? "it still has its config" : unreachableText;
    };

    const startedAt = context.clock.now();
    const report = (problem: string, deadline?: number) => {
      const mayHaveMoved = problem === unreachableText && context.clock.now() - startedAt >= usualDowntimeMs;
      detail(
        mayHaveMoved ? `${problem}. If its console shows another address, add that to maintenanceAddresses` : problem,
        deadline,
      );
    };

    const problem = await waitWhile(findProblem, context, limits.rebootSeconds, report);
    if (problem === undefined) return;

    throw new UserError(`Cannot confirm that ${node.name} was wiped: ${problem}`, {
      code: "node_timeout",
      hint: `Check its console. If it shows another address, add that to \`maintenanceAddresses\`. ${next}`,
    });
  });
}
