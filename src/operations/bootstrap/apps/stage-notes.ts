/** A ConfigMap for what Helm doesn't record: which CRDs a helmfile gave, and whether a release's hooks have finished. */
import type { Cluster } from "../../../cluster/cluster.ts";
import type { StageTurn } from "../stage.ts";
import { applyObject, type Reader, readLive } from "./live-objects.ts";

type Notes = Readonly<Record<string, string | undefined>>;

const configMap = ({ operations }: Cluster) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "talos-chatops-bootstrap", namespace: operations.lockNamespace },
});

export async function readNotes(cluster: Cluster, reader: Reader): Promise<Notes> {
  return Object((await readLive(configMap(cluster), reader))?.["data"]);
}

export async function writeNotes(notes: Notes, turn: StageTurn): Promise<void> {
  await applyObject({ ...configMap(turn.cluster), data: { ...(await readNotes(turn.cluster, turn)), ...notes } }, turn);
}
