import { expect, test } from "vitest";
import { localChart } from "../../simulators/helm/programs.ts";
import { documents, startApps } from "../support/apps-scene.ts";

// Nothing listens on port 1.
test.for(["./chart", "oci://127.0.0.1:1/chart"])(
  "bootstrap crds names the release that fails with %s",
  async (chart) => {
    const releases = [
      { name: "good", namespace: "default", chart: localChart("app") },
      { name: "broken", namespace: "default", chart, version: "1.0.0" },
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
  },
);
