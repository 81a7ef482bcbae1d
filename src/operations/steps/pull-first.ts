/** Pre-pulls an operation's images, so that a missing image fails before any node is drained or changed. */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import { ignoreCodes } from "../../shared/errors.ts";
import { checkStop, type Execution, pauseOrFail } from "../execution/execution.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { PullOptions } from "../ports/node-control.ts";
import { pullWithRetries } from "./pull-image.ts";

export interface ImagePull {
  readonly node: Node;
  readonly image: string;
  /** The image store to pull into. Default: the store for installers. */
  readonly store?: PullOptions["store"];
}

/** The maximum number of parallel pulls. It is low because of registry rate limits and the nodes' shared uplink. */
const concurrency = 8;

/**
 * Pulls the images in parallel. The pulls aren't part of a node's task, so the journal doesn't record them.
 *
 * Does nothing if the operation is about to pause, or has already started to change a node.
 * @returns the operation's result if a pull failed, otherwise undefined. Never rejects.
 */
export async function pullFirst(wanted: readonly ImagePull[], execution: Execution) {
  const { journal, progress, pulled } = execution;
  const pulls = wanted.filter((pull) => !pulled.has(keyOf(pull)));
  if (pulls.length === 0 || journal.nodes().some(({ attempt }) => attempt)) return undefined;

  let failedNode: Node | undefined;
  try {
    if (checkStop(execution) ?? (await execution.reasonToPause?.({ disrupts: true }))) return undefined;
    await progress.step(undefined, "pull", async (detail) => {
      const [failure] = await pullAll(pulls, execution, detail);
      failedNode = failure?.node;
      if (failure) throw failure.error;
    });
    return undefined;
  } catch (error) {
    return pauseOrFail(error, execution, execution.signal.aborted ? undefined : failedNode);
  }
}

const keyOf = ({ node, image }: ImagePull) => `${node.name} ${image}`;

interface Failure {
  readonly node: Node;
  readonly error: unknown;
  /** The pull's index in the plan. The failure with the lowest index is reported, regardless of timing. */
  readonly position: number;
}

/**
 * Runs the pulls, and returns their failures. After a failure or a stop, only running pulls are finished.
 *
 * When the workflow run is short of time, each image is pulled on only one node, to leave time for a batch of nodes.
 */
async function pullAll(pulls: readonly ImagePull[], execution: Execution, detail: Detail) {
  const failures: Failure[] = [];
  let count = 0;
  const startedImages = new Set<string>();
  const attempt = async (pull: ImagePull, position: number) => {
    if (failures.length > 0 || checkStop(execution)) return;

    const isImageStartedElsewhere = startedImages.has(pull.image);
    startedImages.add(pull.image);
    // With `isMidStep`, the only reason to pause is the run's time limit.
    if (isImageStartedElsewhere && (await execution.reasonToPause?.({ disrupts: true, isMidStep: true }))) return;

    try {
      await pullOne(pull, execution, detail);
      detail(`${++count} of ${pulls.length} done`);
    } catch (error) {
      failures.push({ node: pull.node, error, position });
    }
  };

  await pMap(pulls, attempt, { concurrency });
  return failures.toSorted((a, b) => a.position - b.position);
}

/** Pulls an image, unless this process has already pulled it on that node. */
export async function pullOne(pull: ImagePull, execution: Execution, detail?: Detail): Promise<void> {
  const { node, image, store } = pull;
  const { cluster, journal, ports, pulled } = execution;
  if (pulled.has(keyOf(pull))) return;

  const timing = { ...execution, detail };
  await pullWithRetries({ node, image, seconds: cluster.operations.installSeconds }, timing, async (signal) => {
    await journal.hold(execution);
    await ports.nodeControl.pullImage(node, image, { signal, store }).catch(ignoreUnsupportedOrUnreachable);
  });
  pulled.add(keyOf(pull));
}

/**
 * Ignores nodes that don't support pre-pulling or are unreachable. They pull the image on demand instead.
 *
 * The rollout decides how long to wait for an unreachable node.
 */
const ignoreUnsupportedOrUnreachable = ignoreCodes("operation_unsupported", "unreachable");
