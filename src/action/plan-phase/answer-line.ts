/** Routes a command line to its handler. Handlers are loaded on demand. */

import type { Command } from "../../chatops/command.ts";
import { isCredentialCommand } from "../../chatops/command-table.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { parseCommand } from "../../chatops/parse-command.ts";
import { onlyInTerminal } from "../../chatops/refusals.ts";
import { requireOwnComment } from "../../chatops/require-own-comment.ts";
import { explainProblem } from "../../report/answers/render-answers.ts";
import { UserError } from "../../shared/errors.ts";
import { type CommandContext, replyPlace } from "../command/command-context.ts";
import { requireNamedCommit } from "../command/verify-command.ts";
import type { Job } from "../job/open-job.ts";
import { outcomeOfError } from "../job/outputs.ts";
import { requireCurrentWorkflow } from "../job/require-current-workflow.ts";
import type { CommandResult } from "./command-result.ts";
import { limitDiff } from "./limit-diff.ts";

/** These commands build a pull request's files, also those of a fork. */
const fileCommands: ReadonlySet<Command["name"]> = new Set(["diff", "render", "schematic", "download-image"]);

/**
 * Parses and handles one command. An error becomes its answer, unless the run was cancelled.
 *
 * @param number the line's position in its event, from 1
 */
export async function answerLine(
  line: string,
  number: number,
  context: CommandContext,
  job: Job,
): Promise<CommandResult> {
  const { log, redactor } = job.publisher;
  const parsed = parseCommand(line);
  if (parsed.kind !== "command") {
    const { problem } = parsed;
    return { answers: [explainProblem(line, problem, redactor)], outcome: { outcome: "refused", code: problem.code } };
  }

  try {
    requireOwnComment(parsed.command, context.event.lines);
    if (parsed.command.commit !== undefined) requireNamedCommit(parsed.command, await context.target());

    const answer = () => route(parsed.command, number, context.forCommand(parsed.command), job);
    if (!fileCommands.has(parsed.command.name)) return await answer();
    return await limitDiff(answer, { comment: replyPlace(context, "answer") }, job.repository);
  } catch (error) {
    context.repository.signal.throwIfAborted();
    log.failure(error);
    return { answers: [{ kind: "error", error: redactor.error(error) }], outcome: outcomeOfError(error) };
  }
}

async function route(command: Command, number: number, context: CommandContext, job: Job): Promise<CommandResult> {
  const { connector, publisher } = job;
  const { redactor } = publisher;
  const loadReadCommands = () => import("./read-commands.ts");
  if (isCredentialCommand(command)) throw onlyInTerminal(formatCommand(command));

  switch (command.name) {
    case "help":
      return { answers: [{ kind: "help", topic: command.topic }] };
    case "whoami": {
      const { describePermissions } = await loadReadCommands();
      return { answers: await describePermissions(context, redactor) };
    }
    case "render":
    case "schematic": {
      const { describeNode } = await loadReadCommands();
      return { answers: [await describeNode(command, context, redactor)] };
    }
    case "status":
    case "health":
    case "etcd status": {
      const { inspect } = await loadReadCommands();
      return { answers: [await inspect(command, context, connector, redactor)] };
    }
    case "history": {
      const { reportHistory } = await loadReadCommands();
      return { answers: [await reportHistory(command, context, job)] };
    }
    case "etcd snapshots": {
      const { reportSnapshots } = await import("./list-snapshots.ts");
      return { answers: [await reportSnapshots(command, context, connector, redactor)] };
    }
    case "download-image": {
      const { linkImages } = await import("./link-images.ts");
      return { answers: [await linkImages(command, context, redactor)] };
    }
    case "diff": {
      const { selectAuthorized } = await loadReadCommands();
      const selection = await selectAuthorized(command, context);
      const { diffCommand } = await import("./diff-event.ts");
      return diffCommand(selection, job);
    }
    case "approve":
    case "reject":
      throw new UserError(`Cannot ${command.name} by comment: it needs the bot, and this workflow runs without it`, {
        code: "operation_unsupported",
        hint: "Open the workflow run and select Review deployments.",
      });
    case "lock":
    case "unlock":
    case "continue":
    case "abort": {
      if (command.name === "continue") requireCurrentWorkflow(context.repository.run);
      const { answerLockCommand } = await import("./lock-commands.ts");
      return answerLockCommand({ command, number }, context, connector, publisher);
    }
    default: {
      if (command.name !== "etcd snapshot") requireCurrentWorkflow(context.repository.run);
      const { proposeOperation } = await import("./propose-operation.ts");
      return proposeOperation({ command, number }, context, connector, publisher);
    }
  }
}
