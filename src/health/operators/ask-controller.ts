/** Reads a storage system whose state is only available from its controller's REST API. */

import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import type { StorageName } from "../../shared/storage-names.ts";
import type { StorageSource } from "./operator.ts";
import type { Staleness, StorageState } from "./storage-state.ts";

export interface SystemPod {
  readonly namespace: string;
  readonly name: string;
  readonly node: string | undefined;
  readonly ports: readonly number[];
  /** When the pod became ready, in Unix milliseconds. Undefined if it isn't ready. */
  readonly readyAt: number | undefined;
}

export interface Controller {
  readonly system: StorageName;
  /** The pods that serve the API. One of them has to answer. */
  readonly servers: readonly SystemPod[];
  /** The pods that the API gets its answers from, if it has any. */
  readonly backends?: readonly SystemPod[];
  /** The pods that manage the copies on each node. */
  readonly agents: readonly SystemPod[];
  readonly read: (server: SystemPod) => Promise<StorageState>;
}

const text = z.optional(z.string());
const podSchema = z.object({
  metadata: z.object({ namespace: z.string(), name: z.string(), deletionTimestamp: text }),
  spec: z.object({
    nodeName: text,
    containers: z.array(z.object({ ports: z.optional(z.array(z.object({ containerPort: z.number() }))) })),
  }),
  status: z._default(
    z.object({
      phase: text,
      conditions: z.optional(z.array(z.object({ type: text, status: text, lastTransitionTime: z.nullish(text) }))),
    }),
    {},
  ),
});

/** Lists the pods in all namespaces that match a label selector, except those that a node's shutdown has ended. */
export async function listSystemPods(labels: string, { list }: StorageSource): Promise<readonly SystemPod[]> {
  const pods = await list({ apiVersion: "v1", kind: "Pod", labels }, podSchema);
  return pods
    .filter(({ status }) => status.phase !== "Failed" && status.phase !== "Succeeded")
    .map(({ metadata: { namespace, name, deletionTimestamp }, spec, status }) => {
      const ready = status.conditions?.find((condition) => condition.type === "Ready" && condition.status === "True");
      const readyAt = ready && !deletionTimestamp ? Date.parse(ready.lastTransitionTime ?? "") || 0 : undefined;
      const ports = spec.containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
      return { namespace, name, node: spec.nodeName, ports, readyAt };
    });
}

export const isReady = ({ readyAt }: SystemPod): boolean => readyAt !== undefined;

/** How long a pod that has become ready may need to connect to the rest of the storage. */
const connectSeconds = 120;

/** Checks whether a pod isn't ready, or has been ready for less than `seconds`. */
export function isStarting({ readyAt }: SystemPod, now: number | undefined, seconds = connectSeconds): boolean {
  return readyAt === undefined || (now !== undefined && now - readyAt < seconds * 1000);
}

/** Returns the hint for storage that may never be readable. */
export function offerCheck(system: StorageName): string {
  return `To let a check of your own answer instead, add \`storage: ${system}\` to an entry of \`checks\`.`;
}

/**
 * Reads the state from the first server that answers.
 *
 * A drain moves the controller like any other pod. While it is starting, only the nodes with an agent are held.
 * @throws UserError if a controller that has had time to start doesn't answer
 */
export async function askController(
  controller: Controller,
  { now }: StorageSource,
  earlier: StorageState | undefined,
): Promise<StorageState> {
  const { system, servers, backends = [], agents } = controller;
  const isRestarting = [servers, backends].some((pods) => pods.length > 0 && pods.every((pod) => isStarting(pod, now)));
  const answer = await readFirst(controller);
  if (!(answer instanceof UserError)) return { ...answer, isRestarting };

  const hint = [answer.hint, offerCheck(system)].filter(Boolean).join(" ");
  if (!isRestarting || agents.length === 0)
    throw new UserError(answer.message, { code: answer.code, hint, cause: answer });

  // The controller of a cluster with one node only returns after the uncordon. Without it, no volume gains a copy.
  const isDown = !servers.some(isReady);
  if (isDown && earlier !== undefined && hasOnlySingles(earlier)) return earlier;

  const holds = agents.flatMap(({ node }) => node ?? []);
  // The ID is that of storage that is unreadable as a whole, so that one consent covers both.
  const fault = { id: "", text: answer.message, hint, isRecovering: true, isUnreadable: true, holds };
  return { volumes: [], faults: [fault], isRestarting };
}

/** Each server that is unreachable costs a timeout. */
const maxServers = 3;

async function readFirst({ system, servers, read }: Controller): Promise<StorageState | UserError> {
  let failure = new UserError(`No pod that serves the API of ${system} is ready`, {
    code: "kubernetes_failed",
    hint: `To see why, run \`kubectl -n ${servers[0]?.namespace} describe pod ${servers[0]?.name}\`. If the pod can only run on one node, keep the drain from evicting it with \`operations.drainExclude\`.`,
  });

  for (const server of servers.filter(isReady).slice(0, maxServers)) {
    try {
      return await read(server);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      failure = error;
    }
  }
  return failure;
}

function hasOnlySingles({ volumes, faults }: StorageState): boolean {
  return volumes.every(({ isSingle }) => isSingle) && !faults.some(({ isUnreadable }) => isUnreadable);
}

/** Describes a node that runs, although the controller has no current state of its copies. */
export function describeSilentNode(node: string, agent: string, hint: string): Staleness {
  const text = `the status may be outdated, because the ${agent} on ${node} isn't reporting`;
  return { id: text, text, hint, isOverdue: true, node };
}

/** Accepts the name of a node or a volume, so that a message can't quote free text from the controller. */
export const nameSchema = z.string().check(z.regex(/^[\w.-]{1,255}$/));
