import { selectNodes } from "../../chatops/select-nodes.ts";
import { UserError } from "../../shared/errors.ts";
import type { Cluster, NodeEntry } from "./cluster.ts";

type KnownNode = Pick<NodeEntry, "name" | "role">;

/** The names of the workers that operations skip: always (`excluded`), or while they are offline (`mayBeOff`). */
export interface OptionalWorkers {
  readonly excluded: readonly string[];
  readonly mayBeOff: readonly string[];
}

/** Resolves `operations.exclude` and `operations.mayBeOff` to node names. Throws like `selectWorkers`. */
export function findOptionalWorkers({ name, operations }: Cluster, nodes: readonly KnownNode[]): OptionalWorkers {
  return {
    excluded: selectWorkers(name, nodes, operations.exclude, "operations.exclude"),
    mayBeOff: selectWorkers(name, nodes, operations.mayBeOff, "operations.mayBeOff"),
  };
}

/** Validates a selector in `operations.exclude` or `operations.mayBeOff`. Returns a settings problem, or undefined. */
export function findWrongSelector(cluster: string, nodes: readonly KnownNode[], selector: string) {
  try {
    const controlPlane = selectNodes(cluster, nodes, [selector]).find(({ role }) => role === "controlplane");
    return (
      controlPlane && { message: `includes a control plane node: ${controlPlane.name}`, hint: "Specify only workers." }
    );
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { message: `matches no node: ${selector}`, hint: error.hint };
  }
}

/**
 * Returns the names of the workers that the selectors match.
 *
 * @param source the flag or setting that the selectors come from, for error messages
 * @throws UserError `node_unknown`, or `input_invalid` for a control plane node
 */
export function selectWorkers(
  cluster: string,
  nodes: readonly KnownNode[],
  selectors: readonly string[] | undefined,
  source: string,
): readonly string[] {
  if (selectors === undefined || selectors.length === 0) return [];

  const selected = select(cluster, nodes, selectors, source);
  const controlPlane = selected.find(({ role }) => role === "controlplane");
  if (controlPlane === undefined) return selected.map(({ name }) => name);

  throw new UserError(`${source}: Cannot exclude ${controlPlane.name}, which is a control plane node`, {
    code: "input_invalid",
    hint: `Specify only workers. If ${controlPlane.name} is dead, run \`replace ${controlPlane.name}\`.`,
  });
}

function select(cluster: string, nodes: readonly KnownNode[], selectors: readonly string[], source: string) {
  try {
    return selectNodes(cluster, nodes, selectors);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`${source}: ${error.message}`, { code: error.code, hint: error.hint });
  }
}
