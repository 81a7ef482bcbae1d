import { folderBefore } from "../file-names.ts";
import { type FindInputs, filesWith } from "./program.ts";

/** Finds the inputs of talm, a Helm chart with Talos options in its Chart.yaml: https://github.com/cozystack/talm */
export const findTalmInputs: FindInputs = (texts) => {
  const charts = filesWith(texts, /(^|\/)Chart\.yaml$/, /^(template|global|apply)Options:/m).map(folderBefore);
  if (charts.length === 0) return undefined;

  const inChart = /^(Chart\.yaml$|values[^/]*\.ya?ml$|secrets[^/]*\.ya?ml$|(templates|charts\/talm|nodes)\/)/;
  return (path) => charts.some((chart) => path.startsWith(chart) && inChart.test(path.slice(chart.length)));
};
