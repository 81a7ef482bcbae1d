import { describe, expect, it } from "vitest";
import { operateScene } from "../../support/world/operate-scene.ts";
import { configOf } from "../upgrade-kubernetes/cluster-to-upgrade.ts";

const live = configOf("v1.34.1");
const unpinned = "machine: {}\ncluster: {}\n";
const newer = (component: string) => live.replace(`${component}:v1.34.1`, `${component}:v1.35.0`);

describe("operate() apply and Kubernetes versions", () => {
  it.each([
    { name: "a downgrade", desired: configOf("v1.31.0"), change: "1.34.1 → 1.31.0" },
    { name: "a patch release", desired: configOf("v1.34.2"), change: "1.34.1 → 1.34.2" },
    { name: "a staged upgrade", line: "apply w1 --mode staged", desired: configOf("v1.35.0") },
    ...["kubelet", "apiserver", "manager", "scheduler", "proxy"].map((name) => ({ name, desired: newer(name) })),
    { name: "removed images", desired: unpinned, change: "1.34.1 → Talos default" },
    { name: "added images", config: unpinned, desired: configOf("v1.35.0"), line: "apply w1" },
    {
      name: "an image in its own document",
      desired: `${unpinned}---\napiVersion: v1alpha1\nkind: KubeletConfig\nimage: ghcr.io/siderolabs/kubelet:v1.35.0\n`,
      line: "apply w1",
    },
  ])("refuses $name", async (row) => {
    const { config, desired, line, change } = { config: live, line: "apply all", change: "1.34.1 → 1.35.0", ...row };
    const scene = await operateScene({ config, desired });
    const result = await scene.operate(line);
    expect(result?.progress).toMatchObject({
      state: "refused",
      findings: expect.arrayContaining([
        expect.objectContaining({
          severity: "error",
          code: "kubernetes_change",
          message: expect.stringContaining(`Kubernetes ${change}`),
          hint: expect.stringContaining("upgrade-k8s"),
        }),
      ]),
    });
    expect(scene.world.log.filter((entry) => entry.startsWith("apply"))).toEqual([]);
  });

  it.each([
    { name: "another registry", desired: live.replaceAll("registry.k8s.io", "mirror.lan:5000") },
    { name: "a digest", desired: configOf(`v1.34.1@sha256:${"a".repeat(64)}`) },
    { name: "the slim kubelet", desired: live.replace("kubelet:v1.34.1", "kubelet:v1.34.1-slim") },
    { name: "a disabled kube-proxy", desired: `${newer("proxy")}    disabled: true\n` },
    { name: "an image that a worker doesn't use", desired: newer("apiserver"), line: "apply w1" },
    { name: "pinning the running version", config: unpinned, desired: live, line: "apply w1" },
    { name: "an allowed change", desired: configOf("v1.34.0"), line: "apply m2 --allow kubernetes-version" },
  ])("accepts $name", async ({ config = live, desired, line = "apply m2" }) => {
    const scene = await operateScene({ config, desired });
    expect((await scene.operate(line))?.progress).toMatchObject({ state: "succeeded", nodes: [{ state: "done" }] });
  });

  it("shows the change in the diff, and suggests upgrade-k8s", async () => {
    const scene = await operateScene({ config: live, desired: configOf("v1.35.0") });
    const { safe } = await scene.prepare("apply m2");
    expect(safe.nodes[0]?.notes).toContainEqual(
      expect.objectContaining({
        message: "Kubernetes 1.34.1 → 1.35.0",
        hint: expect.stringContaining("upgrade-k8s v1.35.0"),
        location: expect.objectContaining({ file: "talos/base.yaml", line: 7 }),
      }),
    );
  });

  it("succeeds after upgrade-k8s", async () => {
    const scene = await operateScene({ config: live, desired: configOf("v1.34.2") });
    await scene.operate("upgrade-k8s v1.34.2");
    expect((await scene.operate("apply all"))?.progress.state).toBe("succeeded");
  });
});
