/** Tracks the effects of each step on a node. The rules only look at these effects, and never at step names. */

import { components } from "../../talos/images/kubernetes-images.ts";
import type { WorkName, WriteStep } from "./operation.ts";
import {
  type Attempt,
  isFinished,
  isUndoing,
  type NodeRecord,
  type OperationRecord,
  openChangeOf,
} from "./operation-record.ts";

interface StepEffect extends Partial<Pick<Attempt, "hasChanged" | "hasInstalled" | "cordon" | "config" | "etcd">> {
  readonly disruptsBy?: NonNullable<Attempt["disruption"]>["by"];
}

/**
 * The effects of each step. Use `{}` for a step that leaves nothing for a resumed run to wait for, verify or undo.
 *
 * A resumed run restarts the node's task, unless the task's `status` finds the work done. So a step must be safe to
 * repeat, or must check the node first, as `installOnce` does.
 */
const stepEffects: Readonly<Record<WriteStep, StepEffect>> = {
  pull: {},
  defragment: {},
  "move-leader": {},

  cordon: { cordon: "set" },
  drain: { cordon: "drain-started" },
  uncordon: { cordon: "removed" },

  apply: { hasChanged: true, config: "sent" },
  confirm: { hasChanged: true, config: "confirmed" },
  "static-pods": { hasChanged: true, config: "sent" },
  proxy: { hasChanged: true, config: "sent" },
  kubelet: { hasChanged: true, config: "sent" },
  manifests: { hasChanged: true },
  revert: { hasChanged: true },

  install: { hasChanged: true, hasInstalled: true },
  upgrade: { hasChanged: true, hasInstalled: true, disruptsBy: "upgrade" },
  reboot: { hasChanged: true, disruptsBy: "reboot" },
  rollback: { hasChanged: true, disruptsBy: "rollback" },
  shutdown: { hasChanged: true, disruptsBy: "shutdown" },
  reset: { hasChanged: true, disruptsBy: "reset" },

  "leave-etcd": { hasChanged: true, etcd: "left" },
  restore: { hasChanged: true, etcd: "restored" },
  "delete-node": { hasChanged: true },
};

const untouched = { hasChanged: false, hasInstalled: false, cordon: "none", config: "none", etcd: "kept" } as const;

/** Adds the effects of a step that is about to start. `at` is in Unix milliseconds. */
export function withStep(attempt: Partial<Attempt> | undefined, step: WriteStep, at: number): Attempt {
  const { disruptsBy, ...effect } = stepEffects[step];
  const disruption = disruptsBy ? { by: disruptsBy, at } : attempt?.disruption;
  return { ...untouched, ...attempt, ...effect, step, disruption };
}

type Attempted = Pick<NodeRecord, "attempt"> | undefined;

/** Checks whether the current work may have rebooted the node. */
export function mayHaveRebooted(entry: Attempted): boolean {
  const by = entry?.attempt?.disruption?.by;
  return by === "reboot" || by === "rollback" || by === "upgrade";
}

/** A revert may only reboot a node that the change has rebooted, and never for the failure of another node. */
export function mayRebootToRevert(entry: NodeRecord | undefined): boolean {
  return mayHaveRebooted(entry) && !isUndoing(entry);
}

/** Checks whether the current work may have applied a config to the node. */
export function hasSentConfig(entry: Attempted): boolean {
  return entry?.attempt !== undefined && entry.attempt.config !== "none";
}

/** Checks whether the current work may have applied a config or rebooted the node. */
export function hasActivated(entry: Attempted): boolean {
  return mayHaveRebooted(entry) || hasSentConfig(entry);
}

/** Checks whether the current work may have given the node another version of a Kubernetes component. */
export function hasSentComponent(entry: NodeRecord | undefined): boolean {
  return hasSentConfig(entry) && isComponent(entry?.phase.work);
}

/** Checks whether the work is the upgrade of one Kubernetes component. */
export function isComponent(work: WorkName | undefined): boolean {
  return components.some((component) => component === work);
}

/** Checks whether the current work has had the node cordoned at any time. */
export function hasRecordedCordon(entry: Attempted): boolean {
  return entry?.attempt !== undefined && entry.attempt.cordon !== "none";
}

/** Checks whether the operation may have removed the node's etcd member. */
export function hasLeftEtcd(entry: NodeRecord | undefined): boolean {
  return entry?.attempt?.etcd === "left";
}

/** Names the nodes whose etcd member an operation, or one that it took over from, may have removed. */
export function listRemovedMembers({ nodes, carryover }: OperationRecord): readonly string[] {
  return [...new Set([...(carryover.removedMembers ?? []), ...nodes.filter(hasLeftEtcd).map(({ name }) => name)])];
}

/** Checks whether the operation has written to the node, in the current work or an earlier one. */
export function wasTouched(entry: NodeRecord | undefined): boolean {
  return entry?.attempt !== undefined || entry?.changedEarlier === true;
}

/** Checks whether the node's unfinished work has recorded a cordon, even if the cordon was removed since. */
export function isUnfinishedAfterCordon(record: NodeRecord): boolean {
  return !isFinished(record) && hasRecordedCordon(record);
}

/** Checks by the journal whether the node may still be cordoned. Use this when Kubernetes is unreachable. */
export function mayBeCordoned(record: NodeRecord): boolean {
  return isUnfinishedAfterCordon(record) && record.attempt?.cordon !== "removed";
}

/** Checks whether the operation may have changed the node's config or Talos version, or taken it down. */
export function hasBeenChanged({ attempt, changedEarlier, sentConfigs }: NodeRecord): boolean {
  return changedEarlier || sentConfigs.length > 0 || attempt?.hasChanged === true;
}

/** Checks whether the node is in the middle of a change. A node that has only pulled an image isn't. */
export function isUnsettled(entry: NodeRecord): boolean {
  const openChange = openChangeOf(entry);
  if (openChange === undefined) return false;

  // A change that was taken over from an earlier operation has that operation's baseline, but no `changeKind`.
  const isInherited = openChange.before !== undefined && openChange.changeKind === undefined;
  return isInherited || entry.attempt?.hasChanged === true || mayBeCordoned(entry);
}
