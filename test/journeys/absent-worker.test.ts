/** A merge while a worker is off, through the example workflows and the built bundles. */

import { expect, it } from "vitest";
import { parseDocument } from "yaml";
import { describeAbsence } from "../../src/health/absent-workers.ts";
import { bundles } from "../support/bundles.ts";
import { forecastOf } from "../support/comment-facts.ts";
import { dashboardsOf } from "../support/dashboard.ts";
import { beforeUpdate, openRenovatePull } from "../support/open-renovate-pull.ts";
import { startWhole } from "../support/whole-scene.ts";

function withDesktop(settings: string): string {
  const document = parseDocument(settings);
  document.setIn(["clusters", "main", "nodes", "desktop"], { address: "192.168.5.210", role: "worker" });
  document.setIn(["clusters", "main", "operations", "mayBeOff"], ["desktop"]);
  document.setIn(["clusters", "main", "onMerge"], "sync");
  return document.toString();
}

it("a merge upgrades another node, names the worker that is off, and waits for it", async () => {
  const scene = await startWhole({
    drift: { "talos-m02": beforeUpdate["talos-m02"] },
    speed: 200,
    settings: withDesktop,
    files: { "talos/nodes/desktop.yaml.j2": "machine: { type: worker, install: { disk: /dev/sda } }\n" },
  });
  const pull = await openRenovatePull(scene, bundles);
  const lastComment = () => pull.issue.comments.at(-1)?.body;
  const outcomes = () =>
    [...scene.repository.checkRuns.values()].filter(
      ({ name, headSha }) => name === "talos sync / main" && headSha === pull.issue.pull?.headSha,
    );

  await pull.plan();
  expect(lastComment()).toContain(forecastOf("sync"));
  expect(lastComment()).toContain("operations.mayBeOff");

  await pull.merge("squash");
  await pull.schedule();

  expect(scene.cluster.nodes.map(({ machine }) => machine.booted.version)).toEqual(["v1.11.5", "v1.11.5", "v1.11.5"]);
  const isOff = describeAbsence({ name: "desktop", reason: "off" }).message;
  expect(lastComment()).toContain(isOff);
  expect(lastComment(), "the sync is still open").toContain("`/talos abort`");
  expect(outcomes()).toMatchObject([{ conclusion: "neutral" }]);
  expect(dashboardsOf(scene)[0]?.body).toMatch(/desktop.*🔴/);
});
