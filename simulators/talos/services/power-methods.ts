/** The part of machine.MachineService that stops the machine and decides how it restarts. */

import { randomUUID } from "node:crypto";
import { Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import {
  type MachineService,
  RebootRequest_Mode as RebootMode,
} from "../../../src/adapters/talos/proto/machine/machine_pb.ts";
import { atLeast } from "../../../src/talos/images/talos-version.ts";
import { type RebootMode as Mode, reboot, shutdown } from "../lifecycle/power.ts";
import { metaTags } from "../state/disk.ts";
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
      requireWriteable(machine, key);
      recordWrite(machine, "MetaWrite", { key });
      machine.writeMeta(key, Buffer.from(value).toString());
      machine.changed();
      return { messages: [{}] };
    },
    metaDelete: ({ key }) => {
      refuseInContainer(machine);
      requireWriteable(machine, key);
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

/** The first releases of Talos 1.12 and 1.13 that protect Talos' own META keys. From 1.14 on, all do. */
const protectsMetaSince: Readonly<Record<string, string>> = { "1.12": "v1.12.12", "1.13": "v1.13.10" };

/** See `IsAPIWriteable` in Talos v1.15.0, pkg/machinery/meta/constants.go. */
function requireWriteable({ version, profile }: Machine, key: number): void {
  const isProtected = key === 0 || Object.values<number>(metaTags).includes(key);
  if (isProtected && atLeast(version, protectsMetaSince[profile.minor] ?? "1.14"))
    throw new ConnectError("meta key is not writeable via the API", Code.PermissionDenied);
}

/** Versions without FORCE treat it as the default mode. */
function toRebootMode(machine: Machine, mode: RebootMode): Mode {
  if (mode === RebootMode.POWERCYCLE) return "powercycle";
  return mode === RebootMode.FORCE && isAtLeast(machine.profile, "1.12") ? "force" : "default";
}
