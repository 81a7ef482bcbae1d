/** Helpers for etcd's space quota. See https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota. */
import { countVotes, etcdMembers, etcdOf, etcdSources } from "./etcd-members.ts";
import type { ObservedNode } from "./observation.ts";

/** Checks for the NOSPACE alarm. Until it is disarmed, etcd answers reads and deletes, but no other write. */
export function isOutOfSpace(nodes: readonly ObservedNode[]): boolean {
  return etcdSources(nodes).some(({ facts }) => facts.alarms?.some(({ kind }) => kind === "NOSPACE"));
}

/** Returns the nodes as they would be without the NOSPACE alarm, which every member also lists among its errors. */
export function withoutSpaceAlarm(nodes: readonly ObservedNode[]): readonly ObservedNode[] {
  return nodes.map((observed) => {
    const { reading } = observed;
    const facts = etcdOf(observed);
    if (reading.kind !== "read" || facts === undefined) return observed;

    const alarms = facts.alarms?.filter(({ kind }) => kind !== "NOSPACE");
    const errors = facts.errors.filter((error) => !/\balarm:\s*NOSPACE\b/.test(error));
    return { ...observed, reading: { ...reading, facts: { ...reading.facts, etcd: { ...facts, alarms, errors } } } };
  });
}

/** Returns a hint to run `etcd defrag`, with the flags that the cluster currently requires. */
export function defragmentHint(nodes: readonly ObservedNode[]): string {
  const words = ["etcd defrag"];
  if (countVotes(etcdMembers(nodes)).voters === 1) words.push("--accept-downtime");
  if (isOutOfSpace(nodes)) words.push("--without-lock");
  return `Run \`${words.join(" ")}\`.`;
}
