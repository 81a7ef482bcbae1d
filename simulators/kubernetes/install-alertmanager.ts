import { systemClock } from "../clock.ts";
import { SilenceStore } from "../services/silence-store.ts";
import { type Alertmanager, type AlertmanagerOptions, startAlertmanager } from "../services/start-alertmanager.ts";
import type { JsonObject } from "./objects/json.ts";
import type { SimulatedKubernetes } from "./simulated-kubernetes.ts";

export interface InstalledAlertmanager {
  /** The value for the setting: `observability/alertmanager-operated`. */
  readonly service: string;
  /** One for each pod, from `alertmanager-0` on. */
  readonly replicas: readonly Alertmanager[];
  stop(): Promise<void>;
}

interface InstallOptions extends Pick<AlertmanagerOptions, "clock"> {
  /** Default: 1. */
  readonly replicas?: number;
}

const namespace = "observability";
const serviceName = "alertmanager-operated";
const labels = { app: "alertmanager" };
const port = 9093;

/** Runs Alertmanager as a StatefulSet behind a Service. A replica forgets its alerts when its pod is deleted. */
export async function installAlertmanager(
  kubernetes: SimulatedKubernetes,
  { replicas: count = 1, clock = systemClock }: InstallOptions = {},
): Promise<InstalledAlertmanager> {
  const silences = new SilenceStore(clock);
  const replicas = await Promise.all(Array.from({ length: count }, () => startAlertmanager({ clock, silences })));

  for (const [index, replica] of replicas.entries()) {
    const name = `alertmanager-${index}`;
    kubernetes.podUrls.set(`${namespace}/${name}:${port}`, replica.url);
    kubernetes.api.store.onChange(({ before, after }) => {
      if (before?.metadata.name === name && after === undefined) replica.restart();
    });
  }

  for (const manifest of listManifests(count)) kubernetes.apply(manifest);
  kubernetes.settle();

  const stop = async () => void (await Promise.all(replicas.map((replica) => replica.stop())));
  return { service: `${namespace}/${serviceName}`, replicas, stop };
}

function listManifests(replicas: number): readonly JsonObject[] {
  const ports = [
    { name: "tcp-mesh", port: port + 1 },
    { name: "http-web", port },
  ];
  const containers = [{ name: "alertmanager", image: "quay.io/prometheus/alertmanager:v0.28.1" }];
  const template = { metadata: { labels }, spec: { containers } };

  return [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { namespace, name: serviceName },
      spec: { clusterIP: "None", publishNotReadyAddresses: true, selector: labels, ports },
    },
    {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { namespace, name: "alertmanager" },
      spec: { replicas, serviceName, selector: { matchLabels: labels }, template },
    },
  ];
}
