import { expect, test } from "vitest";
import { connectNodes, nodeOf } from "../../../support/connect-nodes.ts";
import { startFreeCluster } from "../../../support/start-cluster.ts";

test("logTail() has the line that names a wrong flag, and not the usage text after it", async () => {
  const cluster = await startFreeCluster();
  const cause = "flag provided but not defined: -no-such-flag";
  const usage = Array.from({ length: 8 }, (_, index) => [`  etcd command-${index}`, "    What it does.", ""]).flat();
  const log = ["starting", "  an indented line", cause, "Usage:", "", ...usage, "stopped"];
  // Of the simulator's logs, a test can set only this one.
  cluster.node("talos-m01").machine.controllers.log.splice(0, Infinity, ...log);

  const { nodes } = await connectNodes(cluster);
  const { signal } = new AbortController();
  const lines = await nodes.logTail(nodeOf(cluster, "talos-m01"), { name: "controller-runtime" }, { signal });

  expect(lines).toEqual(["starting", "  an indented line", cause, "stopped"]);
});
