/** `npm run build`: bundles the entry points into dist/, with the licences of their dependencies. */

import { rmSync } from "node:fs";
import { bytesText } from "../src/shared/plain-text.ts";
import { buildBundles } from "./bundles.ts";

rmSync("dist", { recursive: true, force: true });
for (const { name, files, bytes } of await buildBundles("dist")) {
  console.log(`dist/${name}: ${files} files, ${bytesText(bytes)}`);
}
