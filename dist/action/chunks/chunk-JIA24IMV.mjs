import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  formatDocumentId
} from "./chunk-FU67CD5M.mjs";
import {
  formatPath
} from "./chunk-GXZPFVKY.mjs";

// src/report/plan/result-json.ts
function resultJson(plan) {
  const { cluster, revision, command, mode, digest } = plan;
  const nodes = plan.nodes.map(nodeResult);
  return {
    version: 1,
    kind: "plan",
    cluster,
    revision,
    command,
    mode,
    changed: nodes.some(
      ({ changeCount, image }) => changeCount > 0 || image !== void 0 && image.upgrade !== "none"
    ),
    reboot: nodes.some((node) => node.reboot?.kind === "automatic"),
    nodes,
    digest,
    notes: plan.notes.map(noteResult)
  };
}
function nodeResult(node) {
  const changes = node.kind === "changed" ? changeResults(node) : [];
  return {
    name: node.name,
    state: node.kind,
    notes: node.notes.map(noteResult),
    ..."role" in node && { role: node.role, address: node.address },
    changes,
    changeCount: node.kind === "withheld" ? node.changes : changes.length,
    ...node.kind === "changed" && { reboot: node.reboot },
    ..."image" in node && node.image && { image: node.image },
    ...node.kind === "unreachable" && { reasonCode: node.reason, ...problemOf(node) },
    ...node.kind === "invalid" && { reasonCode: node.code, ...problemOf(node) }
  };
}
function changeResults(node) {
  return node.documents.flatMap(
    (document) => document.changes.map(({ kind, path, origin }) => ({
      kind,
      document: formatDocumentId(document.id),
      path: formatPath(path),
      ...origin && { location: origin }
    }))
  );
}
function noteResult(note) {
  return { code: note.code, severity: note.severity, ...problemOf(note) };
}
function problemOf({ message, hint, location }) {
  return { message, ...hint !== void 0 && { hint }, ...location && { location } };
}

export {
  resultJson
};
