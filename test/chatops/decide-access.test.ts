import { describe, expect, it } from "vitest";
import { decideAccess } from "../../src/chatops/authorize-command.ts";
import type { RepositoryRole, ResolvedRule } from "../../src/chatops/permission.ts";

const writers: readonly ResolvedRule[] = [{ role: "write" }];
const operators: readonly ResolvedRule[] = [
  { commands: ["upgrade"], nodes: "worker", role: "read", userIds: [7], users: ["alice"] },
];

function rightsOf(role: RepositoryRole | "none", ...rules: readonly (readonly ResolvedRule[])[]) {
  return rules.map((ofCluster) => ({ person: { id: 7, login: "alice", role, teams: [] }, rules: ofCluster }));
}

describe("decideAccess()", () => {
  it.each([
    { name: "permission on one of two clusters", role: "read", rules: [writers, operators], access: "allowed" },
    { name: "permission on some nodes only", role: "read", rules: [operators], access: "allowed" },
    { name: "a collaborator without permission", role: "triage", rules: [writers], access: "denied" },
    { name: "a reader without permission", role: "read", rules: [writers], access: "denied" },
    { name: "no access to the repository", role: "none", rules: [writers], access: "ignored" },
  ] as const)("is $access for $name", ({ role, rules, access }) => {
    expect(decideAccess(rightsOf(role, ...rules), { role, isPublic: false })).toBe(access);
  });

  it.each([
    { role: "read", access: "ignored" },
    { role: "triage", access: "denied" },
  ] as const)("is $access for the role $role in a public repository", ({ role, access }) => {
    expect(decideAccess(rightsOf(role, writers), { role, isPublic: true })).toBe(access);
  });

  it.each([
    { role: "admin", access: "allowed" },
    { role: "maintain", access: "allowed" },
    { role: "write", access: "allowed" },
    { role: "triage", access: "ignored" },
    { role: "none", access: "ignored" },
  ] as const)("is $access for the role $role if the settings are unreadable", ({ role, access }) => {
    expect(decideAccess(undefined, { role, isPublic: false })).toBe(access);
  });
});
