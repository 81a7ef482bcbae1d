import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";

/** Generated files, test data, text written by other projects, and the rules themselves. */
const excluded = [
  "dist",
  "test",
  "simulators",
  "scripts/licence-texts",
  "scripts/name-*.ts",
  "src/shared/publisher.ts",
  "docs/images",
];

/** Lists the files that may name the publisher or the version. */
export function listOwnFiles(): readonly string[] {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", ...excluded.map((path) => `:!${path}`)];
  return execFileSync("git", args, { encoding: "utf8" }).split("\0").filter(existsSync);
}
