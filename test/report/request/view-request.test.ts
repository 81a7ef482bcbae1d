import fc from "fast-check";
import MarkdownIt from "markdown-it";
import { describe, expect, it } from "vitest";
import type { ApprovalRecord } from "../../../src/chatops/approval-record.ts";
import type { RequestRecord } from "../../../src/chatops/request-record.ts";
import type { RequestJob, RequestRun, RequestSnapshot } from "../../../src/chatops/request-snapshot.ts";
import type { RunNote } from "../../../src/chatops/run-note.ts";
import type { RequestView } from "../../../src/report/request/view-request.ts";
import { viewRequest } from "../../../src/report/request/view-request.ts";
import { viewUnstarted } from "../../../src/report/request/view-unstarted.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { expectGolden } from "../expect-golden.ts";

const record: RequestRecord = {
  version: 1,
  command: "upgrade talos-m02",
  risk: "change",
  cluster: "main",
  pullRequest: 12,
  headSha: "3f9a1c2e".repeat(5),
  requester: { id: 1, login: "alice" },
  origin: { kind: "comment", commentId: 900, number: 1 },
  requestedAt: "2026-11-02T10:00:00Z",
  expiresAt: "2026-11-03T10:00:00Z",
};
const digest = "d1".repeat(32);
const url = "https://github.test/acme/home-ops/actions/runs/7";

const standing: RequestJob = {
  url: `${url}/job/1`,
  status: "queued",
  conclusion: undefined,
  labels: ["self-hosted", "talos-plan"],
  hasRunner: false,
};
const running: RequestJob = { ...standing, status: "in_progress", hasRunner: true };
const done: RequestJob = { ...running, status: "completed", conclusion: "success" };

type Found = Extract<RequestRun, { kind: "found" }>;

function run(more: Partial<Found> = {}): Found {
  const createdAt = "2026-11-02T10:00:05Z";
  const base = { kind: "found", id: 7, url, status: "in_progress", conclusion: undefined, createdAt } as const;
  return { ...base, isHandover: false, plan: done, operate: undefined, ...more };
}

function snapshot(more: Partial<RequestSnapshot> = {}): RequestSnapshot {
  return { now: "2026-11-02T10:05:00Z", run: run(), notes: [], pending: [], reviews: [], ...more };
}

function note(phase: RunNote["phase"], outcome: RunNote["outcome"], more: Partial<RunNote> = {}): RunNote {
  return { version: 1, request: 4711, phase, outcome, ...more };
}

const planned = note("plan", "planned", { digest, approval: "environment" });
const forComment = note("plan", "planned", { digest, approval: "comment" });
const over = run({ status: "completed", conclusion: "success" });
const operating = run({ operate: running });
const cancelled = run({ status: "completed", conclusion: "cancelled" });
const bob = { state: "approved", login: "bob", id: 2 } as const;
const late = "2026-11-03T10:00:00Z";

function approval(said: ApprovalRecord["decision"]): ApprovalRecord {
  const at = "2026-11-02T10:04:00Z";
  return { version: 1, decision: said, request: 4711, digest, person: bob, commentId: 901, number: 1, at };
}

const second = run({ id: 8, createdAt: "2026-11-02T10:04:10Z" });

interface Case {
  readonly name: string;
  readonly snapshot: RequestSnapshot;
  readonly record?: Partial<RequestRecord>;
  readonly view: Pick<RequestView, "status" | "reaction"> & { readonly conclusion?: RequestView["conclusion"] };
  readonly title: RegExp;
  /** In the summary. */
  readonly says?: RegExp;
}

const queued = { status: "queued", reaction: "eyes" } as const;
const waiting = { status: "in_progress", reaction: "eyes" } as const;
const working = { status: "in_progress", reaction: "rocket" } as const;
const good = { status: "completed", conclusion: "success", reaction: "+1" } as const;
const bad = (conclusion: NonNullable<RequestView["conclusion"]>) =>
  ({ status: "completed", conclusion, reaction: "-1" }) as const;

