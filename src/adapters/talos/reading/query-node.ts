/** Runs several calls to one node under one deadline. */

import { type CallOptions, createClient, type Transport } from "@connectrpc/connect";
import { parse } from "yaml";
import type * as z from "zod/mini";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import { memoize } from "../../../shared/memoize.ts";
import { type CallNode, type NodeCall, NodeCallError } from "../connection/call-node.ts";
import type { Resource } from "../proto/cosi/resource/resource_pb.ts";
import { State } from "../proto/cosi/resource/state_pb.ts";

export type ApiCall<Value> = Omit<NodeCall<Value>, "neededRole">;
export type CallTalosApi = <Value>(apiCall: ApiCall<Value>) => Promise<Value>;

export type QueryResult<Value> =
  { readonly kind: "read"; readonly value: Value } | { readonly kind: "problem"; readonly problem: NodeProblem };

export interface QueryOptions {
  readonly call: CallNode;
  readonly neededRole: string;
  readonly nodeMs: number;
  readonly signal: AbortSignal;
}

/**
 * Runs several calls to one node under a common deadline.
 * Returns a node's failure as a problem. Throws only for a bug or an abort.
 */
export async function queryNode<Value>(
  node: Node,
  read: (callApi: CallTalosApi) => Promise<Value>,
  { call, neededRole, nodeMs, signal }: QueryOptions,
): Promise<QueryResult<Value>> {
  const deadline = AbortSignal.timeout(nodeMs);
  // If one call fails, cancel the others.
  const remainingCalls = new AbortController();
  const options = { signal: AbortSignal.any([signal, deadline, remainingCalls.signal]) };

  try {
    return { kind: "read", value: await read((apiCall) => call(node, { ...apiCall, neededRole }, options)) };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof NodeCallError) return { kind: "problem", problem: error.problem };
    if (deadline.aborted) return { kind: "problem", problem: tooSlow(node, nodeMs) };
    throw error;
  } finally {
    remainingCalls.abort();
  }
}

/** Returns undefined if the node lacks the resource or method, or denies it to our role. Other failures still throw. */
export async function ifPresent<Value>(answer: Promise<Value>): Promise<Value | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof NodeCallError && error.isMissing) return undefined;
    throw error;
  }
}

const tooSlow = (node: Node, nodeMs: number): NodeProblem => ({
  kind: "timeout",
  message: `Cannot read ${node.name}: timed out after ${nodeMs / 1000} s`,
  hint: "Check the network to the endpoints and the node's load.",
});

export interface ResourceKind {
  readonly namespace: string;
  readonly type: string;
}

/** Creates a call that reads and validates one resource from COSI, the Talos state that `talosctl get` shows. */
export function resourceCall<Value>(
  action: string,
  resource: ResourceKind & { readonly id: string },
  schema: z.ZodMiniType<Value>,
): ApiCall<Value> {
  return {
    action,
    run: async (transport, options) => parseSpec(await getResource(transport, resource, options), schema),
  };
}

/** Fetches one COSI resource. */
export async function getResource(
  transport: Transport,
  { id, ...kind }: ResourceKind & { readonly id: string },
  options: CallOptions,
): Promise<Resource> {
  const { resource } = await createClient(State, transport).get(
    { ...kind, id, options: {} },
    withRedaction(kind, options),
  );
  if (resource === undefined) throw new TypeError(`a reply without its resource ${kind.type}/${id}`);
  return resource;
}

/** The list limit, in case a node floods us. The longest real list has a route for each node and pod. */
const maxResources = 10_000;
const maxSpecLength = 256 * 1024;

/**
 * Lists the COSI resources of one kind.
 *
 * @throws RangeError if there are more than 10,000
 */
export async function listResources(
  transport: Transport,
  kind: ResourceKind,
  options: CallOptions,
): Promise<readonly Resource[]> {
  const resources: Resource[] = [];
  const replies = createClient(State, transport).list({ ...kind, options: {} }, withRedaction(kind, options));
  for await (const { resource } of replies) {
    if (resource !== undefined) resources.push(resource);
    if (resources.length > maxResources) throw new RangeError(`more than ${maxResources} resources ${kind.type}`);
  }
  return resources;
}

/**
 * Since Talos 1.15, a role other than os:admin gets these types only if it accepts that Talos redacts their secrets.
 *
 * We use none of the redacted values. Before you add a type, read its `RedactSecrets` in Talos' `resources/`.
 */
const usableIfRedacted: ReadonlySet<string> = new Set([
  "ControllerManagerConfigs.kubernetes.talos.dev",
  "ExtraManifestsConfigs.kubernetes.talos.dev",
  "MetaKeys.runtime.talos.dev",
  "SchedulerConfigs.kubernetes.talos.dev",
  "StaticPods.kubernetes.talos.dev",
]);

/**
 * Adds the header that accepts redacted values.
 * An admin still gets every value, and older Talos ignores the header.
 */
function withRedaction({ type }: ResourceKind, options: CallOptions): CallOptions {
  if (!usableIfRedacted.has(type)) return options;

  const headers = new Headers(options.headers);
  headers.set("x-talos-dev-redact", "accept");
  return { ...options, headers };
}

/** Parses and validates a resource's content, which nodes send as YAML. Throws if it is too long or invalid. */
export function parseSpec<Value>(resource: Resource, schema: z.ZodMiniType<Value>, maxLength = maxSpecLength): Value {
  const text = resource.spec?.yamlSpec ?? "";
  if (text.length > maxLength) throw new RangeError(`a resource of more than ${maxLength} characters`);
  return schema.parse(parseYaml(text));
}

/** Parses YAML with warnings disabled, because a warning would print the node's text to stderr. */
const parseYaml = memoize((text): unknown => parse(text, { maxAliasCount: 10, logLevel: "error" }));
