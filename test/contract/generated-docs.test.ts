import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { generatedFiles } from "../../scripts/docs/generated-files.ts";

test.each(Object.entries(generatedFiles))(
  "%s is up to date (to fix: npm run generate:docs)",
  async (path, generate) => {
    expect(readFileSync(path, "utf8")).toBe(await generate());
  },
);
