import { type ConfigNode, equalNodes, type ListNode, type MapNode, mapChildren } from "../tree/config-node.ts";
import { type ConfigDocument, documentId, type MachineConfig } from "../tree/machine-config.ts";
import type { JsonOperation, JsonPatch } from "./config-patch.ts";
import { patchError } from "./patch-error.ts";

/**
 * Applies RFC 6902 operations to a single-document config. Throws `patch_failed`.
 *
 * As in Talos, which uses github.com/evanphx/json-patch, `replace` adds a missing map key, and negative indexes count
 * from the end. See Talos v1.13.9, pkg/machinery/config/configpatcher/json6902.go.
 */
export function applyJsonPatch(config: MachineConfig, patch: JsonPatch): MachineConfig {
  const document = onlyDocument(config, patch);
  const root = patch.operations.reduce<ConfigNode>(
    (node, operation) => apply(node, operation, patch.file),
    document.root,
  );
  if (root.kind !== "map") throw patchError({ file: patch.file }, "the patched document isn't a map");
  return { documents: [{ ...document, id: documentId(root), root }] };
}

function onlyDocument(config: MachineConfig, patch: JsonPatch): ConfigDocument {
  const [document] = config.documents;
  if (config.documents.length === 1 && document !== undefined) return document;

  const count = config.documents.length;
  const hint = "Use a strategic merge patch instead.";
  const reason = `JSON patches need a config with one document, but this one has ${count}`;
  throw patchError({ file: patch.file, origin: patch.operations[0]?.origin }, reason, hint);
}

function apply(root: ConfigNode, operation: JsonOperation, file: string): ConfigNode {
  const edit = new TreeEdit(operation, file);
  const steps = pointerSteps(operation.path);
  switch (operation.op) {
    case "add":
      return edit.add(root, steps, operation.value);
    case "remove":
      return edit.remove(root, steps);
    case "replace":
      return steps.length === 0 ? operation.value : edit.replace(root, steps, operation.value);
    case "test":
      if (equalNodes(edit.get(root, steps), operation.value)) return root;
      throw edit.failure("the test failed: the value is different");
    case "copy": {
      const copied = edit.add(root, steps, edit.get(root, edit.source(operation.from)) ?? emptyNode);
      if (exceedsNodes(copied, maxNodes)) throw edit.failure(`the document would hold more than ${maxNodes} values`);
      return copied;
    }
    case "move": {
      const from = edit.source(operation.from);
      const value = edit.get(root, from);
      return edit.add(edit.remove(root, from), steps, value ?? emptyNode);
    }
    default:
      return operation satisfies never;
  }
}

/** The maximum number of values in a document. A limit is needed because each `copy` can double the size. */
const maxNodes = 100_000;

const emptyNode: ConfigNode = { kind: "scalar", value: null, text: "null", quoted: false };

type Container = MapNode | ListNode;

/** Applies one operation to an immutable tree. */
class TreeEdit {
  private readonly operation: JsonOperation;
  private readonly file: string;

  constructor(operation: JsonOperation, file: string) {
    this.operation = operation;
    this.file = file;
  }

  failure(reason: string) {
    const { op, path, origin } = this.operation;
    return patchError({ file: this.file, origin }, `${op} ${path}: ${reason}`);
  }

  source(pointer: string): readonly string[] {
    if (pointer !== "") return pointerSteps(pointer);
    throw this.failure("the whole document cannot be the source");
  }

  /** Returns the value at a path, or undefined for a missing map key. A missing parent or position is an error. */
  get(root: ConfigNode, steps: readonly string[]): ConfigNode | undefined {
    const [step, ...rest] = steps;
    if (step === undefined) return root;
    const child = this.child(root, step);
    if (rest.length === 0) return child;
    if (child === undefined) throw this.missing();
    return this.get(child, rest);
  }

  add(root: ConfigNode, steps: readonly string[], value: ConfigNode): ConfigNode {
    return this.edit(root, steps, (parent, step) => {
      if (parent.kind === "map") return this.withChild(parent, step, value);
      const index = step === "-" ? parent.items.length : this.position(step, parent.items.length + 1);
      return { ...parent, items: parent.items.toSpliced(index, 0, value) };
    });
  }

  replace(root: ConfigNode, steps: readonly string[], value: ConfigNode): ConfigNode {
    return this.edit(root, steps, (parent, step) => this.withChild(parent, step, value));
  }

  remove(root: ConfigNode, steps: readonly string[]): ConfigNode {
    return this.edit(root, steps, (parent, step) => {
      if (parent.kind === "list") {
        return { ...parent, items: parent.items.toSpliced(this.position(step, parent.items.length), 1) };
      }
      if (!parent.entries.has(step)) throw this.missing();
      return mapChildren(parent, (child, key) => (key === step ? undefined : child));
    });
  }

  private edit(
    root: ConfigNode,
    steps: readonly string[],
    change: (parent: Container, step: string) => ConfigNode,
  ): ConfigNode {
    const [step, ...rest] = steps;
    if (step === undefined) throw this.failure("the whole document cannot be the target");
    if (root.kind === "scalar") throw this.missing();
    if (rest.length === 0) return change(root, step);

    const child = this.child(root, step);
    if (child === undefined) throw this.missing();
    return this.withChild(root, step, this.edit(child, rest, change));
  }

  private withChild(root: Container, step: string, changed: ConfigNode): ConfigNode {
    if (root.kind === "map") return { ...root, entries: new Map(root.entries).set(step, changed) };
    return { ...root, items: root.items.with(this.position(step, root.items.length), changed) };
  }

  private child(node: ConfigNode, step: string): ConfigNode | undefined {
    if (node.kind === "scalar") throw this.missing();
    if (node.kind === "map") return node.entries.get(step);
    return node.items[this.position(step, node.items.length)];
  }

  /** Parses a list position below `size`; `-1` is the last one. */
  private position(step: string, size: number): number {
    if (!/^[+-]?\d{1,9}$/.test(step)) throw this.failure("a list index must be a number");
    const index = Number(step) < 0 ? Number(step) + size : Number(step);
    if (index < 0 || index >= size) throw this.failure("the list has no such position");
    return index;
  }

  private missing() {
    return this.failure("there is no such path");
  }
}

/** Checks whether a tree has more than `limit` nodes. A shared subtree counts each time it occurs. */
function exceedsNodes(root: ConfigNode, limit: number): boolean {
  let remaining = limit;
  const pending: ConfigNode[] = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    remaining -= 1;
    if (remaining < 0) return true;
    if (node.kind === "list") for (const item of node.items) pending.push(item);
    if (node.kind === "map") for (const value of node.entries.values()) pending.push(value);
  }
  return false;
}

function pointerSteps(pointer: string): readonly string[] {
  const [, ...steps] = pointer.split("/");
  return steps.map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"));
}
