import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/config/tree/go-scalar.ts
function goScalar({ value, text, quoted }) {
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
function isGoTime({ text, quoted }) {
  return !quoted && /^\d{4}-\d\d?-\d\d?([Tt ]\d\d?:\d\d?:\d\d?\S*)?$/.test(text);
}

export {
  goScalar,
  isGoTime
};
