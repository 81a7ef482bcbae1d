import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  mergeUrls,
  renderNode
} from "./chunk-WHYOHV7F.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  checkReferences,
  formatField,
  sopsValue
} from "./chunk-G6T3F5SM.mjs";
import {
  findReferences,
  isReference,
  knownSchemes,
  wellKnownSchemes
} from "./chunk-GNHVIQSY.mjs";
import {
  childrenOf,
  mapChildren
} from "./chunk-GXZPFVKY.mjs";
import {
  Secret,
  joinPieces
} from "./chunk-ZM5X5IIR.mjs";
import {
  UserError,
  formatLocation
} from "./chunk-2GYGV5KD.mjs";

// src/config/secrets/look-up-references.ts
var maxReferences = 2e3;
var settingFor = /* @__PURE__ */ new Map([
  ["ak", "secrets.akeyless"],
  ["op", "secrets.onepassword or secrets.commands.op"],
  ["env", "secrets.environment"]
]);
async function lookUpReferences(references, stores, options) {
  if (references.length === 0) return /* @__PURE__ */ new Map();
  if (references.length > maxReferences) {
    throw new UserError(`Cannot look up ${references.length} secrets: the limit is ${maxReferences}`, {
      code: "secret_store_failed"
    });
  }
  const groups = Map.groupBy(references, ({ scheme }) => scheme);
  const answers = await withDeadline(
    options,
    [...groups.keys()],
    (signal) => Promise.all([...groups].map(([scheme, group]) => readStore(scheme, group, stores, signal)))
  );
  return new Map(answers.flat());
}
async function readStore(scheme, references, stores, signal) {
  const store = stores.find((candidate) => candidate.scheme === scheme);
  if (store === void 0) {
    const reason = `no store is set up for ${scheme}://; add ${settingFor.get(scheme) ?? "one"} to the settings`;
    return references.map(({ text }) => [text, { kind: "missing", reason }]);
  }
  const lookups = await store.read(references, { signal });
  return references.map(({ text }, index) => {
    const lookup = lookups[index];
    if (lookup === void 0) throw new Error(`the store for ${scheme}:// left a reference unanswered`);
    return [text, checkValue(lookup)];
  });
}
function checkValue(lookup) {
  if (lookup.kind === "missing") return lookup;
  const value = lookup.value.replace(/(?<![\r\n])[\r\n]+$/, "");
  if (isReference(value)) return { kind: "missing", reason: "its value is another reference" };
  if (value.startsWith(sopsValue)) return { kind: "missing", reason: "its value is still encrypted with SOPS" };
  return value === "" ? { kind: "missing", reason: "its value is empty" } : { ...lookup, value };
}
async function withDeadline({ signal, timeoutMs }, schemes, read) {
  signal.throwIfAborted();
  const deadline = AbortSignal.timeout(timeoutMs);
  const end = new AbortController();
  const ended = AbortSignal.any([signal, deadline, end.signal]);
  const { promise: cut, reject } = Promise.withResolvers();
  ended.addEventListener("abort", () => reject(ended.reason), { once: true });
  try {
    return await Promise.race([read(ended), cut]);
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    if (!deadline.aborted) throw error;
    throw new UserError(`Cannot read secrets: ${schemes.join(", ")} timed out after ${timeoutMs / 1e3} s`, {
      code: "secret_store_failed",
      hint: "Check that the secret stores can be reached from here.",
      cause: error
    });
  } finally {
    end.abort();
  }
}

