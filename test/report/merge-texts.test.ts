/** What a pull request says about its merge, before and after it. */

import { it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { describeAbsence } from "../../src/health/absent-workers.ts";
import { renderMergeNotice } from "../../src/report/operation/render-merge-notice.ts";
import { composeForecast, describeApproval, type SyncForecast } from "../../src/report/plan/compose-forecast.ts";
import { expectGolden } from "./expect-golden.ts";

const redactor = createRedactor();
const runUrl = "https://github.com/acme/home-ops/actions/runs/7";

it("composeForecast() says what a merge does", () => {
  const work = { nodes: ["talos-m02", "talos-m01"], reboots: 2 };
  const forecastOf = (changes: Partial<SyncForecast>, branch = {}) => {
    const forecast: SyncForecast = { command: "sync", onMerge: "sync", work, blockers: [], delays: [], ...changes };
    const [safe, state] = [redactor.data(forecast), { hasPending: false, ...branch }];
    const approval = describeApproval(safe, state, { runUrl });
    return composeForecast(safe, state).text + (approval ? `${approval}\n\n` : "");
  };

  const texts = [
    forecastOf({ approver: "a reviewer of talos-main" }),
    forecastOf({ onMerge: "ask" }),
    forecastOf({ onMerge: "plan" }),
    forecastOf({ after: ["staging"], soakSeconds: 7200 }),
    forecastOf({ blockers: ["etcd has no quorum"], delays: ["The window opens at 02:00"] }),
    forecastOf({}, { hasPending: true }),
    forecastOf({}, { isBehind: true }),
  ];
  expectGolden("merge-forecasts.md", texts.join("---\n\n"));
});

it("renderMergeNotice() says what became of a merge", () => {
  const context = { cluster: "main", command: "sync", mention: "alice", environment: "talos-main", redactor, runUrl };
  const reason = "This is the reason";
  const notices: readonly Parameters<typeof renderMergeNotice>[0][] = [
    { kind: "succeeded" },
    { kind: "partial", findings: [describeAbsence({ name: "desktop", reason: "off" })], isOpen: true },
    { kind: "blocked" },
    { kind: "blocked", needsConsent: true },
    { kind: "waiting", reason },
    { kind: "held", reason },
    { kind: "asked", reason },
    { kind: "suspended", isFirst: true },
    { kind: "suspended", isFirst: false },
    { kind: "outdated", reason },
    { kind: "superseded", by: "#8" },
    { kind: "failed", reason, nodes: [{ name: "talos-m01", state: "not-started" }] },
  ];
  expectGolden("merge-notices.md", notices.map((notice) => renderMergeNotice(notice, context)).join("\n"));
});
