import { expect, test } from "vitest";
import { diff } from "../support/plan-modes.ts";

const installing = (version: string, fields = "") => ({
  "patch.yaml": `machine: { install: { image: "ghcr.io/siderolabs/installer:${version}", ${fields} } }`,
});
const messagesIn = async (...change: Parameters<typeof diff>) =>
  (await diff(...change)).nodes.flatMap(({ notes }) => notes.map(({ message }) => message)).join("\n");

test.each(["pull request", "offline"] as const)("a %s diff warns of kernel arguments that are lost", async (mode) => {
  const quiet = "extraKernelArgs: [quiet]";
  const warning = "without some of its kernel arguments";

  expect(await messagesIn(mode, installing("v1.13.9", quiet), installing("v1.13.8", quiet))).toContain(warning);
  expect(await messagesIn(mode, installing("v1.13.9"), installing("v1.13.8"))).not.toContain(warning);
});
