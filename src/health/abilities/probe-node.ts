/** The probes that every change and `health` use. After a change to the list, run `npm run generate:docs`. */

import { UserError } from "../../shared/errors.ts";
import type { AbilitySource, Outcome, Probe } from "./ability.ts";
import { apiClients, kubeletRoute } from "./api-server.ts";
import { endpoint, virtualIpHolder, virtualIpLink } from "./endpoint.ts";
import { podNetwork } from "./pod-network.ts";
import { daemonSets } from "./pods.ts";
import { names, registries, time } from "./way-out.ts";

/** Causes come before their effects. */
export const probes: ReadonlyMap<string, Probe> = new Map([
  ["names", names],
  ["registry", registries],
  ["time", time],
  ["api-client", apiClients],
  ["virtual-ip-link", virtualIpLink],
  ["virtual-ip-holder", virtualIpHolder],
  ["endpoint", endpoint],
  ["kubelet-route", kubeletRoute],
  ["daemon-set", daemonSets],
  ["pod-network", podNetwork],
]);

export interface Ability {
  /** The names of the probe and of its subject, as the journal stores them: `registry:ghcr.io/siderolabs/flannel`. */
  readonly key: string;
  readonly probe: Probe;
  readonly subject: string;
}

export type TestedAbility = Ability & Outcome;

/** Lists what can be tested on a node now. */
export function listAbilities(source: AbilitySource): readonly Ability[] {
  const keys = [...probes].flatMap(([name, { subjects }]) =>
    (subjects?.(source) ?? [""]).map((one) => `${name}:${one}`),
  );
  return parseAbilities([...new Set(keys)]);
}

/** Reads the keys of abilities. It leaves out those that only another version of talos-chatops knows. */
export function parseAbilities(keys: readonly string[]): readonly Ability[] {
  return keys.flatMap((key) => {
    const [name = "", ...rest] = key.split(":");
    const probe = probes.get(name);
    return probe === undefined ? [] : [{ key, probe, subject: rest.join(":") }];
  });
}

/** Tests the abilities at the same time. One that can't be tested is `unknown`. Rejects only if the signal aborts. */
export function testAbilities(source: AbilitySource, abilities: readonly Ability[]): Promise<readonly TestedAbility[]> {
  const test = async ({ key, probe, subject }: Ability): Promise<TestedAbility> => {
    try {
      return { key, probe, subject, ...(await probe.test(source, subject)) };
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return { key, probe, subject, state: error.code === "credential_invalid" ? "gone" : "unknown" };
    }
  };
  return Promise.all(abilities.map(test));
}
