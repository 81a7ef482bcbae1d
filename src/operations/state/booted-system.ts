import type { TalosSystem } from "../../diff/install-record.ts";

/** Formats the version, schematic and boot entry for the journal: `v1.13.8 3765…`. */
export function bootedSystem({ version, schematicId, entry }: TalosSystem): string {
  return [version, schematicId, entry].filter((part) => part !== undefined).join(" ");
}

/** Reads what `bootedSystem` has written. */
export function parseBootedSystem(text = ""): TalosSystem {
  const [version = "", ...rest] = text.split(" ");
  const isEntry = (part: string) => part.endsWith(".efi");
  return { version, schematicId: rest.find((part) => !isEntry(part)), entry: rest.find(isEntry) };
}
