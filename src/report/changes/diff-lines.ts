/**
 * Writes both sides of a document as one list of YAML lines, by walking the two trees together.
 *
 * A line gets its sign from the value that it belongs to. Only the lines of a multi-line text are compared as text.
 */
import { canonicalText } from "../../diff/compare-trees.ts";
import type { SafeChange, SafeDocumentDiff, SafeDocumentId } from "../../diff/redaction/redacted.ts";
import { type ConfigNode, isEmpty } from "../../talos/tree/config-node.ts";
import { encodeYaml } from "../../talos/tree/encode-yaml.ts";
import { groupConsecutive } from "../text/group-consecutive.ts";
import { alignChildren, type Step, type ValuePair } from "./align-children.ts";
import { compareLines, type SignedLine, withSign } from "./compare-lines.ts";
import { ellipsis, foldText } from "./fold-text.ts";
import { identifyItem } from "./name-item.ts";

/** The changes that are shown together, and that nodes share either completely or not at all. */
export interface Edit {
  readonly changes: readonly SafeChange[];
}

export interface DiffLine extends SignedLine {
  /** The path of the value that the line belongs to. Lines with a common parent have the same `Step` objects. */
  readonly path: readonly Step[];
  /** `item` in an added or removed list item that is a map, and `text` in a multi-line text that is edited. */
  readonly kind: "value" | "item" | "text";
  /** Tells equal lines of a multi-line text apart. See `toLines`. */
  readonly position: number;
  /** Undefined for an unchanged line. All lines of an edit have the same object. */
  readonly edit?: Edit;
}

/** Returns the depth of a document's sections, such as `machine.sysctls`. Only the root document has sections. */
export function sectionDepthOf({ kind }: SafeDocumentId): number {
  return kind === undefined ? 2 : 0;
}

/** Lists the changed and unchanged lines of a document. The unchanged sections of the root document are omitted. */
export function diffLines({ id, live, desired, changes, elsewhere = [] }: SafeDocumentDiff): readonly DiffLine[] {
  const root = { path: [], live, desired, changes: [...changes, ...elsewhere] };
  const children = alignChildren(root);
  if (children === undefined) return replaceValue(root);
  return diffChildren(root, children, sectionDepthOf(id));
}

/** @param skippedDepth unchanged children down to this depth are omitted */
function diffChildren(parent: ValuePair, children: readonly ValuePair[], skippedDepth: number): readonly DiffLine[] {
  const unchanged = new Set(children.filter(isUnchanged));
  // Encoding is slow, so consecutive unchanged children are encoded together.
  const runs = groupConsecutive(children, (previous, next) => unchanged.has(previous) && unchanged.has(next));
  const lines = runs.flatMap((run) => {
    const [first] = run;
    if (!unchanged.has(first)) return diffValue(first, skippedDepth);
    return first.path.length > skippedDepth ? toLines(withSign(" ", encode(run, "desired")), first) : [];
  });
  return isDivisible(parent, lines) ? lines : asOneEdit(lines, parent);
}

function isUnchanged({ live, desired, changes }: ValuePair): boolean {
  if (live === undefined || desired === undefined || changes.length > 0) return false;
  return canonicalText(live) === canonicalText(desired);
}

function diffValue(value: ValuePair, skippedDepth: number): readonly DiffLine[] {
  const children = hasChildren(value.live) && hasChildren(value.desired) ? alignChildren(value) : undefined;
  const lines = children ? diffChildren(value, children, skippedDepth) : [];
  if (lines.every(({ sign }) => sign === " ")) return replaceValue(value);
  if (isListItem(value)) return withDash(indent(lines, 2));

  const keyLines = encode([{ ...value, desired: emptyList }], "desired").map((line) => line.replace(/ \[\]$/, ""));
  return [...toLines(withSign(" ", keyLines), value), ...indent(lines, 4)];
}

const emptyList: ConfigNode = { kind: "list", items: [] };

const hasChildren = (node: ConfigNode | undefined) => node !== undefined && node.kind !== "scalar" && !isEmpty(node);

const isListItem = ({ path }: ValuePair) => typeof path.at(-1)?.key === "number";

/**
 * Checks whether the edits within a map or a list can be shown separately, each for the nodes that share it.
 *
 * That takes a change for each edit, and an edit for each change, which fails if `pairItems` found other pairs than
 * the comparison, or if a key is a secret. An item with a new name or first line may really be another item, so it stays
 * whole too.
 */
