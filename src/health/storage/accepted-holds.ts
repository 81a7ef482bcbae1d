/**
 * `--allow last-copy` accepts the holds that the approved plan lists, each for one subject on one node.
 *
 * For example, the plan lists that m02 has the last copy of one volume. m02 still waits for any other volume, and m03
 * still waits if it has that volume's last copy later. A hold that has become worse since the plan isn't accepted.
 */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import type { StorageSystem } from "../operators/operator.ts";
import type { StorageFault } from "../operators/storage-state.ts";
import { findCheckedStorage } from "../operators/table.ts";
import type { Hold } from "./ask-storage.ts";

/**
 * Returns the ID under which the digest and the journal store an accepted hold.
 * `Longhorn:3f4ef6df014a:9b1c07e2:1:0` has the system, hashes of the subject and the node, and the hold's severity.
 */
export function holdIdOf(hold: Hold): string {
  return `${keyOf(hold)}:${hold.shortfall}:${hold.lostCopies}`;
}

const prefixOf = ({ name }: StorageSystem, subject: string) => `${name}:${sha256(subject).slice(0, 12)}`;
const keyOf = ({ system, subject, node }: Hold) => `${prefixOf(system, subject)}:${sha256(node).slice(0, 8)}`;

/** Splits holds by whether they are accepted. Accepting a volume's last copy also accepts its rebuild. */
export function splitHolds(holds: readonly Hold[], acceptedIds: readonly string[] = []) {
  if (acceptedIds.length === 0) return { accepted: [], blocking: holds };

  const fields = acceptedIds.map((id) => id.split(":"));
  const severities = new Map(fields.map((one) => [one.slice(0, 3).join(":"), one.slice(3).map(Number)]));
  const isAccepted = (hold: Hold) => {
    const [shortfall = -1, lostCopies = -1] = severities.get(keyOf(hold)) ?? [];
    return hold.shortfall <= shortfall && hold.lostCopies <= lostCopies;
  };
  const { accepted = [], blocking = [] } = Object.groupBy(holds, (hold) =>
    isAccepted(hold) ? "accepted" : "blocking",
  );
  return { accepted, blocking };
}

/** Drops the faults of the accepted volumes, because the user has accepted that those become unavailable. */
export function withoutAccepted(
  faults: readonly StorageFault[],
  system: StorageSystem,
  acceptedIds: readonly string[],
) {
  if (acceptedIds.length === 0) return faults;

  const prefixes = new Set(acceptedIds.map((id) => id.split(":", 2).join(":")));
  return faults.filter(({ volume }) => volume === undefined || !prefixes.has(prefixOf(system, volume)));
}

/** Drops the user's checks of each storage with an accepted hold. They would fail for the very problem that is accepted. */
export function withoutOverruled(checks: readonly HealthCheck[], acceptedIds: readonly string[] = []) {
  const systems = new Set(acceptedIds.map((id) => id.split(":")[0]));
  return checks.filter((check) => !systems.has(findCheckedStorage(check)?.name));
}
