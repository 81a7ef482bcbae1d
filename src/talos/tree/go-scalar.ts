import type { ScalarNode } from "./config-node.ts";

/** A scalar as Go decodes it. Integers are `bigint`, and floats are `number`. */
export type GoScalar = string | bigint | number | boolean | null;

const mayBeNumber = /^[-+.\d].{0,99}$/;
/** `0x1f`, `0b11`, `0o644`, `0644` or `42`. */
const unsignedInteger = /^(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i;

/**
 * Reads a scalar as Go's YAML library does if no field gives it a type. Unlike in YAML 1.2, `0644` is octal and
 * `1_000` a number.
 */
export function goScalar({ value, text, quoted }: ScalarNode): GoScalar {
  if (value === null || typeof value === "boolean") return value;
  if (quoted || !mayBeNumber.test(text)) return text;

  const digits = text.replaceAll("_", "").replace(/^[-+]/, "");
  const sign = text.startsWith("-") ? -1 : 1;
  if (unsignedInteger.test(digits)) {
    const integer = BigInt(sign) * BigInt(digits.replace(/^0(?=\d)/, "0o"));
    const fitsIn64Bits = integer >= -(2n ** 63n) && integer < 2n ** 64n;
    if (fitsIn64Bits) return integer;
  }

  const isFloat = /^(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(digits) && Number.isFinite(Number(digits));
  return isFloat ? sign * Number(digits) : text;
}

/** Checks whether Go reads a scalar as a time, which it writes back in another form. */
export function isGoTime({ text, quoted }: ScalarNode): boolean {
  return !quoted && /^\d{4}-\d\d?-\d\d?([Tt ]\d\d?:\d\d?:\d\d?\S*)?$/.test(text);
}
