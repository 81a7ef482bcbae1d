/** Reads from a comment what doesn't depend on its wording. Only fast tests and goldens quote sentences. */

import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { approvalText } from "../../src/report/operation/command-status.ts";
import { composeForecast } from "../../src/report/plan/compose-forecast.ts";

const statesBySign: Readonly<Record<string, string>> = {
  "✋": "needs-approval",
  "🔍": "dry-run",
  "🔀": "plan-changed",
  "⛔": "refused",
  "⏳": "waiting",
  "🚀": "starts",
  "🔄": "running",
  "⏸️": "paused",
  "🗓️": "scheduled",
  "🤝": "handed-over",
  "🛑": "stopped",
  "⏭️": "replaced",
  "❌": "failed",
  "✅": "done",
};

/** Names the state of each command by the sign in its heading, with any count of nodes: `starts`, `done 2/3`. */
export function statesIn(comments: string | readonly string[] = []): readonly string[] {
  const headings = [comments].flat().join("\n");

  return [...headings.matchAll(/^## `.*`: (\S+) (.*)$/gm)].map(([, sign = "", rest = ""]) => {
    const counts = rest.match(/\d+/g) ?? [];
    return `${statesBySign[sign] ?? sign} ${counts.join("/")}`.trimEnd();
  });
}

/** Returns the paragraph below the heading. After a merge, it says why the sync waits or has stopped. */
export function leadOf(comment = ""): string {
  return /^## .*\n\n(.*)/m.exec(comment)?.[1] ?? "";
}

/** Returns the paragraph that addresses a person. After a merge, it says why the sync needs an approval. */
export function mentionIn(comment = ""): string {
  return /^@.*/m.exec(comment)?.[0] ?? "";
}

/** Returns the `/talos approve <ID>` line at the end of a plan's job summary. Throws if the summary has none. */
export function approvalCommandIn(summary = ""): string {
  const command = summary.match(/^\/talos approve \S+$/gm)?.at(-1);
  if (command === undefined) throw new Error(`the job summary has no approval ID:\n${summary}`);
  return command;
}

/** Matches the id of an operation. */
export const operationId = /\d{8}-\d{6}-[a-z]/;

/** Checks whether a comment shows the progress of an operation, which has the id in its footer. */
export function isProgress(comment: string): boolean {
  return new RegExp(`^<sub>.*${operationId.source}`, "m").test(comment);
}

/** Matches the footer of a live plan. An offline diff has no digest. */
export const livePlanFooter = /<sub>.*`[0-9a-f]{12}`/;

/** Returns the product's own words for an approval by this person. */
export function approvalBy(login: string): string {
  return approvalText([createRedactor().text(login)]);
}

/** Returns the product's own words with which a plan says that its merge approves the sync, or only asks for it. */
export function forecastOf(onMerge: "sync" | "ask"): string {
  const forecast = createRedactor().data({ command: "sync", onMerge, blockers: [], delays: [] });
  const { text } = composeForecast(forecast, { hasPending: false });

  return text.slice(0, text.indexOf("**", 2) + 2);
}
