/**
 * `--allow last-copy` accepts the holds that the approved plan lists, each for one subject on one node.
 *
 * For example, the plan lists that m02 has the last copy of one volume. m02 still waits for any other volume, and m03
 * still waits if it has that volume's last copy later. A hold that has become worse since the plan isn't accepted.
 */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import type { StorageSystem } from "../operators/operator.ts";
import { findCheckedStorage } from "../operators/table.ts";
import type { Hold } from "./ask-storage.ts";

/** Returns the ID under which the digest and the journal store an accepted hold, such as `Longhorn:3f4ef6df014a:1`. */
export function holdIdOf(hold: Hold): string {
  return `${keyOf(hold)}:${hold.shortfall}`;
}

const keyOf = ({ system, subject, node }: Hold) =>
  `${system.name}:${sha256(JSON.stringify([subject, node])).slice(0, 12)}`;

/** Splits holds by whether they are accepted. Accepting a volume's last copy also accepts its rebuild. */
export function splitHolds(holds: readonly Hold[], acceptedIds: readonly string[] = []) {
  if (acceptedIds.length === 0) return { accepted: [], blocking: holds };

  const parts = acceptedIds.map((id) => id.split(":"));
  const shortfalls = new Map(parts.map(([system, hash, shortfall]) => [`${system}:${hash}`, Number(shortfall)]));
  const isAccepted = (hold: Hold) => hold.shortfall <= (shortfalls.get(keyOf(hold)) ?? -1);
  const { accepted = [], blocking = [] } = Object.groupBy(holds, (hold) =>
    isAccepted(hold) ? "accepted" : "blocking",
  );
  return { accepted, blocking };
}

/** Checks whether the storage has an accepted hold. Its checks would then fail for the very problem that is accepted. */
export function isOverruled(system: StorageSystem | undefined, acceptedIds: readonly string[] = []): boolean {
  return system !== undefined && acceptedIds.some((id) => id.startsWith(`${system.name}:`));
}

/** Drops the user's checks of each overruled storage. */
export function withoutOverruled(checks: readonly HealthCheck[], acceptedIds: readonly string[] | undefined) {
  return checks.filter((check) => !isOverruled(findCheckedStorage(check), acceptedIds));
}