const inReview = snapshot({
  run: run({ status: "waiting", operate: { ...standing, status: "waiting" } }),
  notes: [planned],
  pending: [{ environment: "talos-main", reviewers: ["bob", "acme/infra"], waitMinutes: 0 }],
});
const awaiting = snapshot({ run: over, notes: [forComment] });
const succeeded = snapshot({
  run: run({ operate: done }),
  notes: [planned, note("operate", "succeeded")],
  reviews: [bob],
});
const refused = (code: string) => snapshot({ run: over, notes: [note("plan", "refused", { code })] });

const cases: readonly Case[] = [
  {
    name: "dispatch",
    snapshot: snapshot({ run: undefined }),
    view: queued,
    title: /the workflow run/,
    says: /run \| starting/,
  },
  {
    name: "a runner",
    snapshot: snapshot({ run: run({ plan: standing }) }),
    view: queued,
    title: /^Waiting for a runner with labels self-hosted, talos-plan$/,
  },
  {
    name: "a job that isn't created yet",
    snapshot: snapshot({ run: run({ plan: undefined }) }),
    view: queued,
    title: /a runner$/,
  },
  { name: "planning", snapshot: snapshot({ run: run({ plan: running }) }), view: waiting, title: /Planning/ },
  {
    name: "an answer",
    snapshot: snapshot({ run: run({ plan: running }) }),
    record: { risk: "read", command: "diff" },
    view: waiting,
    title: /Preparing the answer/,
  },
  {
    name: "review",
    snapshot: inReview,
    view: waiting,
    title: /^Waiting for approval by bob or acme\/infra in talos-main$/,
    says: /Review deployments/,
  },
  {
    name: "review of a destructive command",
    snapshot: inReview,
    record: { risk: "destroy", command: "reset talos-m02 --confirm talos-m02" },
    view: waiting,
    title: /bob/,
    says: /needs someone other than \*\*alice\*\*/,
  },
  {
    name: "review without named reviewers",
    snapshot: { ...inReview, pending: [] },
    view: waiting,
    title: /^Waiting for approval$/,
    says: /by the environment's reviewers/,
  },
  {
    name: "a wait timer",
    snapshot: { ...inReview, pending: [{ environment: "talos-main", reviewers: [], waitMinutes: 30 }] },
    view: waiting,
    title: /^Waiting for the 30 min timer of talos-main$/,
  },
  {
    name: "a comment",
    snapshot: awaiting,
    view: waiting,
    title: /^Waiting for \/talos approve (d1){16} from someone other than alice$/,
    says: /`\/talos reject (d1){16}`/,
  },
  {
    name: "the second run",
    snapshot: { ...awaiting, approval: approval("approved") },
    view: waiting,
    title: /^Approved by bob/,
    says: /✅ \| approval \| by \*\*bob\*\*/,
  },
  {
    name: "the second run's runner",
    snapshot: snapshot({ run: { ...second, plan: standing }, approval: approval("approved") }),
    view: waiting,
    title: /a runner with labels/,
    says: /⏳ \| operation \| waiting for/,
  },
  {
    name: "the second run's plan",
    snapshot: snapshot({ run: { ...second, plan: running }, approval: approval("approved") }),
    view: waiting,
    title: /Verifying the approved plan/,
  },
  {
    name: "a runner for the operation",
    snapshot: snapshot({
      run: run({ operate: { ...standing, labels: ["talos-operate"] } }),
      notes: [planned],
      reviews: [bob],
    }),
    view: waiting,
    title: /^Waiting for a runner with label talos-operate$/,
    says: /✅ \| approval \| by \*\*bob\*\*/,
  },
  {
    name: "a running operation",
    snapshot: snapshot({ run: operating, notes: [planned] }),
    view: working,
    title: /^Running$/,
  },
  {
    name: "another run",
    snapshot: snapshot({ run: over, notes: [planned, note("operate", "handed-over", { operation: "op-1" })] }),
    view: working,
    title: /another run/,
    says: /`op-1`/,
  },
  {
    name: "the resuming run",
    snapshot: snapshot({ run: run({ isHandover: true, plan: standing }) }),
    view: working,
    title: /a runner with labels/,
    says: /⏳ \| operation \| waiting for/,
  },
  { name: "the end of the plan", snapshot: snapshot(), view: waiting, title: /^Finishing$/ },
  { name: "the end", snapshot: snapshot({ run: run({ operate: done }) }), view: working, title: /^Finishing$/ },
  { name: "success", snapshot: succeeded, view: good, title: /^Done$/ },
  {
    name: "nothing to do",
    snapshot: snapshot({ run: over, notes: [note("plan", "nothing-to-do")] }),
    view: good,
    title: /Nothing to do/,
  },
  {
    name: "an answer given",
    snapshot: snapshot({ run: over, notes: [note("plan", "answered")] }),
    view: good,
    title: /^Answered$/,
  },
  {
    name: "gates",
    snapshot: refused("gate_refused"),
    view: bad("failure"),
    title: /^Refused: a built-in check blocks/,
  },
  {
    name: "a gate",
    snapshot: refused("etcd_alarm"),
    view: bad("failure"),
    title: /^Refused: etcd has an active alarm$/,
  },
  { name: "new commits", snapshot: refused("head_moved"), view: bad("action_required"), title: /new commits/ },
  {
    name: "an unknown code",
    snapshot: refused("moon_phase"),
    view: bad("failure"),
    title: /^Refused: reason moon_phase$/,
  },
  {
    name: "a failure",
    snapshot: snapshot({
      run: run({ operate: done }),
      notes: [planned, note("operate", "failed", { code: "node_timeout" })],
    }),
    view: bad("failure"),
    title: /^Failed: a step on a node timed out$/,
    says: /`\/talos continue`/,
  },
  {
    name: "a run that says nothing",
    snapshot: snapshot({ run: run({ status: "completed", conclusion: "startup_failure", plan: undefined }) }),
    view: bad("failure"),
    title: /reported no reason/,
  },
  {
    name: "a run that is gone",
    snapshot: snapshot({ run: { kind: "gone", id: 7, url } }),
    view: bad("failure"),
    title: /deleted/,
  },
  { name: "cancelling", snapshot: snapshot({ run: cancelled }), view: bad("cancelled"), title: /nothing was changed/ },
  {
    name: "cancelling underway",
    snapshot: snapshot({ run: { ...cancelled, operate: done } }),
    view: bad("cancelled"),
    title: /while running/,
    says: /`\/talos continue`/,
  },
  {
    name: "a run that took too long",
    snapshot: snapshot({ run: { ...cancelled, conclusion: "timed_out" } }),
    view: bad("timed_out"),
    title: /timed out/,
  },
  {
    name: "rejection by comment",
    snapshot: { ...awaiting, approval: approval("rejected") },
    view: bad("neutral"),
    title: /^Rejected by bob; nothing was changed$/,
    says: /➖ \| approval \| rejected by \*\*bob\*\*/,
  },
  {
    name: "rejection in review",
    snapshot: snapshot({
      run: run({ status: "completed", conclusion: "failure" }),
      notes: [planned],
      reviews: [{ ...bob, state: "rejected" }],
    }),
    view: bad("neutral"),
    title: /^Rejected by bob/,
  },
  {
    name: "expiry",
    snapshot: { ...awaiting, now: late },
    view: bad("neutral"),
    title: /Expired before it started/,
  },
  {
    name: "a run that was never found",
    snapshot: snapshot({ run: undefined, now: late }),
    view: bad("neutral"),
    title: /never found/,
    says: /❌|➖/,
  },
];

