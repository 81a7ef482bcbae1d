/** The CLI, TCP and WireGuard are real. The nodes and Kubernetes are simulated. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { outputOf } from "./support/run-program.ts";

const namespaces = ["--map-root-user", "--net", "--mount", "--pid", "--mount-proc", "--kill-child"];
const script = join(import.meta.dirname, "support/tunnel/upgrade-through-tunnel.ts");
// Otherwise an upgrade that hangs would outlive the test.
const limit = ["--signal=KILL", "280"];

test("an upgrade goes on after its drain has cut the tunnel", async () => {
  const upgrade = [process.execPath, script, await temporaryFolder()];
  const { stdout, stderr, ...result } = JSON.parse(
    await outputOf("timeout", [...limit, "unshare", ...namespaces, ...upgrade]),
  );

  expect(result, stdout + stderr).toEqual({
    code: 0,
    events: ["cut", "restored", "Reboot m2", "Reboot m3", "Reboot m1"],
    versions: ["v1.13.9", "v1.13.9", "v1.13.9"],
    violations: [],
  });
});
