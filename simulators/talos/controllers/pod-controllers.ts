/** The static pods that the user adds with `machine.pods` or KubeStaticPodConfig. */
import { isMissing, objectsIn, valueAt } from "../../config-view.ts";
import { asObject, asText, type JsonObject } from "../../kubernetes/objects/json.ts";
import { staticPods } from "./control-plane-controllers.ts";
import type { ControlledMachine } from "./controlled-machine.ts";
import { anyOutput, type Controller, type ControllerContext, isControlPlane } from "./controller.ts";
import type { WrittenOutput } from "./outputs.ts";

type UserPod = {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly status: JsonObject;
};

const configController = "k8s.StaticPodConfigController";

export const podControllers: readonly Controller[] = [
  { name: configController, run: writeManifests },
  {
    name: "k8s.KubeletStaticPodController",
    runsOn: isControlPlane,
    input: (machine) => machine.readsPods && anyOutput(machine),
    run: ({ machine, replace }) => {
      const pods = machine.readsPods ? listUserPods(machine) : [];
      const statuses = pods.map(({ metadata, status }) => ({
        id: `${metadata.namespace}/${metadata.name}`,
        spec: status,
      }));
      replace("StaticPodStatuses.kubernetes.talos.dev", statuses);
    },
  },
];

/** Lists the user's static pods as the kubelet does. Talos copies their statuses only on control plane nodes. */
export function listUserPods({ controllers, nodeName }: ControlledMachine): readonly UserPod[] {
  const manifests = controllers.outputs.list(staticPods).filter(({ owner }) => owner === configController);
  return manifests.flatMap((manifest) => describePod(manifest, nodeName));
}

function writeManifests({ config, replace }: ControllerContext): string | undefined {
  const documents = config.ofKind("KubeStaticPodConfig").map(({ pod }) => asObject(pod));
  const pods = [...objectsIn(config.at("machine.pods")), ...documents];
  if (pods.some((pod) => nameOf(pod) === "")) return "name is missing in static pod metadata";

  const manifests = pods.map((pod) => ({ id: `${namespaceOf(pod)}-${nameOf(pod)}`, spec: pod }));
  replace(staticPods, manifests);
  return undefined;
}

/** The kubelet ignores a pod without containers. A pod whose image has `no-such` stays pending. */
function describePod({ spec: pod, updated }: WrittenOutput, nodeName: string): readonly UserPod[] {
  const containers = objectsIn(valueAt(pod, "spec.containers"));
  if (containers.length === 0) return [];

  const ready = !containers.some(({ image }) => isMissing(image));
  const startedAt = updated.toISOString().replace(/\.\d+/, "");
  const state: JsonObject = ready ? { running: { startedAt } } : { waiting: { reason: "ErrImagePull" } };
  const status = {
    phase: ready ? "Running" : "Pending",
    conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
    containerStatuses: containers.map(({ name }) => ({ name: asText(name), ready, restartCount: 0, state })),
  };
  return [{ metadata: { name: `${nameOf(pod)}-${nodeName}`, namespace: namespaceOf(pod) }, status }];
}

const nameOf = (pod: JsonObject): string => asText(valueAt(pod, "metadata.name"));

const namespaceOf = (pod: JsonObject): string => asText(valueAt(pod, "metadata.namespace")) || "default";
