import { misplacedCommand } from "../../chatops/refusals.ts";
import type { Publisher } from "../job/publisher.ts";
import { type CommandContext, replyPlace } from "./command-context.ts";

/** Tells the author that a command below other text didn't run. All jobs of a run share one reply. */
export async function replyToMisplaced(context: Pick<CommandContext, "event" | "repository">, publisher: Publisher) {
  const { commentId, misplaced } = context.event;
  if (misplaced === undefined) return;

  const { explainProblem, renderAnswers } = await import("../../report/answers/render-answers.ts");
  const { links, redactor } = publisher;
  const answer = explainProblem(misplaced, misplacedCommand, redactor);
  const parts = renderAnswers([{ command: redactor.text(misplaced), answer }], { ...links, revision: undefined });

  if (publisher.isClean(parts)) await publisher.comment(replyPlace(context, "misplaced"), parts);
  await publisher.react(commentId, "-1");
}
