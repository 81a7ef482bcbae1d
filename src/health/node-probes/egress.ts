/** Probes outbound access. Without it, a node looks healthy until it pulls an image or waits for time sync at boot. */

import * as z from "zod/mini";
import { parseImageReference } from "../../talos/images/image-reference.ts";
import { defaultTimeServer } from "../../talos/time-servers.ts";
import { type MismatchSource, readResources } from "../effects/mismatch.ts";
import type { KubernetesPod } from "../observation.ts";
import { listMirrorUrls } from "./mirrors.ts";
import { type Probe, type ProbeSource, toOutcome } from "./probe.ts";

export const names: Probe = {
  topic: "nameservers",
  description: "The node can reach a nameserver",
  needsOtherHost: true,
  use: "health",
  onlyWarns: true,
  describeProbeFailure: () => "it can't resolve names",
  test: async ({ node, nodes, signal }) => toOutcome(await nodes.reachesNameserver(node, { signal })),
};

const maxRegistries = 5;

/** Tests access to registries. Each subject is a repository that the node uses, as registries deny access to others. */
export const registries: Probe = {
  topic: "registries",
  description: `The node can reach the registries of its pods through its mirrors (up to ${maxRegistries})`,
  needsOtherHost: true,
  use: "health",
  onlyWarns: true,
  // A registry can fail or limit requests for just one node, so the wait has to outlast an outage.
  isSlow: true,
  subjects: listRepositories,
  // Omit the host, which can be a private domain that the redactor doesn't know.
  describeProbeFailure: (repository) => `it can't pull images such as ${repository.split("/").at(-1)}`,
  test: async (source, repository) => {
    const { node, nodes, signal } = source;
    const isReachable = await nodes.reachesRegistry(node, repository, { signal });
    return toOutcome(isReachable && !(await areMirrorsEmpty(source, hostOf(repository))));
  },
};

/** The number of images to look up. One isn't enough, because a registry may have deleted an image that still runs. */
const maxSamples = 3;

/**
 * Checks whether the node is forced to use mirrors that have none of its images, for example due to a wrong path.
 *
 * The runner queries the mirrors, because the node can't detect this: Talos doesn't pull an image that it already has,
 * and an empty mirror responds to a nonexistent tag like a working mirror.
 * See Talos v1.13.9, internal/app/images/images.go.
 */
async function areMirrorsEmpty({ pods = [], nodes, readConfig, signal }: ProbeSource, registry: string) {
  const config = await readConfig();
  if (config === undefined) return false;

  const images = [...new Set(imagesOf(pods))].flatMap((image) => parseImageReference(image) ?? []);
  const samples = images.filter((image) => image.registry === registry).slice(0, maxSamples);
  const urls = samples.flatMap((image) => listMirrorUrls(config, image));
  const notFoundResults = await Promise.all(urls.map((url) => nodes.isNotFound(url, { signal })));
  return notFoundResults.length > 0 && !notFoundResults.includes(false);
}

const imagesOf = (pods: readonly KubernetesPod[]) => pods.flatMap(({ images }) => Object.values(images));
const hostOf = (repository: string) => repository.replace(/\/.*/, "");

/** Picks one repository for each registry, preferring kube-system, because others may need a pod's pull secret. */
function listRepositories({ pods = [] }: ProbeSource): readonly string[] {
  const { system = [], other = [] } = Object.groupBy(pods, (pod) =>
    pod.namespace === "kube-system" ? "system" : "other",
  );
  const repositories = imagesOf([...system, ...other]).flatMap((image) => repositoryOf(image) ?? []);
  const byHost = Map.groupBy(repositories, hostOf);
  return [...byHost.values()].flatMap((ofHost) => ofHost.slice(0, 1)).slice(0, maxRegistries);
}

function repositoryOf(image: string): string | undefined {
  const reference = parseImageReference(image);
  return reference && `${reference.registry}/${reference.path}`;
}

const syncSchema = z.object({ syncDisabled: z.optional(z.boolean()) });
const serversSchema = z.object({ timeServers: z.nullish(z.array(z.string())), useNTS: z.optional(z.boolean()) });

/**
 * Queries the node's time servers, because Talos keeps reporting "synced" after it has lost them.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/time/sync.go.
 *
 * The query is plain NTP, which an NTS server may ignore. Only the default server is known to answer both. With other
 * NTS servers, the probe notes that but passes, so that a change back to plain NTP is still tested.
 */
export const time: Probe = {
  topic: "time servers",
  description: "The node can reach at least one of its time servers",
  needsOtherHost: true,
  use: "health",
  onlyWarns: true,
  describeProbeFailure: () => "none of its time servers is reachable",
  test: async (source) => {
    const { node, nodes, signal } = source;
    const [[sync], { servers, usesNts }] = await Promise.all([
      readResources(source, "runtime/TimeStatuses.v1alpha1.talos.dev", syncSchema),
      readTimeServers(source),
    ]);
    if (servers.length === 0 || sync?.spec.syncDisabled) return { state: "works" };
    if (usesNts && servers.some((server) => server !== defaultTimeServer))
      return { state: "works", whyUntested: "Talos has no API for querying an NTS server" };

    const answers = await Promise.all(servers.map((server) => nodes.reachesTimeServer(node, server, { signal })));
    return toOutcome(answers.includes(true));
  },
};

/** Reads the time servers that a node uses, which can also come from DHCP or the platform. */
export async function readTimeServers(source: Pick<MismatchSource, "node" | "nodes" | "signal">) {
  const [status] = await readResources(source, "network/TimeServerStatuses.net.talos.dev", serversSchema);
  return { servers: status?.spec.timeServers ?? [], usesNts: status?.spec.useNTS === true };
}
