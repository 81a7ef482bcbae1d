import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  Decrypter,
  armor_exports
} from "./chunk-QR3WH4G5.mjs";
import {
  goScalar
} from "./chunk-6PCKZ6UX.mjs";
import {
  parseEncrypted
} from "./chunk-5IB6UIN2.mjs";
import {
  childrenOf,
  mapScalars,
  nodeAt,
  scalarAt
} from "./chunk-MIKBBPY2.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/sops/decrypt-sops.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var onlyEncryptedPrefix = "8a3fd2ad54ce66527b1034f3d147be0b0b975b3bf44f72c6fdadec8176f27d69";
var restoreHint = "Restore the file from Git, and change it only with sops edit.";
async function decryptSops(source, keys) {
  const key = await openDataKey(source, keys);
  const isPartial = scalarAt(source.metadata, "mac_only_encrypted")?.value === true;
  const mac = (0, import_node_crypto.createHash)("sha512").update(isPartial ? onlyEncryptedPrefix : "", "hex");
  const open = (node, path) => {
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
  const documents = source.documents.map((root) => mapScalars(root, open));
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

export {
  decryptSops
};
