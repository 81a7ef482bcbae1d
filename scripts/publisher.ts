/** Checks that every file names the publisher in package.json, and no other placeholder. `--write` updates the files. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { publisher } from "../src/shared/publisher.ts";
import { findPlaceholders, namePublisher } from "./name-publisher.ts";

/** Generated files, test data, text written by other projects, and the rules themselves. */
const excluded = [
  "dist",
  "test",
  "simulators",
  "*package-lock.json",
  "scripts/licence-texts",
  "*publisher.ts",
  "docs/images",
];

const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", ...excluded.map((path) => `:!${path}`)];
const problems = execFileSync("git", args, { encoding: "utf8" }).split("\0").filter(existsSync).flatMap(checkFile);
for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;

function checkFile(path: string): readonly string[] {
  const text = readFileSync(path, "utf8");
  const named = namePublisher(text, publisher);
  const found = findPlaceholders(path, named);
  if (named === text) return found;
  if (!process.argv.includes("--write"))
    return [`${path}: doesn't name ${publisher}; run npm run generate:publisher`, ...found];
  writeFileSync(path, named);
  return found;
}
