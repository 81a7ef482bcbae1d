/**
 * A Talos upgrade can bring a new minor version of etcd. Once all members run it, an older etcd refuses their data.
 * See `DefaultEtcdVersion` in Talos v1.13.9 and v1.14.0-rc.1, pkg/machinery/constants/constants.go.
 */

import { defaultEtcd } from "../talos/releases.ts";
import { isHealthy } from "./etcd-state.ts";
import type { NodeFacts } from "./observation.ts";

export const pinEtcdHint =
  "In the machine config, set etcd's `image` to the running version before you downgrade Talos.";

/** Checks whether the default etcd of an older Talos may be unable to start on the node. */
export function isEtcdTooOld(targetTalos: string, { version: runningTalos, etcd, etcdState }: NodeFacts): boolean {
  const targetEtcdMinor = defaultEtcd(targetTalos);
  if (targetEtcdMinor >= defaultEtcd(runningTalos)) return false;

  const storageMinor = /^3\.(\d+)\./.exec(etcd?.storageVersion ?? "")?.[1];
  if (storageMinor !== undefined) return Number(storageMinor) > targetEtcdMinor;
  // The data format is unknown, so assume the worst, unless the member has already failed and has nothing to lose.
  return isHealthy(etcdState);
}
