/** A world in which machines have died, and new ones wait in maintenance mode. */
import { makeSnapshot } from "../snapshot.ts";
import { operateScene, type Scene, type SceneOptions } from "./operate-scene.ts";

export interface RecoveryOptions extends SceneOptions {
  readonly lost?: readonly string[];
  /** On the disks of the new machines. */
  readonly partitions?: readonly string[];
  /** The lost nodes left etcd first, as in a reset. */
  readonly haveLeft?: boolean;
}

export const snapshotName = "main-20261122T030000Z";
export const installConfig = `cluster:
  controlPlane: { endpoint: "https://10.0.0.10:6443" }
machine:
  type: {{ ENV.ROLE }}
  ca: { crt: Y2VydGlmaWNhdGU={% if ENV.ROLE == "controlplane" %}, key: cHJpdmF0ZSBrZXk={% endif %} }
  install:
    disk: /dev/sda
`;

const settings = `      variables: { ROLE: "{{ node.role }}" }
    operations: { rebootTimeout: 2m, installTimeout: 1m }
`;

export async function clusterToRecover({
  lost = [],
  partitions,
  haveLeft,
  ...options
}: RecoveryOptions = {}): Promise<Scene> {
  const scene = await operateScene({ desired: installConfig, settings, ...options });
  const { world } = scene;
  world.snapshotFiles.set(`${snapshotName}.db`, makeSnapshot(4));
  if (haveLeft) world.members = new Map([...world.members].filter(([, name]) => !lost.includes(name)));
  for (const name of lost) world.swapMachine(world.at(name), partitions);
  await world.time.elapse(60_000);
  return scene;
}
