/** Anyone can start a run in a public repository, and all runs share the token's hourly limit. */
import { expect, test } from "vitest";
import { commentEvent, type EventPayload, pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { runAction } from "../../simulators/runner/run-action.ts";
import { defaultInputs, main } from "../support/action-scene.ts";
import { allPermissions, startTestGitHub } from "../support/github.ts";

const path = ".github/talos-chatops.yaml";
const settings = `clusters:
  main:
    config: { base: talos/base.yaml }
    nodes: { m1: { address: 10.0.0.1, role: controlplane } }
    permissions: [{ commands: [read], role: read, users: [Guest] }, { role: write }]
`;

async function openRepository({ isOrganization = false, isPrivate = false, usedCalls = 0 }) {
  const { world, repository, server } = await startTestGitHub({ files: { [path]: settings } });
  Object.assign(repository, { isPrivate });
  world.setRole(repository, "carol", "write");
  world.push(repository, "change", { "README.md": "Hello" });
  const from = (login: string) => ({ repository, apiUrl: server.url, sender: world.addUser(login) });
  if (isOrganization) Object.assign(repository.owner, { type: "Organization" });

  const run = async (event: EventPayload, phase: string) => {
    const token = world.addWorkflowToken(repository, allPermissions);
    Object.assign(token.quota, { used: usedCalls, resetsAt: Math.floor(Date.now() / 1000) + 3600 });
    const inputs = { ...defaultInputs(), "github-token": token.value, phase };
    const { outputs, exitCode } = await runAction({
      main,
      event,
      repository: "acme/home-ops",
      apiUrl: server.url,
      inputs,
    });

    const restCalls = server.requests.filter((request) => request.path.startsWith("/repos/")).length;
    return { isAdmitted: outputs["author"] === "admitted", exitCode, restCalls };
  };

  const openPull = (author: string) => world.openPullRequest({ base: repository, branch: "change", author });
  return {
    diff: (author: string) =>
      run(pullRequestEvent(from(author), { issue: openPull(author), action: "opened" }), "plan"),
    admit(author: string, association?: string) {
      const issue = openPull("carol");
      const event = commentEvent(from(author), {
        issue,
        comment: world.comment(issue, { author, body: "/talos status" }),
      });
      if (association) Object.assign(Object(event.payload["comment"]), { author_association: association });
      return run(event, "admit");
    },
  };
}

// Before a lookup, one call reads the rate limit from its headers.
test.each([
  { who: "a stranger", author: "mallory", isAdmitted: false, restCalls: 1 },
  { who: "a stranger in an organization", author: "mallory", isOrganization: true, isAdmitted: false, restCalls: 2 },
  { who: "a private member", author: "carol", isOrganization: true, seenAs: "NONE", isAdmitted: true, restCalls: 2 },
  { who: "a reader of a private repository", author: "dan", isPrivate: true, isAdmitted: true, restCalls: 0 },
  { who: "a person whom a rule names", author: "guest", isAdmitted: true, restCalls: 4 },
  { who: "a stranger named like a setting", author: "nodes", isAdmitted: false, restCalls: 4 },
  { who: "a collaborator when calls are scarce", author: "carol", usedCalls: 900, isAdmitted: true, restCalls: 0 },
  { who: "a stranger when calls are scarce", author: "nodes", usedCalls: 500, isAdmitted: false, restCalls: 0 },
])("the comment of $who costs the admit phase $restCalls REST calls", async (row) => {
  const { author, seenAs, isAdmitted, restCalls, ...options } = row;
  const { admit } = await openRepository({ isOrganization: false, ...options });

  expect(await admit(author, seenAs)).toMatchObject({ isAdmitted, restCalls });
});

test.each([500, 1000])("after %i calls, a stranger's jobs succeed without any work", async (usedCalls) => {
  const { diff, admit } = await openRepository({ usedCalls });

  expect(await diff("mallory")).toEqual({ isAdmitted: false, exitCode: 0, restCalls: 0 });
  expect(await admit("mallory")).toEqual({ isAdmitted: false, exitCode: 0, restCalls: 0 });
});

test("when calls are scarce, a collaborator's pull request still gets its diff", async () => {
  const { exitCode, restCalls } = await (await openRepository({ usedCalls: 500 })).diff("carol");

  expect([exitCode, restCalls > 0]).toEqual([0, true]);
});
