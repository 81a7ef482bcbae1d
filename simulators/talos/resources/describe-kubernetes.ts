/** The resources for KubePrism, the status of static pods, and bootstrap manifests. */
import { bootstrapManifests } from "../../kubernetes/bootstrap-manifests.ts";
import { readComponents } from "../../kubernetes/controllers/read-components.ts";
import { staticComponents } from "../../kubernetes/controllers/static-components.ts";
import { inlineManifests } from "../../kubernetes/inline-manifests.ts";
import type { Machine } from "../state/machine.ts";
import { describeResource, describeValue } from "./describe-resource.ts";
import { encodeYamlSpec, type SpecData } from "./encode-spec.ts";
import type { ResourceDescription } from "./resource-store.ts";

type Describe = (machine: Machine) => readonly ResourceDescription[];

const configured =
  (describe: Describe): Describe =>
  (machine) =>
    machine.inMaintenance ? [] : describe(machine);

const controlPlane = (describe: Describe): Describe =>
  configured((machine) => (machine.role === "controlplane" ? describe(machine) : []));

export const kubernetesDescribers = {
  "KubePrismStatuses.kubernetes.talos.dev": configured((machine) => [describeKubePrism(machine)]),
  "Manifests.kubernetes.talos.dev": controlPlane((machine) =>
    [...bootstrapManifests(readComponents(machine)), ...inlineManifests(machine.activeConfig)].map(
      ({ name, objects }) => {
        const items = objects.map((object) => ({ object: object as SpecData })); // manifests hold no null
        const described = describeResource("Manifests.kubernetes.talos.dev", name, { items });
        return { ...described, yamlSpec: encodeYamlSpec(items.map(({ object }) => object)) };
      },
    ),
  ),
  "StaticPodStatuses.kubernetes.talos.dev": controlPlane(describePodStatuses),
} as const;

function describeKubePrism({ cluster }: Machine): ResourceDescription {
  const spec = {
    host: "127.0.0.1:7445",
    healthy: cluster.machines.some(({ role, broken }) => role === "controlplane" && !broken.closesApiPort),
  };
  return describeResource("KubePrismStatuses.kubernetes.talos.dev", "k8s-loadbalancer", spec);
}

/** Talos drops the statuses while the kubelet is down, and gets none from a kubelet that it can't read. */
function describePodStatuses({ readsPods, podStatuses, podsReady, nodeName }: Machine): readonly ResourceDescription[] {
  if (!readsPods) return [];
  const pods = podStatuses ?? staticComponents.map((name) => ({ name, ready: podsReady, restarts: 0 }));
  return pods.map(({ name, ready, restarts }) =>
    describeValue("StaticPodStatuses.kubernetes.talos.dev", `kube-system/${name}-${nodeName}`, {
      phase: "Running",
      conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
      containerStatuses: [{ name, ready, restartCount: restarts }],
    }),
  );
}
