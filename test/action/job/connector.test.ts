import { expect, it } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import { formatTalosconfig } from "../../../simulators/talos/talosconfig.ts";
import { chooseCluster } from "../../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { quietJob } from "../../support/quiet-job.ts";

const settings = `clusters:
  main:
    config: { base: base.yaml }
    secrets: { environment: [PASSWORD] }
    nodes: { w1: { address: 192.0.2.11, role: worker } }
`;

const cases = ["plan", "operate"].flatMap((phase) =>
  ["summer-2024", "orchard", "739146"].map((secret) => [phase, secret]),
);

it.each(cases)(
  "withCluster() in the %s job redacts %s from its error, and confirms no guess",
  async (phase, secret) => {
    const authority = createAuthority();
    const client = authority.issueClient({ roles: ["os:admin"] });
    const context = { name: "main", endpoints: ["192.0.2.11"], authority: authority.certificate, client };
    const { connector, publisher } = quietJob({
      INPUT_TALOSCONFIG: formatTalosconfig([context]),
      INPUT_PHASE: phase,
      PASSWORD: secret,
    });
    const files = memoryFiles({ ".github/talos-chatops.yaml": settings, "base.yaml": "version: v1alpha1" });
    const cluster = chooseCluster(await readSettings(files), { selectors: [] });

    const failing = connector.withCluster(cluster, files, async ({ access }) => {
      const store = access.stores.find(({ scheme }) => scheme === "env");
      await store?.read([{ scheme: "env", path: "PASSWORD", text: "env://PASSWORD" }], new AbortController());
      throw new UserError(`Cannot use ${secret}`, { code: "input_invalid" });
    });

    await expect(failing).rejects.toThrow("Cannot use <secret>");
    const guesses = `help summer-2023 ${secret}`;
    expect(publisher.redactor.text(guesses)).toBe(guesses);
    expect(publisher.isClean([guesses])).toBe(true);
  },
);
