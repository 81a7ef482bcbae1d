import { expect, it } from "vitest";
import type { Inputs } from "../../src/action/job/inputs.ts";
import { listEarlier } from "../../src/action/job/list-earlier.ts";
import { openJobRepository } from "../../src/action/job/repository.ts";
import { calm, startTestGitHub } from "../support/github.ts";

it("listEarlier() skips unrelated pushes, and the commits that a force push has removed", async () => {
  const { world, repository, connect } = await startTestGitHub();
  const settingsPath = ".github/talos-chatops.yaml";
  const main = { config: { base: "talos/base.yaml" }, nodes: { m01: { address: "10.0.0.1", role: "controlplane" } } };
  const push = (text: string) => world.push(repository, "main", { "talos/base.yaml": text });
  world.push(repository, "main", {
    [settingsPath]: JSON.stringify({ clusters: { main } }),
    "talos/base.yaml": "first",
  });
  const kept = push("second");
  push("removed");
  world.forcePush(repository, "main", kept, "alice");
  const sha = world.push(repository, "main", { "README.md": "new\n" });

  const run = { id: "1", attempt: "1", ref: "refs/heads/main", sha, workflow: undefined };
  const access = { ...calm, github: connect({ contents: "read" }), teams: undefined, run };
  const opened = openJobRepository(access, { settingsPath } as Inputs);
  const [cluster = expect.fail("no cluster")] = (await opened.settingsAt(sha)).clusters;

  const texts = [];
  for await (const files of listEarlier(cluster, sha, opened)) texts.push(await files.read("talos/base.yaml", calm));
  expect(texts).toEqual(["second", "first", undefined]);
});
