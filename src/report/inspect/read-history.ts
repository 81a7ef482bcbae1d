import { selectNodes } from "../../chatops/select-nodes.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { Abortable } from "../../health/probes.ts";
import type { AuditTrail } from "../../operations/ports/audit-trail.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import type { HistoryEntry, HistoryReport, PastOperation } from "../../operations/state/history.ts";
import { ignoreNewerFormat } from "../../shared/stored-format.ts";
import { isCommit } from "../text/markdown.ts";
import type { InspectAccess, InspectPorts, InspectRequest } from "./inspect-cluster.ts";

export type HistoryAccess = InspectAccess & { readonly audit: Pick<AuditTrail, "readHistory"> };

interface HistoryPorts extends Pick<InspectPorts, "redactor"> {
  readonly openAccess: (nodes: readonly Node[]) => Promise<HistoryAccess>;
}

/**
 * Lists the past operations, newest first. With selectors, it lists only what was done to those nodes.
 *
 * @throws UserError `kubernetes_unreachable`, or for invalid settings, selectors or credentials
 */
export async function readHistory(
  { cluster, files, selectors }: Omit<InspectRequest, "runsChecks">,
  { openAccess, redactor }: HistoryPorts,
  { signal }: Abortable,
): Promise<Safe<HistoryReport>> {
  const identified = await identifyNodes(cluster, await openRenderContext(files, { signal }));
  const selected = selectors.length === 0 ? undefined : selectNodes(cluster.name, identified, selectors);
  const chosen = selected && new Set(selected.map(({ name }) => name));

  const access = await openAccess(identified.filter(isNode));
  try {
    // An operation ends its entry after it has released the lock, so the lock is read first.
    const lock = await access.lock.read({ signal }).catch(ignoreNewerFormat);
    const entries = await access.audit.readHistory({ signal });
    // A commit's hash looks like a secret.
    for (const { revision } of entries) if (isCommit(revision)) redactor.allow(revision);

    const all = entries.map((entry, index) => withOutcome(entry, entries.slice(0, index), lock));
    const operations = chosen === undefined ? all : all.flatMap((operation) => limitTo(chosen, operation));
    return redactor.data({ operations });
  } finally {
    access.close();
  }
}

/** Corrects an entry that still says `running` to `interrupted` or `unknown`, unless it really is running. */
function withOutcome(entry: HistoryEntry, newer: readonly HistoryEntry[], lock?: LockState): PastOperation {
  if (entry.state !== "running") return entry;
  const wasResumedLater = newer.some(({ id }) => id === entry.id);
  if (wasResumedLater) return { ...entry, state: "interrupted" };

  const hasJournal = lock !== undefined && lock.kind !== "person" && lock.record?.id === entry.id;
  if (!hasJournal) return { ...entry, state: "unknown" };
  return lock.kind === "operation" && !lock.expired ? entry : { ...entry, state: "interrupted" };
}

/** Keeps only the changes to the chosen nodes. An operation without per-node changes, like `bootstrap`, is kept. */
function limitTo(chosen: ReadonlySet<string>, operation: PastOperation): readonly PastOperation[] {
  const changes = operation.changes
    .map((change) => ({ ...change, nodes: change.nodes.filter((name) => chosen.has(name)) }))
    .filter(({ nodes }) => nodes.length > 0);
  return changes.length > 0 || operation.changes.length === 0 ? [{ ...operation, changes }] : [];
}
