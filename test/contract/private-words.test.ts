/** Keeps the words that only the code uses out of the texts that users read. */

import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { textsIn } from "../support/source-texts.ts";

/** Each private word, and what to write instead. Flags, error codes and keys keep their names. */
const replacements: readonly (readonly [RegExp, string])[] = [
  [/(?<!feature[ -])\bgates?\b/i, "check"],
  [/(?<!\.)\bfindings?\b/i, "error, or warning"],
  [/(?<!--)\bcanary\b/i, "the first node"],
  [/\bjournal\b/i, "the operation's progress"],
  [/\b(plan|its|this) digest\b/i, "the plan's id"],
  [/\bhand(s|ed)? over\b|\bhandover\b/i, "left for another runner"],
  [/\b(a|the|running|unconfirmed) try\b/i, "try mode"],
  [/\b(a|the) round\b|\brounds\b/i, "pass"],
  [/\bsoaks\b/i, "has to stay healthy"],
  [/\bunverified\b/i, "not checked"],
  [/\b(unless told|whoever|broken off|mend|in hand|carried out|owed)\b/i, "the usual word"],
];

/** A text without a space is a name in the code, not a sentence. */
function privateWordsIn(text: string): readonly string[] {
  if (!text.includes(" ")) return [];
  return replacements.flatMap(([word, better]) => (word.test(text) ? [`${word.exec(text)?.[0]} → ${better}`] : []));
}

it.each([
  ["A gate blocks the canary", ["gate → check", "canary → the first node"]],
  ["Wait for the try to end.", ["the try → try mode"]],
  ["Remove the feature gate, then run `sync --canary m1`.", []],
])("the search finds the private words in: %s", (text, words) => {
  expect(privateWordsIn(text)).toEqual(words);
});

it("no text of the product or the demo has a private word", () => {
  const problems = globSync("{src,playground}/**/*.ts").flatMap((file) =>
    textsIn(file).flatMap((text) => privateWordsIn(text).map((problem) => `${file}: ${problem} in: ${text}`)),
  );
  expect(problems).toEqual([]);
});
