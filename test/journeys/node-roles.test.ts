/** A pull request can't turn a control plane node into a worker to get around the permission rules. */
import { describe, expect, it } from "vitest";
import { settings } from "../support/action-scene.ts";
import { startChatops } from "../support/start-chatops.ts";

const byPath = (text: string) =>
  `${text.replace("nodes/{node}", "{role}/{node}").replace(/ {4}nodes:\n( {6}.*\n)+/, "")}    permissions:
      - { nodes: controlplane, role: admin }
      - { role: write }
`;

/** All nodes are control plane nodes. The pull request calls talos-m02 a worker, and alice may only change workers. */
async function startMoved() {
  const scene = await startChatops();
  const { repository, world } = scene;
  const files = repository.objects.files(repository.branches.get("main") ?? "");
  const move = (node: string, role: string) => ({
    [`talos/${role}/${node}.yaml.j2`]: String(files[`talos/nodes/${node}.yaml.j2`]?.content).replace(
      "type: controlplane",
      `type: ${role}`,
    ),
  });
  const shared = {
    [settings]: byPath(String(files[settings]?.content)),
    ...move("talos-m01", "controlplane"),
    ...move("talos-m03", "controlplane"),
  };
  world.push(repository, "main", { ...shared, ...move("talos-m02", "controlplane") });
  world.push(repository, "change", { ...shared, ...move("talos-m02", "worker") });
  return scene;
}

describe("a control plane node that a pull request calls a worker", () => {
  it("keeps its role from the default branch", async () => {
    const scene = await startMoved();
    const { comments } = await scene.dispatch({
      command: "apply talos-m02 --mode staged",
      "pull-request": `${scene.issue.number}`,
    });
    expect(scene.cluster.writes().map(({ method }) => method)).toEqual([]);
    expect(comments.join()).toContain("permission_denied");
  });
});
