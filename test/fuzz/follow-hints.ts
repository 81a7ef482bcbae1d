/** An owner who knows that their commit is bad, and otherwise does only what the hints say. */

import assert from "node:assert/strict";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { completeHint, inComment } from "../../src/report/complete-hint.ts";

export interface Owner {
  revertCommit(): void;
  /** @returns undefined if the command couldn't start */
  run(line: string): Promise<OperationProgress | undefined>;
}

const maxFailures = 4;

/** Advice that keeps the change, or whose condition a bad change never meets. */
const otherCase =
  /^(To (proceed(?!, run `[^`]*--accept-downtime`)|keep)|If (?!a commit|a change|the change)|Otherwise)| when /;

/** Follows the first advice of a failure, and of each failure that this leads to, until its commands succeed. */
export async function followHints(first: OperationProgress, owner: Owner): Promise<void> {
  let failure: OperationProgress | undefined = first;
  for (let count = 0; failure !== undefined; count++) {
    assert(count < maxFailures, `the hints go in a circle: ${failure.reason?.message}. ${failure.reason?.hint}`);
    failure = await follow(firstAdvice(failure), owner);
  }
}

/** Returns the first sentence with a command of ours, and the next one if that starts with "Then". */
function firstAdvice(failure: OperationProgress): readonly string[] {
  const hint = completeHint(failure.reason?.hint?.replace("the next sync", "`sync`") ?? "", failure, inComment);
  const sentences = hint.split(/(?<=\.) (?=[A-Z])/);
  const index = sentences.findIndex((sentence) => sentence.includes("`/talos ") && !otherCase.test(sentence));
  assert(index >= 0, `no way back after: ${failure.reason?.message}. ${hint}`);
  return sentences.slice(index, sentences[index + 1]?.startsWith("Then ") ? index + 2 : index + 1);
}

async function follow(sentences: readonly string[], owner: Owner): Promise<OperationProgress | undefined> {
  for (const sentence of sentences) {
    if (/revert (it|the|its)\b/i.test(sentence)) owner.revertCommit();

    for (const [, line = ""] of sentence.matchAll(/`\/talos ([^`]+)`/g)) {
      const outcome = await owner.run(line);
      assert(outcome !== undefined, `the hint's command doesn't start: ${line}`);
      if (outcome.state !== "succeeded") return outcome;
    }
  }
  return undefined;
}
