/** A public dashboard shows no address. Errors and the names of nodes can have one too, so every text is searched. */

import { redactData, type SafeText } from "../../diff/redaction/redact-data.ts";

const patterns = [
  /\b\w+:\/\/[^\s/]+/g,
  /(?<![\d.])\d{1,3}(\.\d{1,3}){3}(?!\.?\d)|(?<!\d)\d{1,3}(-\d{1,3}){3}(?!-?\d)/g,
  /[\da-f]{0,4}(:[\da-f]{1,4}){0,7}::[\da-f:]*|\b[\da-f]+(:[\da-f]+){5,}/gi,
  /\b[a-z][\w.-]{0,252}:\d{4,5}\b/gi,
  /(?<=(?:ENOTFOUND|EAI_AGAIN|lookup) )[\w.-]+/g,
];

type Named = { readonly name: string; readonly address?: string };

/**
 * Copies plain data that is already redacted, without addresses if anyone can read it.
 *
 * @param nodes their addresses may be host names, which no pattern finds
 */
export function withoutAddresses<Value>(
  value: Value,
  { isPublished }: { readonly isPublished: boolean },
  nodes: readonly Named[] = [],
): Value {
  if (!isPublished) return value;

  const hosts = nodes.flatMap(({ name, address }) => (address?.includes(".") && address !== name ? [address] : []));
  const hide = (text: string) =>
    [...patterns, ...hosts]
      .reduce<string>((rest, pattern) => rest.replaceAll(pattern, "(address)"), text)
      .replaceAll(" ((address))", "");
  return redactData(value, hide as (text: string) => SafeText) as Value; // only texts change, and they were safe
}
