import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  digestPlan,
  parseLiveConfig,
  secretValues
} from "./chunk-D7QI4OMT.mjs";
import {
  rootDocument
} from "./chunk-FU67CD5M.mjs";
import {
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/on-merge/signatures.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function openSigner(evidence) {
  const nodes = evidence.toSorted((a, b) => a.name < b.name ? -1 : 1);
  const token = nodes.reduce((found, node) => found ?? tokenOf(node), void 0);
  if (token === void 0) return void 0;
  const sign = (...fields) => (0, import_node_crypto.createHmac)("sha256", token).update(JSON.stringify(["talos-chatops", ...fields])).digest("hex");
  const { parts } = digestPlan({ revision: "", command: "", nodes });
  const desired = nodes.map(({ name, desired: one }) => {
    const secrets = one?.config.documents.map(({ root }) => secretValues(root));
    return [name, one?.node.role, one?.node.address, parts[`desired/${name}`], secrets, one?.image, one?.schematic?.id];
  });
  const liveHash = (name) => {
    const live = nodes.find((node) => node.name === name)?.live;
    const saved = live?.persistentConfig && Buffer.from(live.persistentConfig).toString();
    return sign("live", name, parts[`live/${name}`], saved, live?.version, live?.schematicId).slice(0, 16);
  };
  return {
    state: { desired: sign("desired", desired), live: nodes.map(({ name }) => liveHash(name)) },
    liveHash,
    sign
  };
}
function tokenOf({ desired, live }) {
  const config = desired && live && parseLiveConfig(desired.node, live).config;
  return config && scalarAt(rootDocument(config)?.root, "machine.token")?.text;
}
var signatureLine = /\n<!-- talos-chatops signed ([0-9a-f]{64}) ([0-9a-f,]+) ([0-9a-f]{64}) -->\s*$/;
function signComment(parts, subject, signer) {
  const { state } = signer;
  const fields = `${state.desired} ${state.live.join()} ${commentSignature(parts, subject, state, signer)}`;
  return parts.with(-1, `${parts.at(-1)}
<!-- talos-chatops signed ${fields} -->`);
}
function verifyComment(parts, subject, signer) {
  const last = parts.at(-1) ?? "";
  const [line, desired = "", live = "", signature] = signatureLine.exec(last) ?? [];
  if (line === void 0) return "unsigned";
  const state = { desired, live: live.split(",") };
  const shown = parts.with(-1, last.slice(0, -line.length));
  return signature === commentSignature(shown, subject, state, signer) ? state : "edited";
}
function commentSignature(parts, subject, state, { sign }) {
  const texts = parts.map((part) => part.replaceAll("\r\n", "\n").trim());
  return sign("comment", subject.cluster, subject.pullRequest, state.desired, state.live, texts);
}
function signJournal(record, origin, evidence) {
  const signer = openSigner(evidence);
  if (signer === void 0) return void 0;
  const approval = { ...origin, ...signer.state };
  return { ...approval, signature: journalSignature(record, approval, signer) };
}
function verifyJournal(record, signer) {
  const { approval } = record;
  return approval && approval.signature === journalSignature(record, approval, signer) ? approval : void 0;
}
function journalSignature(record, approval, { sign }) {
  const { id, cluster, command, revision, digestParts } = record;
  const { kind, pullRequest, requester, approvedBy, desired, live } = approval;
  const origin = [kind, pullRequest, requester.id, requester.login, approvedBy];
  return sign("journal", id, cluster, command, revision, digestParts, origin, desired, live);
}

export {
  openSigner,
  signComment,
  verifyComment,
  signJournal,
  verifyJournal
};
