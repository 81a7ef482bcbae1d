/** Turns a kubeconfig into the probe, control and lock of a cluster. */

import type { KubernetesProbe, ObjectProbe } from "../../health/probes.ts";
import type { AuditTrail } from "../../operations/ports/audit-trail.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import type { ClusterSigner } from "../../operations/ports/cluster-signer.ts";
import type { KubernetesControl } from "../../operations/ports/kubernetes-control.ts";
import type { Leftovers } from "../../operations/ports/leftovers.ts";
import type { ReachService } from "../../operations/ports/notifier.ts";
import type { ClusterRoute } from "../../shared/proxy/choose-proxy.ts";
import { createHistoryStore } from "./audit/history-store.ts";
import { postEvent } from "./audit/post-event.ts";
import { createCallApi } from "./connection/call-api.ts";
import { createCredentials, type NodeServers } from "./connection/credentials.ts";
import { defaultRequestLimits, type RequestLimits } from "./connection/send-request.ts";
import { createControl } from "./control/create-control.ts";
import { createServiceProxy } from "./control/reach-service.ts";
import { createTestPodControl } from "./control/test-pods.ts";
import { workingKubeconfig } from "./control/working-kubeconfig.ts";
import { createLeftovers } from "./leftovers/create-leftovers.ts";
import { createClusterLock } from "./lock/create-cluster-lock.ts";
import { createTimers, type Timers } from "./lock/lease-clock.ts";
import { createCallVia, createServerProbe } from "./reading/ask-one-server.ts";
import { createProbe } from "./reading/create-probe.ts";
import { createUpgraderReader } from "./reading/create-upgrader-reader.ts";

export interface KubernetesOptions extends NodeServers {
  /** Returns the kubeconfig's text. Called on first use, and again if its certificate is rejected. */
  readonly kubeconfig: () => Promise<string>;
  /** Default: no proxy. */
  readonly route?: ClusterRoute;
  readonly lockNamespace: string;
  /** Signs and verifies the journal. */
  readonly signer: ClusterSigner;
  readonly now: () => Date;
  readonly limits?: Partial<RequestLimits>;
  readonly timers?: Timers;
}

export interface KubernetesConnection {
  readonly probe: KubernetesProbe & ObjectProbe;
  readonly control: KubernetesControl;
  readonly lock: ClusterLock;
  readonly leftovers: Leftovers;
  readonly audit: AuditTrail;
  readonly reachService: ReachService;
  close(): void;
}

/** Creates the probe, the control and the lock for a cluster's Kubernetes API. Connects on first use. */
export function connectKubernetes(options: KubernetesOptions): KubernetesConnection {
  const { lockNamespace, signer, now, route = {}, timers = createTimers() } = options;
  const limits = { ...defaultRequestLimits, ...options.limits };
  const credentials = createCredentials(options.kubeconfig, { ...options, route, limits });
  const call = createCallApi(credentials, limits);
  const via = createCallVia(call, credentials, limits);
  const control = { ...createControl(call, now), ...createTestPodControl(via) };

  return {
    probe: {
      ...createProbe(
        via,
        createUpgraderReader(call, () => timers.elapsedMs()),
      ),
      ...createServerProbe(credentials, limits),
      readObject: control.readObject,
      previewObject: control.previewObject,
    },
    control: { ...control, kubeconfig: (abortable) => workingKubeconfig(credentials, { limits, route }, abortable) },
    lock: createClusterLock(call, { namespace: lockNamespace, signer, now, timers }),
    leftovers: createLeftovers(call, lockNamespace),
    audit: {
      ...createHistoryStore(call, lockNamespace),
      postEvent: (event, abortable) => postEvent(call, event, abortable),
    },
    reachService: createServiceProxy(call),
    close: credentials.close,
  };
}
