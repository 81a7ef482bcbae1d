/** A Talos upgrade can bring a new minor version of etcd. Once all members run it, an older etcd refuses their data. */
import { atLeast } from "../talos/images/talos-version.ts";
import type { NodeFacts } from "./observation.ts";

/** The first Talos with each minor version of etcd 3, newest first. Source: Talos' `DefaultEtcdVersion`. */
const releases = [
  { talos: "1.14", etcd: 7 },
  { talos: "1.11", etcd: 6 },
];
const oldestEtcd = 5;

export const pinEtcdHint =
  "In the machine config, set `cluster.etcd.image` to the running etcd before you go back to the older Talos.";

/** Checks whether the default etcd of an older Talos may be unable to start on the node. */
export function isEtcdTooOld(talosVersion: string, { version, etcd, services }: NodeFacts): boolean {
  const older = etcdMinorOf(talosVersion);
  if (older >= etcdMinorOf(version)) return false;

  const stored = /^3\.(\d+)\./.exec(etcd?.storageVersion ?? "")?.[1];
  if (stored !== undefined) return Number(stored) > older;
  // A member that has failed already has nothing to lose.
  return services.some(({ id, healthy }) => id === "etcd" && healthy);
}

function etcdMinorOf(talosVersion: string): number {
  return releases.find(({ talos }) => atLeast(talosVersion, talos))?.etcd ?? oldestEtcd;
}
