import type { ExpectedEffects } from "../../diff/effects.ts";
import type { DocumentDiff, RebootForecast } from "../../diff/node-diff.ts";
import { UserError } from "../../shared/errors.ts";
import type { Component } from "../../talos/images/kubernetes-images.ts";
import type { StepContext, Verification, WaitContext } from "../execution/node-task.ts";
import { poll } from "../execution/poll.ts";
import { UnhealthyNodeError } from "../execution/unhealthy-node.ts";
import { type WatchOptions, waitUntilStable } from "./verify-node.ts";

/** The planned change to one node's machine config. */
export interface ConfigChange {
  /** The desired config, including secrets. */
  readonly config: Uint8Array;
  /** The active config that the plan was made from. */
  readonly live: Uint8Array;
  /** The desired and live configs are equivalent, although their bytes may differ. */
  readonly unchanged: boolean;
  /** The desired config is active, but not on disk: a try is running, or another config is staged. */
  readonly unsaved: boolean;
  readonly reboot: RebootForecast;
  /** One line for each changed field, without its value. */
  readonly changes: readonly string[];
  /** The Kubernetes components that the change restarts. */
  readonly restarts: readonly Component[];
  /** Talos restarts the node's etcd member as soon as the config is active. */
  readonly restartsEtcd: boolean;
  /** The change only affects the installer, not the running system. */
  readonly isInert?: boolean;
  readonly effects: ExpectedEffects;
  /** The change can cut the node off. See `changesNetwork`. */
  readonly changesNetwork: boolean;
  /** The node has a staged config or is in try mode, so it can't try another config. */
  readonly hasStagedConfig: boolean;
}

/** Lists the changed fields of a diff, in the format of `ConfigChange.changes`. */
export function listChanges(documents: readonly DocumentDiff[]): readonly string[] {
  const fields = documents.flatMap(({ id, changes }) =>
    changes.map(({ kind, path }) => JSON.stringify([kind, id.kind, id.name, path])),
  );
  return fields.sort();
}

/**
 * Waits until the node runs the config and has stabilized.
 *
 * @throws UserError `node_failed`, UnhealthyNodeError
 */
export function verifyNode(context: WaitContext, { config, ...options }: Verification & WatchOptions = {}) {
  return context.step("verify", async (detail) => {
    if (config !== undefined) await requireActive(context, config, options.endsAt);
    await waitUntilStable(context, detail, options);
  });
}

async function requireActive(context: StepContext, config: Uint8Array, endsAt?: number): Promise<void> {
  let isReachable = false;
  const attempt = async () => {
    const active = await compareActive(context, config);
    isReachable = active !== undefined;
    return active === "same" ? true : undefined;
  };
  if (await poll(attempt, context, context.limits.restartSeconds, endsAt)) return;

  if (!isReachable) throw configUnknown(context);
  throw new UserError(`${context.node.name} accepted the config, but runs a different one`, {
    code: "node_failed",
    hint: "Run `diff` to compare them.",
  });
}

/**
 * Compares the node's active config with `config`. Returns undefined if the node is unreachable.
 *
 * Talos keeps a config's original bytes. See Talos v1.13.9, pkg/machinery/config/container/container.go.
 */
export async function compareActive({ node, ports, signal }: StepContext, config: Uint8Array) {
  const reading = await ports.liveNodes.read(node, { signal });
  if (reading.kind !== "read") return undefined;
  return Buffer.compare(reading.live.config, config) === 0 ? "same" : "different";
}

/** Creates the error for a node that is unreachable while its config is verified. */
export function configUnknown({ node }: StepContext): UserError {
  return new UnhealthyNodeError(`Cannot verify the config of ${node.name}: the node is unreachable`, {
    node,
    symptoms: [{ kind: "silent", text: "it is unreachable" }],
    code: "unreachable",
    hint: "Check the node's console. Run `diff` when the node is reachable again.",
  });
}
