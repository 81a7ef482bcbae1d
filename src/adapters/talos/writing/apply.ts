/**
 * Applies a machine config to a node.
 * For the modes and errors, see Talos v1.13.14 and v1.15.0,
 * internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
import { Code, createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { ApplyAnswer, ApplyRequest } from "../../../operations/ports/node-control.ts";
import { MachineService, ApplyConfigurationRequest_Mode as Mode } from "../proto/machine/machine_pb.ts";
import type { ControlCall, Execute, TalosRefusal } from "./execute.ts";

/**
 * Sends a config to the node. Returns the mode that Talos used and Talos' warnings, which a dry run doesn't include.
 *
 * If the response is lost, only dry runs and idempotent modes are retried.
 * `auto` may reboot, and a second `try` would roll back to the config of the first `try`.
 */
export function apply(
  node: Node,
  request: ApplyRequest,
  { execute, signal }: Abortable & { readonly execute: Execute },
): Promise<ApplyAnswer> {
  const { config: data, mode, dryRun = false, revertAfterSeconds } = request;
  const timeout = revertAfterSeconds === undefined ? {} : { tryModeTimeout: { seconds: BigInt(revertAfterSeconds) } };

  const call: ControlCall<ApplyAnswer> = {
    action: "apply the config",
    roles: ["os:admin"],
    once: !dryRun && (mode === "auto" || mode === "try"),
    refusals,
    run: async (transport, options) => {
      const { messages } = await createClient(MachineService, transport).applyConfiguration(
        { data, mode: modes[mode], dryRun, ...timeout },
        options,
      );
      const answer = messages[0];
      if (answer === undefined) throw new TypeError("an empty response");
      // Ignore `modeDetails`, which can contain a diff with unredacted secrets.
      return { resolved: resolvedModes[answer.mode] ?? "no-reboot", warnings: answer.warnings };
    },
  };

  return execute(node, call, { signal });
}

/**
 * The API value for each mode. Always send a mode, because the default is REBOOT, which Talos 1.14 rejects.
 * See Talos v1.15.0, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
const modes: Readonly<Record<ApplyRequest["mode"], Mode>> = {
  auto: Mode.AUTO,
  "no-reboot": Mode.NO_REBOOT,
  staged: Mode.STAGED,
  try: Mode.TRY,
};

/** Up to Talos 1.13, AUTO becomes REBOOT if the change needs one. Later versions treat it as NO_REBOOT. */
const resolvedModes: Readonly<Partial<Record<Mode, ApplyAnswer["resolved"]>>> = {
  [Mode.AUTO]: "no-reboot",
  [Mode.NO_REBOOT]: "no-reboot",
  [Mode.REBOOT]: "reboot",
  [Mode.STAGED]: "staged",
  [Mode.TRY]: "try",
};

/**
 * The first match wins, so each rule with a `text` must come before the general rule for its code.
 * Only Talos 1.13 and earlier send these texts, because an apply never reboots a later version.
 */
const refusals: readonly TalosRefusal[] = [
  {
    code: Code.InvalidArgument,
    text: /immediate mode/i,
    errorCode: "operation_refused",
    message: "needs a reboot for this change",
    hint: "Run `<command> --mode auto`, or stage the change and reboot.",
  },
  {
    code: Code.InvalidArgument,
    errorCode: "config_rejected",
    message: "rejected it as invalid",
    hint: "Run talosctl apply-config --dry-run to see why. The reason may contain secrets.",
  },
  {
    // See Talos v1.12.0, internal/app/maintenance/server.go.
    code: Code.Unknown,
    text: /^failed to parse config/,
    errorCode: "config_rejected",
    message: "cannot parse it",
  },
  {
    code: Code.FailedPrecondition,
    text: /until next reboot|rebooting/i,
    errorCode: "node_busy",
    message: "is about to reboot with an earlier change",
    hint: "Try again when it is back.",
  },
  {
    code: Code.FailedPrecondition,
    errorCode: "node_busy",
    message: "is busy with another apply",
    hint: "Try again in a moment.",
  },
];
