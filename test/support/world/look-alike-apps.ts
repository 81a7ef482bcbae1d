import type { KubernetesPod } from "../../../src/health/observation.ts";
import { starting } from "./app-scheduler.ts";
import type { World } from "./world.ts";

const stuck = (pod: KubernetesPod): KubernetesPod => ({ ...pod, ...starting, name: `${pod.name}-new` });

/** What replaces an evicted pod. Neither Flux's new version nor the autoscaler's extra pod ever starts. */
const replacements = {
  slow: (pod: KubernetesPod) => [pod],
  updated: (pod: KubernetesPod) => [{ ...stuck(pod), images: { web: "registry.example.com/web:2" } }],
  "scaled-up": (pod: KubernetesPod) => (pod.ready ? [pod, stuck(pod)] : []),
  "scaled-down": () => [],
};

/** Gives each node an app that isn't simply back after its drain, through no fault of the change. */
export function addLookAlikeApps({ apps }: World, kind: keyof typeof replacements): void {
  const { replace } = apps;
  apps.addToEachNode("web");
  apps.replace = (pod) => (pod.name.startsWith("web-") ? replacements[kind](pod) : replace(pod));
  if (kind === "slow") apps.startMs = 240_000;
}
