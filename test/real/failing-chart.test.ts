import { expect, test } from "vitest";
import { localChart } from "../../simulators/helm/programs.ts";
import { documents, startApps } from "../support/start-apps.ts";
import { startStubApi } from "../support/stub-api.ts";

test.for(["./chart", "oci://REGISTRY/chart"])("bootstrap crds names the release that fails with %s", async (source) => {
  const registry = new URL(await startStubApi(() => ({ status: 404, body: "" })));
  const chart = source.replace("REGISTRY", registry.host);
  const releases = [
    { name: "good", namespace: "default", chart: localChart("app") },
    { name: "broken", namespace: "default", chart, version: "1.0.0", plainHttp: true },
  ];
  const files = {
    "bootstrap/helmfile/crds.yaml": documents({ releases }),
    "bootstrap/helmfile/chart/Chart.yaml": documents({ apiVersion: "v2", name: "chart", version: "1.0.0" }),
    "bootstrap/helmfile/chart/templates/a.yaml": '{{ fail "no luck" }}',
  };
  const { run } = await startApps(files, { path: process.env["PATH"] });
  expect((await run("crds")).reason).toMatchObject({
    code: "helmfile_failed",
    message: expect.stringContaining("crds.yaml: release broken: "),
  });
});
