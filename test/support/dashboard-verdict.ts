import { readStatusLines } from "../../src/report/dashboard/status-line.ts";
import { judgeCluster } from "../../src/report/status.ts";

interface HasIssues {
  readonly issues: ReadonlyMap<number, { readonly title: string; readonly body: string }>;
}

/** Checks whether the dashboard says that action is required. Undefined if the repository has no dashboard. */
export function dashboardRequiresAction({ issues }: HasIssues): boolean | undefined {
  const dashboard = [...issues.values()].find(({ title }) => title.startsWith("Talos dashboard"));
  return dashboard && judgeCluster(readStatusLines(dashboard.body)).kind === "needs-you";
}
