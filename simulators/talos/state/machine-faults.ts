/** Faults that tests can inject into a machine. Each lasts until it is repaired. */
import type { Defect } from "../../defects.ts";

export type MachineFault =
  /** A part of the machine breaks. With `version`, only while it runs that Talos version. */
  | ({ readonly kind: "defect"; readonly version?: string } & Defect)
  /** An image that hasn't run on this machine yet fails at every boot. Talos reverts once, if it has a fallback. */
  | { readonly kind: "rolled-back" }
  /** Once down, the machine stays down until this is repaired. */
  | { readonly kind: "never-returns" }
  /** Every boot takes that much longer, in simulated time. */
  | { readonly kind: "slow-boot"; readonly extraMs: number }
  /** With `selectsEntry`, the installer fails after it has selected the new boot entry, and before it sets the fallback. */
  | { readonly kind: "installer-exit"; readonly code: number; readonly selectsEntry?: boolean }
  /** An install or upgrade stream is interrupted after this many messages. The installer keeps running. */
  | { readonly kind: "installer-interrupted"; readonly messages: number }
  | { readonly kind: "pull-fails" }
  /** Unlike `pull-fails`, this is a definite answer from the registry. */
  | { readonly kind: "pull-denied" }
  /** No time server answers, so Bootstrap is refused, and a boot starts neither etcd nor the kubelet. */
  | { readonly kind: "time-not-synced" }
  /** The kubelet works, but Talos can't ask it about the static pods, as with an unapproved serving certificate. */
  | { readonly kind: "kubelet-unreadable" }
  /** The member runs but is not healthy. */
  | { readonly kind: "member-unhealthy" }
  /** A condition of the machine's status stays unmet: `{ condition: "nodeReady", reason: "node \"m01\" is not ready" }`. */
  | { readonly kind: "not-ready"; readonly condition: string; readonly reason: string }
  /** A task never finishes: `cordonAndDrainNode`, `stopAllPods`, `stopServicesForUpgrade`. */
  | { readonly kind: "stuck"; readonly task: string }
  /** A snapshot ends after this many bytes, without an error. */
  | { readonly kind: "snapshot-cut"; readonly bytes: number };

export type MachineFaultKind = MachineFault["kind"];

const kinds: Readonly<Record<MachineFaultKind, true>> = {
  defect: true,
  "installer-interrupted": true,
  "installer-exit": true,
  "kubelet-unreadable": true,
  "member-unhealthy": true,
  "never-returns": true,
  "not-ready": true,
  "pull-denied": true,
  "pull-fails": true,
  "rolled-back": true,
  "slow-boot": true,
  "snapshot-cut": true,
  stuck: true,
  "time-not-synced": true,
};

export function isMachineFault(fault: { readonly kind: string }): fault is MachineFault {
  return Object.hasOwn(kinds, fault.kind);
}

export class MachineFaults {
  readonly #faults = new Map<MachineFaultKind, MachineFault>();
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get all(): readonly MachineFault[] {
    return [...this.#faults.values()];
  }

  get<Kind extends MachineFaultKind>(kind: Kind): Extract<MachineFault, { readonly kind: Kind }> | undefined {
    const fault = this.#faults.get(kind);
    return isOf(fault, kind) ? fault : undefined;
  }

  has(kind: MachineFaultKind): boolean {
    return this.#faults.has(kind);
  }

  /** Replaces a fault of the same kind. */
  set(fault: MachineFault): void {
    this.#faults.set(fault.kind, fault);
    this.#onChange();
  }

  /** Clears one kind of fault. Default: all. */
  repair(kind?: MachineFaultKind): void {
    if (kind === undefined) this.#faults.clear();
    else this.#faults.delete(kind);
    this.#onChange();
  }
}

function isOf<Kind extends MachineFaultKind>(
  fault: MachineFault | undefined,
  kind: Kind,
): fault is Extract<MachineFault, { readonly kind: Kind }> {
  return fault?.kind === kind;
}
