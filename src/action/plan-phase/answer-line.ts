/** Routes a command line to its handler. Handlers are loaded on demand. */

import type { Command } from "../../chatops/command.ts";
import { isCredentialCommand } from "../../chatops/command-table.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { parseCommand } from "../../chatops/parse-command.ts";
import { onlyInTerminal } from "../../chatops/refusals.ts";
import { requireOwnComment } from "../../chatops/require-own-comment.ts";
import { explainProblem } from "../../report/answers/render-answers.ts";
import { type CommandContext, replyPlace } from "../command/command-context.ts";
import { requireNamedCommit } from "../command/verify-command.ts";
import type { Job } from "../job/open-job.ts";
import { requireCurrentWorkflow } from "../job/require-current-workflow.ts";
import type { CommandResult } from "./command-result.ts";
import { limitDiff } from "./limit-diff.ts";

/** The commands that may render a pull request's files, even from a fork, and therefore run under the diff limit. */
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
  if (parsed.kind !== "command") return { answers: [explainProblem(line, parsed.problem, redactor)] };

  // An approval ID looks like a secret, but its author has just posted it.
  if ("plan" in parsed.command && parsed.command.plan) redactor.allow(parsed.command.plan);

  try {
    requireOwnComment(parsed.command, context.event.lines);
    if (parsed.command.commit !== undefined) requireNamedCommit(parsed.command, await context.target());

    const answer = () => route(parsed.command, number, context.forCommand(parsed.command), job);
    if (!fileCommands.has(parsed.command.name)) return await answer();
    return await limitDiff(answer, { comment: replyPlace(context, "answer") }, job.repository);
  } catch (error) {
    context.repository.signal.throwIfAborted();
    log.failure(error);
    return { answers: [{ kind: "error", error: redactor.error(error) }] };
  }
}

async function route(command: Command, number: number, context: CommandContext, job: Job): Promise<CommandResult> {
  const { redactor } = job.publisher;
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
      return { answers: [await inspect(command, context, job)] };
    }
    case "history": {
      const { reportHistory } = await loadReadCommands();
      return { answers: [await reportHistory(command, context, job)] };
    }
    case "etcd snapshots": {
      const { reportSnapshots } = await import("./list-snapshots.ts");
      return { answers: [await reportSnapshots(command, context, job)] };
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
    case "approve": {
      const { findApprovedRequest } = await import("./decide-plan.ts");
      const request = await findApprovedRequest(command, context, job);
      // Plan the approved command again. Its context now carries the approval, which its handler verifies.
      return answerLine(request.command, request.number, request.context, job);
    }
    case "reject": {
      const { rejectPlans } = await import("./decide-plan.ts");
      return rejectPlans(command, context, job);
    }
    case "lock":
    case "unlock":
    case "continue":
    case "abort": {
      if (command.name === "continue") requireCurrentWorkflow(context.repository.run);
      const { answerLockCommand } = await import("./lock-commands.ts");
      return answerLockCommand({ command, number }, context, job);
    }
    default: {
      // Backups must keep working with an outdated workflow.
      if (command.name !== "etcd snapshot") requireCurrentWorkflow(context.repository.run);
      const { proposeOperation } = await import("./propose-operation.ts");
      return proposeOperation({ command, number }, context, job);
    }
  }
}
