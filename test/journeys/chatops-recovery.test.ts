/** End to end, without the bot: recovery commands by comment and by dispatch. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parseDocument } from "yaml";
import { settings } from "../support/action-scene.ts";
import { startChatops } from "../support/start-chatops.ts";

test("a comment replaces a node, and a rule for control plane nodes denies a dispatch that would wipe the cluster", async () => {
  const { cluster, world, repository, say, answer, dispatch } = await startChatops({
    speed: 200,
  });
  const text = repository.objects.files(repository.branches.get("main") ?? "")[settings]?.content.toString();
  const permissions = [{ commands: ["reset-cluster"], nodes: "controlplane", role: "admin" }, { role: "write" }];
  const document = parseDocument(text ?? "");
  document.setIn(["clusters", "main", "permissions"], permissions);
  document.setIn(["clusters", "main", "maintenanceAddresses"], cluster.maintenanceAddresses);
  world.push(repository, "main", { [settings]: document.toString() });
  const patch = "talos/nodes/talos-m02.yaml.j2";
  const planted = `${readFileSync(`examples/talos-v1.11/${patch}`, "utf8")}  nodeLabels: { unseen: planted }\n`;
  world.push(repository, "change", { [patch]: planted });
  const node = cluster.node("talos-m02");
  node.swapMachine({ partitions: ["windows"], isMbr: true });
  const readNode = () => (node.machine.apiUp ? JSON.stringify(cluster.kubernetes.get("nodes", node.name)) : "");
  await expect.poll(readNode).toContain("NodeStatusUnknown");

  const { comments } = await answer(say("/talos replace talos-m02 --confirm talos-m02"), {
    meanwhile: () => expect(cluster.writes()).toEqual([]),
  });
  expect(comments.join()).toContain("default_branch_used");
  expect(Buffer.from(node.machine.activeConfig ?? []).toString()).not.toContain("planted");
  expect(comments.join()).toMatch(/> - talos-m02 .*nvme0n1p1 /);
  expect([node.machine.isUp, cluster.etcd.voters.length, cluster.invariants.violations], comments.join()).toEqual([
    true,
    3,
    [],
  ]);

  const { jobs } = await dispatch({ command: "reset-cluster --confirm main" });
  expect(jobs[0]?.step?.summary, "the first rule denies it").toMatch(/ 1 .* admin\b.*permission_denied/s);
}, 600_000);
