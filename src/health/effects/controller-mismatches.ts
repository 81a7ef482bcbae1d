import type { ControllerFailure } from "../probes.ts";
import type { Mismatch, MismatchSource, MismatchState } from "./mismatch.ts";

/** Finds the Talos controllers that are failing, or have failed with the active config, whichever fields changed. */
export async function findControllerMismatches({ node, nodes, signal }: MismatchSource): Promise<readonly Mismatch[]> {
  return (await nodes.controllers(node, { signal })).map(toMismatch);
}

function toMismatch(failure: ControllerFailure): Mismatch {
  const { controller, errors } = failure;
  const state = stateOf(failure);
  const verb = state.kind === "backing-off" ? "hasn't read the new config yet" : "fails";
  const prefixedCauses = (error: string) => causesOf(error).map((cause) => `${controller} ${cause}`);
  const detail = errors.at(-1) ?? "";

  const causes = { causes: prefixedCauses(detail), earlierCauses: errors.flatMap(prefixedCauses) };
  return { text: `Talos' ${controller} ${verb}`, detail, ...causes, controller, state };
}

function stateOf({ isStopped, hasTriedConfig, failedAt }: ControllerFailure): MismatchState {
  if (!isStopped) return { kind: "past", mark: String(failedAt) };
  return { kind: hasTriedConfig ? "open" : "backing-off" };
}

/** The first line of a list of Go errors: `2 errors occurred:` or `1 error(s) occurred:`. */
const errorListHeading = /\d+ error(?:s|\(s\))? occurred:/g;
const indentAndBullet = /^\s*\*? */;

/**
 * Splits an error into separate causes, so that fixing one of two causes doesn't look like a new error.
 *
 * Numbers are masked, because ports, times and counts differ between attempts.
 */
function causesOf(error: string): readonly string[] {
  const lines = error.replace(errorListHeading, "").split("\n");
  return lines.map((line) => line.replace(indentAndBullet, "").replace(/\d+/g, "#")).filter((line) => line !== "");
}
