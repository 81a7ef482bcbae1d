/**
 * Checks that etcd runs with its latest settings. Before Talos 1.15, a reboot activates them, and nothing is read.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/{spec,service}.go.
 */
import * as z from "zod/mini";
import { hasFeature } from "../../talos/releases.ts";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";
import { compareStart, matchesSubnets, readRunning } from "./service-mismatches.ts";

const texts = z.nullish(z.array(z.string()));
const configSchema = z.object({
  image: z.string(),
  extraArgs: z.nullish(z.record(z.string(), z.object({ values: texts }))),
  advertiseValidSubnets: texts,
  listenValidSubnets: texts,
});
const addressSchema = z.object({ advertisedAddresses: texts, listenPeerAddresses: texts });
const pkiSchema = z.object({ caFingerprint: z.string() });
const serviceSchema = z.object({ image: z.string(), args: texts, caFingerprint: z.string() });

type EtcdConfig = z.infer<typeof configSchema>;

/** Follows the settings from the config to the running service. The health checks report an etcd that isn't running. */
export async function findEtcdMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  if (source.node.role !== "controlplane" || !hasFeature(source.facts.version, "restarts-etcd")) return [];

  const [[config], [addresses], [pki], [service], running] = await Promise.all([
    readResources(source, "etcd/EtcdConfigs.etcd.talos.dev", configSchema),
    readResources(source, "etcd/EtcdSpecs.etcd.talos.dev", addressSchema),
    readResources(source, "etcd/PKIStatuses.etcd.talos.dev", pkiSchema),
    readResources(source, "etcd/EtcdServiceSpecs.etcd.talos.dev", serviceSchema),
    readRunning(source),
  ]);
  if (config === undefined) return [];

  const subnetMismatches = compareSubnets(config.spec, addresses?.spec);
  if (subnetMismatches.length > 0 || service === undefined) return subnetMismatches;

  const isCurrent =
    service.spec.image === config.spec.image &&
    service.spec.caFingerprint === pki?.spec.caFingerprint &&
    listFlags(config.spec).every((flag) => service.spec.args?.includes(flag));
  if (isCurrent) return compareStart("etcd", "etcd", service, running);
  return [openMismatch("etcd still has its old config", "etcd", [config.updatedAt, pki?.spec.caFingerprint])];
}

/** If no address matches, Talos silently keeps etcd's old settings, and doesn't start etcd at the next boot. */
function compareSubnets(config: EtcdConfig, chosen: z.infer<typeof addressSchema> = {}): readonly Mismatch[] {
  const compare = (field: string, subnets: readonly string[], addresses: readonly string[]) => {
    const isValid = addresses.length > 0 && addresses.every((address) => matchesSubnets(address, subnets));
    if (subnets.length === 0 || isValid) return [];
    return [openMismatch("no address of the node is valid for etcd", `${field} ${subnets.join(" ")}`)];
  };
  return [
    ...compare("advertisedSubnets", config.advertiseValidSubnets ?? [], chosen.advertisedAddresses ?? []),
    ...compare("listenSubnets", config.listenValidSubnets ?? [], chosen.listenPeerAddresses ?? []),
  ];
}

function listFlags({ extraArgs }: EtcdConfig): readonly string[] {
  return Object.entries(extraArgs ?? {}).flatMap(
    ([name, { values }]) => values?.map((one) => `--${name}=${one}`) ?? [],
  );
}
