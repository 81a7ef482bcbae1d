/** Pulls the images of an operation ahead, so that a missing one fails before any node is drained or changed. */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import { ignoreCodes } from "../../shared/errors.ts";
import { checkStop, conclude, type Execution } from "../execution/execution.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { PullOptions } from "../ports/node-control.ts";
import { pullWithRetries } from "./pull-image.ts";

export interface ImagePull {
  readonly node: Node;
  readonly image: string;
  /** Default: the store of Talos' own services. */
  readonly store?: PullOptions["store"];
}

/** Few enough for a registry's rate limit, and for the uplink that the nodes share. */
const concurrency = 8;

/**
 * Pulls the images side by side. These pulls belong to no node's task, so the journal doesn't record them.
 *
 * It pulls nothing if the operation is about to pause, or resumes work that began after the pulls.
 * @returns the result if a pull has failed. Never rejects.
 */
export async function pullFirst(wanted: readonly ImagePull[], execution: Execution) {
  const { journal, progress, pulled } = execution;
  const pulls = wanted.filter((pull) => !pulled.has(keyOf(pull)));
  if (pulls.length === 0 || journal.nodes().some(({ attempt }) => attempt)) return undefined;

  const failures: Failure[] = [];
  try {
    if (checkStop(execution) ?? (await execution.reasonToPause?.({ disrupts: true }))) return undefined;
    await progress.step(undefined, "pull", (detail) => pullAll(pulls, execution, failures, detail));
    return undefined;
  } catch (error) {
    return conclude(error, execution, failures[0]?.node);
  }
}

const keyOf = ({ node, image }: ImagePull) => `${node.name} ${image}`;

interface Failure {
  readonly node: Node;
  readonly error: unknown;
  /** In the plan. The earliest failure there is reported, whichever came first. */
  readonly position: number;
}

/**
 * After a failure or a stop, it starts no further pull, and waits for those under way.
 *
 * The pulls must leave the job time for a batch. When that gets short, each image is only tried on one node.
 */
async function pullAll(pulls: readonly ImagePull[], execution: Execution, failures: Failure[], detail: Detail) {
  let count = 0;
  const tried = new Set<string>();
  const attempt = async (pull: ImagePull, position: number) => {
    if (failures.length > 0 || checkStop(execution)) return;

    const isTried = tried.has(pull.image);
    tried.add(pull.image);
    if (isTried && (await execution.reasonToPause?.({ disrupts: true, isMidStep: true }))) return;

    try {
      await pullOne(pull, execution);
      detail(`${++count} of ${pulls.length} done`);
    } catch (error) {
      failures.push({ node: pull.node, error, position });
    }
  };

  await pMap(pulls, attempt, { concurrency });
  failures.sort((a, b) => a.position - b.position);
  if (failures[0]) throw failures[0].error;
}

/** Pulls an image, unless this process has already pulled it on that node. */
export async function pullOne(pull: ImagePull, execution: Execution): Promise<void> {
  const { node, image, store } = pull;
  const { cluster, journal, ports, pulled } = execution;
  if (pulled.has(keyOf(pull))) return;

  await pullWithRetries({ node, image, seconds: cluster.operations.installSeconds }, execution, async (signal) => {
    await journal.hold(execution);
    await ports.nodeControl.pullImage(node, image, { signal, store }).catch(skipUnable);
  });
  pulled.add(keyOf(pull));
}

/**
 * Ignores that a node doesn't support the pull, or doesn't answer. It then pulls the image on demand.
 *
 * The rollout waits for a silent node as long as its rules say.
 */
const skipUnable = ignoreCodes("operation_unsupported", "unreachable");
