/** The static pods that the user adds with `machine.pods` or KubeStaticPodConfig. */
import { isMissing, objectsIn, valueAt } from "../../config-view.ts";
import { asObject, asText, type JsonObject } from "../../kubernetes/objects/json.ts";
import { staticPods } from "./control-plane-controllers.ts";
import { anyOutput, type Controller, type ControllerContext } from "./controller.ts";
import type { Output, WrittenOutput } from "./outputs.ts";

const configController = "k8s.StaticPodConfigController";

export const podControllers: readonly Controller[] = [
  { name: configController, run: writeManifests },
  {
    name: "k8s.KubeletStaticPodController",
    input: (machine) => machine.readsPods && anyOutput(machine),
    run: ({ machine, outputs, replace }) => {
      const pods = outputs.list(staticPods).filter(({ owner }) => owner === configController && machine.readsPods);
      const statuses = pods.flatMap((pod) => describeStatus(pod, machine.nodeName));
      replace("StaticPodStatuses.kubernetes.talos.dev", statuses);
    },
  },
];

function writeManifests({ config, replace }: ControllerContext): string | undefined {
  const documents = config.ofKind("KubeStaticPodConfig").map(({ pod }) => asObject(pod));
  const pods = [...objectsIn(config.at("machine.pods")), ...documents];
  if (pods.some((pod) => nameOf(pod) === "")) return "name is missing in static pod metadata";

  const manifests = pods.map((pod) => ({ id: `${namespaceOf(pod)}-${nameOf(pod)}`, spec: pod }));
  replace(staticPods, manifests);
  return undefined;
}

/** The kubelet ignores a pod without containers. A pod whose image has `no-such` stays pending. */
function describeStatus({ spec: pod, updated }: WrittenOutput, nodeName: string): readonly Output[] {
  const containers = objectsIn(valueAt(pod, "spec.containers"));
  if (containers.length === 0) return [];

  const ready = !containers.some(({ image }) => isMissing(image));
  const spec = {
    phase: ready ? "Running" : "Pending",
    conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
    startTime: updated.toISOString().replace(/\.\d+/, ""),
    containerStatuses: containers.map(({ name }) => ({ name: asText(name), ready, restartCount: 0 })),
  };
  return [{ id: `${namespaceOf(pod)}/${nameOf(pod)}-${nodeName}`, spec }];
}

const nameOf = (pod: JsonObject): string => asText(valueAt(pod, "metadata.name"));

const namespaceOf = (pod: JsonObject): string => asText(valueAt(pod, "metadata.namespace")) || "default";
