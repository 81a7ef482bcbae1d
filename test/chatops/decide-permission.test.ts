import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { resolvePermissions } from "../../src/chatops/authorize-command.ts";
import type { CommandName } from "../../src/chatops/command.ts";
import { commandTable } from "../../src/chatops/command-table.ts";
import { decidePermission } from "../../src/chatops/decide-permission.ts";
import { describeRights } from "../../src/chatops/explain-permission.ts";
import {
  isSubjectToRules,
  type People,
  type Person,
  permissionNames,
  type ResolvedRule,
} from "../../src/chatops/permission.ts";
import { toPermissions } from "../../src/desired/cluster/operation-settings.ts";

const usual = toPermissions(undefined);
const person = (role: Person["role"], more: Partial<Person> = {}): Person => ({
  id: 1,
  login: "octocat",
  role,
  teams: [],
  ...more,
});

const byPeople: readonly ResolvedRule[] = [
  { commands: ["upgrade", "reboot"], nodes: "controlplane", teams: ["example/platform"] },
  { commands: ["etcd snapshot"], users: ["octocat", "hubot"], userIds: [1, 2] },
  { commands: ["destroy"], role: "admin", users: ["hubot"], userIds: [2] },
  { commands: ["read"], role: "triage" },
  { commands: ["change"], role: "write" },
];
const approvals = { change: "environment", destroy: "comment" } as const;
const nothing = { everywhere: [], controlPlanes: [], workers: [], approvals: [] };
const team = { teams: ["example/platform"] };

