/** Writes the references in docs/ and the example workflows from the code. */
import { writeFileSync } from "node:fs";
import { generatedFiles } from "./docs/generated-files.ts";

for (const [path, generate] of Object.entries(generatedFiles)) writeFileSync(path, await generate());
