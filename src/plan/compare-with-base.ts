/** Compares two revisions without reading any node or secret. */

import { selectNodes } from "../chatops/select-nodes.ts";
import { type Desired, desireNodes } from "../config/desire-nodes.ts";
import { compareRevisions } from "../diff/compare-revisions.ts";
import type { Redactor } from "../redaction/create-redactor.ts";
import { type Compared, chooseNodes, desireOptions, invalid, type Revision } from "./open-revision.ts";
import type { PlanPorts, PlanRequest } from "./plan-request.ts";

/** Renders the selected nodes of both revisions and compares them, including added and removed nodes. */
export async function compareWithBase(
  request: PlanRequest,
  head: Revision,
  base: Revision,
  ports: PlanPorts,
  redactor: Redactor,
): Promise<readonly Compared[]> {
  const headNames = new Set(head.nodes.map(({ name }) => name));
  const known = [...head.nodes, ...base.nodes.filter(({ name }) => !headNames.has(name))];
  const options = desireOptions(ports, selectNodes(request.cluster.name, known, request.selectors).length);

  const render = async (revision: Revision) => {
    const { cluster, nodes, context } = chooseNodes(revision, request, known);
    return new Map((await desireNodes(cluster, nodes, context, options)).map((result) => [result.name, result]));
  };

  const [now, old] = await Promise.all([render(head), render(base)]);
  return [...new Set([...now.keys(), ...old.keys()])].map((name) =>
    compareRevisionsOf(name, now.get(name), old.get(name), redactor),
  );
}

function compareRevisionsOf(
  name: string,
  head: Desired | undefined,
  base: Desired | undefined,
  redactor: Redactor,
): Compared {
  if (head?.kind === "failed") return invalid(name, head.error);
  if (head === undefined && base?.kind === "failed") return invalid(name, base.error);

  for (const result of [head, base]) {
    if (result?.kind === "built") redactor.addSource(result.desired.config, "trusted");
  }

  const before = base?.kind === "failed" ? base.error : base?.desired;
  const evidence = head ? { name, desired: head.desired } : { name };
  return { diff: compareRevisions(head?.desired, before), evidence };
}
