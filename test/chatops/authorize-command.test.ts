import { describe, expect, it } from "vitest";
import { authorizeCommand } from "../../src/chatops/authorize-command.ts";

const worker = { name: "a", role: "worker" } as const;
const controlPlane = { name: "a", role: "controlplane" } as const;
const rules = [{ nodes: "controlplane", role: "admin" }, { role: "write" }] as const;

describe("authorizeCommand()", () => {
  it.each(["diff", "status"] as const)("treats %s without nodes as a command for all nodes", (name) => {
    const cluster = { name: "main", nodes: [controlPlane], defaultBranchNodes: [controlPlane] };
    const person = { id: 1, login: "ann", role: "write", teams: [] } as const;
    expect(authorizeCommand({ name, nodes: [] }, cluster, { person, rules }).kind).toBe("denied");
  });

  it("judges only the nodes that a command selects", () => {
    const nodes = [worker, { ...controlPlane, name: "b" }];
    const cluster = { name: "main", nodes, defaultBranchNodes: nodes };
    const person = { id: 1, login: "ann", role: "write", teams: [] } as const;
    const decide = (name: string) => authorizeCommand({ name: "diff", nodes: [name] }, cluster, { person, rules }).kind;
    expect([decide("a"), decide("b"), decide("all")]).toEqual(["allowed", "denied", "denied"]);
  });

  it.each([
    { name: "a worker on both branches", node: worker, defaultBranchNodes: [worker], writer: "allowed" },
    { name: "a node moved to the workers", node: worker, defaultBranchNodes: [controlPlane], writer: "denied" },
    { name: "a node moved to the control plane", node: controlPlane, defaultBranchNodes: [worker], writer: "denied" },
    { name: "a new or renamed node", node: worker, defaultBranchNodes: [], writer: "denied" },
    { name: "a node without a role", node: { name: "a" }, defaultBranchNodes: [{ name: "a" }], writer: "denied" },
  ])("decides on $name", ({ node, defaultBranchNodes, writer }) => {
    const cluster = { name: "main", nodes: [node], defaultBranchNodes };
    const decide = (role: "write" | "admin") =>
      authorizeCommand({ name: "diff", nodes: ["all"] }, cluster, {
        person: { id: 1, login: "ann", role, teams: [] },
        rules,
      }).kind;
    expect([decide("write"), decide("admin")]).toEqual([writer, "allowed"]);
  });
});
