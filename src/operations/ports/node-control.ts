/** The only port that can write to a node. Search for `nodeControl.` and `power.` to find every call. */

import type { Node, RebootMode } from "../../desired/cluster/cluster.ts";
import type { InstallRecord } from "../../diff/install-record.ts";
import type { Abortable, NodeProbe } from "../../health/probes.ts";

export interface ApplyRequest {
  readonly config: Uint8Array;
  readonly mode: "auto" | "no-reboot" | "staged" | "try";
  readonly dryRun?: boolean;
  /** In try mode, the time until Talos restores the previous config. */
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
  /** The machine's key fingerprint from the approved plan. No other machine may receive the config's CA keys. */
  readonly fingerprint: string;
}

export interface ResetRequest {
  readonly partitions: readonly string[];
  readonly graceful: boolean;
  readonly reboot: boolean;
}

export interface PullOptions extends Abortable {
  /** `installer` (default) for the store that `installImage` uses, `system` for the kubelet, `cri` for pods. */
  readonly store?: "cri" | "installer" | "system";
  onProgress?(percent: number): void;
}

/**
 * Writes to nodes. A call returns when the node has accepted the request, which can be before the work is done.
 *
 * For the behavior of `apply`, `bootstrap`, `rollback` and the etcd calls, see
 * Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 * @throws UserError `node_busy`, `config_rejected`, `operation_refused`, `operation_unsupported`, or a connection error
 */
export interface NodeControl {
  /** Applies a config. Any mode but `try` cancels a pending try mode rollback, even in a dry run or if rejected. */
  apply(node: Node, request: ApplyRequest, abortable: Abortable): Promise<ApplyAnswer>;
  /**
   * Applies a config to a machine in maintenance mode, which then installs Talos.
   * @throws UserError `plan_changed` if the machine's key doesn't match the fingerprint
   */
  applyFirstConfig(node: Node, request: FirstConfig, abortable: Abortable): Promise<void>;
  /**
   * Starts a new etcd cluster, even if other nodes already run etcd.
   * Only retry after `node_busy`. After `unreachable` or `timeout`, the node may have received the request.
   */
  bootstrap(node: Node, options: { readonly recover: boolean }, abortable: Abortable): Promise<void>;
  /** Uploads a snapshot for a bootstrap with `recover`. Verify it first, because Talos doesn't check the upload. */
  uploadSnapshot(node: Node, read: () => AsyncIterable<Uint8Array>, abortable: Abortable): Promise<void>;
  /** Reboots the node. Resolves when an event or a closed connection shows that the reboot has started. */
  reboot(node: Node, mode: RebootMode, abortable: Abortable): Promise<void>;
  shutdown(node: Node, options: { readonly force: boolean }, abortable: Abortable): Promise<void>;
  reset(node: Node, request: ResetRequest, abortable: Abortable): Promise<void>;
  /** Switches the default to the other boot entry and reboots, without setting a fallback. */
  rollback(node: Node, abortable: Abortable): Promise<void>;
  /**
   * Stores the install record in the META partition.
   *
   * Never call this between the start of an installer and the reboot. Talos rewrites META from memory, which erases the
   * fallback that the installer has written to the disk. See Talos v1.15.0, internal/pkg/meta/meta.go.
   */
  recordInstall(node: Node, record: InstallRecord, abortable: Abortable): Promise<void>;
  /** Deletes the install record from META, if it exists. Like `recordInstall`, this call can erase a fallback. */
  removeInstallRecord(node: Node, abortable: Abortable): Promise<void>;
  /** Pulls an image, and returns its reference, pinned by digest if the node reports one. */
  pullImage(node: Node, image: string, options: PullOptions): Promise<string>;
  /**
   * Installs an image as the default boot entry, and then sets the fallback. Requires Talos 1.13 or later.
   * The image must have been pulled in this boot. See Talos v1.15.0, cmd/installer/pkg/install/install.go.
   * @throws UserError `install_failed` if the installer has failed after it may have written to the disk
   */
  installImage(node: Node, image: string, options: Abortable): Promise<void>;
  /** Installs an image and reboots in one call, for Talos before 1.13. */
  upgradeAtOnce(
    node: Node,
    image: string,
    options: Abortable & { readonly stage: boolean; readonly mode: RebootMode },
  ): Promise<void>;
  /**
   * Moves etcd leadership to another member. Does nothing if the node isn't the leader, and fails for the only member.
   * See Talos v1.13.9, internal/pkg/etcd/etcd.go.
   */
  forfeitLeadership(node: Node, abortable: Abortable): Promise<void>;
  /** Defragments the node's etcd member, and returns when it is done. The member serves no requests meanwhile. */
  defragment(node: Node, abortable: Abortable): Promise<void>;
  /** Disarms every alarm of every member. */
  disarmAlarms(via: Node, abortable: Abortable): Promise<void>;
  /** Asks `via` to remove another member. */
  removeMember(via: Node, memberId: string, abortable: Abortable): Promise<void>;
  /**
   * Streams an etcd snapshot. The stream can end early without an error, so verify its length and hash.
   * See `EtcdSnapshot` in Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
   */
  snapshot(node: Node, abortable: Abortable): AsyncIterable<Uint8Array>;
}

/** The calls that take a node down. Only `disruptNode` hands them to a task, after it has asked the storage. */
export type PowerControl = Pick<NodeControl, "reboot" | "reset" | "rollback" | "shutdown" | "upgradeAtOnce">;

/** One way for `shutdown-cluster` to reach the nodes. */
export type PowerRoute = Pick<NodeProbe, "machineStatus"> & Pick<NodeControl, "shutdown">;

/** The calls that any step may use. A config in `auto` mode can reboot its node, so that mode is only for dry runs. */
export interface StepControl extends Omit<NodeControl, keyof PowerControl> {
  readonly apply: (node: Node, request: ApplyRequest & WithoutReboot, abortable: Abortable) => Promise<ApplyAnswer>;
}

type WithoutReboot = { readonly mode: Exclude<ApplyRequest["mode"], "auto"> } | { readonly dryRun: true };
