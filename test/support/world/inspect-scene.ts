import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { inspectCluster } from "../../../src/report/inspect/inspect-cluster.ts";
import { portsOf, type Scene } from "./operate-scene.ts";

/** Returns what `health` or `status` reports on the scene's cluster. */
export function inspect(scene: Scene, command: "health" | "status" = "health") {
  const { cluster, files } = scene.request("sync");
  const { access } = portsOf(scene.world, scene.world.process("laptop"), {});
  const ports = { openAccess: async () => access, redactor: createRedactor(), now: 0 };
  return inspectCluster(
    { cluster, files, selectors: ["all"], runsChecks: command === "health" },
    ports,
    new AbortController(),
  );
}
