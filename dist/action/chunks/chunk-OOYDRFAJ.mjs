import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  resultJson
} from "./chunk-JIA24IMV.mjs";
import {
  writeOutputs
} from "./chunk-IVDTT4DL.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/action/plan-phase/write-diff-outputs.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function writeDiffOutputs(diffs, { redactor }) {
  const results = diffs.flatMap((diff) => diff.kind === "planned" ? diff.result : []);
  const plans = results.map(({ safe }) => resultJson(safe));
  const failed = diffs.filter((diff) => diff.kind === "failed");
  const errors = failed.map(({ cluster, error }) => ({ cluster, error: redactor.error(error) }));
  const json = encodeResult(plans, errors);
  const isClean = redactor.isClean(json) && results.every((result) => result.redactor.isClean(json));
  writeOutputs({
    changed: String(diffs.some(({ drift }) => drift === "drifted")),
    nodes: listNodes(plans, ({ changeCount, image }) => changeCount > 0 || (image?.upgrade ?? "none") !== "none"),
    reboot: listNodes(plans, ({ reboot }) => reboot?.kind === "automatic"),
    digest: combineDigests(plans.map(({ digest }) => digest)),
    result: isClean ? json : JSON.stringify({ version: 1, kind: "run", plans: [], errors, omitted: true })
  });
}
var maxResultLength = 8e5;
function encodeResult(plans, errors) {
  const whole = JSON.stringify({ version: 1, kind: "run", plans, errors });
  if (whole.length <= maxResultLength) return whole;
  const short = plans.map((plan) => ({ ...plan, nodes: plan.nodes.map((node) => ({ ...node, changes: [] })) }));
  return JSON.stringify({ version: 1, kind: "run", plans: short, errors, shortened: true });
}
function listNodes(plans, matches) {
  const names = plans.flatMap(({ cluster, nodes }) => nodes.filter(matches).map(({ name }) => `${cluster}/${name}`));
  return JSON.stringify(names);
}
function combineDigests(digests) {
  const [only = "", another] = digests;
  return another === void 0 ? only : (0, import_node_crypto.createHash)("sha256").update(digests.join("\n")).digest("hex");
}

export {
  writeDiffOutputs
};
