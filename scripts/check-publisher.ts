/** Checks that every file names the publisher in package.json, and no other placeholder. */
import { readFileSync } from "node:fs";
import { publisher } from "../src/shared/publisher.ts";
import { listOwnFiles } from "./list-own-files.ts";
import { findPlaceholders, namePublisher } from "./name-publisher.ts";

const problems = listOwnFiles().flatMap(checkFile);
for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;

function checkFile(path: string): readonly string[] {
  const text = readFileSync(path, "utf8");
  const found = findPlaceholders(path, text);
  if (namePublisher(text, publisher) === text) return found;
  return [`${path}: names another publisher; write ${publisher} instead`, ...found];
}
