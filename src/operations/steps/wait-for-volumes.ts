import { UserError } from "../../shared/errors.ts";
import type { NodeContext } from "../execution/node-task.ts";
import { retryKubernetes, waitWhile } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";

const detachSeconds = 120;

/**
 * Waits until the volumes of a drained node are unmounted and detached, so that their pods can start elsewhere.
 *
 * An unmounted volume doesn't stop the operation. Its data is safe, and in a small cluster the CSI controller that
 * would detach it can't run until the uncordon.
 * @returns a note if volumes are still attached
 * @throws UserError `node_timeout` if one is still mounted
 */
export async function waitForVolumes(
  nodeName: string,
  context: NodeContext,
  detail: Detail,
): Promise<string | undefined> {
  const seconds = Math.min(detachSeconds, context.limits.drainSeconds);
  let mounted: readonly string[] = [];
  const findProblem = async () => {
    const remaining = await retryKubernetes(() => readRemainingVolumes(nodeName, context), context);
    mounted = remaining.mounted;
    if (mounted.length > 0) return `still mounted: ${mounted.join(", ")}`;
    return remaining.unmounted.length > 0
      ? `unmounted, but still attached: ${remaining.unmounted.join(", ")}`
      : undefined;
  };

  const problem = await waitWhile(findProblem, context, seconds, detail);
  if (mounted.length === 0) return problem;
  throw new UserError(`Cannot drain ${nodeName}: after ${seconds} s, volumes are ${problem}`, {
    code: "node_timeout",
    hint: "Check the CSI driver's pod on the node. To proceed anyway, repeat the command with `--no-drain`.",
  });
}

/**
 * Reads the volumes that have yet to leave the node.
 *
 * The pods that stay keep their volumes. A Node doesn't say which pod uses a volume, so this compares their numbers.
 */
async function readRemainingVolumes(nodeName: string, { ports: { kubernetesControl }, signal }: NodeContext) {
  const { attached, inUse } = await kubernetesControl.volumesOn(nodeName, { signal });
  const pods = inUse.length === 0 ? [] : await kubernetesControl.podsOn(nodeName, { signal });

  const staying = pods.filter(({ phase }) => phase !== "Succeeded" && phase !== "Failed");
  const claims = new Set(staying.flatMap((pod) => pod.claims ?? []));
  return {
    mounted: inUse.length > claims.size ? inUse : [],
    unmounted: attached.filter((name) => !inUse.includes(name)),
  };
}
