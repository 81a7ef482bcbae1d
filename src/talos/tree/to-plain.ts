import type { ConfigNode } from "./config-node.ts";
import { Secret } from "./secret.ts";

/** Converts a YAML node to plain values, with its secrets revealed. */
export function toPlain(node: ConfigNode): unknown {
  if (node.kind === "list") return node.items.map(toPlain);
  if (node.kind === "map") return Object.fromEntries([...node.entries].map(([key, child]) => [key, toPlain(child)]));

  const { value, text, quoted } = node;
  if (value instanceof Secret) return value.reveal();
  // kubectl reads `defaultMode: 0644` as octal.
  if (!quoted && /^0[0-7]+$/.test(text)) return Number.parseInt(text, 8);
  return typeof value === "bigint" ? Number(value) : value;
}
