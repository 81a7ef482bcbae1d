import type { Note } from "../../errors.ts";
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
