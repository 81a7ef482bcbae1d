import { openWorkspace } from "../../../src/adapters/workspace/open-workspace.ts";
import { startTestGitHub } from "../../support/github.ts";
import { cloneForSetup } from "../../support/setup-scene.ts";

export const settings = ".github/talos-chatops.yaml";
export const owners = ".github/CODEOWNERS";
export const base = "talos/machineconfig.yaml.j2";
const example = await openWorkspace("examples/talos-v1.11");
export const files = Object.fromEntries(
  await Promise.all((await example.list("")).map(async (path) => [path, await example.read(path)])),
);

/** alice is an admin. bob and carol can write, and dave can read. */
export async function setUp(more: Record<string, string> = {}, flags = "--reviewers bob") {
  const github = await startTestGitHub();
  const { world } = github;
  const repository = world.addRepository("acme/lab", { files: { ...files, ...more } });
  for (const login of ["bob", "carol"]) world.setRole(repository, login, "write");
  world.setRole(repository, "dave", "read");

  const clone = await cloneForSetup({ ...github, repository });
  const output = await clone.setup(`${flags} --yes`);
  const text = clone.merge()[owners] ?? "";

  const doctor = async () => (await clone.doctor()).replace(/\s+/g, " ");
  const mergeAlone = (path: string) => () => {
    const branch = `change-${repository.issues.size}`;
    world.push(repository, branch, { [path]: "planted" }, { author: "carol" });
    world.mergePullRequest(world.openPullRequest({ base: repository, branch, author: "carol" }), "carol");
  };
  return { ...clone, world, repository, output, text, doctor, mergeAlone };
}
