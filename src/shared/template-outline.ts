/**
 * Something that carries a value from one statement to another: a variable such as `disk` or `ENV.DISK`, or a syntax
 * node if the value has no name. For example, `break` writes the node of its loop, and the loop reads that node.
 */
export type Slot = string | object;

/** One statement of a template in any language, reduced to what it depends on and what it affects. */
export interface OutlinedStatement {
  /** The statement without its position and its body, for comparing two revisions. */
  readonly syntax: string;
  readonly reads: readonly Slot[];
  readonly writes: readonly Slot[];
  /** The enclosing block. */
  readonly parent?: OutlinedStatement;
  /** The statement is in the `else` branch of its parent. */
  readonly isInElse?: boolean;
  /** The variable that the statement prints, if it does nothing else. */
  readonly prints?: string;
  /** The path of the file that the statement includes. */
  readonly includes?: string;
}

/** A template's statements in source order, including the nested ones. */
export type Outline = readonly OutlinedStatement[];

/** Serializes a syntax node without its position and its nested statements. */
export function syntaxOf(node: object): string {
  return JSON.stringify(node, (key, value) => {
    if (key === "line" || key === "lineno" || key === "colno") return undefined;
    if ((key === "body" || key === "otherwise") && Array.isArray(value)) return undefined;
    if (typeof value === "bigint") return { integer: String(value) };
    return value instanceof Map ? [...value] : value;
  });
}

/** Lists the objects in a syntax tree. Doesn't descend into a node for which `isLeaf` is true. */
export function listNodes<Node>(root: unknown, isLeaf: (node: Node) => boolean = () => false): readonly Node[] {
  const nodes: Node[] = [];
  const pending = [root];
  for (const value of pending) {
    if (typeof value !== "object" || value === null) continue;
    const node = value as Node; // or a container of nodes, which has no tag and so matches no case
    nodes.push(node);
    if (isLeaf(node)) continue;
    for (const child of value instanceof Map ? value.values() : Object.values(value)) pending.push(child);
  }
  return nodes;
}
