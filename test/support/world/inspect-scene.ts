import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { inspectCluster } from "../../../src/report/inspect/inspect-cluster.ts";
import { portsOf, type Scene } from "./operate-scene.ts";

/** Returns what `health` reports on the scene's cluster. */
export function inspect(scene: Scene) {
  const { cluster, files } = scene.request("sync");
  const { access } = portsOf(scene.world, scene.world.process("laptop"), {});
  const ports = { openAccess: async () => access, redactor: createRedactor(), now: 0 };
  return inspectCluster({ cluster, files, selectors: ["all"], runsChecks: true }, ports, new AbortController());
}