describe("decidePermission()", () => {
  const only = (role: "write" | "admin", name: string): ResolvedRule => ({ commands: [name], role });

  it.each<[readonly ResolvedRule[], "controlplane" | "worker", string]>([
    [[only("admin", "apply"), ...usual], "worker", "denied"],
    [[only("admin", "upgrade-k8s"), ...usual], "controlplane", "denied"],
    [[only("admin", "upgrade-k8s"), ...usual], "worker", "allowed"],
    [[{ ...only("admin", "upgrade-k8s"), nodes: "controlplane" }, ...usual], "controlplane", "denied"],
    [byPeople, "controlplane", "denied"],
    [byPeople, "worker", "allowed"],
    [[{ nodes: "controlplane", role: "write" }, only("admin", "change")], "controlplane", "denied"],
    [[only("write", "apply"), only("admin", "change")], "worker", "denied"],
    [[only("admin", "upgrade"), only("write", "sync")], "worker", "denied"],
    [[only("write", "sync"), only("admin", "upgrade")], "controlplane", "allowed"],
  ])("applies the rules for apply, upgrade and upgrade-k8s to sync (%#)", (rules, nodes, kind) => {
    expect(decidePermission({ name: "sync" }, person("write"), rules, [nodes]).kind).toBe(kind);
  });

  describe.each(["bootstrap", "reset-cluster", "restore", "upgrade-k8s"] as const)("for %s", (name) => {
    it.each(["controlplane", "worker"] as const)("applies a rule for the role %s, but not only that rule", (nodes) => {
      const decide = (who: Person) => decidePermission({ name }, who, [{ nodes, ...team }, ...usual], []).kind;
      const people = [person("admin"), person("read", team), person("admin", team)];
      expect(people.map(decide)).toEqual(["denied", "denied", "allowed"]);
    });
  });

  it.each([
    { flags: {}, who: person("write"), kind: "allowed" },
    { flags: { confirm: "w1" }, who: person("write"), kind: "denied" },
    { flags: { confirm: "w1" }, who: person("admin"), kind: "allowed" },
    { flags: { confirm: "w1" }, who: person("admin", { id: 2 }), kind: "denied" },
  ])("needs the rules for join and for replace to overwrite a disk (%#)", ({ flags, who, kind }) => {
    const rules: readonly ResolvedRule[] = [{ commands: ["join"], users: ["octocat"], userIds: [1] }, ...usual];
    expect(decidePermission({ name: "join", ...flags }, who, rules, ["worker"]).kind).toBe(kind);
  });

  it.each<{
    name: CommandName;
    who: Person;
    rules?: readonly ResolvedRule[];
    on?: readonly ("controlplane" | "worker" | undefined)[];
    kind: "allowed" | "denied";
    rule: number | undefined;
  }>([
    { name: "diff", who: person("write"), kind: "allowed", rule: 2 },
    { name: "diff", who: person("triage"), kind: "denied", rule: 2 },
    { name: "apply", who: person("maintain"), kind: "allowed", rule: 2 },
    { name: "reset", who: person("maintain"), kind: "denied", rule: 1 },
    { name: "reset", who: person("admin"), kind: "allowed", rule: 1 },
    { name: "help", who: person("write"), kind: "allowed", rule: 2 },
    { name: "whoami", who: person("read"), kind: "denied", rule: undefined },
    { name: "help", who: person("none"), kind: "denied", rule: undefined },
    { name: "upgrade", who: person("admin"), rules: byPeople, on: ["controlplane"], kind: "denied", rule: 1 },
    { name: "upgrade", who: person("read", team), rules: byPeople, on: ["controlplane"], kind: "allowed", rule: 1 },
    { name: "upgrade", who: person("write"), rules: byPeople, on: ["worker"], kind: "allowed", rule: 5 },
    { name: "upgrade", who: person("read", team), rules: byPeople, on: ["worker"], kind: "denied", rule: 5 },
    { name: "upgrade", who: person("write"), rules: byPeople, on: ["worker", "controlplane"], kind: "denied", rule: 1 },
    { name: "upgrade", who: person("write"), rules: byPeople, on: ["worker", undefined], kind: "denied", rule: 1 },
    { name: "upgrade", who: person("write", team), rules: byPeople, on: [undefined], kind: "allowed", rule: 1 },
    { name: "etcd snapshot", who: person("write"), rules: byPeople, kind: "allowed", rule: 2 },
    { name: "etcd snapshot", who: person("read"), rules: byPeople, kind: "denied", rule: 2 },
    { name: "etcd snapshot", who: person("admin", { id: 3 }), rules: byPeople, kind: "denied", rule: 2 },
    { name: "shutdown", who: person("write", { id: 2 }), rules: byPeople, on: ["worker"], kind: "denied", rule: 3 },
    { name: "shutdown", who: person("admin", { id: 2 }), rules: byPeople, on: ["worker"], kind: "allowed", rule: 3 },
    { name: "shutdown", who: person("admin"), rules: byPeople, on: ["worker"], kind: "denied", rule: 3 },
    { name: "help", who: person("none", { login: "renovate[bot]" }), rules: byPeople, kind: "allowed", rule: 2 },
    {
      name: "lock",
      who: person("admin"),
      rules: [{ commands: ["read"], role: "read" }],
      kind: "denied",
      rule: undefined,
    },
    { name: "reset-cluster", who: person("write"), rules: [only("write", "reset"), ...usual], kind: "denied", rule: 2 },
    { name: "diff", who: person("admin"), rules: [], kind: "denied", rule: undefined },
    { name: "diff", who: person("triage"), rules: [{}], kind: "denied", rule: 1 },
    { name: "lock", who: person("write"), rules: [{ nodes: "worker", role: "read" }], kind: "denied", rule: undefined },
  ])("is $kind for $name by $who.role on $on", ({ name, who, rules = usual, on = [], kind, rule }) => {
    expect(decidePermission({ name }, who, rules, on)).toMatchObject({ kind, rule });
  });

  it("treats a dry run as read-only", () => {
    const consents = { acceptDowntime: false, withoutLock: false };
    const command = { name: "shutdown", node: "a", force: false, ...consents } as const;
    const decide = (dryRun: boolean) =>
      decidePermission({ ...command, dryRun }, person("write"), usual, ["worker"]).kind;
    expect([decide(true), decide(false)]).toEqual(["allowed", "denied"]);
  });
});

