import { bytesText } from "../../shared/plain-text.ts";
import { etcdSources } from "../etcd-members.ts";
import { defragmentHint } from "../etcd-space.ts";
import type { GateFinding } from "../gate.ts";
import type { EtcdFacts, ObservedNode } from "../observation.ts";

/** The minimum unused space that is worth a defragmentation, however small the database is. */
const worthwhileBytes = 100 * 2 ** 20;
/** The unused space that always warrants a defragmentation: a quarter of etcd's default quota of 2 GiB. */
const urgentBytes = 512 * 2 ** 20;

/** Suggests a defragmentation if it would halve a database, or free much of the quota. For reports only. */
export function gateFragmentation(nodes: readonly ObservedNode[]): readonly GateFinding[] {
  const evidence = etcdSources(nodes)
    .filter(({ facts }) => isDue(facts))
    .map(
      ({ node, facts }) => `${node.name}: ${bytesText(facts.usedBytes)} of ${bytesText(facts.databaseBytes)} in use`,
    );
  if (evidence.length === 0) return [];

  const message = "Much of etcd's database is unused, but still counts against its quota";
  return [{ code: "etcd_fragmented", severity: "warning", message, evidence, hint: defragmentHint(nodes) }];
}

function isDue({ databaseBytes, usedBytes }: EtcdFacts): boolean {
  const unusedBytes = databaseBytes - usedBytes;
  return unusedBytes >= urgentBytes || (unusedBytes >= worthwhileBytes && unusedBytes >= usedBytes);
}
