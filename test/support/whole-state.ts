/**
 * Flattens the simulators' state to one line for each value, to compare it before and after `uninstall`.
 *
 * It takes every field and every kind, except those that it names. So a new kind of leftover shows up by itself.
 */
import { readdirSync } from "node:fs";
import type { Repository, State } from "../../simulators/github/state.ts";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { textsOf } from "./clone-for-setup.ts";

/** Leaves out the record of the past: commits, closed issues and pull requests, runs, checks and deployments. */
export function githubState(state: State, repository: Repository): readonly string[] {
  const { objects, activity, runs, runCounts, checkRuns, deployments, issues, branches, ...rest } = repository;
  return flatten("github", {
    ...rest,
    branches: new Set(branches.keys()),
    files: textsOf(repository),
    open: [...issues.values()]
      .filter((issue) => issue.state === "open")
      .map(({ title, labels }) => ({ title, labels })),
    apps: new Set(state.apps.keys()),
  });
}

/** Leaves out what Kubernetes changes by itself: Events, statuses, heartbeats, and the pods and endpoints of controllers. */
export function clusterState({ kubernetes: { api }, nodes }: SimulatedCluster): readonly string[] {
  const objects = api.kinds.all().flatMap((kind) => api.store.list(kind));
  const lasting = objects.filter(
    ({ kind, metadata }) => kind !== "Event" && !(["Pod", "EndpointSlice"].includes(kind) && metadata.ownerReferences),
  );
  return [
    ...lasting.flatMap(
      ({ kind, metadata: { namespace = "", name, labels, annotations, finalizers }, status, spec, ...rest }) =>
        flatten(`${kind} ${namespace}/${name}`, {
          ...rest,
          labels,
          annotations,
          finalizers,
          spec: kind === "Lease" ? undefined : spec,
        }),
    ),
    ...nodes.flatMap(({ name, machine }) => flatten(`META ${name}`, machine.disk.meta)),
  ];
}

/** Lists the files in a home folder that is also the clone. */
export function homeState(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => `home${parentPath.slice(folder.length)}/${name} = true`);
}

/** Names each value that was added, changed or removed. */
export function changedValues(before: readonly string[], after: readonly string[]): readonly string[] {
  const [old, current] = [new Set(before), new Set(after)];
  const changed = [...before, ...after].filter((line) => old.has(line) !== current.has(line));
  return [...new Set(changed.map((line) => line.split(" = ")[0] ?? ""))].sort();
}

function flatten(path: string, value: unknown): readonly string[] {
  if (value === undefined) return [];
  if (typeof value !== "object" || value === null) return [`${path} = ${value}`];
  if (value instanceof Set) return [...value].map((item) => `${path} ${item} = true`);

  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return entries.flatMap(([key, item]) => flatten(`${path} ${key}`, item));
}
