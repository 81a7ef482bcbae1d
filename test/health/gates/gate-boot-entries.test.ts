import { expect, test } from "vitest";
import { hashImage } from "../../../src/diff/install-record.ts";
import { gateBootEntries } from "../../../src/health/gates/gate-boot-entries.ts";
import type { NodeIntent } from "../../../src/health/intent.ts";
import { codesOf, type FactChanges, intent, nodeFacts, nodeIntent } from "../../support/observed-cluster.ts";
import { stagedUpgrade } from "../../support/staged-upgrade.ts";

const to = (version: string) => ({ target: { version, image: `ghcr.io/siderolabs/installer:${version}` } });
const stage = (version: string) => ({ ...to(version), disrupts: false });

const { install } = stagedUpgrade;
const staged = { ...stagedUpgrade, install: { ...install, imageHash: hashImage(to("v1.13.9").target.image) } };
const failed = { ...staged, install: { ...staged.install, state: "started", risk: "failed" } } as const;
const neverReady = { fallbackPending: true, ready: false, schematicId: undefined };
const cameFrom = (version: string) => ({ ...neverReady, bootId: "2", install: { ...install, previous: { version } } });

test.each<[string, FactChanges, Partial<NodeIntent>, string?]>([
  ["refuses to stage a second image", staged, stage("v1.14.0"), "error staged_upgrade"],
  ["accepts the image that is staged already", staged, stage("v1.13.9")],
  ["accepts an upgrade that reboots first", staged, to("v1.14.0")],
  ["warns that a reboot starts the staged image", staged, {}, "warning staged_upgrade"],
  ["accepts a config that needs no reboot", staged, { disrupts: false }],
  ["refuses an install that can't be recorded", { isMetaFull: true }, to("v1.13.9"), "error meta_full"],
  ["needs no record for a reboot", { isMetaFull: true }, {}],
  ["stages on a ready node", {}, stage("v1.13.9")],
  ["refuses to stage on a node that isn't ready", { ready: false }, stage("v1.13.9"), "error node_not_ready"],
  ["refuses to stage on a node that boots", { stage: "booting" }, stage("v1.13.9"), "error node_not_ready"],
  ["keeps the last Talos that worked", cameFrom("v1.13.7"), to("v1.13.9"), "error fallback_lost"],
  ["keeps another tool's fallback", neverReady, to("v1.13.9"), "error fallback_lost"],
  ["installs the fallback again", cameFrom("v1.13.7"), to("v1.13.7")],
  ["installs the running version again", cameFrom("v1.13.7"), to("v1.13.8")],
  [
    "keeps Talos from removing the new fallback when it gets ready",
    cameFrom("v1.13.8"),
    to("v1.13.9"),
    "error fallback_lost",
  ],
  ["holds a reboot after a failed installer", failed, {}, "error fallback_lost"],
  ["holds an upgrade after a failed installer", failed, to("v1.13.9"), "error fallback_lost"],
  ["accepts a config after a failed installer", failed, { disrupts: false }],
  ["reboots a node that never got ready", neverReady, {}],
])("gateBootEntries() %s", (_, facts, work, finding) => {
  const planned = nodeIntent("talos-w01", work);

  const findings = gateBootEntries(nodeFacts("talos-w01", [], facts), planned, intent("upgrade", [planned]));

  expect(codesOf(findings).join()).toBe(finding ?? "");
});
