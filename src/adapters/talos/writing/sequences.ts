/**
 * The sequences that take a node down: reboot, shutdown, reset, rollback and the upgrade before Talos 1.13.
 * For how Talos handles these requests, see Talos v1.13.9,
 * internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */

import { Code, createClient } from "@connectrpc/connect";
import type { Node, RebootMode } from "../../../desired/cluster/cluster.ts";
import type { NodeControl, ResetRequest } from "../../../operations/ports/node-control.ts";
import { failedCall } from "../../../shared/errors.ts";
import {
  MachineService,
  RebootRequest_Mode,
  UpgradeRequest_RebootMode,
  ResetRequest_WipeMode as WipeMode,
} from "../proto/machine/machine_pb.ts";
import { notInstalled } from "./execute.ts";
import { upgradePullRefusals } from "./images.ts";
import { type SequenceRequest, type StartOptions, startSequence } from "./start-sequence.ts";

type Sequences = Pick<NodeControl, "reboot" | "shutdown" | "reset" | "rollback" | "upgradeAtOnce">;

/**
 * Creates the calls that take a node down. Each resolves once its sequence has started.
 * These requests are never retried, even if the response is lost.
 * Each `run` returns the actor ID with which Talos tags the request's events, or "" if there is none.
 */
export function createSequences(options: Omit<StartOptions, "signal">): Sequences {
  const start = (node: Node, request: SequenceRequest, { signal }: { readonly signal: AbortSignal }) =>
    startSequence(node, request, { ...options, signal });
  const { workMs } = options;

  return {
    reboot: (node, mode, abortable) => start(node, rebootRequest(mode), abortable),
    shutdown: (node, { force }, abortable) => start(node, shutdownRequest(force), abortable),
    reset: async (node, request, abortable) => {
      refuseWholeDisk(node, request);
      return start(node, resetRequest(request), abortable);
    },
    rollback: (node, abortable) => start(node, rollbackRequest, abortable),
    upgradeAtOnce: (node, image, { stage, mode, signal }) =>
      start(node, { ...upgradeRequest(image, stage, mode), limitMs: workMs }, { signal }),
  };
}

const rebootRequest = (mode: RebootMode): SequenceRequest => ({
  action: "start the reboot",
  sequence: "reboot",
  roles: ["os:operator"],
  refusals: [notInstalled],
  run: async (transport, options) => {
    const request = { mode: mode === "powercycle" ? RebootRequest_Mode.POWERCYCLE : RebootRequest_Mode.DEFAULT };
    const { messages } = await createClient(MachineService, transport).reboot(request, options);
    return messages[0]?.actorId ?? "";
  },
});

const shutdownRequest = (force: boolean): SequenceRequest => ({
  action: "start the shutdown",
  sequence: "shutdown",
  roles: ["os:operator"],
  refusals: [notInstalled],
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).shutdown({ force }, options);
    return messages[0]?.actorId ?? "";
  },
});

const resetRequest = ({ partitions, graceful, reboot }: ResetRequest): SequenceRequest => ({
  action: "start the reset",
  sequence: "reset",
  roles: ["os:admin"],
  refusals: [
    notInstalled,
    {
      code: Code.Unknown,
      text: /volume|partition/i,
      errorCode: "operation_refused",
      message: "does not have one of the partitions",
      hint: "List its partitions: talosctl get volumestatus.",
    },
  ],
  run: async (transport, options) => {
    const request = {
      graceful,
      reboot,
      mode: WipeMode.SYSTEM_DISK,
      systemPartitionsToWipe: partitions.map((label) => ({ label, wipe: true })),
    };
    const { messages } = await createClient(MachineService, transport).reset(request, options);
    return messages[0]?.actorId ?? "";
  },
});

/** Throws unless the reset lists valid partition labels. Without a label, Talos wipes the whole system disk. */
function refuseWholeDisk({ name }: Node, { partitions }: ResetRequest): void {
  const hasValidLabels = partitions.every((label) => /^[A-Z][A-Z0-9_-]*$/i.test(label));
  if (partitions.length > 0 && hasValidLabels) return;

  throw failedCall(`Cannot reset ${name}`, "without valid partition labels, Talos would wipe the whole disk", {
    code: "operation_refused",
    hint: "Specify the partitions, such as STATE and EPHEMERAL.",
  });
}

const rollbackRequest: SequenceRequest = {
  action: "start the rollback",
  sequence: "reboot",
  roles: ["os:admin"],
  refusals: [
    notInstalled,
    {
      code: Code.Unknown,
      text: /rollback|revert|boot ?loader|label|UKI/i,
      errorCode: "operation_refused",
      message: "has no previous boot entry",
    },
  ],
  // Talos returns no actor ID for a rollback.
  run: async (transport, options) => {
    await createClient(MachineService, transport).rollback({}, options);
    return "";
  },
};

/**
 * Creates the request that installs and reboots in one step.
 * `force` and `preserve` stay false. `force` makes Talos skip its etcd check, and so does `preserve` since 1.12.9 and
 * 1.13.4.
 */
const upgradeRequest = (image: string, stage: boolean, mode: RebootMode): SequenceRequest => ({
  action: "start the upgrade",
  sequence: stage ? "stageUpgrade" : "upgrade",
  roles: ["os:admin"],
  refusals: [
    notInstalled,
    {
      code: Code.Unknown,
      text: /upgrade mutex/i,
      errorCode: "node_busy",
      message: "must wait for another control plane node that is upgrading",
      hint: "Wait until the node has finished, then try again.",
    },
    // The first match wins, so the specific pull errors must come before the general image rule.
    ...upgradePullRefusals,
    {
      code: Code.Unknown,
      text: /installer image/i,
      errorCode: "operation_refused",
      message: "cannot pull the image, or it isn't an installer",
      hint: "Check the image name, and that the node can reach the registry.",
    },
    {
      code: Code.Unknown,
      text: /etcd/i,
      errorCode: "operation_refused",
      message: "reports that etcd has only two members, or an unhealthy one",
      hint: "Check the members: talosctl etcd status.",
    },
  ],
  run: async (transport, options) => {
    const rebootMode = mode === "powercycle" ? UpgradeRequest_RebootMode.POWERCYCLE : UpgradeRequest_RebootMode.DEFAULT;
    const request = { image, stage, rebootMode, preserve: false, force: false };
    const { messages } = await createClient(MachineService, transport).upgrade(request, options);
    return messages[0]?.actorId ?? "";
  },
});
