/**
 * `--allow failing-checks` accepts the causes that the approved plan lists. Every other cause blocks work as usual.
 *
 * A set of accepted failures has one hash for each of a cause's `ids`. The approval covers the first set. The journal
 * keeps the current set, which never gains a failure.
 */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import { type Cause, type CheckFailure, filterCauses } from "../../health/gates/check-failure.ts";
import { checkIdOf } from "./failing-checks.ts";

/** Returns the sorted hashes that accept these failures, even if their `state` changes. */
export function hashAccepted(failures: readonly CheckFailure[]): readonly string[] {
  return hashCauses(failures, looseHashesOf);
}

/**
 * Returns the hashes to keep once a change starts: only the failures that are still present, in their current `state`.
 *
 * For example, a volume was rebuilding during the plan, and is healthy by now. The next node then waits for its next
 * rebuild.
 */
export function hashStillAccepted(accepted: readonly CheckFailure[]): readonly string[] {
  return hashCauses(accepted, exactHashesOf);
}

/** Splits failures into the causes that `hashes` accept, and the others. One check can appear in both lists. */
export function splitAccepted<Failure extends CheckFailure>(failures: readonly Failure[], hashes: readonly string[]) {
  if (hashes.length === 0) return { accepted: [], blocking: failures };

  const known = new Set(hashes);
  const isAccepted = (cause: Cause, check: HealthCheck) =>
    [looseHashesOf, exactHashesOf].some((hashesOf) => hashesOf(cause, check).every((hash) => known.has(hash)));
  return {
    accepted: filterCauses(failures, isAccepted),
    blocking: filterCauses(failures, (cause, check) => !isAccepted(cause, check)),
  };
}

type HashesOf = (cause: Cause, check: HealthCheck) => readonly string[];

const hashOf = (check: HealthCheck, ...parts: readonly string[]) =>
  sha256(JSON.stringify([checkIdOf(check), ...parts])).slice(0, 16);

const looseHashesOf: HashesOf = ({ ids }, check) => ids.map((id) => hashOf(check, id));
const exactHashesOf: HashesOf = ({ ids, state = "" }, check) => ids.map((id) => hashOf(check, id, state));

function hashCauses(failures: readonly CheckFailure[], hashesOf: HashesOf): readonly string[] {
  const hashes = failures.flatMap(({ check, causes = [] }) => causes.flatMap((cause) => hashesOf(cause, check)));
  return [...new Set(hashes)].sort();
}
