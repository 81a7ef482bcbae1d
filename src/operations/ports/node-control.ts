/** The only port that can write to a node. Search for `nodeControl.` to find every call. */

import type { Node, RebootMode } from "../../desired/cluster/cluster.ts";
import type { InstallRecord } from "../../diff/install-record.ts";
import type { Abortable } from "../../health/probes.ts";

export interface ApplyRequest {
  readonly config: Uint8Array;
  readonly mode: "auto" | "no-reboot" | "staged" | "try";
  readonly dryRun?: boolean;
  /** For mode try. */
  readonly revertAfterSeconds?: number;
}

export interface ApplyAnswer {
  /** The mode that the node uses, or would use after a dry run. */
  readonly resolved: "no-reboot" | "reboot" | "staged" | "try";
  /** Untrusted text from the node. */
  readonly warnings: readonly string[];
}

export interface FirstConfig {
  readonly config: Uint8Array;
  /** From the approved plan. The config has the CA keys, so no other machine may get it. */
  readonly fingerprint: string;
}

export interface ResetRequest {
  readonly partitions: readonly string[];
  readonly graceful: boolean;
  readonly reboot: boolean;
}

export interface PullOptions extends Abortable {
  /** `system` (default) for installers and the kubelet, `cri` for pods. */
  readonly store?: "cri" | "system";
  onProgress?(percent: number): void;
}

/**
 * A call returns when the node has accepted it, which can be before the work is done.
 * @throws UserError `node_busy`, `config_rejected`, `operation_refused`, `operation_unsupported`, or a connection error
 */
export interface NodeControl {
  /** A dry run cancels the revert of a running try. */
  apply(node: Node, request: ApplyRequest, abortable: Abortable): Promise<ApplyAnswer>;
  /** For a machine in maintenance mode, which then installs Talos. @throws UserError `plan_changed` for another key */
  applyFirstConfig(node: Node, request: FirstConfig, abortable: Abortable): Promise<void>;
  /**
   * Starts a new etcd cluster, even if another one runs. Repeat it only after `node_busy`.
   * After `unreachable` or `timeout`, the node may have received it.
   */
  bootstrap(node: Node, options: { readonly recover: boolean }, abortable: Abortable): Promise<void>;
  /** Stores the snapshot for a bootstrap with `recover`. Verify it first, because Talos accepts a broken one. */
  uploadSnapshot(node: Node, read: () => AsyncIterable<Uint8Array>, abortable: Abortable): Promise<void>;
  /** Resolves when an event or a closed connection shows that the sequence has started. */
  reboot(node: Node, mode: RebootMode, abortable: Abortable): Promise<void>;
  shutdown(node: Node, options: { readonly force: boolean }, abortable: Abortable): Promise<void>;
  reset(node: Node, request: ResetRequest, abortable: Abortable): Promise<void>;
  /** Makes the entry that isn't the default one the default, and reboots. It sets no fallback. */
  rollback(node: Node, abortable: Abortable): Promise<void>;
  /** Stores the record in META. That erases the fallback of an installer in this boot, unless `setFallback` came first. */
  recordInstall(node: Node, record: InstallRecord, abortable: Abortable): Promise<void>;
  /** Deletes the record from META, if there is one. Like `recordInstall`, that can erase a fallback. */
  removeInstallRecord(node: Node, abortable: Abortable): Promise<void>;
  /** Decides whether Talos switches to the other boot entry if the next boot fails. */
  setFallback(node: Node, isOn: boolean, abortable: Abortable): Promise<void>;
  /** @returns the image reference, pinned by digest if the node reports one */
  pullImage(node: Node, image: string, options: PullOptions): Promise<string>;
  /** Talos 1.13 and later: adds a default boot entry while the node runs. Only the previous default stays. */
  installImage(node: Node, image: string, options: Abortable & { onMessage?(line: string): void }): Promise<void>;
  /** Before Talos 1.13: installs and reboots in one call. */
  upgradeAtOnce(
    node: Node,
    image: string,
    options: Abortable & { readonly stage: boolean; readonly mode: RebootMode },
  ): Promise<void>;
  /** Does nothing when the node does not lead. */
  forfeitLeadership(node: Node, abortable: Abortable): Promise<void>;
  /** Returns when the node's etcd member has rewritten its database. The member answers no request until then. */
  defragment(node: Node, abortable: Abortable): Promise<void>;
  /** Disarms every alarm of every member. */
  disarmAlarms(via: Node, abortable: Abortable): Promise<void>;
  /** Asks `via` to remove another member. */
  removeMember(via: Node, memberId: string, abortable: Abortable): Promise<void>;
  /** The stream can end early without an error. Verify its length and hash. */
  snapshot(node: Node, abortable: Abortable): AsyncIterable<Uint8Array>;
}
