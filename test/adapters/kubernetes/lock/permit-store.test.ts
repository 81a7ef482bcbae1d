import { expect, onTestFinished, test } from "vitest";
import { createCallApi } from "../../../../src/adapters/kubernetes/connection/call-api.ts";
import { createCredentials } from "../../../../src/adapters/kubernetes/connection/credentials.ts";
import { defaultRequestLimits as limits } from "../../../../src/adapters/kubernetes/connection/send-request.ts";
import { createPermitStore } from "../../../../src/adapters/kubernetes/lock/permit-store.ts";
import { startKubernetes } from "../../../support/start-kubernetes.ts";

const abortable = { signal: new AbortController().signal };

async function scene() {
  const { kubernetes } = await startKubernetes();
  const credentials = createCredentials(async () => kubernetes.kubeconfig(), { servers: [], route: {}, limits });
  onTestFinished(() => credentials.close());
  return { kubernetes, permits: createPermitStore(createCallApi(credentials, limits), "kube-system") };
}

test("revokeAny() fails if Kubernetes forbids the deletion", async () => {
  const { kubernetes, permits } = await scene();
  await permits.obtain(abortable);

  kubernetes.addFault({ kind: "error", code: 403, verbs: ["delete"] });
  await expect(permits.revokeAny(abortable)).rejects.toMatchObject({ status: 403 });
});
