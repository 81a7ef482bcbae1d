/** The part of machine.MachineService that stops the machine and decides how it restarts. */

import { randomUUID } from "node:crypto";
import { Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import {
  type MachineService,
  RebootRequest_Mode as RebootMode,
} from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import { type RebootMode as Mode, reboot, shutdown } from "../lifecycle/power.ts";
import type { Machine } from "../state/machine.ts";
import { isAtLeast } from "../version-profile.ts";
import { recordWrite } from "./record-write.ts";
import { refuseInContainer } from "./refuse-in-container.ts";
import { answerReset } from "./reset-method.ts";

type PowerMethods = Pick<
  ServiceImpl<typeof MachineService>,
  "metaDelete" | "metaWrite" | "reboot" | "reset" | "rollback" | "shutdown"
>;

/** The sequence starts in the background. Only events show whether it did. */
export function createPowerMethods(machine: Machine): PowerMethods {
  return {
    reboot: (request) => {
      refuseInContainer(machine);
      const mode = toRebootMode(machine, request.mode);
      const actorId = randomUUID();
      recordWrite(machine, "Reboot", { mode });
      machine.later(0, () => reboot(machine, mode, { actorId }));
      return { messages: [{ actorId }] };
    },
    reset: (request) => answerReset(machine, request),
    shutdown: ({ force }) => {
      refuseInContainer(machine);
      const actorId = randomUUID();
      recordWrite(machine, "Shutdown", { force });
      machine.later(0, () => shutdown(machine, { force }, { actorId, takeover: true }));
      return { messages: [{ actorId }] };
    },
    metaWrite: ({ key, value }) => {
      refuseInContainer(machine);
      recordWrite(machine, "MetaWrite", { key });
      machine.writeMeta(key, Buffer.from(value).toString());
      machine.changed();
      return { messages: [{}] };
    },
    metaDelete: ({ key }) => {
      refuseInContainer(machine);
      if (!machine.meta.has(key)) throw new ConnectError("meta key not found", Code.NotFound);
      recordWrite(machine, "MetaDelete", { key });
      machine.writeMeta(key, undefined);
      machine.changed();
      return { messages: [{}] };
    },
    rollback: () => {
      refuseInContainer(machine);
      recordWrite(machine, "Rollback");
      if (!machine.disk.installed) throw new ConnectError("system disk not found", Code.FailedPrecondition);
      if (!machine.disk.revert()) throw new ConnectError("previous UKI not found", Code.Unknown);
      machine.later(0, () => reboot(machine, "default", { takeover: true }));
      return { messages: [{}] };
    },
  };
}

/** Versions without FORCE treat it as the default mode. */
function toRebootMode(machine: Machine, mode: RebootMode): Mode {
  if (mode === RebootMode.POWERCYCLE) return "powercycle";
  return mode === RebootMode.FORCE && isAtLeast(machine.profile, "1.12") ? "force" : "default";
}