describe("viewRequest()", () => {
  it.each(cases)("shows $name", ({ snapshot: now, record: more, view, title, says = /./ }) => {
    const shown = viewRequest({ ...record, ...more }, now);
    expect(shown).toMatchObject(view);
    expect("conclusion" in shown).toBe(shown.status === "completed");
    expect(shown.title).toMatch(title);
    expect(shown.summary).toMatch(says);
  });

  it("shows each stage of a request", () => {
    const seen = [cases[0], cases[1], cases[5], cases[9], cases[14]].flatMap((one) => (one ? [one.snapshot] : []));
    const texts = [...seen, succeeded, refused("gate_refused")].map((one) => {
      const { status, conclusion = "–", title, summary, reaction } = viewRequest(record, one);
      return `# ${title}\n\n${status} ${conclusion} ${reaction}\n\n${summary}\n`;
    });
    expectGolden("request-views.md", texts.join("\n"));
  });

  it("stays completed after it would have expired", () => {
    fc.assert(
      fc.property(fc.constantFrom(...cases), fc.nat(400_000), ({ snapshot: now, record: more }, seconds) => {
        const before = viewRequest({ ...record, ...more }, now);
        fc.pre(before.status === "completed");
        const later = new Date(Date.parse(now.now) + seconds * 1000).toISOString();
        expect(viewRequest({ ...record, ...more }, { ...now, now: later })).toEqual(before);
      }),
    );
  });
});

