/** A move to documents, in live and offline plans. */
import { describe, expect, test } from "vitest";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { renderTerminal } from "../../src/report/plan/render-terminal.ts";
import { diff as diffFiles } from "../support/diff-without-settings.ts";
import { diff, modes } from "../support/plan-modes.ts";

const modules = (...names: string[]) => ({
  "patch.yaml": `machine: {kernel: {modules: [${names.map((name) => `{name: ${name}}`)}]}}`,
});
const moved = { "patch.yaml": "{apiVersion: v1alpha1, kind: KernelModuleConfig, name: nbd}" };

describe.each(modes)("a plan (%s)", (mode) => {
  test("has one line for a pure move, also of a secret", async () => {
    const before = { "patch.yaml": "machine: {registries: {config: {a: {auth: {password: ak://talos/PASSWORD}}}}}" };
    const after = {
      "patch.yaml": "{apiVersion: v1alpha1, kind: RegistryAuthConfig, name: a, password: ak://talos/PASSWORD}",
    };
    const [comment] = renderComment(await diff(mode, after, before), {});

    expect(comment).toContain("**1 field moves to documents; nothing else changes**");
    expect(comment).not.toContain("[!WARNING]");
  });

  test("starts with what a move loses", async () => {
    const safe = await diff(mode, moved, modules("nbd", "zfs"));

    expect(renderComment(safe, {})[0]?.split("\n")[5]).toMatch(/^> - Lost: `KernelModuleConfig .*` \(all 2 nodes\)$/);
    expect(renderTerminal(safe, { color: false, width: 200 })).toMatch(
      /^main: .*\n\nEffective changes, .*:\n {2}- Lost: /,
    );
  });
});

test.each([
  { mode: "pull request", name: "zfs", shown: "zfs" },
  { mode: "pull request", name: "ak://talos/PASSWORD", shown: "<hidden live value>" },
  { mode: "merged", name: "zfs", shown: "<hidden live value>" },
] as const)("a published plan ($mode) shows the lost $name as $shown", async ({ mode, name, shown }) => {
  const safe = await diff(mode, moved, modules("nbd", name), { hidesLiveOnlyText: true });

  expect(renderComment(safe, {})[0]).toContain(`Lost: \`KernelModuleConfig ${shown}\``);
});

describe("a diff per file", () => {
  const base = {
    "talos/kubelet.yaml":
      "machine: {kubelet: {extraConfig: {maxPods: 150, podPidsLimit: 99}}, kernel: {modules: [{name: nbd}]}}",
    "talos/proxy.yaml": "cluster: {proxy: {disabled: true}}",
  };
  const document = (kind: string, fields: string) => `apiVersion: v1alpha1\nkind: ${kind}Config\n${fields}\n---\n`;
  const head = (config: string) => ({
    "talos/kubelet.yaml": document("Kubelet", `config: {${config}}`) + document("KernelModule", "name: nbd"),
  });

  test("names what a move loses, in whichever file", async () => {
    const { comment } = await diffFiles(base, head("podPidsLimit: 99"));
    expect(comment.match(/Lost: .*/g)).toEqual(["Lost: `KubeletConfig config.maxPods`", "Lost: `KubeProxyConfig`"]);
  });

  test("says nothing of a move that keeps everything", async () => {
    const files = {
      ...head("maxPods: 150, podPidsLimit: 99"),
      "talos/b.yaml": document("KubeProxy", "enabled: false"),
    };
    expect((await diffFiles(base, files)).comment).not.toMatch(/Lost|reboot:|nothing else changes/);
  });
});