// src/config/secrets/resolve-secrets.ts
async function resolveSecrets(configs, options) {
  const { stores, signal, timeoutMs = 3e4 } = options;
  const schemes = [.../* @__PURE__ */ new Set([...wellKnownSchemes, ...stores.map((store) => store.scheme)])];
  const problems = configs.map((config) => checkReferences(config, schemes)[0]);
  const accepted = configs.filter((_, index) => problems[index] === void 0);
  const lookups = await lookUpReferences(collectReferences(accepted, schemes), stores, { signal, timeoutMs });
  return configs.map((config, index) => {
    const problem = problems[index];
    if (problem)
      return { kind: "failed", error: new UserError(problem.message, { ...problem, code: "secret_missing" }) };
    const { documents, missing } = replaceReferences(config, schemes, (text) => lookups.get(text));
    return missing.length === 0 ? { kind: "resolved", config: { documents } } : { kind: "failed", error: missingError(missing) };
  });
}
function markReferences(config, stores) {
  const schemes = [...knownSchemes, ...stores.map((store) => store.scheme)];
  return { documents: replaceReferences(config, schemes, (value) => ({ kind: "found", value })).documents };
}
function collectReferences(configs, schemes) {
  const found = /* @__PURE__ */ new Map();
  const visit = (node) => {
    if (node.kind !== "scalar") for (const [, child] of childrenOf(node)) visit(child);
    else for (const { scheme, path, text } of referencesOf(node, schemes)) found.set(text, { scheme, path, text });
    if (node.kind === "scalar" && node.replacedUrl) visit(node.replacedUrl);
  };
  for (const { documents } of configs) for (const { root } of documents) visit(root);
  return [...found.values()];
}
function referencesOf(node, schemes) {
  return typeof node.value === "string" ? findReferences({ text: node.value, quoted: node.quoted }, schemes) : [];
}
function replaceReferences(config, schemes, lookUp) {
  const missing = [];
  const documents = config.documents.map((document) => {
    const root = replace(document.root, []);
    return root.kind === "map" ? { ...document, root } : document;
    function replace(node, path) {
      if (node.kind === "scalar") return replaceScalar(node, path);
      return mapChildren(node, (child, step) => replace(child, [...path, step]));
    }
    function replaceScalar(node, path) {
      if (node.replacedUrl === void 0) return insertSecrets(node, path);
      const { replacedUrl, ...own } = node;
      const [earlier, later] = [replaceScalar(replacedUrl, path), insertSecrets(own, path)];
      if (missing.length === 0 && mergeUrls(reveal(earlier), reveal(later)) !== mergeUrls("", reveal(later)))
        missing.push({ ...partlyReplaced, place: formatField(document, path), origin: node.origin });
      return later;
    }
    function insertSecrets(node, path) {
      const references = referencesOf(node, schemes);
      if (references.length === 0 || typeof node.value !== "string") return node;
      const written = node.value;
      const pieces = [];
      let end = 0;
      for (const reference of references) {
        const { text, index, end: next } = reference;
        const lookup = lookUp(text);
        if (lookup === void 0) throw new Error("a reference was not looked up");
        if (lookup.kind === "missing") {
          missing.push({ text, reason: lookup.reason, place: formatField(document, path), origin: node.origin });
          continue;
        }
        const inserted = insertedText(lookup, reference, node);
        if (node.breaksYaml?.(inserted))
          missing.push({ ...readAsYaml, text, place: formatField(document, path), origin: node.origin });
        pieces.push({ text: written.slice(end, index) }, { text: inserted, reference: text });
        end = next;
      }
      pieces.push({ text: written.slice(end) });
      const texts = references.map(({ text }) => text);
      const secret = new Secret(joinPieces(pieces), texts, pieces);
      return { ...node, value: secret, text: secret.toString() };
    }
  });
  return { documents, missing };
}
var reveal = ({ value, text }) => value instanceof Secret ? value.reveal() : text;
var partlyReplaced = {
  text: "in a URL",
  reason: "Talos would merge it part by part with an earlier URL",
  hint: "Set the URL only once, or remove the earlier one with $patch: delete in a patch of its own."
};
var readAsYaml = {
  reason: "topf would read some of its characters as YAML",
  hint: 'Print the whole value with quote, as in {{ printf "key=%s" .Data.key | quote }}.'
};
function insertedText({ value, exact = value }, { text, filter, index, end }, node) {
  if (value === text) return text;
  if (filter === "quote") return JSON.stringify(exact).slice(1, -1);
  if (filter === "b64dec") return decodePem(value);
  return node.quoted && index === 0 && end === node.text.length ? exact : value;
}
function decodePem(base64) {
  const text = Buffer.from(base64, "base64").toString();
  return text.includes("-----BEGIN ") ? text : base64;
}
var maxNamed = 5;
function missingError(missing) {
  const described = [...Map.groupBy(missing, ({ reason }) => reason)].map(([reason, references]) => {
    const named = references.slice(0, maxNamed).map((one) => nameReference(one, missing.length === 1));
    const more = references.length - named.length;
    return `${named.join(", ")}${more === 0 ? "" : ` and ${more} more`}: ${reason}`;
  });
  const what = missing.length === 1 ? "the secret reference" : `${missing.length} secret references:`;
  const message = `Cannot resolve ${what} ${described.join("; ")}`;
  const location = missing.find(({ origin }) => origin !== void 0)?.origin;
  return new UserError(message, {
    code: "secret_missing",
    hint: missing[0]?.hint ?? "Create the secret in its store, or correct the reference.",
    location
  });
}
function nameReference({ text, place, origin }, isSingle) {
  return `${text} (${origin === void 0 || isSingle ? place : `${place}, ${formatLocation(origin)}`})`;
}

// src/config/desire-nodes.ts
async function desireNodes(cluster, nodes, context, options) {
  const desire = async (node) => {
    const { name } = node;
    if ("error" in node) return { kind: "failed", name, error: node.error };
    try {
      const desired = await renderNode(cluster, node, context);
      options.onRendered?.(name);
      return { kind: "built", name, desired };
    } catch (error) {
      if (error instanceof UserError) return { kind: "failed", name, error };
      throw error;
    }
  };
  return pMap(nodes, desire, { concurrency: options.concurrency, signal: context.signal });
}
async function resolveDesired(built, stores, signal) {
  const configs = built.flatMap((one) => one.kind === "built" ? [one.desired.config] : []);
  const results = (await resolveSecrets(configs, { stores, signal })).values();
  return built.map((one) => {
    if (one.kind === "failed") return one;
    const result = results.next().value;
    if (result === void 0) throw new Error("a configuration was lost while resolving secrets");
    if (result.kind === "failed") return { kind: "failed", name: one.name, error: result.error };
    return { ...one, desired: { ...one.desired, config: result.config } };
  });
}

export {
  resolveSecrets,
  markReferences,
  desireNodes,
  resolveDesired
};
