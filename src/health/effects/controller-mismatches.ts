import type { ControllerFailure } from "../probes.ts";
import type { Mismatch, MismatchSource, MismatchState } from "./mismatch.ts";

/** Finds the controllers that fail, or have failed with the active config. That needs no knowledge of any field. */
export async function findControllerMismatches({ node, nodes, signal }: MismatchSource): Promise<readonly Mismatch[]> {
  return (await nodes.controllers(node, { signal })).map(toMismatch);
}

function toMismatch(failure: ControllerFailure): Mismatch {
  const { controller, errors } = failure;
  const state = stateOf(failure);
  const verb = state.kind === "backing-off" ? "hasn't read the new config yet" : "fails";
  const named = (error: string) => causesOf(error).map((cause) => `${controller} ${cause}`);
  const detail = errors.at(-1) ?? "";

  const causes = { causes: named(detail), earlierCauses: errors.flatMap(named) };
  return { text: `Talos' ${controller} ${verb}`, detail, ...causes, controller, state };
}

function stateOf({ isStopped, hasTriedConfig, failedAt }: ControllerFailure): MismatchState {
  if (!isStopped) return { kind: "past", mark: String(failedAt) };
  return { kind: hasTriedConfig ? "open" : "backing-off" };
}

/**
 * Splits an error into its causes, so that a config that fixes one of two causes has no new one.
 *
 * Numbers are left out, because ports, times and counts differ between two attempts.
 */
function causesOf(error: string): readonly string[] {
  const lines = error.replace(/\d+ error(?:s|\(s\))? occurred:/g, "").split("\n");
  return lines.map((line) => line.replace(/^\s*\*? */, "").replace(/\d+/g, "#")).filter((line) => line !== "");
}
