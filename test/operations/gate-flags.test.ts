/** If a flag disables a safeguard, the approver sees that in the plan. */

import { describe, expect, it } from "vitest";
import { type ConsentName, consentReasons } from "../../src/shared/consents.ts";
import { nodesNamed, sysctl, upgrade } from "../support/world/lacking.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";

const revertCheck = "    checks: [{ apiVersion: v1, kind: App, expr: 'true', allowEmpty: true, onFailure: revert }]\n";
const window = '    windows: [{ days: [sun], from: "02:00", to: "04:00", timezone: Europe/Berlin }]\n';

async function warningsOf(command: string, options: SceneOptions) {
  const { prepare } = await operateScene({ ...options, nodes: nodesNamed("m1", "m2", "m3") });
  return (await prepare(command)).findings.flatMap(({ code, message }) => (code === "safeguard_off" ? message : []));
}

describe("the plan of a sync with a reboot", () => {
  const lateRevert = "isn't rolled back once it has passed";
  const rebootRevert = "isn't rolled back once it has rebooted";
  const endpoint = "the cluster's endpoint";

  // A consent without a warning only accepts the findings that name it.
  const warnings: Record<ConsentName, readonly string[]> = {
    keys: [lateRevert],
    access: [],
    identity: [lateRevert, endpoint],
    network: [rebootRevert, endpoint],
    "control-plane": [rebootRevert, endpoint, "API server"],
    disks: [lateRevert],
    boot: [],
    hardware: [],
    downgrade: [],
    extensions: ["keeps its extensions"],
    "kubernetes-version": [lateRevert],
    "unhealthy-nodes": ["only becomes unhealthy"],
    "no-effect": ["doesn't verify that the change works"],
    "failing-checks": ["no check causes a rollback"],
    "last-copy": [],
    "no-hooks": [],
    "lose-fallback": [],
    "manifest-delete": [],
    "manifest-overwrite": [],
  };

  it.each(Object.entries(warnings))("says what --allow %s disables", async (name, expected) => {
    expect(await warningsOf(`sync --allow ${name}`, { ...upgrade, settings: revertCheck })).toEqual(
      expected.map((text) => expect.stringContaining(text)),
    );
  });
});

describe("the plan of a command with another flag", () => {
  it.each([
    { command: "reboot m1 --without-lock", text: "while the Kubernetes API is down" },
    { command: "reboot m1 --no-drain", text: "no disruption budget" },
    { command: "shutdown m1 --force --confirm m1", text: "no disruption budget" },
    { command: "reboot m1 --drain-exclude app=none", text: "the selected pods" },
    { command: "reboot m1 --drain-delete app=none", text: "the selected pods" },
    { command: "sync --now", text: "maintenance windows" },
    { command: "upgrade m1 --stage", text: "doesn't verify the change" },
    { command: "apply m1 --mode staged", text: "doesn't verify the change", change: sysctl },
    { command: "apply m1 --mode no-reboot", text: "try mode", change: sysctl },
  ])("says what `$command` disables", async ({ command, text, change = upgrade }) => {
    expect(await warningsOf(command, { ...change, settings: window })).toEqual([expect.stringContaining(text)]);
  });

  it.each([
    { command: "sync", change: upgrade },
    { command: "sync --now", change: upgrade },
    { command: "sync --allow failing-checks", change: upgrade },
    { command: "sync --no-drain --allow extensions", change: sysctl },
    { command: "reboot m1 --allow keys", change: sysctl },
    { command: "upgrade all --allow no-effect", change: sysctl },
  ])("has no warning for `$command` if it disables nothing that applies", async ({ command, change }) => {
    expect(await warningsOf(command, change)).toEqual([]);
  });
});

describe("an accepted finding", () => {
  it("names the risk", async () => {
    const { world, prepare } = await operateScene(sysctl);
    world.at("w1").kubeletReady = false;
    const { findings } = await prepare("apply m1 --allow unhealthy-nodes");
    expect(findings.find(({ consent }) => consent)).toMatchObject({
      message: "Healthy nodes will be updated while w1 is unhealthy",
      hint: expect.stringContaining(consentReasons["unhealthy-nodes"]),
    });
  });
});
