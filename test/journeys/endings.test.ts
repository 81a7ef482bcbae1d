/** Operations that end early, from different sources: one notice if a person is needed, and none otherwise. */

import { describe, expect, it } from "vitest";
import type { Notice } from "../../src/operations/ports/notifier.ts";
import { isUnderWay } from "../../src/report/operation/command-status.ts";
import { nightly } from "../support/dashboard.ts";
import { dashboardRequiresAction } from "../support/dashboard-verdict.ts";
import {
  type PendingUpgrade,
  type PendingUpgradeOptions,
  type Source,
  startPendingUpgrade,
} from "./support/start-pending-upgrade.ts";

interface Ending extends PendingUpgradeOptions {
  readonly name: string;
  readonly source: Exclude<Source, "terminal">;
  /** It can go on until the operation has started. */
  readonly cause: (scene: PendingUpgrade) => unknown;
  readonly event?: Notice["event"];
  /** The code of the notice that a workflow sends. */
  readonly code?: string;
  readonly says?: RegExp;
  readonly outcome: string;
}

const check = (timeout: string) =>
  `checks: [{ apiVersion: v1, kind: ConfigMap, namespace: default, name: backup, expr: "true", timeout: ${timeout} }]`;

/** Kills after the node has accepted the call. A call that is still under way could outlast the lock. */
function killAtUpgrade({ cluster, kill }: PendingUpgrade, what: "process" | "runner"): void {
  cluster.view.writes.onWrite(({ method }) => method === "Upgrade" && kill(what));
}

function breakNewVersion({ node }: PendingUpgrade): void {
  node.machine.faults.set({ kind: "rolled-back" });
}

const endings: readonly Ending[] = [
  {
    name: "is rolled back",
    source: "merge",
    cause: breakNewVersion,
    event: "failed",
    code: "canary_failed",
    says: /v1\.11\.4/,
    outcome: "failed",
  },
  {
    name: "pauses",
    source: "schedule",
    settings: [check("1s")],
    cause: () => undefined,
    event: "paused",
    code: "waiting",
    says: /backup/,
    outcome: "paused",
  },
  {
    name: "is aborted",
    source: "comment",
    settings: [check("1h")],
    cause: ({ untilStarted, cli }) => untilStarted().then(() => cli("abort")),
    outcome: "cancelled",
  },
  {
    name: "loses its runner",
    source: "label",
    cause: (scene) => killAtUpgrade(scene, "runner"),
    event: "failed",
    code: "runner_lost",
    outcome: "interrupted",
  },
];

/** Renovate's pull request is merged by bob, who also approves alice's commands. */
const people = { comment: "@alice @bob", label: "@alice @bob", merge: "@bob", schedule: "@bob" } as const;

describe.concurrent("an operation", () => {
  it.each(endings)("from a $source that $name", async (ending) => {
    const { source, cause, event, code, says = /\*\*/, outcome, ...options } = ending;
    const scene = await startPendingUpgrade(options);
    await Promise.all([cause(scene), scene.upgrade(source)]);

    const mention = expect.stringMatching(new RegExp(`${people[source]} \\*\\*.*${says.source}`, "s"));
    expect(scene.mentions()).toEqual(event === undefined ? [] : [mention]);
    const message = { event, code, cluster: "main" };
    expect(scene.messages()).toMatchObject(event === undefined ? [] : [message]);
    expect(scene.pull.issue.comments.filter(({ body }) => isUnderWay(body, { cluster: "main" }))).toEqual([]);
    expect(dashboardRequiresAction(scene.repository)).toBe(event !== undefined);

    scene.expireLock();
    const { operations } = JSON.parse((await scene.cli("history", "--json")).stdout);
    expect(operations).toMatchObject([{ state: outcome, approvedBy: ["bob"], url: expect.stringContaining("/runs/") }]);
    expect(JSON.stringify([scene.server.requests, scene.messages()])).not.toContain("secret-path");
  });

  it.each([
    { name: "is rolled back", cause: breakNewVersion, outcome: "failed" },
    { name: "is killed", cause: (scene: PendingUpgrade) => killAtUpgrade(scene, "process"), outcome: "interrupted" },
  ])("from a terminal that $name", async ({ cause, outcome }) => {
    const scene = await startPendingUpgrade();
    await Promise.all([cause(scene), scene.upgrade("terminal")]);
    scene.expireLock();
    const { operations } = JSON.parse((await scene.cli("history", "--json")).stdout);
    expect(operations, operations[0]?.reason).toMatchObject([{ state: outcome, approvedBy: [] }]);

    // A process that is killed can't tell anybody, so the next nightly run does.
    const isKilled = outcome === "interrupted";
    for (let night = 0; isKilled && night < 2; night++) await scene.pull.schedule(scene.runner, nightly);

    const aboutOperation = scene.messages().filter(({ topic }) => topic === "operation");
    expect(aboutOperation).toMatchObject([{ event: "failed", cluster: "main" }]);
    expect(scene.mentions().filter((body) => body.includes("upgrade talos-m02"))).toHaveLength(isKilled ? 1 : 0);
  });
});
