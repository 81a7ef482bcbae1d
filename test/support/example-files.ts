import { openWorkspace } from "../../src/adapters/workspace/open-workspace.ts";

export const exampleRoot = "examples/talos-v1.11";

const example = await openWorkspace(exampleRoot);

/** The text of each file in the example repository, by path. */
export const exampleFiles = Object.fromEntries(
  await Promise.all((await example.list("")).map(async (path) => [path, await example.read(path)])),
);
