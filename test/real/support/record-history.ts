/** Records how the Nodes and the pods of a namespace change, in the order of etcd. */
import { once } from "node:events";
import { get } from "node:https";
import { createInterface } from "node:readline";
import type { V1Node, V1Pod } from "@kubernetes/client-node";
import type { TestNamespace } from "../../adapters/kubernetes/contract/open-namespace.ts";
import type { ControlPlane } from "./start-control-plane.ts";

/** The objects after one write. */
export interface Moment {
  readonly nodes: readonly V1Node[];
  readonly pods: readonly V1Pod[];
}

interface WatchEvent {
  readonly type: string;
  readonly object: V1Node & V1Pod;
}

/**
 * Notes where the history starts. The API server must not compact etcd.
 *
 * @returns a function that reads each moment from then until now
 */
export async function recordHistory(controlPlane: ControlPlane, scene: TestNamespace) {
  const paths = ["/api/v1/nodes", scene.collectionOf({ apiVersion: "v1", kind: "Pod" })];
  const starts = await Promise.all(paths.map(async (path) => ({ path, list: await scene.succeed("GET", path) })));

  return async (): Promise<Moment[]> => {
    const objects = starts.map(({ list }) => new Map<unknown, WatchEvent["object"]>(list.items.map(byUid)));
    const watches = starts.map(async ({ path, list }, index) => {
      await markEnd(path, scene);
      const events = await readUntilEnd(
        `${path}?watch=1&resourceVersion=${list.metadata.resourceVersion}`,
        controlPlane,
      );
      return events.map((event) => ({ ...event, within: objects[index] }));
    });
    const events = (await Promise.all(watches)).flat().sort((a, b) => revisionOf(a) - revisionOf(b));

    return events.map(({ type, object, within }) => {
      if (type === "DELETED") within?.delete(object.metadata?.uid);
      else within?.set(...byUid(object));

      const [nodes = [], pods = []] = objects.map((all) => [...all.values()]);
      return { nodes, pods };
    });
  };
}

const byUid = (object: WatchEvent["object"]) => [object.metadata?.uid, object] as const;
/** Both kinds are in one etcd, so their versions can be compared. */
const revisionOf = ({ object }: WatchEvent) => Number(object.metadata?.resourceVersion);

/** A watch has no end of its own, so a label on any object marks one. */
async function markEnd(path: string, { succeed }: TestNamespace): Promise<void> {
  const { items } = await succeed("GET", path);
  const change = { metadata: { labels: { history: "end" } } };
  await succeed("PATCH", `${path}/${items[0].metadata.name}`, change, "application/merge-patch+json");
}

async function readUntilEnd(path: string, { url, authority }: ControlPlane): Promise<WatchEvent[]> {
  const { certificate: cert, key } = authority.issueClient({ commonName: "admin", roles: ["system:masters"] });
  const [response] = await once(get(`${url}${path}`, { ca: authority.certificate, cert, key }), "response");

  const events: WatchEvent[] = [];
  for await (const line of createInterface({ input: response })) {
    const event: WatchEvent = JSON.parse(line);
    events.push(event);
    if (event.object.metadata?.labels?.["history"] !== "end") continue;

    response.on("error", () => undefined).destroy();
    return events;
  }
  throw new Error(`The watch ${path} ended with ${JSON.stringify(events.at(-1))}`);
}
