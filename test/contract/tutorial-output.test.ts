/** The tutorial's sample output has the product's wording. test/journeys/tutorial.test.ts checks its names and numbers. */

import { globSync, readFileSync } from "node:fs";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { textsIn } from "../support/source-texts.ts";

const page = readFileSync("docs/getting-started/automatic-upgrades.md", "utf8");

const sentences = new MarkdownIt()
  .parse(page, {})
  .filter(({ type, info }) => type === "fence" && ["console", "text"].includes(info))
  .flatMap(({ content }) => content.split("\n").map((line) => line.trim()))
  .filter((line) => !/^(\$ |\/talos )/.test(line) && line.replace(/ \[.*\]:.*/, "").split(/ +/).length >= 3);

/** The fixed parts of each text that has at least three words of its own. */
const texts = globSync("src/{cli,desired}/**/*.ts")
  .flatMap(textsIn)
  .map((text) => text.split("<value>"))
  .filter((parts) => /(\b[a-z]+\b.*){3}/i.test(parts.join(" ")));

test.each(sentences)("the CLI can print “%s”", (sentence) => {
  expect(texts.filter((parts) => parts.every((part) => sentence.includes(part.trim())))).not.toEqual([]);
});
