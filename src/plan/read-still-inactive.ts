/** Reminds the reader of a diff of the changes that earlier operations have applied, but not activated. */
import type { Node } from "../desired/cluster/cluster.ts";
import { describeStillInactive } from "../diff/describe-inactive.ts";
import { findStillInactive } from "../health/effects/inactive-changes.ts";
import type { Abortable } from "../health/probes.ts";
import { ignoreUserError, type Note } from "../shared/errors.ts";
import type { PlanAccess } from "./plan-request.ts";

const unknown: Note = {
  code: "activation_unknown",
  severity: "info",
  message: "Cannot check whether earlier changes are active, because their record in Kubernetes is unreadable",
};

/** Reads the notes of each node, by name. If the record is unreadable, every node gets a note that says so. */
export async function readStillInactive(
  nodes: readonly Node[],
  { inactive }: PlanAccess,
  abortable: Abortable,
): Promise<(name: string) => readonly Note[]> {
  if (inactive === undefined) return () => [];

  const recorded = await inactive.read(abortable).catch(ignoreUserError);
  if (recorded === undefined) return () => [unknown];

  const byNode = await findStillInactive(recorded, nodes, inactive, abortable);
  return (name) => describeStillInactive(byNode.get(name) ?? []);
}
