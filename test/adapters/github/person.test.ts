import { describe, expect, it, vi } from "vitest";
import { findUserId, isTeamMember, readRole } from "../../../src/adapters/github/people.ts";
import { calm, startTestGitHub } from "../../support/github.ts";

describe("readRole()", () => {
  it.each(["admin", "maintain", "write", "triage", "read", "none"] as const)("gives the role %s", async (role) => {
    const { world, repository, connect } = await startTestGitHub();
    world.setRole(repository, "alice", role);
    const { login, id } = world.addUser("alice");
    expect(await readRole(connect(), { login, id }, calm)).toBe(role);
  });

  it("is none if the login now belongs to another person", async () => {
    const { world, repository, connect } = await startTestGitHub();
    world.setRole(repository, "alice", "admin");
    expect(await readRole(connect(), { login: "alice", id: 5 }, calm)).toBe("none");
  });

  it("gives the base permission of a custom role, whatever its name", async () => {
    const { connect } = await startTestGitHub();
    const user = { login: "alice", id: 5 };
    vi.spyOn(globalThis, "fetch").mockResolvedValue(
      Response.json({ user, role_name: "wiki-admin", permission: "read" }),
    );
    expect(await readRole(connect(), user, calm)).toBe("read");
  });

  it("is none for an unknown user", async () => {
    const { connect } = await startTestGitHub();
    expect(await readRole(connect(), { login: "ghost", id: 5 }, calm)).toBe("none");
  });
});

describe("findUserId()", () => {
  it("finds a person by login, whatever its case", async () => {
    const { world, connect } = await startTestGitHub();
    const { id } = world.addUser("Alice");
    expect(await findUserId(connect(), "alice", calm)).toBe(id);
    expect(await findUserId(connect(), "ghost", calm)).toBeUndefined();
  });
});

describe("isTeamMember()", () => {
  it("distinguishes members from other people", async () => {
    const { world, connect } = await startTestGitHub();
    world.addTeam("acme", "infra", ["alice"]);
    world.addUser("bob");
    const github = connect({ members: "read" });
    expect(await isTeamMember(github, "acme/infra", "alice", calm)).toBe(true);
    expect(await isTeamMember(github, "acme/infra", "bob", calm)).toBe(false);
    expect(await isTeamMember(github, "acme/nobody", "alice", calm)).toBe(false);
  });

  it("doesn't count a pending invitation", async () => {
    const { connect } = await startTestGitHub();
    vi.spyOn(globalThis, "fetch").mockResolvedValue(Response.json({ role: "member", state: "pending" }));
    expect(await isTeamMember(connect(), "acme/infra", "alice", calm)).toBe(false);
  });

  it("says that a workflow's own token is not enough", async () => {
    const { world, connect } = await startTestGitHub();
    world.addTeam("acme", "infra", ["alice"]);
    await expect(isTeamMember(connect(), "acme/infra", "alice", calm)).rejects.toMatchObject({
      code: "github_failed",
      hint: expect.stringContaining("team-token"),
    });
  });
});
