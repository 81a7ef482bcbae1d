import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { inspectCluster } from "../../../src/report/inspect/inspect-cluster.ts";
import { portsOf, type RunOptions, type Scene } from "./operate-scene.ts";

/** Returns what `health` or `status` reports on the scene's cluster. */
export function inspect(scene: Scene, command: "health" | "status" = "health", options: RunOptions = {}) {
  const { cluster, files } = scene.request("sync");
  const { access } = portsOf(scene.world, scene.world.process("laptop"), options);
  const ports = { openAccess: async () => access, redactor: createRedactor(), now: scene.world.time.now() };
  return inspectCluster(
    { cluster, files, selectors: ["all"], runsChecks: command === "health" },
    ports,
    new AbortController(),
  );
}