const arbitraryRole = fc.constantFrom("read", "triage", "write", "maintain", "admin");
const arbitraryRule: fc.Arbitrary<ResolvedRule> = fc
  .record(
    {
      commands: fc.uniqueArray(fc.constantFrom(...permissionNames), { minLength: 1, maxLength: 3 }),
      nodes: fc.constantFrom("controlplane", "worker"),
      role: arbitraryRole,
      userIds: fc.uniqueArray(fc.nat(3), { minLength: 1, maxLength: 2 }),
      teams: fc.constant(["a/b"]),
    },
    { requiredKeys: [] },
  )
  .map(({ userIds, ...rule }) => (userIds === undefined ? rule : { ...rule, users: userIds.map(String), userIds }));
const roleRule = (nodes: "controlplane" | "worker") => arbitraryRole.map((role) => ({ nodes, role }));
/** A random rule has so many conditions that it seldom allows anything, so most lists end with two simple rules. */
const arbitraryRules = fc.oneof(fc.array(arbitraryRule, { maxLength: 5 }), {
  weight: 4,
  arbitrary: fc.tuple(arbitraryRule, roleRule("controlplane"), roleRule("worker")),
});
const arbitraryPerson = fc.record({
  id: fc.nat(3),
  login: fc.constant("octocat"),
  role: fc.oneof(fc.constant("none" as const), arbitraryRole),
  teams: fc.constantFrom([], ["a/b"]),
});
const arbitraryNodes = fc.array(fc.constantFrom("controlplane" as const, "worker" as const, undefined), {
  maxLength: 3,
});
const arbitraryName = fc.constantFrom(...commandTable.filter(isSubjectToRules).map(({ name }) => name));
const ranks = ["none", "read", "triage", "write", "maintain", "admin"];

describe("permission rules", () => {
  it("a rule after the one that decides changes nothing", async () => {
    await fc.assert(
      fc.property(
        arbitraryName,
        arbitraryPerson,
        arbitraryRules,
        arbitraryNodes,
        arbitraryRule,
        (name, who, rules, on, more) => {
          const before = decidePermission({ name }, who, rules, on);
          fc.pre(before.rule !== undefined);
          expect(decidePermission({ name }, who, [...rules, more], on)).toEqual(before);
        },
      ),
    );
  });

  it("a role below the deciding rule's minimum is never allowed", async () => {
    await fc.assert(
      fc.property(arbitraryName, arbitraryPerson, arbitraryRules, arbitraryNodes, (name, who, rules, on) => {
        const decision = decidePermission({ name }, who, rules, on);
        const least = rules[(decision.rule ?? 0) - 1]?.role ?? "none";
        expect(decision.kind === "denied" || ranks.indexOf(who.role) >= ranks.indexOf(least)).toBe(true);
      }),
    );
  });

  it("more nodes never allow more", async () => {
    const mixedNodes = fc.shuffledSubarray(["controlplane" as const, "worker" as const, undefined], { minLength: 2 });
    await fc.assert(
      fc.property(arbitraryName, arbitraryPerson, arbitraryRules, mixedNodes, (name, who, rules, on) => {
        const all = decidePermission({ name }, who, rules, on).kind;
        const each = on.map((role) => decidePermission({ name }, who, rules, [role]).kind);
        expect(all === "allowed").toBe(each.every((kind) => kind === "allowed"));
      }),
    );
  });
});

describe("an approval command", () => {
  it.each(["approve", "reject"] as const)("%s is never allowed by itself, whatever the rules say", async (name) => {
    expect(permissionNames).not.toContain(name);
    await fc.assert(
      fc.property(arbitraryPerson, arbitraryRules, arbitraryNodes, (who, rules, on) => {
        const all: readonly ResolvedRule[] = [
          { commands: [name, "approval"], role: "read" },
          ...rules,
          { role: "read" },
        ];
        expect(decidePermission({ name }, who, all, on)).toMatchObject({ kind: "denied", rule: undefined });
      }),
    );
  });

  it("isn't listed as a permission and grants no access", () => {
    const rules = [{ commands: ["approve", "reject"], role: "read" as const }];
    expect(describeRights(person("admin"), { rules, approvals })).toEqual(nothing);
    expect(decidePermission({ name: "help" }, person("admin"), rules, []).kind).toBe("denied");
  });
});

