/** Reads the storage of an in-memory cluster, whose objects a test may edit on the way. */

import { observeCluster } from "../../../src/health/observe-cluster.ts";
import { askStorage } from "../../../src/health/storage/ask-storage.ts";
import { readStorage } from "../../../src/health/storage/read-storage.ts";
import type { Storage } from "../../../src/health/storage/system-reading.ts";
import { openPorts } from "../../support/world/open-ports.ts";
import type { World } from "../../support/world/world.ts";

export async function readWorld(world: World, earlier?: Storage): Promise<Storage> {
  const ports = openPorts(world, world.process("reader"));
  const { signal } = new AbortController();
  const nodes = world.nodes.map(({ node }) => node);
  return readStorage(await observeCluster(nodes, ports, { signal }), ports, {
    now: world.time.now(),
    earlier,
    checks: [],
    signal,
  });
}

/** Asks about each node on its own, and lists the kinds of its holds: `m1 last-copy, m3 recovering`. */
export async function holdsIn(world: World): Promise<string> {
  const storage = await readWorld(world);
  const holds = world.nodes.flatMap(({ node }) => askStorage(storage, [{ node: node.name }]).holds);
  return [...new Set(holds.map(({ node, kind }) => `${node} ${kind}`))].join(", ");
}

/** Sets the field at a dotted path in one of the objects of a kind. */
export function editObject(world: World, kind: string, index: number, path: string, value: unknown): void {
  const { resources } = world;
  const edit = (object: unknown, at: number) => (at === index ? withField(object, path.split("."), value) : object);
  world.resources = (query) => (query.kind === kind ? resources(query).map(edit) : resources(query));
}

/** Returns a copy of an object or a list in which one nested field has another value. */
export function withField(object: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  const copy = Object.assign(Array.isArray(object) ? [] : {}, object);
  return Object.assign(copy, { [key]: withField(Reflect.get(copy, key), rest, value) });
}
