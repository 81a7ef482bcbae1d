import type { Note } from "../../shared/errors.ts";
import type { MachineConfig } from "../tree/machine-config.ts";
import { validateConfig } from "./validate-config.ts";

/** Returns the errors that a config has on one Talos version, but not on the one that it was written for. */
export async function findNewErrors(
  config: MachineConfig,
  versions: { readonly on: string; readonly writtenFor: string },
): Promise<readonly Note[]> {
  const errorsOn = async (talosVersion: string) =>
    (await validateConfig(config, { talosVersion })).filter(({ severity }) => severity === "error");

  // Some messages name the version.
  const known = (await errorsOn(versions.writtenFor)).map(({ message }) =>
    message.replaceAll(versions.writtenFor, versions.on),
  );
  return (await errorsOn(versions.on)).filter(({ message }) => !known.includes(message));
}

/** Whether a config adds a kind, key or value that only a Talos newer than the table may know. */
export async function addsUnknownNames(config: MachineConfig, live: MachineConfig, talosVersion: string) {
  const unknownIn = async (one: MachineConfig) =>
    (await validateConfig(one, { talosVersion }))
      .filter(({ severity, code }) => severity === "warning" && unknownCodes.includes(code))
      .map(({ message }) => message);

  const names = await unknownIn(config);
  const accepted = names.length === 0 ? [] : await unknownIn(live);
  return names.some((name) => !accepted.includes(name));
}

const unknownCodes = ["document_kind_unknown", "key_unknown", "value_invalid"];
