import { describe, expect, test } from "vitest";
import { createNotifier } from "../../../../src/adapters/notifications/create-notifier.ts";
import { alertmanagerClient } from "../../notifications/alertmanager-client.ts";
import { failed, problemsOf } from "../../notifications/notices.ts";
import { deployment } from "./objects.ts";
import { type ApiServer, abortable, mergePatch, openNamespace, type TestNamespace } from "./open-namespace.ts";
import { addNode, runPods } from "./play-kubelets.ts";

interface PodPort {
  readonly namespace: string;
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

export interface ServerWithPods extends ApiServer {
  /** Starts two replicas of Alertmanager, and returns their URLs. */
  startReplicas(): Promise<readonly string[]>;
  /** Lets the API server reach this URL at a port of a pod. Without a URL, nothing listens there. */
  route(pod: PodPort, url: string | undefined): void;
}

/** An Alertmanager behind a Service, which we reach through the API server's proxy. */
/** A pod that refuses would add its name or a status code. */
const withoutPod = /\/alertmanager: \D+$/;

export function describeService(openServer: () => Promise<ServerWithPods>): void {
  describe("Notifier with a Service", () => {
    test("posts an alert to each replica, and one silence for all", async () => {
      const { notifier, replicas } = await withAlertmanager(await openServer());

      expect(await problemsOf(notifier.send(failed))).toEqual([]);
      expect(await problemsOf(notifier.holdSilences(600))).toEqual([]);
      for (const { audible, silences } of replicas) {
        expect(await audible()).toEqual(["TalosOperationFailed"]);
        await expect.poll(silences).toHaveLength(1);
      }

      expect(await problemsOf(notifier.send({ ...failed, event: "succeeded" }))).toEqual([]);
      expect(await problemsOf(notifier.endSilences())).toEqual([]);
      for (const { alerts, silences } of replicas) expect([await alerts(), await silences()]).toEqual([[], []]);
    });

    test.for([0, 1])("uses the other replica while replica %i is dead, but still counts as ready", async (index) => {
      const { notifier, replicas } = await withAlertmanager(await openServer());
      replicas[index]?.disconnect();
      const other = replicas[1 - index];

      expect(await problemsOf(notifier.holdSilences(600))).toEqual([]);
      expect(await other?.silences()).toHaveLength(1);

      expect(await problemsOf(notifier.send(failed))).toHaveLength(1);
      expect(await problemsOf(notifier.endSilences())).toHaveLength(1);
      expect(await other?.audible()).toEqual(["TalosOperationFailed"]);
      expect(await other?.silences()).toEqual([]);
    });

    test("leaves out a pod that isn't ready or is being deleted, although the Service publishes it", async () => {
      const { notifier, replicas, send, countPods } = await withAlertmanager(await openServer());
      const status = { conditions: [{ type: "Ready", status: "False" }] };

      await send("PATCH", `${replicas[0]?.path}/status`, { status }, mergePatch);
      await expect.poll(countPods).toBe(1);

      await send("DELETE", `${replicas[1]?.path}`);
      await expect.poll(() => problemsOf(notifier.send(failed))).toEqual([expect.stringMatching(withoutPod)]);
    });

    test("names a Service that doesn't exist", async () => {
      const scene = await openNamespace(openServer);

      const problems = await problemsOf(notifierOf(scene).send(failed));
      expect(problems).toEqual([expect.stringMatching(scene.namespace + withoutPod.source)]);
    });
  });
}

const port = 9093;

/** Like the one that the Prometheus operator creates. */
const service = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "alertmanager" },
  spec: {
    clusterIP: "None",
    publishNotReadyAddresses: true,
    selector: { app: "alertmanager" },
    ports: [
      { name: "tcp-mesh", port: port + 1 },
      { name: "http-web", port },
    ],
  },
};

async function withAlertmanager(server: ServerWithPods) {
  const scene = await openNamespace(async () => server);
  await addNode(scene);
  const running = runPods(scene, 2, [deployment(scene, "alertmanager", 2), service]);
  const [urls, pods] = await Promise.all([server.startReplicas(), running]);

  const replicas = await Promise.all(
    pods.map(async (pod, index) => {
      // The API server keeps its connections, so each pod needs an address of its own.
      const address = `10.${Buffer.from(pod.uid.slice(0, 6), "hex").join(".")}`;
      const status = { podIP: address, podIPs: [{ ip: address }] };
      await scene.succeed("PATCH", `${pod.path}/status`, { status }, mergePatch);

      const route = (url?: string) => server.route({ ...pod, address, port }, url);
      route(urls[index]);
      return { ...alertmanagerClient(urls[index] ?? ""), path: pod.path, disconnect: () => route() };
    }),
  );

  const countPods = async () => (await scene.reachService(`${scene.namespace}/alertmanager`, port, abortable)).length;
  await expect.poll(countPods).toBe(2);
  return { ...scene, replicas, countPods, notifier: notifierOf(scene) };
}

function notifierOf({ namespace, reachService }: TestNamespace) {
  const address = { service: `${namespace}/alertmanager` };
  const target = { type: "alertmanager", address, also: [], silence: [{ alertname: "KubeletDown" }] } as const;
  return createNotifier({ name: "main", notifications: [target] }, { environment: {}, reachService });
}
