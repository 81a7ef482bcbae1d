import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isReference
} from "./chunk-B3676QJQ.mjs";
import {
  Secret,
  joinPieces
} from "./chunk-MIKBBPY2.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  childField,
  findField
} from "./chunk-JGTHMLV6.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/redaction/create-redactor.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/redaction/encoded-forms.ts
function encodedForms(value) {
  const bytes = Buffer.from(value, "utf8");
  const url2 = encodeURIComponent(value.toWellFormed());
  return [
    value,
    ...escapedForms(value),
    url2,
    url2.replace(/%[0-9A-F]{2}/g, (octet) => octet.toLowerCase()),
    url2.replaceAll("%20", "+"),
    encodeURI(value.toWellFormed()),
    // Encoded twice, as in nested URLs and manifests.
    encodeURIComponent(url2),
    Buffer.from(bytes.toString("base64")).toString("base64"),
    ...byteForms(bytes)
  ];
}
function byteForms(bytes) {
  const padded = Buffer.concat([Buffer.alloc(2), bytes]);
  const hex = bytes.toString("hex");
  const whole = [bytes.toString("base64"), bytes.toString("base64url")];
  return [
    hex,
    hex.toUpperCase(),
    ...whole,
    ...[0, 1, 2].flatMap((before) => embeddedBase64(padded.subarray(2 - before), before))
  ];
}
function embeddedBase64(padded, before) {
  const first = Math.ceil(before * 8 / 6);
  const last = Math.floor(padded.length * 8 / 6);
  const standard = padded.toString("base64").slice(first, last);
  return [standard, standard.replaceAll("+", "-").replaceAll("/", "_")];
}
function escapedForms(value) {
  if (!/[^\w+/=.-]/.test(value)) return [];
  const json = JSON.stringify(value).slice(1, -1);
  return [
    json,
    escapeUnicode(json),
    // Go's encoding/json
    json.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`),
    value.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;"),
    value.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;")
  ];
}
function escapeUnicode(json) {
  return json.replace(/[^\x20-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
function decodedBytes(value) {
  const text = value.replace(/\s/g, "");
  if (text.length < 16) return void 0;
  if (text.length % 2 === 0 && /^([0-9a-f]+|[0-9A-F]+)$/.test(text)) return Buffer.from(text, "hex");
  if (!/^[A-Za-z0-9+/_-]+={0,2}$/.test(text)) return void 0;
  return Buffer.from(text, "base64");
}
function withoutMarkup(text) {
  const plain = decodeEntities(text);
  return [.../* @__PURE__ */ new Set([text, plain, plain.replace(/^[ \t]*[-+>|#]+/gm, "")])];
}
var entities = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: " " };
function decodeEntities(text) {
  return text.replace(/&(?:#([0-9]{1,7})|#x([0-9a-f]{1,6})|([a-z]{2,4}));/gi, (whole, decimal, hex, name) => {
    if (name !== void 0) return entities[String(name).toLowerCase()] ?? whole;
    const code = decimal === void 0 ? Number.parseInt(hex, 16) : Number(decimal);
    return code <= 1114111 ? String.fromCodePoint(code) : whole;
  });
}

// src/redaction/classify-path.ts
function documentPlace({ apiVersion, kind }) {
  const mayBeKnown = kind === void 0 || apiVersion === "v1alpha1" && kind !== "v1alpha1";
  const field = mayBeKnown ? findField(kind) : void 0;
  return { class: field === void 0 ? "opaque" : field.shown, key: "", path: kind ?? "", field };
}
function placeBelow(place, step) {
  const key = typeof step === "number" ? place.key : step;
  const field = childField(place.field, step);
  const path = `${place.path}
${typeof step === "number" ? "[]" : step}`;
  return { class: field?.shown ?? place.class ?? (publicKeys.has(key) ? "public" : void 0), key, path, field };
}
function visitPlaces(node, place, visit) {
  visit(node, place);
  if (node.kind === "list") for (const item of node.items) visitPlaces(item, placeBelow(place, 0), visit);
  if (node.kind === "map") for (const [key, value] of node.entries) visitPlaces(value, placeBelow(place, key), visit);
}
var namingKeys = /* @__PURE__ */ new Set(["apiVersion", "kind", "name", "namespace", "type"]);
var publicKeys = /* @__PURE__ */ new Set([
  ...["busPath", "device", "disk", "match", "modalias", "model", "serial", "uuid", "wwid"],
  ...["clientIdentifier", "duidRaw", "duidv6", "hardwareAddr", "permanentAddr", "image", "publicKey"]
]);

// src/redaction/config-sources.ts
var ConfigSources = class {
  texts = { git: /* @__PURE__ */ new Set(), live: /* @__PURE__ */ new Set() };
  fileLines = /* @__PURE__ */ new Set();
  unused = /* @__PURE__ */ new Map();
  add({ documents }, source) {
    this.unused.clear();
    for (const { root, id } of documents) {
      visitPlaces(root, documentPlace(id), (node, place) => {
        this.texts[source].add(place.key);
        if (node.kind !== "scalar") return;
        this.texts[source].add(node.text);
        if (source === "git" && place.class === "file")
          for (const line of node.text.split("\n")) this.fileLines.add(line);
      });
    }
  }
  /** Every key and value in Git. */
  gitTexts() {
    return this.texts.git;
  }
  /** Whether a line of a file is empty or written in Git. */
  hasLine(line) {
    return line === "" || this.fileLines.has(line);
  }
  /** Whether a piece is a secret that no node has, although nodes were read. */
  isUnused({ text, reference: reference2 }) {
    const { live } = this.texts;
    if (reference2 === void 0 || live.size === 0 || live.has(text)) return false;
    const isUnused = this.unused.get(text) ?? ![...live].some((value) => value.includes(text));
    this.unused.set(text, isUnused);
    return isUnused;
  }
  /** What a secret's fingerprint is made from. A guess of an unused secret gets another one, even if it is right. */
  nameOf(secret) {
    const pieces = secret.revealPieces();
    const isUsed = this.texts.live.has(secret.reveal()) || !pieces.some((piece) => this.isUnused(piece));
    return isUsed ? secret.reveal() : joinPieces(this.withoutUnused(pieces));
  }
  /** Puts the reference in place of each unused secret. */
  withoutUnused(pieces) {
    return pieces.map((piece) => this.isUnused(piece) ? { ...piece, text: piece.reference ?? "" } : piece);
  }
};

// src/redaction/looks-secret.ts
var minRandomLength = 20;
function looksRandom(token2) {
  if (token2.length < minRandomLength) return false;
  return isNoise(token2) || token2.split(/[/.]/).some((piece) => piece !== token2 && isNoise(piece));
}
function isNoise(token2) {
  const symbols = token2.replace(/[-_/+=.]/g, "");
  if (symbols.length < minRandomLength) return false;
  if (symbols.length >= 32 && /[0-9]/.test(symbols) && /^([0-9a-f]+|[0-9A-F]+)$/.test(symbols)) return true;
  const name = symbols.replace(/[0-9]+$/, "");
  return classChanges(name) / symbols.length >= expectedChanges(token2, name);
}
function expectedChanges(token2, name) {
  const hasDigit = /[0-9]/.test(name);
  if (hasDigit && /^([0-9a-z]+|[0-9A-Z]+)$/.test(token2)) return 0.15;
  if (hasDigit) return 0.3;
  return name.length < 28 ? 0.45 : 0.36;
}
function classChanges(text) {
  let changes = 0;
  let last = characterClass(text.charCodeAt(0));
  for (let index = 1; index < text.length; index += 1) {
    const next = characterClass(text.charCodeAt(index));
    if (next !== last) changes += 1;
    last = next;
  }
  return changes;
}
function characterClass(code) {
  if (code <= 57) return 0;
  return code <= 90 ? 1 : 2;
}
var secretName = /token|secret|passw|passphrase|pwd|credential|private[-_]?key|api[-_]?key|access[-_]?key|auth[-_]?key|psk|preshared|bearer/i;
var secretLastWord = /(?<![a-z]|(?:public|topology|label)[-_]?)(?:pass|passcode|pw|pin|md5|md5sig|basic|(?:basic)?auth|login|creds?|salt|hmac|community|cookie|(?:enc|encryption|license)?key)[0-9]?$/i;
var passwordName = /(?:pass(?:w(?:or)?d|code|phrase)?|pwd?|pin|md5|psk|secret|token|key)$/i;
function namesSecret(name) {
  return secretName.test(name) || secretLastWord.test(name.replace(/(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, "-"));
}
function isNamedSecret(name, value) {
  return namesSecret(name) && (!isHarmless(value) || passwordName.test(name) && /^[0-9]{4}/.test(value));
}
var harmless = [
  /^(true|false|yes|no|on|off|none|null|enabled|disabled|always|never|auto)$/i,
  // numbers, versions, sizes, durations
  /^[-+]?[0-9]{1,6}(\.[0-9]{1,6}){0,3}(%|[a-z]{1,3})?$/i,
  /^([0-9]{1,6}(\.[0-9]+)?(ns|us|ms|s|m|h))+$/,
  // absolute paths
  /^(\/[a-z0-9._*-]+)+\/?$/
];
function isHarmless(value) {
  return value.length <= 100 && harmless.some((pattern) => pattern.test(value)) && !looksRandom(value);
}
var places = [
  /^[0-9]{1,3}(\.[0-9]{1,3}){3}(\/[0-9]{1,2})?(:[0-9]{1,5})?$/,
  /^\[?(?=.*:.*:)[0-9a-f:]{2,39}\]?(\/[0-9]{1,3})?(:[0-9]{1,5})?$/,
  // host names and plain URLs
  /^([a-z][a-z0-9+.-]{0,20}:\/\/)?(\*?\.)?([a-z0-9-]{1,63}\.)+[a-z]{2,24}(:[0-9]{1,5})?(\/[a-z0-9._/-]*)?$/
];
var word = /^[A-Za-z]{0,11}$/;
function isOrdinary(value) {
  return value.split(/[,;]\s*|\n/).every((item) => {
    const parts = item.split(/\s+/);
    return parts.every((part) => isOrdinaryPart(part) || parts.length <= 2 && word.test(part));
  });
}
function isOrdinaryPart(part) {
  if (part.length > 200 || looksRandom(part)) return false;
  return isHarmless(part) || places.some((pattern) => pattern.test(part));
}

// src/redaction/find-shapes.ts
function findShapes(text, options) {
  if (text.length < 8) return [];
  const shapes = [...findPem(text), ...findFormats(text), ...findRandom(text, options)];
  shapes.sort((a, b) => a.start - b.start || b.end - a.end);
  let end = 0;
  return shapes.filter((shape) => {
    if (shape.start < end) return false;
    end = shape.end;
    return true;
  });
}
var pem = /-----BEGIN ([A-Z0-9 ]+)-----[\s\S]*?(?:-----END [A-Z0-9 ]+-----|$)/g;
function findPem(text) {
  if (!text.includes("-----BEGIN")) return [];
  return [...text.matchAll(pem)].map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
    kind: match[1] === "CERTIFICATE" ? "certificate" : "secret"
  }));
}
var encodedCertificate = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FUR";
var formats = [
  // JWT and JWE. The limit on the header's length prevents quadratic search time.
  /\b(eyJ[\w-]{8,1024}(?:\.[\w-]*){2,4})/dg,
  /\b(AGE-SECRET-KEY-(?:PQ-)?1[0-9A-Z]{20,})/dgi,
  // Talos machine and trustd tokens, Kubernetes bootstrap tokens
  /(?<![\w.-])(?=[a-z.]{0,22}[0-9])([a-z0-9]{6}\.[a-z0-9]{16})(?![\w.-])/dg,
  /\b(gh[pousr]_\w{20,}|github_pat_\w{20,}|glpat-[\w-]{20,}|dckr_pat_[\w-]{20,}|npm_\w{30,})/dg,
  /\b(tskey-[\w-]{10,}|xox[abeoprs]-[\w-]{10,}|(?:AKIA|ASIA)[0-9A-Z]{16}|AIza[\w-]{30,}|hv[sbr]\.[\w-]{20,}|sk-[\w-]{20,})/dg,
  // user and password of a URL
  /\b[a-z][a-z0-9+.-]{0,20}:\/\/([^\s/?#@]+)@/dgi,
  /\b(?:authorization["']?\s*[:=]\s*["']?)?(?:bearer|basic)\s+([\w.~+/=-]{12,})/dgi,
  // name=value, "name": "value", ?name=value
  /(?:token|secret|passw(?:or)?d|passphrase|pwd|(?<![a-z])(?:pass|pw|md5)|credentials?|(?:private|api|access|auth|encryption)[-_]?key)["']?(?:\s*=\s*|"\s*:\s*)["']?((?![a-z][a-z0-9+-]*:\/\/)(?!true\b|false\b|null\b)[^\s"'&,;<>]{4,})/dgi
];
function findFormats(text) {
  return formats.filter((format) => text.search(format) >= 0).flatMap(
    (format) => [...text.matchAll(format)].flatMap((match) => {
      const range = match.indices?.[1];
      return range === void 0 ? [] : [{ start: range[0], end: range[1], kind: "secret" }];
    })
  );
}
var token = /[A-Za-z0-9+/_-]{20,}={0,2}/g;
var uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
var reference = /(?:ak|op|env|file):(?:\/\/[^\s"']*)?$/;
function findRandom(text, options) {
  if (text.length < 20) return [];
  return [...text.matchAll(token)].flatMap((match) => {
    const [found] = match;
    const before = text.slice(Math.max(0, match.index - 200), match.index);
    if (before.endsWith("sha256:") || reference.test(before)) return [];
    if (uuid.test(found)) return options.context === "setting" ? [] : [shapeAt(match.index, found)];
    return randomPieces(found, options).map(([offset, piece]) => shapeAt(match.index + offset, piece));
  });
}
function randomPieces(found, options) {
  if (options.isPublic(found)) return [];
  if (!found.split("/").some(options.isPublic)) return looksRandom(found) ? [[0, found]] : [];
  const pieces = [...found.matchAll(/[^/]+/g)].filter(([piece]) => looksRandom(piece) && !options.isPublic(piece));
  return pieces.map((match) => [match.index, match[0]]);
}
function shapeAt(start, found) {
  const kind = found.startsWith(encodedCertificate) ? "certificate" : "secret";
  return { start, end: start + found.length, kind };
}

// src/redaction/match-values.ts
var dropped = /[ \t\n\r\\'"\u00a0\u2028\u2029\ufeff\u200b-\u200d\u2060]+/g;
function squeeze(text) {
  return text.replace(dropped, "");
}
var prefix = 4;
var ValueIndex = class {
  byPrefix = /* @__PURE__ */ new Map();
  /** One bit for the hash of each prefix, so that most positions cost no look-up. */
  hashes = new Uint8Array(1 << 16);
  forms = /* @__PURE__ */ new Set();
  /** `form` must be squeezed. If two values share a form, the first keeps it. */
  add(form, value) {
    if (form.length < prefix || this.forms.has(form)) return;
    this.forms.add(form);
    const start = form.slice(0, prefix);
    const entries = this.byPrefix.get(start)?.entries ?? [];
    entries.push({ form, value });
    this.byPrefix.set(start, { entries, byLength: void 0 });
    this.hashes[hashAt(form, 0)] = 1;
  }
  /** @param counts whether to look for a form. */
  find(text, counts = () => true) {
    if (this.forms.size === 0 || text.length < prefix) return [];
    const source = squeeze(text);
    const slices = new SliceHashes(source);
    const found = [];
    for (let index = 0; index <= source.length - prefix; index += 1) {
      const entry = this.entryAt(source, index, slices, counts);
      if (entry === void 0) continue;
      found.push({ from: index, length: entry.form.length, value: entry.value });
      index += entry.form.length - 1;
    }
    if (found.length === 0) return [];
    const position = originalPositions(text);
    return found.map(({ from, length, value }) => ({
      start: position(from),
      end: position(from + length - 1) + 1,
      value
    }));
  }
  /** Every form that occurs in one of the texts, even inside another form. */
  findForms(texts) {
    const found = /* @__PURE__ */ new Set();
    const isNew = (form) => !found.has(form);
    for (const text of [...texts].map(squeeze)) {
      const slices = new SliceHashes(text);
      for (let index = 0; index <= text.length - prefix; ) {
        const entry = this.entryAt(text, index, slices, isNew);
        if (entry === void 0) index += 1;
        else found.add(entry.form);
      }
    }
    return found;
  }
  entryAt(text, index, slices, counts) {
    if (this.hashes[hashAt(text, index)] === 0) return void 0;
    const bucket = this.byPrefix.get(text.slice(index, index + prefix));
    if (bucket === void 0) return void 0;
    bucket.byLength ??= groupEntries(bucket.entries);
    for (const [length, byHash] of bucket.byLength) {
      if (index + length > text.length) continue;
      const alike = byHash.get(slices.at(index, length));
      const entry = alike?.find(({ form }) => counts(form) && text.startsWith(form, index));
      if (entry !== void 0) return entry;
    }
    return void 0;
  }
};
function groupEntries(entries) {
  return [...Map.groupBy(entries, ({ form }) => form.length)].sort(([a], [b]) => b - a).map(([length, group]) => [length, Map.groupBy(group, ({ form }) => hashOf(form))]);
}
var base = 16777619;
function hashOf(text) {
  let hash = 0;
  for (let index = 0; index < text.length; index += 1) hash = Math.imul(hash, base) + text.charCodeAt(index) | 0;
  return hash;
}
var SliceHashes = class {
  text;
  sums;
  powers = new Int32Array(0);
  constructor(text) {
    this.text = text;
  }
  at(index, length) {
    const sums = this.sums ?? this.read();
    return (sums[index + length] ?? 0) - Math.imul(sums[index] ?? 0, this.powers[length] ?? 0) | 0;
  }
  read() {
    const { length } = this.text;
    const sums = new Int32Array(length + 1);
    this.powers = new Int32Array(length + 1);
    this.powers[0] = 1;
    for (let index = 0; index < length; index += 1) {
      sums[index + 1] = Math.imul(sums[index] ?? 0, base) + this.text.charCodeAt(index);
      this.powers[index + 1] = Math.imul(this.powers[index] ?? 0, base);
    }
    this.sums = sums;
    return sums;
  }
};
function hashAt(text, index) {
  const first = text.charCodeAt(index) * 31 + text.charCodeAt(index + 1);
  const second = text.charCodeAt(index + 2) * 31 + text.charCodeAt(index + 3);
  return first * 961 + second & 65535;
}
function originalPositions(text) {
  const positions = new Uint32Array(text.length);
  let kept = 0;
  let from = 0;
  const keep = (end) => {
    for (let index = from; index < end; index += 1) positions[kept++] = index;
  };
  for (const match of text.matchAll(dropped)) {
    keep(match.index);
    from = match.index + match[0].length;
  }
  keep(text.length);
  return (index) => positions[index] ?? text.length;
}

// src/redaction/known-secrets.ts
var maxCleanTexts = 2e3;
var maxCleanLength = 500;
var byStart = (a, b) => a.start - b.start || b.end - a.end;
var KnownSecrets = class {
  sources = new ConfigSources();
  index = new ValueIndex();
  unlessInGit = new ValueIndex();
  addedUnlessInGit = /* @__PURE__ */ new Set();
  formsInGit;
  kinds = /* @__PURE__ */ new Map();
  references = /* @__PURE__ */ new Map();
  short = /* @__PURE__ */ new Set();
  publicTokens = /* @__PURE__ */ new Set();
  places = /* @__PURE__ */ new Set();
  /** Text without secrets, and the context in which it was checked. Cleared when a form or token is added. */
  cleanTexts = /* @__PURE__ */ new Map();
  learned = /* @__PURE__ */ new Map();
  fingerprint;
  constructor(fingerprint) {
    this.fingerprint = fingerprint;
  }
  /** True only the first time that a plain value is seen with this class and key. */
  isNew(value, place) {
    const rule = `${place.class} ${place.key}`;
    const values = this.learned.get(rule) ?? /* @__PURE__ */ new Set();
    if (values.has(value)) return false;
    this.learned.set(rule, values.add(value));
    return true;
  }
  addSource(config, source) {
    this.sources.add(config, source);
    this.formsInGit = void 0;
  }
  /** Redacts a value everywhere. A word or a short value is redacted only as the whole value of the same key. */
  addSecret(value, kind, { key = "", isWord = false } = {}) {
    if (value === "" || this.kinds.has(value)) return;
    if (isWord || !isDistinctive(value)) {
      this.short.add(`${key}=${value}`);
      return;
    }
    this.kinds.set(value, kind);
    for (const part of [value, ...secretParts(value)]) this.addForms(this.index, part, value);
  }
  /**
   * Like `addSecret`, but forms that are written in Git stay visible. Redacting them would confirm a guess.
   *
   * @param name what the fingerprint is made from.
   */
  addUnlessInGit(value, name) {
    if (this.addedUnlessInGit.has(value) || !isDistinctive(value)) return;
    this.addedUnlessInGit.add(value);
    for (const part of [value, ...secretParts(value)]) this.addForms(this.unlessInGit, part, name);
  }
  /** The references that the placeholder of a value names. */
  addReferences(value, references) {
    const known = this.references.get(value) ?? /* @__PURE__ */ new Set();
    for (const reference2 of references) known.add(reference2);
    this.references.set(value, known);
  }
  /** Redacts text that may hold a secret everywhere, unless it is ordinary. */
  addSuspect(value, { unlessInGit = false } = {}) {
    for (const part of shapesIn(value)) this.addSecret(part, "secret");
    if (value.length < 8 || isOrdinary(value)) return;
    this.addForms(unlessInGit ? this.unlessInGit : this.index, value, value);
  }
  /** Records a `Place.path` with a desired secret. The live value there is a secret too. */
  addPlace(path) {
    this.places.add(path);
  }
  isPlace(path) {
    return this.places.has(path);
  }
  addPublic(token2) {
    if (this.publicTokens.has(token2)) return;
    this.publicTokens.add(token2);
    this.cleanTexts.clear();
  }
  text = (text) => this.replace(text, "text");
  isPublic = (token2) => this.publicTokens.has(token2);
  /** Whether the whole value is a known secret. */
  isWhole(value, key) {
    return this.kinds.has(value) || this.short.has(`${key}=${value}`);
  }
  /** `<secret 3fa9c1>`, with the number of lines and the references that the value came from. */
  placeholder(value, kind) {
    const lines = value.trimEnd().split("\n").length;
    const references = [...this.references.get(value) ?? []].filter((text) => this.isAbsent(text)).sort();
    const details = [...lines > 1 && kind === "secret" ? [`${lines} lines`] : [], ...references];
    return `<${[`${kind} ${this.fingerprint(value)}`, ...details].join(", ")}>`;
  }
  /** Puts a placeholder in place of every known value, of everything that looks like a secret, and of the ranges in `more`. */
  replace(text, context, more = []) {
    if (more.length === 0 && this.cleanTexts.get(text) === context) return text;
    const options = {
      context: context === "text" ? context : "setting",
      isPublic: context === "public" ? () => true : this.isPublic
    };
    const ranges = [];
    let from = 0;
    const addShapes = (to) => {
      const rest = text.slice(from, to);
      for (const { start, end, kind } of findShapes(rest, options)) {
        ranges.push({ start: from + start, end: from + end, value: rest.slice(start, end), kind });
      }
    };
    for (const match of this.find(text)) {
      addShapes(match.start);
      ranges.push(match);
      from = Math.max(from, match.end);
    }
    addShapes(text.length);
    if (this.cleanTexts.size >= maxCleanTexts) this.cleanTexts.clear();
    if (ranges.length === 0 && text.length <= maxCleanLength) this.cleanTexts.set(text, context);
    return this.replaceRanges(text, [...ranges, ...more].sort(byStart));
  }
  isAbsent(text) {
    return this.find(text).length === 0;
  }
  /** In order of their start. Matches of the two indexes may overlap. */
  find(text) {
    const outsideGit = this.unlessInGit.find(text, (form) => !this.isInGit(form));
    return [...this.index.find(text), ...outsideGit].sort(byStart);
  }
  isInGit(form) {
    this.formsInGit ??= this.unlessInGit.findForms(this.sources.gitTexts());
    return this.formsInGit.has(form);
  }
  replaceRanges(text, ranges) {
    let result = "";
    let from = 0;
    for (const { start, end, value, kind } of ranges) {
      if (end <= from) continue;
      result += text.slice(from, start) + this.placeholder(value, kind ?? this.kinds.get(value) ?? "secret");
      from = end;
    }
    return result + text.slice(from);
  }
  /** `part` is what may occur in a text, `value` what its placeholder stands for. */
  addForms(index, part, value) {
    this.cleanTexts.clear();
    this.formsInGit = void 0;
    for (const form of /* @__PURE__ */ new Set([part.trim(), ...encodedForms(part), ...decodedForms(part)])) {
      const short = squeeze(form);
      if (short.length >= 6) index.add(short, value);
    }
  }
};
function decodedForms(part) {
  const bytes = decodedBytes(part);
  if (bytes === void 0) return [];
  const text = bytes.toString("utf8");
  return [...byteForms(bytes), ...isReadable(text) ? [text, ...secretParts(text)].flatMap(encodedForms) : []];
}
function isDistinctive(value) {
  const { length } = squeeze(value);
  return length >= 8 || length >= 6 && !/^([0-9]+|[a-z]+)$/i.test(value);
}
var userAndPassword = /^[^\s:]+:(\S{6,})$/;
var assignment = /^[ \t{,]*(?:export )?["']?[\w.-]{1,100}["']?[ \t]{0,9}[:=][ \t]{0,9}["']?([^\s"',}]{8,})["']?[ \t,}]*$/gm;
function secretParts(value) {
  const password = userAndPassword.exec(value.trim())?.[1];
  const settings = [...value.replace(/[{,]/g, "\n").matchAll(assignment)].map(([, set = ""]) => set);
  const named = settings.filter((part) => !isOrdinary(part));
  if (!value.includes("\n")) return password === void 0 ? named : [password, ...named];
  const body = value.replace(/-----(BEGIN|END) [A-Z0-9 ]+-----/g, "");
  const lines = value.split("\n").map((line) => line.trim());
  const long = [body, ...lines].filter((part) => part.length >= 16 && !part.startsWith("-----") && !isOrdinary(part));
  return [...long, ...named];
}
function shapesIn(value) {
  return findShapes(value, { context: "text", isPublic: () => false }).filter((shape) => shape.kind === "secret").map((shape) => value.slice(shape.start, shape.end));
}
function isReadable(text) {
  return /^[\P{C}\s]+$/u.test(text);
}

// src/redaction/redact-url.ts
var url = /^[a-z][a-z0-9+.-]*:\/\/(?:([^/?#]*)@)?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/dis;
function urlSecrets(text) {
  const user = url.exec(text)?.[1];
  const password = user ? [decode(user.slice(user.indexOf(":") + 1))] : [];
  const isName = ({ start, value }) => text[start - 1] === "/" && /^[a-z-]+\d+$/.test(value);
  return [...findCredentials(text).flatMap((part) => isName(part) ? [] : [part.value]), ...password];
}
function redactUrl(text, secrets) {
  const credentials = findCredentials(text);
  const shapes = credentials.length === 0 ? [] : findShapes(text, { context: "setting", isPublic: secrets.isPublic });
  const random = shapes.map(({ start, end }) => ({ start, end, value: text.slice(start, end) }));
  return secrets.replace(text, "setting", [...credentials, ...random]);
}
function findCredentials(text) {
  const match = url.exec(text);
  if (match === null) return [];
  const parts = (group, pattern) => [...(match[group] ?? "").matchAll(pattern)].map(({ 0: whole, 1: part = whole, index }) => {
    const end = (match.indices?.[group]?.[0] ?? 0) + index + whole.length;
    return { start: end - part.length, end, value: decode(part) };
  });
  const tokens = parts(2, /[^/]+/g).filter(isToken);
  const query = parts(3, /(?:[^&=]*=)?([^&]*)/g);
  return [...parts(1, /.+/gs), ...tokens, ...query, ...parts(4, /.+/gs)].filter(({ value }) => value !== "");
}
var beforeToken = /^(?:token|(?:api)?key|secret|pass(?:word)?|(?:web)?hooks?)$/i;
var wordWithDigits = /^(?:v\d+(?:alpha|beta|rc)\d*|(?:alpha|beta|sha|aarch|riscv|oauth|route)\d+)$|k8s/;
function isToken({ value: segment }, index, segments) {
  const isRepository = index <= 2 && /^(?:github|raw\.githubusercontent|gitlab)\.com$/.test(segments[0]?.value ?? "");
  if (index === 0 || isRepository || /\.(?:ya?ml|json)$/.test(segment)) return false;
  if (index > 1 && beforeToken.test(segments[index - 1]?.value ?? "")) return true;
  const words = segment.split(/[-_.]/).filter((word2) => word2.length >= 6 && word2.length < 40 && !wordWithDigits.test(word2));
  return words.some((word2) => /\d/.test(word2) && /[a-z]/i.test(word2) || /(?:[a-z]{1,2}[A-Z]{1,3}){3}/.test(word2));
}
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

// src/redaction/redact-scalar.ts
function scalarText(node) {
  if (typeof node.value === "object" && node.value !== null) return node.value.reveal();
  return typeof node.value === "string" ? node.value : node.text;
}
function redactScalar(node, place, secrets) {
  const text = scalarText(node);
  const kind = placeholderKind(place);
  if (typeof node.value === "object" && node.value !== null) {
    const name = secrets.sources.nameOf(node.value);
    return place.class === "file" && !secrets.isWhole(name, place.key) ? redactFile(name, secrets) : secrets.placeholder(name, kind);
  }
  if (text === "" || node.value === null) return void 0;
  if (secrets.isWhole(text, place.key)) return secrets.placeholder(text, kind);
  if (typeof node.value === "boolean") return void 0;
  const shown = showText(text, typeof node.value === "string", place, secrets);
  return shown === text ? void 0 : shown;
}
function showText(text, isString, place, secrets) {
  if (isReference(text)) return secrets.replace(text, "setting");
  switch (place.class) {
    case "secret":
    case "certificate":
    case "hidden":
      return secrets.placeholder(text, placeholderKind(place));
    case "file":
      return redactFile(text, secrets);
    case "opaque":
      if (!isString || namingKeys.has(place.key)) return secrets.replace(text, "setting");
      return secrets.placeholder(text, "secret");
    case "url":
      return redactUrl(text, secrets);
    case "arguments":
      return redactArgument(text, place.key, secrets);
    case "public":
      return redactLines(text, "public", secrets);
    case void 0:
      return isNamedSecret(place.key, text) ? secrets.placeholder(text, "secret") : redactUrl(text, secrets);
    default:
      return place.class;
  }
}
function placeholderKind(place) {
  return place.class === "certificate" ? "certificate" : "secret";
}
function argumentSecrets(text, key) {
  const { name, value } = splitArgument(text, key);
  return isNamedSecret(name, value) ? [value] : urlSecrets(value);
}
function redactArgument(text, key, secrets) {
  const { before, name, value } = splitArgument(text, key);
  const shown = isNamedSecret(name, value) ? secrets.placeholder(value, "secret") : void 0;
  return secrets.replace(before, "setting") + (shown ?? redactUrl(value, secrets));
}
function splitArgument(text, key) {
  const match = namesSecret(key) ? null : /^(-{0,2}([A-Za-z][\w.-]*)=)(.+)$/s.exec(text);
  if (match === null) return { before: "", name: key, value: text };
  const [, before = "", name = "", value = ""] = match;
  return { before, name, value };
}
function redactFile(text, secrets) {
  const lines = text.split(/(?<=\n)/);
  const isInGit = (line) => secrets.sources.hasLine(line.replace("\n", ""));
  if (!lines.some((line) => line !== "\n" && isInGit(line))) return secrets.placeholder(text, "secret");
  let result = "";
  let adjacent = "";
  for (const line of lines) {
    if (isInGit(line)) adjacent += line;
    else {
      result += redactLines(adjacent, "setting", secrets) + line.replace(/[^\n]+/, (all) => secrets.placeholder(all, "secret"));
      adjacent = "";
    }
  }
  return result + redactLines(adjacent, "setting", secrets);
}
function linesOutsideGit(text, { sources }) {
  return text.split("\n").filter((line) => line === "" || !sources.hasLine(line)).join("\n");
}
function redactLines(text, context, secrets) {
  const named = [...text.matchAll(/[^\n]+/g)].flatMap(({ 0: line, index }) => {
    const start = findNamedSecret(line);
    return start === void 0 ? [] : [{ start: index + start, end: index + line.length, value: line.slice(start) }];
  });
  return secrets.replace(text, context, named);
}
var namedValue = /(?<![\w.-])([\w.-]+)["'}]?(?:[ \t]*[:=]{1,2}[ \t]*|[ \t]+)(?=["']{0,3}([^\s"',=:][^\s"',]{0,199}))/g;
function findNamedSecret(line) {
  for (const { 0: before, 1: name = "", 2: value = "", index } of line.matchAll(namedValue)) {
    const isLogin = /^(-u|--user)$/.test(name) && value.includes(":");
    if ((isLogin || isNamedSecret(name, value)) && !isReference(value)) return index + before.length;
  }
  return void 0;
}

// src/redaction/learn-document.ts
function learnDocument(document, id, secrets) {
  visitPlaces(document, documentPlace(id), (node, place) => {
    if (node.kind !== "scalar") return;
    if (node.value instanceof Secret) learnSecret(node.value, place, secrets);
    else learnScalar(node, place, secrets);
  });
}
function learnSecret(secret, place, secrets) {
  secrets.addPlace(place.path);
  const pieces = secret.revealPieces();
  if (pieces.some(({ text, reference: reference2 }) => text === reference2)) return;
  const learn = (value, name, references) => {
    const isWord = place.class === void 0 && /^[A-Za-z]{0,11}$/.test(value);
    secrets.addReferences(name, references);
    if (name === value) secrets.addSecret(value, placeholderKind(place), { key: place.key, isWord });
    else if (!isWord) secrets.addUnlessInGit(value, name);
  };
  const hidden = (text) => place.class === "file" ? linesOutsideGit(text, secrets) : text;
  learn(hidden(secret.reveal()), hidden(secrets.sources.nameOf(secret)), secret.references);
  for (const piece of pieces) {
    const { text, reference: reference2 } = piece;
    if (reference2 !== void 0) learn(text, secrets.sources.isUnused(piece) ? reference2 : text, [reference2]);
  }
  if (place.class === "file") learnLineReferences(secrets.sources.withoutUnused(pieces), secrets);
}
function learnLineReferences(pieces, secrets) {
  const lines = joinPieces(pieces).split("\n");
  let index = 0;
  for (const { text, reference: reference2 } of pieces) {
    if (reference2 !== void 0) secrets.addReferences(lines[index] ?? "", [reference2]);
    index += text.split("\n").length - 1;
  }
}
function learnScalar(node, place, secrets) {
  const text = scalarText(node);
  if (typeof node.value === "boolean" || text === "" || !secrets.isNew(text, place) || isReference(text)) return;
  if (place.class === "secret") secrets.addSecret(text, "secret", { key: place.key });
  if (place.class === "file") secrets.addSuspect(text, { unlessInGit: true });
  for (const suspect of suspects(text, place)) secrets.addSuspect(suspect);
  if (place.key === "image") for (const [digest] of text.matchAll(imageDigest)) secrets.addPublic(digest);
}
var imageDigest = /\b[0-9a-f]{64}\b/g;
function suspects(text, place) {
  switch (place.class) {
    case "hidden":
      return [text];
    case "opaque":
      return namingKeys.has(place.key) ? [] : [text];
    case "url":
      return urlSecrets(text);
    case "arguments":
      return argumentSecrets(text, place.key);
    case void 0:
      return isNamedSecret(place.key, text) ? [text] : urlSecrets(text);
    case "secret":
    case "certificate":
    case "file":
    case "public":
      return [];
    default:
      return place.class;
  }
}

// src/redaction/redact-data.ts
function redactData(value, text) {
  return redact(value, text);
}
function redact(value, text) {
  if (typeof value === "string") return text(value);
  if (Array.isArray(value)) return value.map((item) => redact(item, text));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [text(key), redact(item, text)]));
}

// src/redaction/redact-tree.ts
function redactTree(document, id, secrets, plain) {
  return redactMap(document, documentPlace(id), { secrets, plain });
}
function redactNode(node, place, redaction) {
  if (node.kind === "map") return redactMap(node, place, redaction);
  if (node.kind === "list")
    return { kind: "list", items: node.items.map((item) => redactNode(item, placeBelow(place, 0), redaction)) };
  const { plain, secrets } = redaction;
  const isFormer = place.class !== "file" && plain !== void 0 && isFormerSecret(node, place, plain, secrets);
  const shown = isFormer ? secrets.placeholder(scalarText(node), placeholderKind(place)) : redactScalar(node, place, secrets);
  if (shown !== void 0) return { kind: "scalar", value: shown, text: shown, quoted: false };
  return { kind: "scalar", value: node.value, text: node.text, quoted: node.quoted };
}
function redactMap(map, place, redaction) {
  const entries = /* @__PURE__ */ new Map();
  for (const [key, value] of map.entries) {
    entries.set(redactKey(key, redaction.secrets), redactNode(value, placeBelow(place, key), redaction));
  }
  return { kind: "map", entries };
}
function redactKey(key, secrets) {
  return secrets.replace(key, "setting");
}
function writtenPlainly(desired, id, secrets) {
  const plain = /* @__PURE__ */ new Set();
  if (desired === void 0) return plain;
  visitPlaces(desired, documentPlace(id), (node, place) => {
    if (node.kind !== "scalar" || !secrets.isPlace(place.path)) return;
    if (typeof node.value !== "object") plain.add(plainKey(scalarText(node), place));
  });
  return plain;
}
function isFormerSecret(node, place, plain, secrets) {
  if (!secrets.isPlace(place.path)) return false;
  const text = scalarText(node);
  return text !== "" && !isReference(text) && !plain.has(plainKey(text, place));
}
function learnFormerSecrets(live, id, { plain, names }, secrets) {
  visitPlaces(live, documentPlace(id), (node, place) => {
    if (node.kind !== "scalar") return;
    const text = place.class === "file" ? linesOutsideGit(scalarText(node), secrets) : scalarText(node);
    if (isFormerSecret(node, place, plain, secrets) && !isOrdinary(text) && !names.has(text)) {
      secrets.addSecret(text, "secret", { key: place.key });
    }
  });
}
function plainKey(text, place) {
  return `${place.path}
=${text}`;
}

// src/redaction/redact-plan.ts
function redactPlan(plan, secrets) {
  const { text } = secrets;
  const failed = /* @__PURE__ */ new Set();
  const attempt = (node, step) => {
    try {
      return step();
    } catch {
      failed.add(node);
      return void 0;
    }
  };
  const names = /* @__PURE__ */ new Set([plan.cluster, ...plan.nodes.map(({ node }) => node.name)]);
  for (const node of plan.nodes) attempt(node, () => learnNode(node, secrets));
  for (const node of plan.nodes) attempt(node, () => learnFormer(node, names, secrets));
  const redact2 = (node) => failed.has(node) ? void 0 : attempt(node, () => redactNode2(node, secrets));
  allowDigests(plan, secrets);
  return {
    cluster: text(plan.cluster),
    revision: text(plan.revision),
    command: text(plan.command),
    mode: plan.mode,
    nodes: plan.nodes.map((node) => redact2(node) ?? countChanges(node, text)),
    digest: plan.digest.value,
    digestParts: plan.digest.parts,
    notes: plan.notes.map((note) => redactNote(note, text))
  };
}
var documentsOf = (node) => node.kind === "changed" ? node.documents : [];
function learnNode(node, secrets) {
  for (const { id, desired, live } of documentsOf(node)) {
    for (const root of [desired, live]) if (root) learnDocument(root, id, secrets);
  }
}
function learnFormer(node, names, secrets) {
  for (const { id, desired, live } of documentsOf(node)) {
    if (live) learnFormerSecrets(live, id, { plain: writtenPlainly(desired, id, secrets), names }, secrets);
  }
}
function countChanges(node, text) {
  const changes = documentsOf(node).flatMap((document) => document.changes).length;
  return { kind: "withheld", name: text(node.node.name), changes, notes: [] };
}
function allowDigests(plan, secrets) {
  const images = plan.nodes.map((node) => "image" in node ? node.image : void 0);
  const schematics = images.flatMap((image) => [image?.liveSchematic, image?.desiredSchematic]);
  const digests = [plan.revision, plan.digest.value, ...Object.values(plan.digest.parts), ...schematics];
  for (const digest of digests) if (digest !== void 0 && /^[0-9a-f]{40,64}$/.test(digest)) secrets.addPublic(digest);
}
function redactNode2(node, secrets) {
  const { text } = secrets;
  const name = text(node.node.name);
  if (node.kind === "invalid") {
    return { kind: "invalid", name, code: node.error.code, ...redactMessage(node.error, text), notes: [] };
  }
  const base2 = {
    name,
    role: node.node.role,
    address: text(node.node.address),
    notes: node.notes.map((note) => redactNote(note, text))
  };
  if (node.kind === "unreachable") {
    return { kind: "unreachable", ...base2, reason: node.problem.kind, ...redactMessage(node.problem, text) };
  }
  const image = {
    ...node.image && { image: redactImage(node.image, text) },
    ...node.isUpgradePending && { isUpgradePending: true }
  };
  if (node.kind === "unchanged") return { kind: "unchanged", ...base2, ...image };
  const paths = node.reboot.kind === "none" ? [] : node.reboot.paths.map(text);
  return {
    kind: "changed",
    ...base2,
    ...image,
    documents: node.documents.map((document) => redactDocument(document, secrets)),
    reboot: { kind: node.reboot.kind, paths }
  };
}
function redactDocument({ id, kind, desired, live, changes }, secrets) {
  return {
    id: Object.fromEntries(Object.entries(id).map(([key, value]) => [key, secrets.text(value)])),
    kind,
    ...desired && { desired: redactTree(desired, id, secrets) },
    ...live && { live: redactTree(live, id, secrets, writtenPlainly(desired, id, secrets)) },
    changes: changes.map(({ kind: kind2, path, origin, isPending }) => ({
      kind: kind2,
      ...isPending && { isPending },
      path: path.map((step) => typeof step === "number" ? step : redactKey(step, secrets)),
      ...origin && { origin: redactLocation(origin, secrets.text) }
    }))
  };
}
function redactImage(image, text) {
  const { liveVersion, desiredVersion, liveSchematic, desiredSchematic, desiredImage, upgrade, reasons } = image;
  return {
    liveVersion: text(liveVersion),
    ...desiredVersion === void 0 ? {} : { desiredVersion: text(desiredVersion) },
    ...liveSchematic === void 0 ? {} : { liveSchematic: text(liveSchematic) },
    ...desiredSchematic === void 0 ? {} : { desiredSchematic: text(desiredSchematic) },
    ...desiredImage === void 0 ? {} : { desiredImage: text(desiredImage) },
    upgrade,
    reasons: reasons.map(text)
  };
}
function redactNote(note, text) {
  return { code: note.code, severity: note.severity, ...redactMessage(note, text) };
}
function redactError(error, text) {
  return error instanceof UserError ? { kind: "user", code: error.code, ...redactMessage(error, text) } : { kind: "bug" };
}
function redactMessage({ message, hint, location }, text) {
  return {
    message: text(message),
    ...hint !== void 0 && { hint: text(hint) },
    ...location && { location: redactLocation(location, text) }
  };
}
function redactLocation({ file, line, column }, text) {
  return { file: text(file), ...line !== void 0 && { line }, ...column !== void 0 && { column } };
}

// src/redaction/create-redactor.ts
function createRedactor({ key }) {
  const secrets = new KnownSecrets(createFingerprint(key));
  const { text } = secrets;
  return {
    addSource: (config, source) => secrets.addSource(config, source),
    learn({ documents }) {
      for (const { root, id } of documents) learnDocument(root, id, secrets);
    },
    learnValue: (value) => secrets.addSecret(value, "secret"),
    allow: (token2) => secrets.addPublic(token2),
    text,
    tree: (document, id) => redactTree(document, id, secrets),
    data: (value) => redactData(value, text),
    plan: (plan) => redactPlan(plan, secrets),
    error: (error) => redactError(error, text),
    isClean: (published, { except = [] } = {}) => {
      const checked = except.reduce(
        (rest, known) => known === "" ? rest : rest.replaceAll(known, "\0"),
        published
      );
      return withoutMarkup(checked).every((variant) => secrets.isAbsent(variant));
    }
  };
}
var digits = 6;
function createFingerprint(key) {
  const taken = /* @__PURE__ */ new Set();
  const given = /* @__PURE__ */ new Map();
  return (value) => {
    const known = given.get(value);
    if (known !== void 0) return known;
    const hash = (0, import_node_crypto.createHmac)("sha256", key).update(value, "utf8").digest("hex");
    let length = digits;
    while (taken.has(hash.slice(0, length)) && length < hash.length) length += 2;
    const fingerprint = hash.slice(0, length);
    taken.add(fingerprint);
    given.set(value, fingerprint);
    return fingerprint;
  };
}

export {
  createRedactor
};
