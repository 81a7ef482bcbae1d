import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

// Google Chrome comes first: on Ubuntu, the other two names can belong to a stub that only offers a snap.
const names = ["google-chrome", "chromium", "chromium-browser"];

/** Finds the browser for the tests: the one that `CHROMIUM` names, or else Chrome or Chromium on the PATH. */
export function findBrowser(): string | undefined {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  // Links stay as they are, because a snap only starts under its own name.
  const candidates = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return process.env["CHROMIUM"] || candidates.find((path) => existsSync(path));
}
