import type { ScalarNode } from "./config-node.ts";

/** A scalar as Go decodes it. Integers are `bigint`, and floats are `number`. */
export type GoScalar = string | bigint | number | boolean | null;

/**
 * Reads a scalar as Go's YAML library does if no field gives it a type. Unlike in YAML 1.2, `0644` is octal and
 * `1_000` a number.
 */
export function goScalar({ value, text, quoted }: ScalarNode): GoScalar {
  if (value === null || typeof value === "boolean") return value;
  if (quoted || !/^[-+.\d].{0,99}$/.test(text)) return text;

  const digits = text.replaceAll("_", "").replace(/^[-+]/, "");
  const sign = text.startsWith("-") ? -1 : 1;
  if (/^(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i.test(digits)) {
    const integer = BigInt(sign) * BigInt(digits.replace(/^0(?=\d)/, "0o"));
    if (integer >= -(2n ** 63n) && integer < 2n ** 64n) return integer;
  }

  const isFloat = /^(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(digits) && Number.isFinite(Number(digits));
  return isFloat ? sign * Number(digits) : text;
}

/** Checks whether Go reads a scalar as a time, which it writes back in another form. */
export function isGoTime({ text, quoted }: ScalarNode): boolean {
  return !quoted && /^\d{4}-\d\d?-\d\d?([Tt ]\d\d?:\d\d?:\d\d?\S*)?$/.test(text);
}
