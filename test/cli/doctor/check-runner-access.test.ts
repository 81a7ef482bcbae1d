import { expect, it } from "vitest";
import { checkRunnerAccess } from "../../../src/cli/doctor/check-runner-access.ts";
import { memoryFiles } from "../../support/memory-files.ts";

it("checkRunnerAccess() matches no binding to an alias whose anchor isn't found", async () => {
  const files = memoryFiles({
    "runner/release.yaml": "kind: RunnerSet\nnames: [&app runner]\nserviceAccountName: *app\n",
    "rbac/flux.yaml": "kind: ClusterRoleBinding\nroleRef:\n  name: cluster-admin\n",
  });
  expect(await checkRunnerAccess(files, new AbortController().signal)).toEqual([]);
});
