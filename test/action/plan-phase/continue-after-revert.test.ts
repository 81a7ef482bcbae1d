import { expect, it } from "vitest";
import { planCommand, prepareSubject } from "../../fuzz/outages/subjects.ts";

/** The upgrade of a pull request has failed, and the pull request was merged afterward. */
async function failAndMerge() {
  const { action, job } = await prepareSubject("upgrade");
  const { world, repository, server } = action.services.github;
  const pull = repository.issues.get(1) ?? expect.unreachable();
  action.cluster.at("m2").fault = "install-fails";
  await job();
  action.cluster.at("m2").fault = undefined;
  await action.time.pass(5_000);
  world.mergePullRequest(pull, "alice", "squash");

  return {
    action,
    server,
    revert: () => world.push(repository, "main", action.services.files, { author: "alice" }),
    /** Returns the part of the comment about `continue` that isn't collapsed. */
    readComment: () =>
      pull.comments.findLast(({ body }) => body.startsWith("<!-- talos-chatops request"))?.body.split("<details>")[0],
  };
}

it("continue warns of a revert in its plan, and again in its outcome", async () => {
  const { action, revert, readComment } = await failAndMerge();
  revert();

  const operate = await planCommand(action, "continue");
  expect(readComment()).toMatch(/The default branch has changed.*resume_outdated.*`\/talos sync`/s);

  expect((await operate()).outputs.get("outcome")).toBe("succeeded");
  expect(readComment()).toMatch(/done.*resume_outdated.*`\/talos sync`/s);
});

it("continue doesn't warn if the default branch has the operation's files", async () => {
  const { action, readComment } = await failAndMerge();

  await planCommand(action, "continue");

  expect(readComment()).toContain("needs approval");
  expect(readComment()).not.toContain("resume_outdated");
});

it("continue says that it can't check the default branch, and still resumes", async () => {
  const { action, server, revert, readComment } = await failAndMerge();
  revert();
  server.faults.add({ path: /\/activity\?.*per_page=50/, fault: { kind: "status", status: 403 } });

  const operate = await planCommand(action, "continue");
  expect(readComment()).toMatch(/Cannot check whether the default branch.*resume_outdated/);
  expect((await operate()).outputs.get("outcome")).toBe("succeeded");
});
