import { expect, test } from "vitest";
import { connectNodes, nodeOf } from "../../../support/connect-nodes.ts";
import { startFreeCluster } from "../../../support/start-cluster.ts";

const controller = "files.EtcFileController";

function reconciled(result: string, id: string): string {
  const error = result === "failed" ? `error updating "${id}"` : undefined;
  const fields = { controller, namespace: "files", type: "EtcFileSpecs.files.talos.dev", id, job: "reconcile", error };
  return `2000-01-01T00:00:00.000Z ${error ? "ERROR" : "INFO"} reconcile ${result} ${JSON.stringify(fields)}`;
}

test.each([
  { log: [reconciled("failed", "a")], errors: ['error updating "a"'] },
  { log: [reconciled("failed", "a"), reconciled("succeeded", "b")], errors: ['error updating "a"'] },
  { log: [reconciled("failed", "a"), reconciled("succeeded", "a")], errors: [] },
  { log: [reconciled("failed", "a"), reconciled("skipped", "a")], errors: [] },
])("controllers() follows each resource of a controller with a queue: %#", async ({ log, errors }) => {
  const cluster = await startFreeCluster();
  cluster.node("talos-m01").machine.controllers.log.push(...log);

  const { nodes } = await connectNodes(cluster);
  const failures = await nodes.controllers(nodeOf(cluster, "talos-m01"), { signal: new AbortController().signal });

  expect(failures.flatMap((failure) => failure.errors)).toEqual(errors);
});
