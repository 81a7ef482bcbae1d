/** Builds a machine's resources of one type, in the format of its Talos version. */

import type { Machine } from "../state/machine.ts";
import { clusterDescribers } from "./describe-cluster.ts";
import { diskDescribers } from "./describe-disks.ts";
import { kubernetesDescribers } from "./describe-kubernetes.ts";
import { describeOutputs } from "./describe-outputs.ts";
import { describeResourceTypes } from "./describe-resource-types.ts";
import { systemDescribers } from "./describe-system.ts";
import type { ResourceDescription } from "./resource-store.ts";

export type Describer = (machine: Machine) => readonly ResourceDescription[];

/** Empty for types that aren't simulated. The caller checks whether the version has the type. */
export function describeMachine(machine: Machine, type: string): readonly ResourceDescription[] {
  if (type.endsWith(".meta.cosi.dev")) return describeResourceTypes(machine.profile).filter((one) => one.type === type);
  return [...(describers.get(type)?.(machine) ?? []), ...describeOutputs(machine, type)];
}

const describers: ReadonlyMap<string, Describer> = new Map([
  ...Object.entries(systemDescribers),
  ...Object.entries(diskDescribers),
  ...Object.entries(clusterDescribers),
  ...Object.entries(kubernetesDescribers),
]);