function isDivisible(parent: ValuePair, lines: readonly DiffLine[]): boolean {
  const { live, desired, changes } = parent;
  const mayBeReplaced = () => lines[0]?.sign !== " " || identifyItem(live)?.value !== identifyItem(desired)?.value;
  if (isListItem(parent) && mayBeReplaced()) return false;

  const counts = [...new Set(lines.flatMap(({ edit }) => edit ?? []))].map((edit) => edit.changes.length);
  return !counts.includes(0) && counts.reduce((sum, count) => sum + count, 0) === changes.length;
}

function asOneEdit(lines: readonly DiffLine[], { changes }: ValuePair): readonly DiffLine[] {
  const edit = { changes };
  return lines.map((line) => (line.sign === " " ? line : { ...line, edit }));
}

/** Shows an added, removed or replaced value. The unchanged lines of a multi-line text become context, or are folded. */
function replaceValue(value: ValuePair): readonly DiffLine[] {
  const [live, desired] = [encode([value], "live"), encode([value], "desired")];
  const areScalars = value.live?.kind === "scalar" && value.desired?.kind === "scalar";
  // A value that only looks the same after redaction has still changed.
  const isComparable = areScalars && live.join("\n") !== desired.join("\n");
  const lines = isComparable ? compareLines(live, desired) : [...withSign("-", live), ...withSign("+", desired)];

  const kind = kindOf(value, lines);
  const placed = toLines(lines, value, kind);
  if (kind !== "text") return asOneEdit(placed, value);

  // The key of a text isn't one of its lines, unless the key's line changes too.
  const key = lines[0]?.sign === " " ? toLines(lines.slice(0, 1), value) : [];
  return asOneEdit([...key, ...foldText(placed.slice(key.length))], value);
}

function kindOf(value: ValuePair, lines: readonly SignedLine[]): DiffLine["kind"] {
  if (lines.some(({ sign }) => sign === " ")) return "text";
  return isListItem(value) && (value.desired ?? value.live)?.kind === "map" ? "item" : "value";
}

/**
 * Adds the place of each line. The position of a live line is its number among equal lines, so that it doesn't depend
 * on the length of a node's text. An insertion has no such line, and uses its line number.
 */
function toLines(
  lines: readonly SignedLine[],
  { path }: ValuePair,
  kind: DiffLine["kind"] = "value",
): readonly DiffLine[] {
  const occurrences = new Map<string, number>();
  return lines.map(({ sign, text }, index) => {
    if (sign === "+") return { sign, text, path, kind, position: lines[index - 1]?.sign === " " ? index : 0 };

    const position = (occurrences.get(text) ?? 0) + 1;
    occurrences.set(text, position);
    return { sign, text, path, kind, position };
  });
}

/** Encodes one side of some sibling values, with their keys or dashes and without indentation. */
function encode(siblings: readonly [ValuePair, ...ValuePair[]], side: "live" | "desired"): readonly string[] {
  const entries = siblings.flatMap(({ path, [side]: node }) => (node ? [[`${path.at(-1)?.key}`, node] as const] : []));
  const [first] = siblings;
  const parent: ConfigNode = isListItem(first)
    ? { kind: "list", items: entries.map(([, node]) => node) }
    : { kind: "map", entries: new Map(entries) };

  const tree = first.path.length === 0 ? first[side] : parent;
  if (tree === undefined || !hasChildren(tree)) return [];
  // The tree is already redacted, so `secret` is never called.
  return encodeYaml(tree, { secret: () => "<secret>" })
    .replace(/\n$/, "")
    .split("\n");
}

function indent(lines: readonly DiffLine[], columns: number): readonly DiffLine[] {
  const isFlush = ({ text }: DiffLine) => text === "" || text === ellipsis;
  return lines.map((line) => (isFlush(line) ? line : { ...line, text: " ".repeat(columns) + line.text }));
}

/** Puts a list item's dash on its first desired line, and on a removed line that this line replaces. */
function withDash(lines: readonly DiffLine[]): readonly DiffLine[] {
  const firstDesired = lines.findIndex(({ sign }) => sign !== "-");
  return lines.map((line, index) =>
    index === 0 || index === firstDesired ? { ...line, text: `- ${line.text.slice(2)}` } : line,
  );
}
