/**
 * Writes to a node's META partition. Each write overwrites the whole partition with machined's in-memory copy.
 * See Talos v1.13.9, internal/pkg/meta/meta.go.
 */

import { createClient } from "@connectrpc/connect";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeControl } from "../../../operations/ports/node-control.ts";
import { failedCall, type UserError } from "../../../shared/errors.ts";
import { requireKnownFormat } from "../../../shared/stored-format.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { formatInstallRecord, metaCall } from "../reading/read-meta.ts";
import { type ControlCall, type Execute, notInstalled } from "./execute.ts";

/** Creates the calls that write the install record to the node's META partition. */
export function createMeta(execute: Execute): Pick<NodeControl, "recordInstall" | "removeInstallRecord"> {
  return {
    recordInstall: async (node, record, abortable) => {
      const { recordKey, newerFormat } = await execute(node, { ...metaCall, roles: ["os:admin"] }, abortable);
      requireKnownFormat("install record", newerFormat, `on ${node.name}`);
      if (recordKey === undefined) throw noFreeKey(node);

      await execute(node, writeKey("record the install", recordKey, formatInstallRecord(record)), abortable);
    },
    removeInstallRecord: async (node, abortable) => {
      const { install, recordKey, newerFormat } = await execute(node, { ...metaCall, roles: ["os:admin"] }, abortable);
      requireKnownFormat("install record", newerFormat, `on ${node.name}`);
      if (install === undefined || recordKey === undefined) return;

      await execute(node, deleteKey("delete the install record", recordKey), abortable);
    },
  };
}

function writeKey(action: string, key: number, value: string): ControlCall<void> {
  return {
    action,
    roles: ["os:admin"],
    refusals: [notInstalled],
    run: async (transport, options) => {
      await createClient(MachineService, transport).metaWrite({ key, value: Buffer.from(value) }, options);
    },
  };
}

function deleteKey(action: string, key: number): ControlCall<void> {
  return {
    action,
    roles: ["os:admin"],
    refusals: [notInstalled],
    run: async (transport, options) => {
      await createClient(MachineService, transport).metaDelete({ key }, options);
    },
  };
}

function noFreeKey({ name }: Node): UserError {
  return failedCall(`Cannot record the install on ${name}`, "the META keys 0x0c to 0x0e are all in use", {
    code: "operation_refused",
    hint: "List them with `talosctl get meta`, and delete one that no tool needs.",
  });
}
