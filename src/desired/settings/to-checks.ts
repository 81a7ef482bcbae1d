import type { HealthCheck } from "../cluster/cluster.ts";
import { type SettingsDocument, settingsError } from "./settings-problem.ts";

/** Validates a cluster's `checks`, including their CEL expressions. */
export async function toChecks(
  source: SettingsDocument,
  cluster: string,
  raw: readonly HealthCheck[] = [],
): Promise<readonly HealthCheck[]> {
  if (raw.length === 0) return [];
  // The CEL library is slow to load, and most settings have no checks.
  const { parseExpression } = await import("../cluster/check-expression.ts");
  return raw.map((check, index) => {
    const path = ["clusters", cluster, "checks", index];
    if (check.name !== undefined && check.labelSelector !== undefined) {
      const message = "can't be used together with name";
      throw settingsError(source, { path: [...path, "labelSelector"], message, atKey: true });
    }

    if (check.guards === "reboots" && check.onFailure === "revert") {
      throw settingsError(source, {
        path: [...path, "guards"],
        message: "can't be reboots together with onFailure: revert, because such a check isn't used to verify a change",
        hint: "Remove one of the two settings.",
      });
    }

    const parsed = parseExpression(check.expr);
    if (parsed.kind === "invalid") {
      const { reason, line, column } = parsed;
      const place = describePosition(line, column);
      const hint =
        "Write a CEL expression that uses object, self or status, such as status.ceph.health in ['HEALTH_OK']";
      throw settingsError(source, {
        path: [...path, "expr"],
        message: `isn't a valid expression: ${reason}${place}`,
        hint,
      });
    }
    return check;
  });
}

function describePosition(line: number | undefined, column: number | undefined): string {
  if (column === undefined) return "";
  if (line === 1) return ` (column ${column} of the expression)`;
  return ` (line ${line}, column ${column} of the expression)`;
}
