import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  paint
} from "./chunk-H3CZWQ7T.mjs";
import {
  alertBlock,
  footerLine,
  link
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  hintText
} from "./chunk-CLBPKZDL.mjs";
import {
  logText
} from "./chunk-PHGQARF4.mjs";
import {
  formatLocation
} from "./chunk-2GYGV5KD.mjs";

// src/report/render-error.ts
function renderErrorComment(error, context) {
  const run = link("the workflow run", context.runUrl);
  if (error.kind === "bug")
    return `${alertBlock("CAUTION", `**Internal error in talos-chatops.** See the log of ${run}.`)}
`;
  const place = error.location && `In ${codeSpan(formatLocation(error.location))}`;
  const alert = alertBlock("CAUTION", bold(error.message), place, hintText(error.hint ?? ""));
  return `${alert}

${footerLine([codeSpan(error.code)], context)}`;
}
function renderErrorText(error, options) {
  const label = paint("error:", "red", options);
  if (error.kind === "bug") return `${label} Internal error in talos-chatops. See the log.`;
  const lines = [`${label} ${logText(error.message)}`];
  if (error.location !== void 0)
    lines.push(`  ${paint("at", "dim", options)} ${logText(formatLocation(error.location))}`);
  if (error.hint !== void 0) lines.push(`  ${paint("hint:", "cyan", options)} ${logText(error.hint)}`);
  return lines.join("\n");
}
function renderRefusal({ command, cluster, error }, context) {
  const where = cluster === void 0 ? "" : ` on ${codeSpan(cluster)}`;
  const title = `## ${codeSpan(`/talos ${command}`)}${where}: \u26D4 not started`;
  return `${title}

Nothing was changed.

${renderErrorComment(error, context)}`;
}

export {
  renderErrorComment,
  renderErrorText,
  renderRefusal
};
