/** `npm run release:prepare -- <owner> <version>`: writes both into every file, and rebuilds dist/. It commits nothing. */
import { readFileSync, writeFileSync } from "node:fs";
import { ownerPlaceholder } from "../src/shared/publisher.ts";
import { listOwnFiles } from "./list-own-files.ts";
import { namePublisher } from "./name-publisher.ts";
import { nameVersion } from "./name-version.ts";

const [owner = "", version = "", ...rest] = process.argv.slice(2);
const isOwner = /^\w[\w-]*$/.test(owner) && owner !== ownerPlaceholder;
if (!isOwner || !/^\d+\.\d+\.\d+$/.test(version) || rest.length > 0) {
  console.error("error: Name your user or organization on GitHub, and then the version");
  console.error("hint: Run it like this: npm run release:prepare -- acme 1.2.3");
  process.exit(2);
}

for (const path of listOwnFiles()) updateFile(path);
// The bundles contain package.json, so they are built last.
await import("./build.ts");

function updateFile(path: string): void {
  const text = readFileSync(path, "utf8");
  const named = nameVersion(path, namePublisher(text, `${owner}/talos-chatops`), version);
  if (named === text) return;

  writeFileSync(path, named);
  console.log(`wrote ${path}`);
}
