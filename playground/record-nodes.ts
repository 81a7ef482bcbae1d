/** Gives a simulated cluster its record of the nodes. Without one, no sync starts by itself. */

import { tmpdir } from "node:os";
import type { Repository } from "../simulators/github/state.ts";
import type { SimulatedCluster } from "../simulators/talos/start-simulated-cluster.ts";
import { chooseCluster } from "../src/desired/cluster/choose-cluster.ts";
import type { RepositoryFiles } from "../src/desired/cluster/repository-files.ts";
import { readSettings } from "../src/desired/settings/read-settings.ts";
import { compareFields } from "../src/diff/compare-fields.ts";
import { openKeyedHash } from "../src/diff/keyed-hash.ts";
import { openCluster } from "../src/open-cluster.ts";
import { recordFor, withGit } from "../src/operations/rules/last-applied.ts";
import { planChanges } from "../src/plan/plan-changes.ts";
import { playgroundStore } from "./start-playground.ts";

interface RecordOptions {
  /** The cluster's name in the settings. Default: `main`. */
  readonly name?: string;
  /** Default: the one of the simulated cluster. */
  readonly talosconfig?: string;
  /** The credentials for the secret store. Default: the playground's. */
  readonly environment?: Readonly<Record<string, string>>;
}

/**
 * Records what the nodes share with the default branch, if the cluster has `onMerge: sync`.
 *
 * For a user, the first run of the sync workflow does that. This needs no process, and leaves nothing on GitHub.
 */
export async function recordNodes(
  scene: { readonly repository: Repository; readonly cluster: SimulatedCluster },
  { name = "main", talosconfig = scene.cluster.talosconfig, environment = playgroundStore }: RecordOptions = {},
): Promise<void> {
  const { signal } = new AbortController();
  const files = openDefaultBranch(scene.repository);
  const cluster = chooseCluster(await readSettings(files, { signal }), { name });
  if (cluster.onMerge !== "sync") return;

  const options = {
    talosconfig: { text: talosconfig },
    environment,
    root: tmpdir(),
    temporaryFolder: tmpdir(),
    signal,
  };
  const { factory, read, write, close } = await openCluster(cluster, files, options);
  try {
    const request = { cluster, files, selectors: ["all"], command: "sync" };
    const openAccess = async () => ({ ...read, close: () => undefined });
    const { configs } = await planChanges(request, { factory, openAccess }, { signal });
    const hash = openKeyedHash(configs);
    if (hash === undefined) throw new Error("no control plane node was compared");

    const applied = withGit(recordFor(undefined, hash), compareFields(configs, hash));
    await write.lock.saveMerges({ applied }, { signal });
  } finally {
    close();
  }
}

function openDefaultBranch({ branches, objects }: Repository): RepositoryFiles {
  const revision = branches.get("main") ?? "";
  const files = objects.files(revision);
  const paths = Object.keys(files).sort();
  return {
    revision,
    read: async (path) => files[path]?.content.toString(),
    list: async (folder) => paths.filter((path) => folder === "" || path.startsWith(`${folder}/`)),
  };
}