describe("what others wrote", () => {
  const hostile = fc
    .array(
      fc.constantFrom("`", "```", "|", "\n", "</td>", "<!--", "@acme/admins", "#1", "[a](b)", "\u202e", "**", "x"),
      {
        minLength: 1,
        maxLength: 12,
      },
    )
    .map((parts) => parts.join(""));
  const markdown = new MarkdownIt({ html: true });

  function rows(summary: string): readonly number[] {
    const table = summary.split("\n").filter((line) => line.startsWith("|"));
    return table.map((line) => line.replace(/\\\|/g, "").split("|").length);
  }

  it("is neither markup nor a mention, and stays in its cell and line", () => {
    fc.assert(
      fc.property(hostile, fc.constantFrom(...cases), (text, { snapshot: now }) => {
        const other = { ...record, command: `x ${text}`, cluster: text, requester: { id: 1, login: text } };
        const jobs = { ...standing, labels: [text, text] };
        const found =
          now.run?.kind === "found"
            ? { ...now.run, plan: now.run.plan && { ...now.run.plan, labels: [text] } }
            : now.run;
        const shown = viewRequest(other, {
          ...now,
          run:
            found?.kind === "found" && found.operate
              ? { ...found, operate: { ...found.operate, labels: jobs.labels } }
              : found,
          pending: now.pending.map((one) => ({ ...one, environment: text, reviewers: [text] })),
          reviews: now.reviews.map((one) => ({ ...one, login: text })),
          ...(now.approval && { approval: { ...now.approval, person: { id: 2, login: text } } }),
        });
        expect(shown.title).not.toMatch(/[\n\u202e]/);
        expect(shown.title.length).toBeLessThanOrEqual(100);
        expect(new Set(rows(shown.summary)).size).toBe(1);
        const html = markdown.render(shown.summary).replace(/<code>[\s\S]*?<\/code>/g, "");
        expect(html).not.toMatch(/<!--|<\/td>x|@acme|<a href="b"|\u202e/);
        expect(shown.summary.length).toBeLessThan(20_000);
      }),
      { numRuns: 300 },
    );
  });

  it("can't become a link", () => {
    const shown = viewRequest(record, snapshot({ run: run({ url: "javascript:alert(1)" }) }));
    expect(shown.summary).not.toContain("](");
  });
});

describe("viewUnstarted()", () => {
  it("leaves the reaction of a duplicate to the original request", () => {
    const shown = viewUnstarted(record, "duplicate");
    expect(shown).toMatchObject({ status: "completed", conclusion: "skipped", reaction: "eyes" });
    expect(shown.summary).toContain("`duplicate`");
  });

  it("shows why the workflow didn't start, and the next step", () => {
    const cause = new UserError("No <b> @acme/admins", { code: "github_failed", hint: "Add `talos.yaml`." });
    const shown = viewUnstarted(record, "not_dispatched", cause);
    expect(shown).toMatchObject({ status: "completed", conclusion: "failure", reaction: "-1" });
    expect(shown.summary).toMatch(/`not_dispatched`.*\n\n\*\*Next:\*\* Add `talos\.yaml`\.$/);
    expect(shown.summary).not.toMatch(/<b>|@acme/);
  });

  it.each(["comment_changed", "request_expired"] as const)("says what to do after %s", (reason) => {
    const shown = viewUnstarted(record, reason);
    expect(shown).toMatchObject({ conclusion: "cancelled", reaction: "-1" });
    expect(shown.summary).toContain("**Next:** Post the command again in a new comment");
  });
});

it.each([
  { isScheduled: true, title: "Scheduled for the next maintenance window" },
  { isScheduled: undefined, title: "Paused before the next node" },
])("viewRequest() calls a wait for a window: $title", ({ isScheduled, title }) => {
  const notes = [planned, note("operate", "paused", { code: "outside_window", isScheduled })];

  expect(viewRequest(record, snapshot({ run: over, notes }))).toMatchObject({ title, conclusion: "neutral" });
});
