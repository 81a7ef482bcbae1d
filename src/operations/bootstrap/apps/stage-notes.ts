/** Stores what Helm doesn't record in a ConfigMap: the applied CRDs, and whether a release's hooks have finished. */
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import { managedBy } from "../../../shared/managed-by.ts";
import type { StageContext } from "../stage.ts";
import { applyObject, type ObjectReader, readLiveObject } from "./live-objects.ts";

type Notes = Readonly<Record<string, string | undefined>>;

const configMap = ({ operations }: Cluster) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "talos-chatops-bootstrap", namespace: operations.lockNamespace, labels: managedBy },
});

/** Reads the notes that earlier stages have left in the cluster. They are empty if the ConfigMap doesn't exist. */
export async function readNotes(cluster: Cluster, reader: ObjectReader): Promise<Notes> {
  return Object((await readLiveObject(configMap(cluster), reader))?.["data"]);
}

/** Adds or replaces these notes, and keeps all others. */
export async function writeNotes(notes: Notes, context: StageContext): Promise<void> {
  const previous = await readNotes(context.cluster, context);
  await applyObject({ ...configMap(context.cluster), data: { ...previous, ...notes } }, context);
}
