import type { Node } from "../../desired/cluster/cluster.ts";
import { UserError } from "../../shared/errors.ts";
import { type PollTiming, retryOutage, withTransferTimeout } from "../execution/poll.ts";

interface Pull {
  readonly node: Node;
  readonly image: string;
  /** The time limit for all attempts together. */
  readonly seconds: number;
}

/**
 * Runs an image pull, and retries it while the registry is unavailable.
 *
 * Talos 1.14 leaves retries to the caller. See Talos v1.14.0-rc.1, internal/pkg/containers/image/pull.go.
 * @throws UserError whose message includes the image
 */
export function pullWithRetries<T>(
  { node, image, seconds }: Pull,
  timing: PollTiming,
  pullOnce: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const nameImage = (error: unknown) => {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`${error.message} (${image})`, { ...error, cause: error });
  };

  return withTransferTimeout(`Pulling the image on ${node.name}`, timing, seconds, (signal) =>
    retryOutage(() => pullOnce(signal), { ...timing, signal }),
  ).catch(nameImage);
}
