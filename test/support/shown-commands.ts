import assert from "node:assert/strict";

/** Lists the whole commands in a comment or in the CLI's output, in the order in which a person reads them. */
export function shownCommands(text: string): readonly string[] {
  // The heading repeats the command that was given, and the folded plan is history.
  const body = text.replace(/^## .*/gm, "").replace(/<details><summary>Plan.*/s, "");
  const pattern = /`((?:\/talos|talos-chatops) [^`\n]+)`|^(\/talos .+)$/gm;
  return [...body.matchAll(pattern)].map(([, inline, inBlock]) => inline ?? inBlock ?? "");
}

/** Copies the first command that has these words, as a person would. Fails if the text shows none. */
export function copyCommand(text: string, words: string): string {
  return shownCommands(text).find((line) => line.includes(` ${words}`)) ?? assert.fail(`no ${words} in:\n${text}`);
}

/** Copies the command that confirms the last plan with a surprise. */
export function copyConfirmation({ comments }: { readonly comments: readonly { readonly body: string }[] }): string {
  return copyCommand(comments.findLast(({ body }) => body.includes("@plan-"))?.body ?? "", "@plan-");
}
