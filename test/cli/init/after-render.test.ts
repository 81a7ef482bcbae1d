import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readAnswer, withRules } from "../../../src/cli/setup/renovate/edit-config.ts";
import { renovateRules } from "../../../src/cli/setup/renovate/renovate-rules.ts";
import type { Note } from "../../../src/shared/errors.ts";
import { callCli } from "../../support/call-cli.ts";
import { exampleFiles as files } from "../../support/example-files.ts";
import { renovateTo } from "../../support/renovate-to.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { base } from "../setup/protected-repository.ts";

const path = "renovate.json";
const stranded = withRules(
  { path, text: "{}" },
  renovateRules("merge", [{ product: "Talos", file: "talos/talconfig.yaml", pattern: "v(?<currentValue>.+)" }]),
);

async function open(more: Record<string, string>) {
  const directory = await temporaryFolder({ ...files, ...more });
  const run = async (line: string) => (await callCli([...line.split(" "), "--json"], { directory })).stdout;
  return { run, read: () => readFile(join(directory, path), "utf8") };
}

describe("our Renovate rules for a file that is gone", () => {
  test("are reported by doctor without a token, until init has updated them", async () => {
    const annotation = "# renovate: datasource=docker depName=ghcr.io/siderolabs/installer\n";
    const { run, read } = await open({ [path]: stranded, "apps/upgrade.yaml": annotation });

    expect(await run("doctor --offline")).toMatch(/installer_retired.*renovate_outdated/s);
    expect(JSON.parse(await run("init")).warnings).toEqual([]);
    expect(await run("doctor --offline")).not.toMatch(/installer_retired|renovate_outdated/);

    const text = await read();
    expect(renovateTo({ ...files, [path]: text }, "siderolabs/talos", "1.11.6")[base]).toContain(":v1.11.6");
    expect(text).not.toMatch(/talconfig|^ +$/m);
    expect(readAnswer({ path, text })).toBe("merge");
  });

  test.each([
    ["a node doesn't render", "{% if"],
    ["Renovate can't edit the version", files[base].replace("v1.11.5", `$&@sha256:${"a".repeat(64)}`)],
  ])("are reported by init if %s", async (_, text) => {
    const { run } = await open({ [path]: stranded, [base]: text });
    expect(await run("init")).toContain("renovate_outdated");
  });
});

test.each([
  ["init --dry-run", stranded],
  ["init --config draft.yaml", stranded],
  ["init", "{ not ours"],
])("%s leaves Renovate's configuration alone", async (line, text) => {
  const { run, read } = await open({ [path]: text });

  expect(JSON.parse(await run(line))).toHaveProperty("complete");
  expect(await read()).toBe(text);
});

test("init names the patches and schematics in the cluster's folder that no node uses", async () => {
  const patch = "machine:\n  sysctls: { a: b }\n";
  const { run } = await open({
    "talos/patches/gpu.yaml": patch,
    "talos/gpu-image.yaml": "customization: {}\n",
    "talos/archive/old.yaml": patch,
    "elsewhere/patch.yaml": patch,
  });
  const warnings: readonly Note[] = JSON.parse(await run("init")).warnings;

  expect(warnings.map(({ code, message }) => [code, message.match(/\S+\.yaml/g)])).toEqual([
    ["file_unused", ["talos/gpu-image.yaml", "talos/patches/gpu.yaml"]],
  ]);
});
