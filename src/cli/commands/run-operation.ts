/** Runs a command that changes the cluster: plan, confirmation, progress, outcome. */

import type { OperationCommand } from "../../chatops/command.ts";
import { nameToConfirm } from "../../chatops/command-table.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { operate, prepareOperation } from "../../operations/operate.ts";
import { definitionOf } from "../../operations/table.ts";
import { plannedJson } from "../../report/operation/operation-json.ts";
import { hasWork } from "../../report/operation/operation-plan.ts";
import { renderTerminalOperation } from "../../report/operation/render-terminal.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirm } from "../terminal/confirm.ts";
import { type ParsedCliCommand, readCommand } from "../terminal/read-command.ts";
import { describeOperation, executeWithProgress } from "../terminal/show-operation.ts";
import { type ClusterSession, requesterOf, withCluster } from "../terminal/with-cluster.ts";

/**
 * Plans an operation, shows the plan, and executes it after the user confirms.
 *
 * Without executing, it returns 1 for a refused plan, 2 if there is work (as in a dry run), and 0 if there is none.
 */
export async function runOperation(call: CommandCall, name: OperationCommand["name"]): Promise<ExitCode> {
  const parsed = readCommand(call, name);
  requireConfirmFlag(call, parsed);
  return withCluster(call, parsed, (session) => planAndExecute(call, parsed, session), definitionOf({ name }).traits);
}

/** Throws if a destructive command has `--yes`, but no matching `--confirm`. */
function requireConfirmFlag({ options }: CommandCall, parsed: ParsedCliCommand): void {
  if (parsed.kind !== "unconfirmed" || !options.flag("yes")) return;
  throw new UserError(`Nothing was changed: ${parsed.problem.message}`, {
    code: "confirmation_missing",
    hint: `Add --confirm ${nameToConfirm(parsed.command, parsed.command.cluster ?? "<cluster>")}. --yes is not enough for a destructive command.`,
  });
}

async function planAndExecute(call: CommandCall, parsed: ParsedCliCommand, session: ClusterSession): Promise<ExitCode> {
  const { output, signal } = call;
  const { cluster, repository, hasUncommittedChanges } = session;
  const command = parsed.command as OperationCommand; // runOperation() only accepts operation names
  const ports = { ...session.ports, ...(await kubeconfigPort(call, command, session)) };
  const requester = requesterOf(call);
  const commandText = formatCommand({ ...parsed.command, planId: undefined });
  const spec = {
    cluster,
    files: repository.files,
    command,
    commandText,
    requester,
    // Only a reviewed plan may overwrite a manual change or risk data, and with --yes nobody reads the plan.
    isReviewed: !call.options.flag("yes"),
  };
  if (hasUncommittedChanges && definitionOf(command).traits.deploysRepository) {
    output.say("note: the plan includes changes that are not committed");
  }

  const prepared = await prepareOperation(spec, ports, { signal });
  const plan = describeOperation(prepared, requester, output.reader);
  if (!output.json) output.write(renderTerminalOperation(plan, output.terminal));
  if (plan.next.kind !== "starts") {
    if (output.json) output.writeJson(plannedJson(plan));
    if (plan.next.kind === "refused") return 1;
    return hasWork(plan) ? 2 : 0;
  }

  await confirmCommand(call, parsed, cluster.name);
  const approval = { digest: prepared.digest.value, parts: prepared.digest.parts };
  return executeWithProgress(call, { ...session, ports }, (portsWithProgress, signals) =>
    operate(spec, portsWithProgress, approval, signals),
  );
}

/** Opens the local kubeconfig if the command is a bootstrap that includes that stage. */
async function kubeconfigPort(call: CommandCall, command: OperationCommand, session: ClusterSession) {
  if (command.name !== "bootstrap") return {};
  const savesKubeconfig = command.stages.length === 0 || command.stages.includes("kubeconfig");
  if (!savesKubeconfig) return {};

  const { openKubeconfigFile } = await import("./kubeconfig.ts");
  return { kubeconfigFile: await openKubeconfigFile(call, call.options.text("kubeconfig"), session) };
}

async function confirmCommand(call: CommandCall, parsed: ParsedCliCommand, cluster: string): Promise<void> {
  // `requireConfirmFlag` has already refused --yes for a destructive command without --confirm.
  if (call.options.flag("yes")) return;

  const question = parsed.kind === "unconfirmed" ? { name: nameToConfirm(parsed.command, cluster) } : {};
  await confirm(call, question);
}
