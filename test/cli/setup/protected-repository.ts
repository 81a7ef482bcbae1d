import { cloneExample } from "../../support/clone-for-setup.ts";

export const settings = ".github/talos-chatops.yaml";
export const owners = ".github/CODEOWNERS";
export const base = "talos/machineconfig.yaml.j2";

/** Runs `setup` on the example and merges its pull request. alice is an admin. bob and carol can write, and dave can read. */
export async function setUp(more: Record<string, string> = {}, flags = "--reviewers bob") {
  const clone = await cloneExample(more);
  const { world, repository } = clone;
  for (const login of ["bob", "carol"]) world.setRole(repository, login, "write");
  world.setRole(repository, "dave", "read");

  const output = await clone.setup(`${flags} --yes`);
  const text = clone.merge()[owners] ?? "";

  const doctor = async () => (await clone.doctor()).replace(/\s+/g, " ");
  const mergeAlone = (path: string) => () => {
    const branch = `change-${repository.issues.size}`;
    world.push(repository, branch, { [path]: "planted" }, { author: "carol" });
    world.mergePullRequest(world.openPullRequest({ base: repository, branch, author: "carol" }), "carol");
  };
  return { ...clone, output, text, doctor, mergeAlone };
}
