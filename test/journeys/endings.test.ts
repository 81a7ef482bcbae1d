/** Each way in which an operation can end, from each source: one notice if a person is needed, and none otherwise. */

import { describe, expect, it } from "vitest";
import type { Notice } from "../../src/operations/ports/notifier.ts";
import { isUnderWay } from "../../src/report/operation/command-status.ts";
import { runsAllCases } from "../support/all-cases.ts";
import {
  type NoticeOptions,
  type NoticeScene,
  nightly,
  type Source,
  shortWait,
  sources,
  startNoticeScene,
} from "../support/notice-scene.ts";

interface Ending extends NoticeOptions {
  readonly name: string;
  /** The sources that every run tries. Each source is in the sample of at least one ending. */
  readonly sample: readonly Source[];
  /** It can go on until the operation has started. */
  readonly cause: (scene: NoticeScene) => unknown;
  readonly event?: Notice["event"];
  /** The code of the notice that a workflow sends. */
  readonly code?: string;
  /** If it differs. A sync also brings a config, and reverts that. */
  readonly codeOfSync?: string;
  readonly says?: RegExp;
  readonly outcome: string;
}

const check = (timeout: string) =>
  `checks: [{ apiVersion: v1, kind: ConfigMap, namespace: default, name: backup, expr: "true", timeout: ${timeout} }]`;

/** Kills after the node has accepted the call. A call that is still under way could outlast the lock. */
function killAtUpgrade({ cluster, kill }: NoticeScene, what: "process" | "runner"): void {
  cluster.view.writes.onWrite(({ method }) => method === "Upgrade" && kill(what));
}

const endings: readonly Ending[] = [
  { name: "succeeds", sample: ["comment"], cause: () => undefined, outcome: "succeeded" },
  {
    name: "loses its node",
    sample: ["terminal"],
    ...shortWait,
    cause: ({ node }) => node.machine.faults.set({ kind: "never-returns" }),
    event: "failed",
    code: "node_timeout",
    says: /\n\n.*talos-m02/,
    outcome: "failed",
  },
  {
    name: "is rolled back",
    sample: ["merge"],
    cause: ({ node }) => node.machine.faults.set({ kind: "rolled-back" }),
    event: "failed",
    code: "node_rolled_back",
    codeOfSync: "canary_failed",
    says: /v1\.11\.4/,
    outcome: "failed",
  },
  {
    name: "pauses",
    sample: ["schedule"],
    settings: [check("1s")],
    cause: () => undefined,
    event: "paused",
    code: "waiting",
    says: /backup/,
    outcome: "paused",
  },
  {
    name: "is aborted",
    sample: ["label"],
    settings: [check("1h")],
    cause: ({ untilStarted, cli }) => untilStarted().then(() => cli("abort")),
    outcome: "cancelled",
  },
  {
    name: "is killed",
    sample: ["comment", "terminal"],
    cause: (scene) => killAtUpgrade(scene, "process"),
    event: "failed",
    code: "interrupted",
    outcome: "interrupted",
  },
  {
    name: "loses its runner",
    sample: ["label"],
    cause: (scene) => killAtUpgrade(scene, "runner"),
    event: "failed",
    code: "runner_lost",
    outcome: "interrupted",
  },
];

/** Renovate's pull request is merged by bob, who also approves alice's commands. */
const people = { comment: "@alice @bob", label: "@alice @bob", merge: "@bob", schedule: "@bob" } as const;

describe.concurrent.each(endings)("an operation that $name", (ending) => {
  const { sample, cause, event, code, codeOfSync = code, says = /\*\*/, outcome, ...options } = ending;
  const expected = event === undefined ? [] : [expect.objectContaining({ event, cluster: "main" })];
  const tried = runsAllCases ? sources : sample;

  it.each(tried.filter((source) => source !== "terminal"))("from a %s", async (source) => {
    const scene = await startNoticeScene(options);
    await Promise.all([cause(scene), scene.upgrade(source)]);

    const mention = expect.stringMatching(new RegExp(`${people[source]} \\*\\*.*${says.source}`, "s"));
    expect(scene.mentions()).toEqual(event === undefined ? [] : [mention]);
    const isSync = source === "merge" || source === "schedule";
    const message = { event, code: isSync ? codeOfSync : code, cluster: "main" };
    expect(scene.messages()).toMatchObject(event === undefined ? [] : [message]);
    expect(scene.pull.issue.comments.filter(({ body }) => isUnderWay(body, { cluster: "main" }))).toEqual([]);

    scene.expireLock();
    const { operations } = JSON.parse((await scene.cli("history", "--json")).stdout);
    expect(operations).toMatchObject([{ state: outcome, approvedBy: ["bob"], url: expect.stringContaining("/runs/") }]);
    expect(JSON.stringify([scene.server.requests, scene.messages()])).not.toContain("secret-path");
  });

  it.runIf(tried.includes("terminal"))("from a terminal", async () => {
    const scene = await startNoticeScene(options);
    await Promise.all([cause(scene), scene.upgrade("terminal")]);
    scene.expireLock();
    const { operations } = JSON.parse((await scene.cli("history", "--json")).stdout);
    expect(operations).toMatchObject([{ state: outcome, approvedBy: [] }]);

    // A process that is killed can't tell anybody, so the next nightly run does.
    const isKilled = outcome === "interrupted";
    for (let night = 0; isKilled && night < 2; night++) await scene.pull.schedule(scene.runner, nightly);

    const aboutOperation = scene.messages().filter(({ topic }) => topic === "operation");
    expect(aboutOperation).toEqual(expected);
    expect(scene.mentions().filter((body) => body.includes("upgrade talos-m02"))).toHaveLength(isKilled ? 1 : 0);
  });
});
