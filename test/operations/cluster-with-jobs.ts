import { jobManifest } from "../support/job-manifest.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import type { World } from "../support/world/world.ts";

export const nodes = [
  { name: "m1", role: "controlplane" },
  { name: "w1", role: "worker" },
  { name: "w2", role: "worker" },
] as const;

/** Each Job is named after its time. */
export async function clusterWithJobs(times: readonly string[], { settings = "", files, ...given }: SceneOptions = {}) {
  const jobs = times.map((when) => ({ file: `${when}.yaml`, when }));
  const options = {
    nodes,
    ...given,
    settings: `${settings}    jobs: ${JSON.stringify(jobs)}\n`,
    files: { ...Object.fromEntries(times.map((when) => [`${when}.yaml`, jobManifest(when)])), ...files },
  };
  return { ...(await operateScene(options)), options };
}

/** The Jobs and the reboots, in order. */
export const story = ({ log }: World) => log.flatMap((line) => /^(?:job|reboot) (\S+)/.exec(line)?.[1] ?? []).join(" ");
