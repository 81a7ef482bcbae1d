/** Polyfills for Node.js 20 and 22, covering the Node.js 24 features that the CLI and the bot use. */
import { X509Certificate } from "node:crypto";
import { setMaxListeners } from "node:events";

/** Adds missing built-ins, and patches abort signals and warnings for the whole process. */
export function supportOlderNode(): void {
  addMissing(Map, "groupBy", { value: groupBy });
  addMissing(Object, "groupBy", { value: groupIntoObject });
  addMissing(Promise, "withResolvers", { value: withResolvers });
  for (const name of ["validFrom", "validTo"] as const) {
    addMissing(X509Certificate.prototype, `${name}Date`, {
      get(this: X509Certificate) {
        return new Date(this[name]);
      },
    });
  }

  keepCombinedSignals();
  // All calls in flight listen to the same abort signal. Before version 24, Node.js warns above ten listeners.
  setMaxListeners(0);
  hideExperimentalWarnings();
}

function addMissing(target: object, name: string, property: PropertyDescriptor): void {
  if (!(name in target)) Object.defineProperty(target, name, { configurable: true, ...property });
}

function groupBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item, index: number) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const [index, item] of [...items].entries()) {
    const key = keyOf(item, index);
    const group = groups.get(key) ?? [];
    group.push(item);
    groups.set(key, group);
  }
  return groups;
}

function groupIntoObject<Item>(items: Iterable<Item>, keyOf: (item: Item, index: number) => string): object {
  return Object.setPrototypeOf(Object.fromEntries(groupBy(items, keyOf)), null);
}

function withResolvers(): object {
  const resolvers = {};
  const promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
  return { promise, ...resolvers };
}

/**
 * Keeps the sources of a combined signal alive until it aborts.
 *
 * Node.js 20 and 22 garbage-collect the sources of `AbortSignal.any()`, so a timeout or Ctrl-C could be lost.
 */
function keepCombinedSignals(): void {
  const any = AbortSignal.any.bind(AbortSignal);
  const kept = new Map<AbortSignal, readonly AbortSignal[]>();
  AbortSignal.any = (sources) => {
    const signal = any(sources);
    if (!signal.aborted) kept.set(signal, [...sources]);
    signal.addEventListener("abort", () => kept.delete(signal), { once: true });
    return signal;
  };
}

/**
 * Hides Node's experimental warnings.
 *
 * Globs and X25519 are stable in Node.js 24, and a user can't act on the warning.
 */
function hideExperimentalWarnings(): void {
  const listeners = process.listeners("warning");
  process.removeAllListeners("warning").on("warning", (warning) => {
    if (warning.name !== "ExperimentalWarning") for (const listener of listeners) listener(warning);
  });
}