describe("describeRights()", () => {
  it("groups commands by the node roles they are allowed on", () => {
    expect(describeRights(person("write"), { rules: byPeople, approvals })).toMatchObject({
      workers: ["sync", "reboot", "upgrade"],
      controlPlanes: [],
    });
    expect(describeRights(person("write"), { rules: byPeople, approvals }).everywhere).toEqual(
      expect.arrayContaining(["diff", "apply", "etcd snapshot", "lock"]),
    );
    expect(describeRights(person("read", { id: 9 }), { rules: byPeople, approvals })).toEqual(nothing);
  });
});

describe("describeRights() with approvals", () => {
  const environment = "talos-main";

  it.each([
    { who: person("triage", { id: 9 }), risks: [] },
    { who: person("write"), risks: ["change"] },
    { who: person("admin", { id: 2 }), risks: ["change", "destroy"] },
  ])("lists the approvals for the allowed risks: $risks", ({ who, risks }) => {
    const told = describeRights(who, { rules: byPeople, approvals, environment }).approvals;
    expect(told.map(({ risk }) => risk)).toEqual(risks);
  });

  it("says who has to approve", () => {
    expect(describeRights(person("admin"), { rules: usual, approvals, environment }).approvals).toEqual([
      { risk: "change", approval: { kind: "environment", environment, byAnother: false } },
      { risk: "destroy", approval: { kind: "comment", byAnother: true } },
    ]);
  });
});

describe("resolvePermissions()", () => {
  it("asks for the role and each login and team once, and compares by id", async () => {
    const asked: string[] = [];
    const people: People = {
      role: async ({ id }) => (id === 7 ? "write" : "none"),
      userId: async (login) => {
        asked.push(login);
        return login === "octocat" ? 7 : undefined;
      },
      isTeamMember: async (team, { login }) => {
        asked.push(team);
        return team === "a/b" && login === "renamed";
      },
    };
    const rules = [
      { users: ["octocat", "gone"], teams: ["a/b", "a/c"] },
      { users: ["octocat"], teams: ["a/b"] },
      { users: ["gone"] },
      { role: "admin" as const },
    ];
    const { signal } = new AbortController();
    const resolved = await resolvePermissions(rules, { id: 7, login: "renamed" }, people, { signal });
    expect(resolved.person).toEqual({ id: 7, login: "renamed", role: "write", teams: ["a/b"] });
    expect(resolved.rules.map(({ userIds }) => userIds)).toEqual([[7], [7], [], undefined]);
    expect([...asked].sort()).toEqual(["a/b", "a/c", "gone", "octocat"]);
  });
});

describe("decidePermission() for a rule without a role", () => {
  const anyone = { commands: ["change"] } as const;
  const listing = { ...anyone, ...team, users: ["octocat"], userIds: [1] };

  it.each<[string, ResolvedRule, Partial<Person>, string]>([
    ["an App that it doesn't list", anyone, { login: "stranger[bot]" }, "denied"],
    ["a listed login outside its teams", listing, {}, "denied"],
    ["a listed user whose login resembles an App's", listing, { login: "deploy-bot" }, "denied"],
    ["a member of a team with a similar name", listing, { id: 2, teams: ["example/platform-interns"] }, "denied"],
    ["a listed login in its teams", listing, team, "allowed"],
    ["a member of its teams", listing, { id: 2, ...team }, "allowed"],
  ])("judges %s without write access", (_, rule, who, kind) => {
    expect(decidePermission({ name: "reboot" }, person("read", who), [rule], ["worker"])).toMatchObject({ kind });
  });
});
