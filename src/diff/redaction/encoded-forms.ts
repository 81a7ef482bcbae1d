/** The encodings in which a secret can appear in text. */

/** Lists a value as it is, escaped, and in URL, hex and base64 form. */
export function encodedForms(value: string): readonly string[] {
  const bytes = Buffer.from(value, "utf8");
  const url = encodeURIComponent(value.toWellFormed());
  return [
    value,
    ...escapedForms(value),
    url,
    url.replace(/%[0-9A-F]{2}/g, (octet) => octet.toLowerCase()),
    url.replaceAll("%20", "+"),
    encodeURI(value.toWellFormed()),
    // Encoded twice, as in nested URLs and manifests.
    encodeURIComponent(url),
    Buffer.from(bytes.toString("base64")).toString("base64"),
    ...byteForms(bytes),
  ];
}

/** Encodes bytes as hex and base64, including base64 at each alignment within longer data. */
export function byteForms(bytes: Buffer): readonly string[] {
  const padded = Buffer.concat([Buffer.alloc(2), bytes]);
  const hex = bytes.toString("hex");
  const whole = [bytes.toString("base64"), bytes.toString("base64url")];
  return [
    hex,
    hex.toUpperCase(),
    ...whole,
    ...[0, 1, 2].flatMap((before) => embeddedBase64(padded.subarray(2 - before), before)),
  ];
}

/** Returns the base64 characters that don't depend on neighboring bytes. `padded` starts with `before` filler bytes. */
function embeddedBase64(padded: Buffer, before: number): string[] {
  const first = Math.ceil((before * 8) / 6);
  const last = Math.floor((padded.length * 8) / 6);
  const standard = padded.toString("base64").slice(first, last);
  return [standard, standard.replaceAll("+", "-").replaceAll("/", "_")];
}

function escapedForms(value: string): readonly string[] {
  if (!/[^\w+/=.-]/.test(value)) return [];
  const json = JSON.stringify(value).slice(1, -1);
  return [
    json,
    escapeUnicode(json),
    // Go's encoding/json
    json.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`),
    value.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;"),
    value.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;"),
  ];
}

function escapeUnicode(json: string): string {
  return json.replace(/[^\x20-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Decodes base64 or hex. Returns undefined for any other value. */
export function decodedBytes(value: string): Buffer | undefined {
  const text = value.replace(/\s/g, "");
  if (text.length < 16) return undefined;
  if (text.length % 2 === 0 && /^([0-9a-f]+|[0-9A-F]+)$/.test(text)) return Buffer.from(text, "hex");
  if (!/^[A-Za-z0-9+/_-]+={0,2}$/.test(text)) return undefined;
  return Buffer.from(text, "base64");
}

/** Returns the text, plus variants without the Markdown, HTML and diff markers that could split a secret. */
export function withoutMarkup(text: string): readonly string[] {
  const plain = decodeEntities(text);
  return [...new Set([text, plain, plain.replace(/^[ \t]*[-+>|#]+/gm, "")])];
}

const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: " " };

function decodeEntities(text: string): string {
  return text.replace(/&(?:#([0-9]{1,7})|#x([0-9a-f]{1,6})|([a-z]{2,4}));/gi, (whole, decimal, hex, name) => {
    if (name !== undefined) return entities[String(name).toLowerCase()] ?? whole;
    const code = decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });
}
