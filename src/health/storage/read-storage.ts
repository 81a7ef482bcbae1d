/** Reads the cluster's replicated storage. A read that fails is part of the result. */

import pMap from "p-map";
import * as z from "zod/mini";
import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { ignoreUserError, type Problem, UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { field, textField } from "../../shared/untrusted-json.ts";
import type { MachineProbe } from "../bare-machine.ts";
import { findKubernetesNode } from "../kubernetes-objects.ts";
import type { ClusterObservation, KubernetesNode, ObservedNode } from "../observation.ts";
import { invalidObjectHint, type StorageSource, type StorageSystem } from "../operators/operator.ts";
import { storageSystems } from "../operators/table.ts";
import type { Abortable, KubernetesProbe } from "../probes.ts";
import { answerByChecks } from "./answer-by-checks.ts";
import type { Storage, SystemReading } from "./system-reading.ts";

export interface StoragePorts {
  readonly kubernetes: Pick<KubernetesProbe, "askPod" | "hasPath" | "observe" | "podsIn" | "resources">;
  readonly machines?: Pick<MachineProbe, "folders">;
}

interface ReadOptions extends Abortable {
  /** Unix milliseconds. */
  readonly now: number | undefined;
  /** The user's checks. One that names a storage system answers for it while that system can't be read. */
  readonly checks: readonly HealthCheck[];
  /** The names of the nodes that may go down. Without Kubernetes, the result only covers these. Default: none. */
  readonly nodes?: readonly string[];
  /** An earlier reading of the same operation. A system that it has ruled out stays ruled out if it can't be read. */
  readonly earlier?: Storage;
}

/** Reads each storage system. Rejects only if the signal aborts. */
export async function readStorage(
  observation: ClusterObservation,
  ports: StoragePorts,
  options: ReadOptions,
): Promise<Storage> {
  const { kubernetes } = observation;
  const { earlier } = options;
  const mayExist = (system: StorageSystem) => earlier?.some((reading) => reading.system === system) !== false;
  if (kubernetes.kind === "problem") {
    return searchNodes(storageSystems.filter(mayExist), kubernetes.problem, observation, ports, options);
  }

  const source = openSource(observation, ports, options);
  const readOne = async (system: StorageSystem): Promise<Storage> => {
    try {
      const { installedPath } = system;
      if (installedPath !== undefined && !(await ports.kubernetes.hasPath(installedPath, options))) return [];

      const last = earlier?.find((reading) => reading.system === system);
      const state = await system.read(source, last?.kind === "read" ? last.state : undefined);
      return state === undefined ? [] : [{ system, kind: "read", state }];
    } catch (error) {
      options.signal.throwIfAborted();
      if (!(error instanceof UserError)) throw error;

      const problem = { message: error.message, hint: error.hint };
      const hasAnswered = error instanceof InvalidObjectError;
      const reading = { system, kind: "unreadable", problem, nodesWithout: [], hasOnlySingles: false } as const;
      return hasAnswered || mayExist(system) ? [reading] : [];
    }
  };
  const readings = (await Promise.all(storageSystems.map(readOne))).flat();
  const nodes = observation.nodes.map((observed) => storageNameOf(observed, observation));
  return Promise.all(readings.map((reading) => answerByChecks(reading, nodes, ports.kubernetes, options)));
}

/** Returns the name under which the storage knows a node, even if its Node is missing or Kubernetes is down. */
export function storageNameOf(observed: ObservedNode, { kubernetes }: ClusterObservation): string {
  const facts = observed.reading.kind === "read" ? observed.reading.facts : undefined;
  const registered = facts?.kubernetesName ?? findKubernetesNode(observed, kubernetes)?.name;
  return registered ?? facts?.hostname ?? observed.node.name;
}

class InvalidObjectError extends UserError {}

function openSource(
  observation: ClusterObservation,
  { kubernetes }: StoragePorts,
  { now, signal }: ReadOptions,
): StorageSource {
  const cache = new Map<"nodes", Promise<readonly KubernetesNode[]>>();
  const readNodes = async () => {
    const reading = await kubernetes.observe({ signal, podsOn: [] });
    if (reading.kind === "read") return reading.facts.nodes;
    throw new UserError(reading.problem.message, { code: "kubernetes_failed", hint: reading.problem.hint });
  };

  return {
    now,
    list: async (query, schema) => {
      const objects = await kubernetes.resources(query, { signal });
      const titleOf = (object: unknown) =>
        `The ${query.kind} ${textField(field(object, "metadata"), "name") ?? "without a name"}`;
      return objects.map((object) => parse(object, compile(schema), titleOf));
    },
    askPod: async (request, schema) => {
      const answer = await kubernetes.askPod(request, { signal });
      return parse(answer, compile(schema), () => `The answer of the pod ${request.pod.namespace}/${request.pod.name}`);
    },
    podsIn: async (namespace) => {
      const pods = await kubernetes.podsIn([namespace], { signal });
      return pods.filter((pod) => pod.namespace === namespace);
    },
    readNodes: () => once(cache, "nodes", readNodes),
    bootedAt: (name) => {
      const reading = observation.nodes.find((observed) => storageNameOf(observed, observation) === name)?.reading;
      return reading?.kind === "read" ? reading.facts.bootTime * 1000 : undefined;
    },
  };
}

const compiledSchemas = new WeakMap<z.ZodMiniType, z.ZodMiniType>();

/** A compiled schema is several times faster, which matters for thousands of volumes. */
function compile<Schema extends z.ZodMiniType>(schema: Schema): Schema {
  return once(compiledSchemas, schema, () => z.compile(schema)) as Schema; // The map can't express the key's type.
}

/** The error names the field, but never quotes its value. */
function parse<Value>(object: unknown, schema: z.ZodMiniType<Value>, titleOf: (object: unknown) => string): Value {
  const result = schema.safeParse(object);
  if (result.success) return result.data;

  const path = result.error.issues[0]?.path.join(".");
  const problem = path ? `has a missing or unexpected value in ${path}` : "has an unexpected format";
  throw new InvalidObjectError(`${titleOf(object)} ${problem}`, {
    code: "kubernetes_failed",
    hint: invalidObjectHint,
  });
}

/**
 * Matches a pod's log folder, `<namespace>_<name>_<uid>`, or that of a container in it.
 * See Kubernetes v1.34.1, pkg/kubelet/kuberuntime/helpers.go.
 */
const podLogFolder = /^\/var\/log\/pods\/[^_/]+_([^_/]+)_[^_/]+(\/[^/]+)?$/;

/** Finds the systems that have left their pods or data on the nodes. A node that can't be searched may have any. */
async function searchNodes(
  systems: readonly StorageSystem[],
  problem: Problem,
  observation: ClusterObservation,
  { machines }: StoragePorts,
  { nodes = [], earlier, signal }: ReadOptions,
): Promise<Storage> {
  if (systems.length === 0) return [];

  const names = new Set(nodes);
  const reachable = observation.nodes.filter(({ node, reading }) => names.has(node.name) && reading.kind === "read");
  const search = async (observed: ObservedNode) => ({
    name: storageNameOf(observed, observation),
    folders: await machines?.folders(observed.node, { signal }).catch(ignoreUserError),
  });
  const searched = await pMap(reachable, search, { concurrency: 8, signal });

  return systems.map((system) => {
    const isTrace = (folder: string) =>
      system.copyFolder?.test(folder) || system.podName.test(podLogFolder.exec(folder)?.slice(1).join("") ?? "");
    const nodesWithout = searched.filter(({ folders }) => folders?.some(isTrace) === false).map(({ name }) => name);
    const last = earlier?.find((reading) => reading.system === system);
    return { system, kind: "unreadable", problem, nodesWithout, hasOnlySingles: hadOnlySingles(last) };
  });
}

function hadOnlySingles(reading: SystemReading | undefined): boolean {
  if (reading?.kind !== "read") return reading?.hasOnlySingles === true;

  const { volumes, faults } = reading.state;
  return volumes.every(({ isSingle }) => isSingle) && faults.every(({ holds }) => !holds?.length);
}
