import { expect, it } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import { formatTalosconfig } from "../../../simulators/talos/talosconfig.ts";
import { chooseCluster } from "../../../src/cluster/choose-cluster.ts";
import { readSettings } from "../../../src/cluster/read-settings.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { quietJob } from "../../support/quiet-job.ts";

const settings = `clusters:
  main:
    config: { base: base.yaml }
    secrets: { environment: [PASSWORD] }
    nodes: { w1: { address: 192.0.2.11, role: worker } }
`;

it("withUnapproved() redacts its own error, and confirms no guess in the rest of the run", async () => {
  const authority = createAuthority();
  const client = authority.issueClient({ roles: ["os:admin"] });
  const context = { name: "main", endpoints: ["192.0.2.11"], authority: authority.certificate, client };
  const { connector, publisher } = quietJob({
    INPUT_TALOSCONFIG: formatTalosconfig([context]),
    PASSWORD: "summer-2024",
  });
  const files = memoryFiles({ ".github/talos-chatops.yaml": settings, "base.yaml": "version: v1alpha1" });
  const cluster = chooseCluster(await readSettings(files), { selectors: [] });

  const failing = connector.withUnapproved(cluster, files, async ({ access }) => {
    const store = access.stores.find(({ scheme }) => scheme === "env");
    await store?.read([{ scheme: "env", path: "PASSWORD", text: "env://PASSWORD" }], new AbortController());
    throw new UserError("Cannot use summer-2024", { code: "input_invalid" });
  });

  await expect(failing).rejects.toThrow("Cannot use <secret>");
  expect(publisher.redactor.text("help summer-2023 summer-2024")).toBe("help summer-2023 summer-2024");
});
