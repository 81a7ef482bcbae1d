import { systemClock } from "../../../simulators/clock.ts";
import { SilenceStore } from "../../../simulators/services/silence-store.ts";
import { startAlertmanager } from "../../../simulators/services/start-alertmanager.ts";
import { atEnd } from "../../support/at-end.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";
import { describeContract } from "./contract/describe-contract.ts";

// The tests' nodes send no heartbeats.
const timing = { nodeLostMs: 3_600_000 };

describeContract(async () => {
  const { kubernetes } = await startKubernetes({ timing });
  return {
    kubeconfig: () => kubernetes.kubeconfig(),
    compact: () => kubernetes.compact(),
    route({ namespace, name, port }, url) {
      if (url === undefined) kubernetes.podUrls.delete(`${namespace}/${name}:${port}`);
      else kubernetes.podUrls.set(`${namespace}/${name}:${port}`, url);
    },
    async startReplicas() {
      const silences = new SilenceStore(systemClock);
      const replicas = await Promise.all([startAlertmanager({ silences }), startAlertmanager({ silences })]);
      for (const { stop } of replicas) atEnd(stop);
      return replicas.map(({ url }) => url);
    },
  };
});
