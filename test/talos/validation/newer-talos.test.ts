import { expect, test } from "vitest";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { validateConfig } from "../../../src/talos/validation/validate-config.ts";
import { configWith } from "./cases.ts";

const validate = (change: string, talosVersion: string) =>
  validateConfig(parseMachineConfig(configWith(change), { file: "node.yaml" }), { talosVersion });

const resemblingNames = ["machine.sysctl: {}", "HostnamesConfig {}", "machine.kubelet.extraConfig.maxPod: 1"];

test.each(resemblingNames)("validateConfig() takes %s for a typo in a Talos that it knows", async (change) => {
  expect(await validate(change, "v1.13.9")).toMatchObject([
    { severity: "error", hint: expect.stringContaining("Did you mean") },
  ]);
});

test.each(resemblingNames.flatMap((change) => ["v1.13.99", "v1.99.0"].map((version) => ({ change, version }))))(
  "validateConfig() doesn't check $change in $version",
  async ({ change, version }) => {
    expect(await validate(change, version)).toMatchObject([
      {
        severity: "warning",
        message: expect.stringContaining("is not checked"),
        hint: expect.not.stringContaining("Did you mean"),
      },
    ]);
  },
);

// These are from Talos' source. No talosctl has confirmed them, so they aren't in cases.ts.
const bond = (fields: string) => `BondConfig {name: bond0, links: [eth0, eth1], ${fields}}`;
const directory = (mount: string) => `UserVolumeConfig {name: a, volumeType: directory, mount: {${mount}}}`;
const members = `LVMVolumeGroupConfig {name: a, provisioning: {volumeSelector: {match: "glob('r-*', volume_id) && !system_disk"}}}`;

test.each([
  [bond("bondMode: active-backup, primary: eth0"), "v1.15.0", []],
  [bond("bondMode: active-backup, primary: eth0"), "v1.14.1", ["talos_too_old"]],
  [bond("bondMode: active-backup, primary: eth2"), "v1.15.0", ["value_invalid"]],
  [bond("bondMode: balance-rr, primary: eth0"), "v1.15.0", ["value_forbidden"]],
  [bond("bondMode: active-backup, primaryReselect: better"), "v1.15.0", ["value_doubtful"]],
  [bond("bondMode: active-backup, primaryReselect: better"), "v1.14.1", []],
  [directory("secure: true"), "v1.13.9", ["value_forbidden"]],
  [directory("secure: true"), "v1.14.1", []],
  [directory("disableAccessTime: true"), "v1.14.1", ["value_forbidden"]],
  [members, "v1.14.1", []],
])("validateConfig() finds in %s for %s: %j", async (change, version, codes) => {
  expect((await validate(change, version)).map(({ code }) => code)).toEqual(codes);
});

test.each(["v1.12.12", "v1.13.14", "v1.14.9", "v1.15.0"])(
  "validateConfig() refuses an unknown key in %s, even if it resembles no known key",
  async (version) => {
    expect(await validate("machine.qqqqqq: 1", version)).toMatchObject([{ severity: "error", code: "key_unknown" }]);
  },
);
