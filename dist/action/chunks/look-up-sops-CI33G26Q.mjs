import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  Decrypter,
  armor_exports
} from "./chunk-F3JGWZZT.mjs";
import {
  goScalar
} from "./chunk-6PCKZ6UX.mjs";
import {
  require_node_querystring
} from "./chunk-JV3HATGO.mjs";
import {
  parseEncrypted,
  parseSopsFile,
  scalarBelow,
  versionOf
} from "./chunk-F6E5SK7H.mjs";
import "./chunk-WZLZ75XA.mjs";
import {
  childrenOf,
  mapScalars,
  nodeAt,
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/sops/look-up-sops.ts
var import_node_path = __toESM(require_node_path(), 1);
var import_node_querystring = __toESM(require_node_querystring(), 1);

// src/config/sops/decrypt-sops.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var onlyEncryptedPrefix = "8a3fd2ad54ce66527b1034f3d147be0b0b975b3bf44f72c6fdadec8176f27d69";
var restoreHint = "Restore the file from Git, and change it only with sops edit.";
async function decryptSops(source, keys) {
  const key = await openDataKey(source, keys);
  const isPartial = scalarAt(source.metadata, "mac_only_encrypted")?.value === true;
  const mac = (0, import_node_crypto.createHash)("sha512").update(isPartial ? onlyEncryptedPrefix : "", "hex");
  const open2 = (node, path) => {
    const encrypted = parseEncrypted(node);
    const names = path.filter((step) => typeof step === "string");
    if (encrypted === void 0) {
      if (needsEncryption(source, node, names)) throw failed(source, "a value isn't encrypted", restoreHint, node);
      if (!isPartial) mac.update(macText(node));
      return node;
    }
    const bytes = decrypt(encrypted, key, `${names.join(":")}:`);
    if (bytes === void 0) throw failed(source, "a value was changed or moved", restoreHint, node);
    mac.update(bytes);
    return { ...node, ...typed(bytes.toString(), encrypted.type) };
  };
  const documents = source.documents.map((root) => mapScalars(root, open2));
  if (readMac(source, key) === mac.digest("hex").toUpperCase()) return documents;
  throw failed(source, "its MAC doesn't match its content", restoreHint);
}
async function openDataKey(source, keys) {
  const entries = nodeAt(source.metadata, "age");
  const sealed = entries ? [...childrenOf(entries)].flatMap(([, entry]) => scalarAt(entry, "enc")?.text ?? []) : [];
  if (sealed.length === 0) {
    const hint2 = "Add an age recipient to .sops.yaml, and run sops updatekeys. Use only one key group.";
    throw failed(source, "it isn't encrypted with SOPS and age", hint2);
  }
  const identities = keys.replace(/#.*/g, "").match(/AGE-SECRET-KEY-[A-Z\d-]+/g) ?? [];
  const hint = "Set $SOPS_AGE_KEY or $SOPS_AGE_KEY_FILE to the key of one of its recipients.";
  if (identities.length === 0) throw failed(source, "there is no age key", hint);
  for (const text of sealed) {
    for (const identity of identities) {
      const key = await unseal(text, identity).catch(() => void 0);
      if (key !== void 0) return key;
    }
  }
  throw failed(source, "it is encrypted for other age keys", hint);
}
async function unseal(text, identity) {
  const decrypter = new Decrypter();
  decrypter.addIdentity(identity);
  return decrypter.decrypt(armor_exports.decode(text));
}
function needsEncryption({ metadata }, { value }, names) {
  const suffix = scalarAt(metadata, "unencrypted_suffix")?.text;
  return suffix !== void 0 && value !== null && value !== "" && !names.some((name) => name.endsWith(suffix));
}
function macText(node) {
  const value = goScalar(node);
  if (typeof value === "boolean") return value ? "True" : "False";
  if (typeof value === "number") return value.toLocaleString("en", { useGrouping: false, maximumFractionDigits: 100 });
  return String(value ?? "");
}
function decrypt({ data, iv, tag }, key, place) {
  try {
    const cipher = (0, import_node_crypto.createDecipheriv)("aes-256-gcm", key, iv, { authTagLength: 16 });
    cipher.setAAD(Buffer.from(place)).setAuthTag(tag);
    return Buffer.concat([cipher.update(data), cipher.final()]);
  } catch {
    return void 0;
  }
}
function typed(text, type) {
  if (type === "bool" && /^(True|False)$/.test(text))
    return { value: text === "True", text: text.toLowerCase(), quoted: false };
  const isNumber = type === "int" || type === "float";
  return { value: isNumber ? Number(text) : text, text, quoted: !isNumber };
}
function readMac({ metadata }, key) {
  const mac = parseEncrypted(nodeAt(metadata, "mac"));
  return mac && decrypt(mac, key, scalarAt(metadata, "lastmodified")?.text ?? "")?.toString();
}
function failed({ file }, reason, hint, node) {
  const location = node?.origin ?? { file };
  return new UserError(`Cannot decrypt ${file}: ${reason}`, { code: "secret_store_failed", hint, location });
}

// src/config/sops/look-up-sops.ts
async function lookUpSops(references, access) {
  const places = references.map(parsePlace);
  const names = [...new Set(places.map(({ file }) => file))];
  const opened = new Map(await Promise.all(names.map(async (file) => [file, await open(file, access)])));
  return places.map(({ file, version, steps }) => {
    const documents = opened.get(file);
    if (documents === void 0) return { kind: "missing", reason: `there is no file ${file}` };
    const index = documents.encrypted.map((root) => scalarBelow(root, steps)).findIndex((node) => node !== void 0 && (version === void 0 || versionOf(node) === version));
    const value = scalarBelow(documents.decrypted[index], steps)?.text;
    return value === void 0 ? { kind: "missing", reason: `${file} has no single value at that path` } : { kind: "found", value, exact: value };
  });
}
function parsePlace({ path }) {
  const [address = "", pointer = ""] = path.split("#");
  return {
    file: import_node_path.posix.normalize((0, import_node_querystring.unescape)(address.replace(/\?.*/, ""))),
    version: /[?&]version=(\w+)/.exec(address)?.[1],
    steps: pointer.replace(/^\//, "").split("/").map((step) => (0, import_node_querystring.unescape)(step))
  };
}
async function open(file, { files, keys, signal }) {
  const text = await files.read(file, { signal });
  if (text === void 0) return void 0;
  const source = parseSopsFile(text, file);
  return { encrypted: source.documents, decrypted: await decryptSops(source, keys) };
}
export {
  lookUpSops
};
