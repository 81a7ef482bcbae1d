/**
 * Checks the kubelet and the extension services. Talos restarts a service when its config resource changes.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/kubelet_service.go, and runtime/extension_service.go.
 */
import * as z from "zod/mini";
import { isInSubnet } from "../../talos/fields/ip-address.ts";
import type { TalosResource } from "../probes.ts";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";

/** Checks that the kubelet runs with its latest config, and on an address that the config allows. */
export async function findKubeletMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const [[spec], running, addressMismatches] = await Promise.all([
    readResources(source, "k8s/KubeletSpecs.kubernetes.talos.dev", z.unknown()),
    readRunning(source),
    findNodeIpMismatches(source),
  ]);
  return [...addressMismatches, ...(spec ? compareStart("the kubelet", "kubelet", spec, running) : [])];
}

/** Checks that each extension service with a config exists, and runs with that config. */
export async function findExtensionMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const [configs, running] = await Promise.all([
    readResources(source, "runtime/ExtensionServiceConfigs.runtime.talos.dev", z.unknown()),
    readRunning(source),
  ]);

  return configs.flatMap((config) => {
    const id = `ext-${config.id}`;
    const state = source.facts.services.find((service) => service.id === id)?.state;
    if (state === undefined) return [openMismatch("no installed extension has a service that is configured", id)];
    if (state === "Running" || state === "Finished") return compareStart("an extension service", id, config, running);
    return [
      { ...openMismatch("an extension service doesn't run", `${id} is ${state}`), causes: [failureCause(id, config)] },
    ];
  });
}

/**
 * Lists the running services. Talos recreates a service's resource on each start, so `createdAt` is the start time.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/v1alpha1/service.go.
 */
export const readRunning = (source: MismatchSource) =>
  readResources(source, "runtime/Services.v1alpha1.talos.dev", z.unknown());

/** Returns a failing service's cause. It identifies the config by time, because versions restart at each boot. */
const failureCause = (id: string, { updatedAt }: TalosResource) => `${id} fails with the config of ${updatedAt}`;

/**
 * Checks that a running service started after its config last changed.
 * Even a healthy service gets a mismatch, in the state `past`. It only counts if a later check finds another start.
 */
export function compareStart(
  title: string,
  id: string,
  config: TalosResource,
  running: readonly TalosResource[],
): readonly Mismatch[] {
  const startedAt = running.find((service) => service.id === id)?.createdAt;
  if (startedAt === undefined) return [];

  // Skip version 1, which is created during the boot, when the clock can jump backward.
  if (config.version > 1 && startedAt < config.updatedAt)
    return [openMismatch(`${title} still has its old config`, id)];

  // A service that crashes late looks healthy between its restarts.
  const state = { kind: "past", mark: String(startedAt) } as const;
  return [{ text: `${title} keeps restarting`, detail: id, causes: [failureCause(id, config)], state }];
}

const subnets = z.nullish(z.array(z.string()));
const filterSchema = z.object({ validSubnets: subnets, excludeSubnets: subnets });

/**
 * Checks that the kubelet's addresses match the configured subnets.
 * If no address matches, Talos only logs a warning and keeps the old address, which is gone after the next boot.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/nodeip.go.
 */
async function findNodeIpMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const [[filter], [nodeIps]] = await Promise.all([
    readResources(source, "k8s/NodeIPConfigs.kubernetes.talos.dev", filterSchema),
    readResources(source, "k8s/NodeIPs.kubernetes.talos.dev", z.object({ addresses: subnets })),
  ]);
  if (filter === undefined || nodeIps === undefined) return [];

  const { validSubnets, excludeSubnets } = filter.spec;
  const rules = [...(validSubnets ?? []), ...(excludeSubnets ?? []).map((subnet) => `!${subnet}`)];
  if ((nodeIps.spec.addresses ?? []).every((address) => matchesSubnets(address, rules))) return [];

  return [openMismatch("no address of the node is valid for the kubelet", `nodeIP ${rules.join(" ")}`)];
}

/** Checks an address against Talos' subnet rules. One such as `!10.0.0.5/32` excludes it. The last match decides. */
export function matchesSubnets(address: string, rules: readonly string[]): boolean {
  const lastMatch = rules.findLast((rule) => isInSubnet(address, rule.replace(/^!/, "")));
  return lastMatch !== undefined && !lastMatch.startsWith("!");
}
