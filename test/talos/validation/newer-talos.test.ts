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
