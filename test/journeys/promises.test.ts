/**
 * Every way in keeps the same promises:
 *
 * 1. The redacted diff can be read before or during the change, and afterwards. `history` says what changed.
 * 2. `abort` stops it, with one runner.
 * 3. The result is on the commit or pull request that it belongs to.
 * 4. If a person is needed, one is mentioned, once, with a command that works there.
 * 5. A permitted person's command always gets an answer.
 */

import { describe, expect, it } from "vitest";
import type { Issue } from "../../simulators/github/state.ts";
import { isProgress, statesIn } from "../support/comment-facts.ts";
import { dashboardsOf, verdictOf } from "../support/dashboard.ts";
import { changedField, type HeldChange, startHeldChange, type WayIn, waysIn } from "../support/ways-in.ts";

/** Every second way through GitHub has the bot. */
const rows = waysIn.map((way, index) => ({
  ...way,
  hasBot: way.needsBot ?? (way.place !== "terminal" && index % 2 === 1),
}));

/** How an abort arrives depends on the place and on the bot, so one way stands for each pair. */
const abortRows = new Map(rows.map((row) => [`${row.place} ${row.hasBot}`, row]));

describe.concurrent.each([...abortRows.values()])("$name (bot: $hasBot)", ({ start, place, hasBot }) => {
  it("shows its diff, and stops for abort", async () => {
    const scene = await startHeldChange({ hasBot, patience: "1h" });
    const owner = ownerAt(place, scene);
    const running = start(scene);
    await scene.until(() => scene.hasStarted() && owner.canComment());
    const seen = owner.reads();

    const answer = await owner.aborts(running);
    expect(place === "terminal" ? owner.reads() : seen).toMatch(diffLine);
    expect([scene.hasChange(), await owner.result(), mentionsIn(scene)]).toEqual([false, "stopped", []]);
    expect(answer).not.toHaveLength(0);
    expect(answer).not.toContain("nothing_to_continue");
  });
});

describe.concurrent.each(rows)("$name (bot: $hasBot)", ({ start, place, hasBot }) => {
  it("calls its owner once, takes the command that it offers, and keeps the diff", async () => {
    const scene = await startHeldChange({ hasBot, patience: "1s" });
    const owner = ownerAt(place, scene);
    await start(scene);
    await scene.night();
    expect(mentionsIn(scene)).toHaveLength(place === "terminal" ? 0 : 1);
    expect(verdictOf(scene.dashboard())).toBe("✋");

    scene.finishBackup();
    expect(await owner.followsAdvice()).not.toHaveLength(0);
    expect([scene.hasChange(), await owner.result()]).toEqual([true, "done"]);
    expect(owner.reads()).toMatch(diffLine);
    expect(await scene.cli("history")).toContain(changedField);
    scene.expectNoSecrets();
  });
});

const diffLine = new RegExp(`^ *\\+.*${changedField}`, "m");

function mentionsIn({ repository }: HeldChange): readonly string[] {
  const texts = [...repository.issues.values()].flatMap((issue) => [issue, ...issue.comments]).map(({ body }) => body);
  return texts.filter((text) => text.includes("@alice"));
}

/** What the owner can read and do, without leaving the place. */
interface Owner {
  canComment(): boolean;
  reads(): string;
  result(): Promise<string | undefined>;
  /** Both return the answer. */
  aborts(running: Promise<unknown>): Promise<string>;
  followsAdvice(): Promise<string>;
}

function ownerAt(place: WayIn["place"], scene: HeldChange): Owner {
  if (place === "terminal") return inTerminal(scene);

  const owner = inThread(place === "pull request" ? () => scene.pull : scene.dashboard, scene);
  return place === "commit" ? { ...owner, ...onCommit(scene) } : owner;
}

function inThread(thread: () => Issue, scene: HeldChange): Owner {
  const comments = () => thread().comments.map(({ body }) => body);
  return {
    canComment: () => dashboardsOf(scene).length > 0,
    reads: () => comments().join("\n"),
    result: async () => statesIn(comments().filter(isProgress))[0]?.split(" ")[0],
    async aborts(running) {
      const comment = scene.say("/talos abort", { on: thread() });
      await running;
      return (await scene.answer(thread(), comment)).join("\n");
    },
    async followsAdvice() {
      const [command = ""] =
        /\/talos continue[^`]*/.exec(comments().find((text) => text.includes("@alice")) ?? "") ?? [];
      return (await scene.ask(thread(), command)).join("\n");
    },
  };
}

const results: Readonly<Record<string, string>> = { success: "done", succeeded: "done", cancelled: "stopped" };

function onCommit({ head, repository }: HeldChange): Pick<Owner, "reads" | "result"> {
  // GitHub shows only the newest check of a name.
  const checks = () =>
    new Map(
      [...repository.checkRuns.values()].flatMap((check) => (check.headSha === head() ? [[check.name, check]] : [])),
    );
  return {
    reads: () => [...checks().values()].map(({ output }) => `${output.summary}\n${output.text}`).join("\n"),
    result: async () => results[checks().get("talos sync / main")?.conclusion ?? ""],
  };
}

function inTerminal({ cli, printed }: HeldChange): Owner {
  return {
    canComment: () => true,
    reads: () => printed.join("\n"),
    result: async () => results[JSON.parse(await cli("history", "--json")).operations[0].state],
    aborts: async (running) => (await Promise.all([cli("abort"), running]))[0],
    followsAdvice: () => cli(/talos-chatops\s+(continue)/.exec(printed.join())?.[1] ?? "", "--yes"),
  };
}
