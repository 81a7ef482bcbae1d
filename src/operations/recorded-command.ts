import type { OperationCommand } from "../chatops/command.ts";
import { parseCommand } from "../chatops/parse-command.ts";
import { UserError } from "../shared/errors.ts";
import type { OperationRecord } from "./state/operation-record.ts";

/**
 * Parses the command in a journal.
 *
 * @throws UserError `nothing_to_continue` if this version can't parse the command
 */
export function recordedCommand({ command }: Pick<OperationRecord, "command">): OperationCommand {
  const parsed = parseCommand(command);
  // A destructive command without `--confirm` parses as `unconfirmed`. Only operations have a `dryRun` field.
  if (parsed.kind === "unconfirmed") return parsed.command;
  if (parsed.kind === "command" && "dryRun" in parsed.command) return parsed.command;
  throw new UserError("Cannot resume: this version of talos-chatops doesn't know the operation's command", {
    code: "nothing_to_continue",
    hint: "Check the cluster with `status`, then start a new operation.",
  });
}
