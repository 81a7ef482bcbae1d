import { recordedCommand } from "./recorded-command.ts";
import type { OperationRecord } from "./state/operation-record.ts";
import { definitionOf } from "./table.ts";

/** Checks whether a journal's command applies configs or versions from Git, as `sync` does and `reboot` doesn't. */
export function appliesDesiredState(journal: Pick<OperationRecord, "command">): boolean {
  return definitionOf(recordedCommand(journal)).traits.setsParts !== undefined;
}
