/** The plan journey is read-only. It compares desired and live state, and returns a redacted plan with a digest. */

import { recordReads } from "../cluster/repository-files.ts";
import { templateNotes } from "../config/open-render-context.ts";
import { digestPlan } from "../diff/digest-plan.ts";
import type { Plan } from "../diff/plan.ts";
import { createRedactor } from "../redaction/create-redactor.ts";
import { compareWithLive } from "./compare-with-live.ts";
import { compareByFile, noteUnusedFiles } from "./offline/compare-by-file.ts";
import { compareWithBase } from "./offline/compare-with-base.ts";
import { chooseNodes, openOffline, openRevision } from "./open-revision.ts";
import type { PlanPorts, PlanRequest, PlanResult } from "./plan-request.ts";

export type { PlanAccess, PlanPorts, PlanProgress, PlanRequest, PlanResult } from "./plan-request.ts";

/**
 * Compares the desired configs with the live nodes, or with `request.base`, and redacts the result.
 *
 * A node's failure is part of the plan. A throw means that there is no plan.
 */
export async function planChanges(
  request: PlanRequest,
  ports: PlanPorts,
  { signal }: { readonly signal: AbortSignal },
): Promise<PlanResult> {
  const { command, cluster } = request;
  const reads = new Map<string, string | undefined>();
  const files = recordReads(request.files, reads);
  const base = request.base && recordReads(request.base, reads);
  const redactor = createRedactor(ports);
  if (cluster.detected && base === undefined) throw new Error("a detected cluster must not reach nodes or secrets");

  const open = base === undefined ? openRevision : openOffline;
  const head = await open(cluster, files, ports, signal);
  redactor.addVisible([cluster.name, command, ...head.nodes.map(({ name }) => name)]);

  const { compared, notes, isPartial } =
    base === undefined
      ? {
          compared: await compareWithLive(request, chooseNodes(head, request, head.nodes), ports, redactor),
          notes: [],
          isPartial: false,
        }
      : await compareWithBase({ ...request, base }, head, ports, redactor);

  const evidence = compared.map((node) => node.evidence);
  const nodes = compared.map(({ diff }) => diff);
  const read = new Set([...reads.keys(), ...(cluster.detected?.partlyFollowed ?? [])]);
  const coverage = { nodes, read, isPartial };
  const plan: Plan = {
    cluster: cluster.name,
    revision: files.revision,
    command,
    mode: base === undefined ? "live" : "offline",
    nodes,
    files: await compareByFile(request, coverage, { signal }),
    digest: digestPlan({ revision: files.revision, command, nodes: evidence }),
    notes: [
      ...templateNotes(cluster, head.context),
      ...notes,
      ...(await noteUnusedFiles(request, coverage, { signal })),
    ],
  };

  // An offline plan's configs may hold placeholders, so they don't leave this function.
  return { plan, safe: redactor.plan(plan), evidence: base === undefined ? evidence : [], redactor };
}
