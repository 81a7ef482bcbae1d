/** Four weeks of a lone owner, through the workflows that `setup` writes and the built action. */

import { expect, test } from "vitest";
import type { Comment, Issue } from "../../simulators/github/state.ts";
import { statesIn } from "../support/comment-facts.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { type Month, type NightlyJob, startMonth } from "./support/start-month.ts";

/** What happens at noon. Day 1 is a Monday, so the window opens early on days 6, 13, 20 and 27. */
const events: Readonly<Record<number, (month: Month) => unknown>> = {
  2: (month) => month.renovate("Talos patch", "v1.11.5", "v1.11.6"),
  9: (month) => month.push('max_user_instances: "8192"', 'max_user_instances: "16384"'),
  16: (month) => month.renovate("Kubernetes patch", "v1.34.3", "v1.34.4"),
  17: (month) => month.command("/talos lock"),
  22: (month) => month.command("/talos unlock"),
  // After `cutPower`, each job would wait minutes for its calls to time out.
  23: ({ cluster }) => cluster.node("talos-m03").machine.goDown("off"),
  25: repairNode,
};

/**
 * The labels are deleted every night. But each nightly job costs seconds, so only these run, which meet something new.
 */
const jobsThatMatter: Readonly<Record<number, readonly NightlyJob[]>> = {
  3: ["drift"],
  20: ["drift"],
  24: ["sync", "drift"],
  25: ["drift"],
  26: ["drift"],
  28: ["drift"],
};

/**
 * All that alice gets, by day: comments, phone messages and warnings. An edit notifies nobody.
 * The sign in the dashboard's first line, and what the nodes run, are listed whenever they change.
 */
const expectedDiary = {
  1: [
    "comment on Set up talos-chatops: sync done",
    "comment on Set up talos-chatops: first",
    "phone: operation test",
    "dashboard: ✅",
    "nodes: v1.11.5 v1.34.3 8192",
  ],
  2: ["comment on Talos patch: plan", "comment on Talos patch: operation scheduled"],
  6: ["edited comment on Talos patch: operation done 3/3", "nodes: v1.11.6 v1.34.3 8192"],
  9: ["nodes: v1.11.6 v1.34.3 16384"],
  16: ["comment on Kubernetes patch: plan", "comment on Kubernetes patch: operation scheduled"],
  17: ["comment on dashboard: answer"],
  20: ["comment on Kubernetes patch: sync waiting"],
  22: ["comment on dashboard: request done"],
  24: ["comment on dashboard: problem ❌ @alice", "phone: nodes failed", "warning in summary: drift", "dashboard: ✋"],
  25: ["warning in summary: drift"],
  26: ["edited comment on dashboard: retired ✅ @alice", "dashboard: ✅"],
  27: [
    "deleted comment on Kubernetes patch: sync waiting",
    "edited comment on Kubernetes patch: operation done 3/3",
    "nodes: v1.11.6 v1.34.4 16384",
  ],
};

const warning = /\[!WARNING\]|\[!CAUTION\]|⚠/;

test("in four weeks, only the dead node asks for attention", { timeout: 3_600_000 }, async () => {
  const month = await startMonth();
  const { diary, note } = openDiary(month);
  note(1);

  for (let day = 2; day <= 28; day += 1) {
    month.deleteLabels();
    if (day % 7 === 6) await month.runInWindow(day);
    note(day);

    await month.runNightlyJobs(day, jobsThatMatter[day] ?? []);
    note(day);

    month.skipTo(day, 12);
    await events[day]?.(month);
    note(day);
  }

  const { repository, server } = month;
  expect.soft(diary).toEqual(expectedDiary);
  expect.soft(dashboardsOf(month)).toHaveLength(1);
  expect.soft([...repository.issues.values()].filter(({ pull }) => !pull)).toHaveLength(1);
  const conclusions = [...repository.runs.values()].map(({ conclusion }) => conclusion);
  expect.soft(conclusions.filter((conclusion) => conclusion !== "success" && conclusion !== "skipped")).toEqual([]);
  expect.soft([...repository.checkRuns.values()].map(({ conclusion }) => conclusion)).not.toContain("failure");

  // The requests have every plan and check, also the texts that a later edit has replaced.
  expect.soft(server.requests.map(({ body }) => body).filter((body) => warning.test(body))).toEqual([]);
});

async function repairNode({ cluster }: Month): Promise<void> {
  const node = cluster.node("talos-m03");
  node.powerOn();
  await expect
    .poll(() => Object(cluster.kubernetes.get("nodes", node.name)?.["status"]).conditions)
    .toContainEqual(expect.objectContaining({ type: "Ready", status: "True" }));
}

/** `note` adds what has changed since its last call. */
function openDiary(month: Month) {
  const diary: Record<number, readonly string[]> = {};
  let known = new Map<string, string>();

  const note = (day: number) => {
    const facts = readFacts(month);
    const deleted = [...known].filter(([id]) => !facts.has(id)).map(([, fact]) => `deleted ${fact}`);
    const changed = [...facts].filter(([id, fact]) => known.get(id) !== fact);
    const isEdit = (id: string) => id.startsWith("comment") && known.has(id);
    const news = [...deleted, ...changed.map(([id, fact]) => (isEdit(id) ? `edited ${fact}` : fact))];

    if (news.length > 0) diary[day] = [...(diary[day] ?? []), ...news];
    known = facts;
  };
  return { diary, note };
}

/** Describes what the owner can see now, by ids that stay the same. */
function readFacts(month: Month): Map<string, string> {
  const facts = new Map<string, string>();
  for (const issue of month.repository.issues.values()) {
    const ours = issue.comments.filter(({ user }) => user.login !== "alice");
    for (const comment of ours) facts.set(`comment ${comment.id}`, describeComment(comment, issue));
  }
  for (const [index, { topic, event }] of month.messages().entries()) {
    facts.set(`message ${index}`, `phone: ${topic} ${event}`);
  }
  for (const [index, { job, step }] of month.finished.entries()) {
    if (warning.test(step?.summary ?? "")) facts.set(`job ${index}`, `warning in summary: ${job}`);
  }

  facts.set("sign", `dashboard: ${signOf(dashboardsOf(month)[0]?.body ?? "")}`);
  facts.set("nodes", `nodes: ${[...new Set(month.cluster.nodes.map(describeNode))].join(", ")}`);
  return facts;
}

/** Names the place, the kind from the hidden marker, the state, and who is mentioned. */
function describeComment({ body }: Comment, { pull, title }: Issue): string {
  const kind = /^<!-- talos-chatops ([a-z]+)/.exec(body)?.[1];
  const state = statesIn(body)[0] ?? signOf(body);
  const mentions = body.match(/(?<![\w`])@[\w-]+/g) ?? [];
  return [`comment on ${pull ? title : "dashboard"}:`, kind, state, ...mentions].filter(Boolean).join(" ");
}

/** Returns the emoji that starts the first visible line. */
function signOf(body: string): string | undefined {
  return /^\s*(\p{Extended_Pictographic})/u.exec(body.replace(/<!--.*?-->/g, ""))?.[1];
}

/** Lists the versions of Talos and the kubelet, and the sysctl's value. */
function describeNode({ config, machine }: Month["cluster"]["nodes"][number]): string {
  const text = new TextDecoder().decode(config);
  const values = [/kubelet:(v[\d.]+)/, /max_user_instances: "?(\d+)/].map((pattern) => pattern.exec(text)?.[1]);
  return [machine.booted.version, ...values].join(" ");
}
