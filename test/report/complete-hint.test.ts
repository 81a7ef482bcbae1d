import { describe, expect, test } from "vitest";
import {
  completeHint,
  completeHints,
  type HintSubject,
  inComment,
  type Reader,
} from "../../src/report/complete-hint.ts";

const terminal: Reader = { kind: "terminal", options: [] };
const fleet = { cluster: "prod", hasNeighbors: true };

describe("completeHint()", () => {
  test.each<[string, HintSubject, string]>([
    ["`continue`", {}, "`/talos continue`"],
    ["`continue`", { cluster: "prod" }, "`/talos continue`"],
    ["`continue`", fleet, "`/talos continue --cluster prod`"],
    ["`/talos abort`", fleet, "`/talos abort --cluster prod`"],
    ["`continue`", { command: "reboot prod/m02" }, "`/talos continue --cluster prod`"],
    ["`sync prod/all`", fleet, "`/talos sync prod/all`"],
    ["`restore <snapshot>`", fleet, "`/talos restore <snapshot> --cluster prod`"],
    ["`help`", fleet, "`/talos help`"],
    ["`kubeconfig`", {}, "`talos-chatops kubeconfig`"],
    ["`join w02`", fleet, "`/talos join w02 --cluster prod`"],
    ["`join w02 --confirm w02`", {}, "`/talos join w02 --confirm w02`"],
    ["`replace m02`", {}, "`/talos replace m02`"],
    ["`replace` or `kubectl uncordon m02`", fleet, "`replace` or `kubectl uncordon m02`"],
    ["`<command>`", { command: "sync", ...fleet }, "`/talos sync --cluster prod`"],
    ["`<command> --now`", { command: "sync @3f9a1c2" }, "`/talos sync --now @3f9a1c2`"],
    [
      "`<command> --allow extensions`",
      { command: "sync --allow hardware" },
      "`/talos sync --allow extensions,hardware`",
    ],
    ["`<command> --exclude w2`", { command: "sync --exclude w1" }, "`/talos sync --exclude w1,w2`"],
    ["`<command> --no-drain`", { command: "sync --no-drain" }, "`/talos sync --no-drain`"],
    ["`<command> --mode auto`", { command: "apply m02 --mode try --for 90s" }, "`/talos apply m02`"],
    ["`<command> without --stage`", { command: "upgrade m02 --stage" }, "`/talos upgrade m02`"],
    [
      "`<command> --drain-delete a=b without --drain-exclude a=b`",
      { command: "reboot m02 --drain-exclude a=b --drain-exclude c=d" },
      "`/talos reboot m02 --drain-exclude c=d --drain-delete a=b`",
    ],
    ["`<command> --now`", { command: "reboot m02" }, "the command with `--now`"],
    ["`<command> without --stage`", {}, "the command without `--stage`"],
    ["`<command>`", {}, "the command again"],
  ])("writes %s about %j for a comment", (hint, subject, expected) => {
    expect(completeHint(`Run ${hint}.`, subject, inComment)).toBe(`Run ${expected}.`);
    expect(completeHint(expected, subject, inComment)).toBe(expected);
  });

  test.each<[string, HintSubject, string]>([
    ["`continue`", fleet, "`talos-chatops continue --cluster prod`"],
    ["`<command>`", { command: "reboot talos-* @3f9a1c2" }, "`talos-chatops reboot 'talos-*'`"],
    ["`restore <snapshot>`", {}, "`talos-chatops restore <snapshot>`"],
    ["`whoami`", {}, "`/talos whoami`"],
  ])("writes %s about %j for a terminal", (hint, subject, expected) => {
    expect(completeHint(hint, subject, terminal)).toBe(expected);
    expect(completeHint(expected, subject, terminal)).toBe(expected);
  });

  test("repeats the options that find the cluster", () => {
    const reader: Reader = { kind: "terminal", options: ["--root", "my repo"] };
    expect(completeHint("`status`", {}, reader)).toBe("`talos-chatops status --root 'my repo'`");
  });

  test("leaves text alone that only starts like a command", () => {
    const hint = 'Fix `status "<a>` and `<command> "`.';
    expect(completeHint(hint, { command: "sync" }, terminal)).toBe(hint);
  });
});

test("completeHints() completes the hints of an operation, its nodes and its findings, and no message", () => {
  const reason = { message: "`status` failed", hint: "Run `status`." };
  const completed = { ...reason, hint: "Run `/talos status`." };

  expect(completeHints({ reason, nodes: [{ reason }], findings: [reason] }, {}, inComment)).toEqual({
    reason: completed,
    nodes: [{ reason: completed }],
    findings: [completed],
  });
});

test("completeHint() doesn't suggest accepting a risk in a dry run", () => {
  const hint = completeHint("`<command> --allow network`", { command: "sync --dry-run" }, inComment);
  expect(hint).toBe("`/talos sync --allow network`");
});
