/**
 * Probes the cluster's endpoint and virtual IPs. Our client falls back to node addresses, which hides their failure.
 */

import * as z from "zod/mini";
import { virtualIpPlaces } from "../../diff/dangers/cluster-rules.ts";
import { valuesAt } from "../../diff/dangers/watched-value.ts";
import { UserError } from "../../shared/errors.ts";
import { readResources } from "../effects/mismatch.ts";
import { hasAddress } from "../kubernetes-objects.ts";
import type { NodeFacts } from "../observation.ts";
import { type Probe, type ProbeSource, toOutcome } from "./probe.ts";

/** Runs a probe once on a control plane node (with the empty subject), and not at all on a worker. */
const onControlPlane = ({ node }: ProbeSource) => (node.role === "controlplane" ? [""] : []);

export const endpoint: Probe = {
  topic: "the cluster's endpoint",
  description: "The runner can reach the cluster's endpoint",
  needsOtherHost: true,
  isShared: true,
  use: "health",
  onlyWarns: true,
  consents: ["control-plane", "identity", "network"],
  subjects: onControlPlane,
  describeProbeFailure: () => "the cluster's endpoint is unreachable",
  test: async ({ kubernetes, signal }) => {
    const answer = await kubernetes.reachesEndpoint({ signal });
    if (answer === "unresolved") return { state: "unknown", whyUntested: "the runner can't resolve its name" };
    return toOutcome(answer);
  },
};

/** Tests that the node could hold its virtual IPs. It passes if there are none, so that adding one is tested too. */
export const virtualIpLink: Probe = {
  topic: "virtual IPs",
  description: "The link of each virtual IP exists and is up, so that the node could hold it",
  use: "always",
  subjects: onControlPlane,
  describeProbeFailure: () => "it can't hold the virtual IP, because the configured link is missing or down",
  test: async (source) => {
    const wanted = await readVirtualIps(source);
    if (wanted.length === 0) return { state: "works" };

    const addresses = await readEligibleVirtualIps(source);
    return toOutcome(wanted.every((address) => hasAddress({ addresses }, address)));
  },
};

export const virtualIpHolder: Probe = {
  topic: "virtual IPs",
  description: "Each virtual IP has a holder",
  use: "always",
  needsOtherHost: true,
  isShared: true,
  subjects: onControlPlane,
  describeProbeFailure: () => "no node holds the virtual IP",
  test: async (source) => {
    const wanted = await readVirtualIps(source);
    const areHeldBy = (nodes: readonly NodeFacts[]) => {
      const addresses = nodes.flatMap(({ virtualAddresses }) => virtualAddresses);
      return wanted.every((address) => hasAddress({ addresses }, address));
    };
    return toOutcome(areHeldBy([source.facts]) || areHeldBy(await source.readControlPlane()));
  },
};

/**
 * Reads the virtual IPs from the config, as Talos creates no resource for an interface whose selector matches no link.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/device_config.go.
 */
async function readVirtualIps(source: ProbeSource): Promise<readonly string[]> {
  const config = await source.readConfig();
  if (config === undefined)
    throw new UserError(`Cannot read the config of ${source.node.name}`, { code: "credential_invalid" });

  return valuesAt(config, ...virtualIpPlaces).map(({ text }) => text);
}

const operatorSchema = z.object({ linkName: z.string(), vip: z.optional(z.object({ ip: z.string() })) });
const linkSchema = z.object({ operationalState: z.string() });

/**
 * Lists the virtual IPs in whose election the node takes part: those whose link state is `up` or `unknown`.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/operator_spec.go.
 */
async function readEligibleVirtualIps(source: ProbeSource): Promise<readonly string[]> {
  const [operators, links] = await Promise.all([
    readResources(source, "network/OperatorSpecs.net.talos.dev", operatorSchema),
    readResources(source, "network/LinkStatuses.net.talos.dev", linkSchema),
  ]);
  const usable = links.filter(({ spec }) => ["up", "unknown"].includes(spec.operationalState)).map(({ id }) => id);
  return operators.flatMap(({ spec: { linkName, vip } }) => (vip && usable.includes(linkName) ? [vip.ip] : []));
}
