import { describe, expect, it } from "vitest";
import { readCommentPayload, readLabelPayload } from "../../../src/bot/commands/read-payload.ts";

const alice = { id: 11, login: "alice", type: "User" };
const robot = { id: 12, login: "robot[bot]", type: "Bot" };
const comment = { id: 900, body: "/talos status", user: alice, created_at: "2026-11-02T10:00:00Z" };
const issue = { number: 7, state: "open", pull_request: {} };
const created = { action: "created", issue, comment, sender: alice };

describe("readCommentPayload()", () => {
  it("gives the commands of a person's new comment", () => {
    expect(readCommentPayload(created)).toEqual({
      kind: "comment",
      number: 7,
      commentId: 900,
      requester: { id: 11, login: "alice" },
      body: "/talos status",
      commands: [{ text: "/talos status" }],
      requestedAt: "2026-11-02T10:00:00Z",
    });
  });

  it.each(["edited", "deleted"])("reports a comment that was %s", (action) => {
    const changes = { body: { from: "/talos status" } };
    const payload = { ...created, action, changes, comment: { ...comment, body: "never mind" } };
    expect(readCommentPayload(payload)).toMatchObject({ kind: action, commentId: 900 });
  });

  it.each([
    { code: "no_command", more: { comment: { ...comment, body: "fine" } } },
    { code: "no_command", more: { comment: { ...comment, body: "> /talos status" } } },
    { code: "no_command", more: { comment: null } },
    { code: "own_text", more: { comment: { ...comment, body: "<!-- talos-chatops x 1 -->\n/talos status" } } },
    { code: "bot_author", more: { comment: { ...comment, user: robot } } },
    { code: "bot_author", more: { sender: robot } },
    { code: "bot_author", more: { comment: { ...comment, performed_via_github_app: { id: 1 } } } },
    { code: "bot_author", more: { comment: { ...comment, user: null } } },
    {
      code: "no_pull_request",
      more: { issue: { number: 7, body: "<!-- talos-chatops issue x -->", author_association: "NONE" } },
    },
    { code: "no_pull_request", more: { issue: { number: 7, state: "open" } } },
    { code: "not_for_us", more: { action: "pinned" } },
    { code: "unreadable", more: { issue: { ...issue, number: "7" } } },
  ])("ignores with $code: $more", ({ code, more }) => {
    expect(readCommentPayload({ ...created, ...more })).toEqual({ kind: "ignored", code });
  });
});

const pull = { number: 7, state: "open", updated_at: "2026-11-02T10:00:00Z", head: { sha: "a".repeat(40) } };
const labeled = { action: "labeled", label: { name: "talos/status" }, pull_request: pull, sender: alice };

describe("readLabelPayload()", () => {
  it("pins the head and the person of the event", () => {
    expect(readLabelPayload(labeled)).toEqual({
      kind: "label",
      number: 7,
      label: "talos/status",
      requester: { id: 11, login: "alice" },
      requestedAt: "2026-11-02T10:00:00Z",
      headSha: "a".repeat(40),
    });
  });

  it.each([
    { code: "bot_author", more: { sender: robot } },
    { code: "unreadable", more: { label: null } },
  ])("ignores with $code", ({ code, more }) => {
    expect(readLabelPayload({ ...labeled, ...more })).toEqual({ kind: "ignored", code });
  });
});
