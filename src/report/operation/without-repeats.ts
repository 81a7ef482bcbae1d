import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { OperationProgress } from "../../operations/state/operation.ts";
import type { Problem } from "../../shared/errors.ts";

/** Removes all `info` findings, and whatever would show the operation's reason a second time. Only for display. */
export function withoutRepeats(progress: Safe<OperationProgress>): Safe<OperationProgress> {
  const { reason, state } = progress;
  const nodes = progress.nodes.map((node) => {
    const { reason: nodeReason, ...rest } = node;
    return nodeReason && isQuotedBy(reason, nodeReason.message) ? rest : node;
  });

  const isPausedFor = (text: string) => state === "paused" && isQuotedBy(reason, text);
  const findings = progress.findings.filter(({ severity, message }) => severity !== "info" && !isPausedFor(message));
  const steps = progress.steps.filter(({ detail }) => !(detail && isPausedFor(detail)));

  // A refusal keeps the finding and drops the reason, because only the finding has the evidence.
  const isRefusedByFinding =
    state === "refused" &&
    findings.some(({ severity, message }) => severity === "error" && isQuotedBy(reason, message));
  return { ...progress, nodes, findings, steps, reason: isRefusedByFinding ? undefined : reason };
}

/**
 * Checks whether a reason was built from a text. The engine copies the text, and may append to it: ", and 2 more".
 *
 * Codes can't tell. The reason has a general code such as `waiting` or `gate_refused`, and a step has none.
 */
function isQuotedBy(reason: Problem | undefined, text: string): boolean {
  return reason?.message.startsWith(text) ?? false;
}
