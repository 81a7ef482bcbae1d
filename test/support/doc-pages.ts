import { globSync } from "node:fs";

export const docPages = globSync(["*.md", "{deploy,docs,examples}/**/*.md"]).sort();
