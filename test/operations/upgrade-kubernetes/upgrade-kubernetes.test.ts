import { describe, expect, it } from "vitest";
import { transition } from "../../../src/operations/state/node-lifecycle.ts";
import { write } from "../../support/entry-after.ts";
import type { Scene } from "../../support/world/operate-scene.ts";
import type { Fault } from "../../support/world/world.ts";
import { clusterToUpgrade, configOf, expectDone, line } from "./cluster-to-upgrade.ts";

const states = (result: Awaited<ReturnType<Scene["operate"]>>) =>
  result?.progress.nodes.map(({ name, state }) => `${name} ${state}`);

describe("operate() upgrade-k8s", () => {
  it.each(["kubernetes", "w1"])("doesn't resume with a plan that lacks nodes because %s didn't answer", async (api) => {
    const interrupted = await clusterToUpgrade();
    const { world } = interrupted;
    const [first, second] = [world.process("first"), world.process("second")];
    first.afterWrite = (what) => {
      first.dead = what === "pull w1";
    };
    await interrupted.operate(line, { process: first });
    // As if each node had been killed right before its first component changed.
    const events = [{ kind: "assign", work: "kube-apiserver" }, write("static-pods")] as const;
    world.record &&= { ...world.record, nodes: world.record.nodes.map((entry) => events.reduce(transition, entry)) };
    let reads = 0;
    second.failsRead = (asked) => asked === api && ++reads === 1;
    expect((await interrupted.continue({ process: second }))?.progress.state).toBe("refused");
    await interrupted.continue();
    expectDone(interrupted);
  });

  it("writes no manifest after the lock was lost", async () => {
    const { world, operate } = await clusterToUpgrade();
    const lease = { process: world.process("other"), lost: new AbortController(), abort: new AbortController() };
    const onOperation = () => {
      if (world.log.includes("put ConfigMap")) world.lease = lease;
    };
    expect((await operate(line, { onOperation }))?.progress.reason?.code).toBe("lock_held");
    expect(world.log).not.toContain("apply DaemonSet");
  });

  it("upgrades each component on each node, and suggests a commit", async () => {
    const cluster = await clusterToUpgrade();
    const result = await cluster.operate(line);
    expect(result?.progress.reason).toBeUndefined();
    expect(states(result)).toEqual(["m2 done", "m3 done", "m1 done", "w1 done"]);
    expectDone(cluster);
    const applied = cluster.world.log.filter((entry) => /^(apply-|pull)/.test(entry));
    expect(applied.slice(0, 13).every((entry) => entry.startsWith("pull"))).toBe(true);
    expect(applied.slice(13).map((entry) => entry.split(" ")[1])).toEqual([
      ...["m2", "m3", "m1", "m2", "m3", "m1", "m2", "m3", "m1", "m2", "m3", "m1"],
      ...["m2", "m3", "m1", "w1"],
    ]);
    expect(result?.suggestedChange?.changes.map(({ file, line: at }) => `${file}:${at}`)).toEqual([
      ...["talos/base.yaml:4", "talos/base.yaml:7", "talos/base.yaml:9", "talos/base.yaml:11", "talos/base.yaml:13"],
    ]);
    expect(result?.suggestedChange?.changes[1]).toMatchObject({
      before: "    image: registry.k8s.io/kube-apiserver:v1.34.1 # stays, too",
      after: "    image: registry.k8s.io/kube-apiserver:v1.34.2 # stays, too",
    });
    expect(result?.suggestedChange?.unplaced).toEqual([]);
  });

  it("suggests nothing if the repository is up to date", async () => {
    const cluster = await clusterToUpgrade({ desired: configOf("v1.34.2") });
    const result = await cluster.operate(line);
    expect(result?.suggestedChange).toBeUndefined();
    expect(result?.prepared.findings.map(({ code }) => code)).not.toContain("repository_behind");
  });

  it("writes nothing for a plan, and finds nothing to do the second time", async () => {
    const cluster = await clusterToUpgrade();
    const prepared = await cluster.prepare(line);
    expect(prepared.nodes[0]?.summary).toMatch(/kube-apiserver, .*: v1.34.1 → v1.34.2/);
    expect(prepared.findings.map(({ code, severity }) => `${code} ${severity}`)).toContain("repository_behind warning");
    expect(cluster.world.log).toEqual([]);
    await cluster.operate(line);
    const again = await cluster.prepare(line);
    expect(again.nodes.map(({ unchanged }) => unchanged)).toEqual([true, true, true, true]);
  });

  it("binds the approval to the running versions", async () => {
    const cluster = await clusterToUpgrade();
    const { digest } = await cluster.prepare(line);
    const one = cluster.world.at("w1");
    one.config = Buffer.from(configOf("v1.34.0"));
    const result = await cluster.operate(line, { approval: { digest: digest.value, parts: digest.parts } });
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "plan_changed" } });
    expect(result?.progress.reason?.message).toContain("the Kubernetes components of w1");
  });

  it.each([
    { fault: "pull-fails", code: "node_failed", untouched: ["m1", "m2", "m3", "w1"] },
    { fault: "never-ready", code: "node_timeout", untouched: ["m1", "w1"] },
  ] as const satisfies readonly { fault: Fault; code: string; untouched: readonly string[] }[])(
    "stops at $fault with every node's state",
    async ({ fault, code, untouched }) => {
      const cluster = await clusterToUpgrade({
        faults: { m3: fault },
        settings: "    operations: { autoRevert: false }\n",
      });
      const result = await cluster.operate(line);
      expect(result?.progress).toMatchObject({ state: "failed", reason: { code } });
      expect(states(result)?.find((one) => one.startsWith("m3"))).toBe("m3 failed");
      for (const name of untouched) expect(Buffer.from(cluster.world.at(name).config).toString()).not.toContain("34.2");
      expect(cluster.world.violations).toEqual([]);
      expect(cluster.world).toMatchObject({ record: { status: { kind: "failed" } }, lease: undefined });
    },
  );

  it("doesn't overwrite a config that changed since the plan", async () => {
    const cluster = await clusterToUpgrade();
    let isChanged = false;
    const result = await cluster.operate(line, {
      onOperation: ({ nodes }) => {
        const isBegun = nodes.find(({ name }) => name === "m2")?.steps.some(({ name }) => name === "static-pods");
        if (isBegun !== true || isChanged) return;
        isChanged = true;
        cluster.world.at("m3").config = Buffer.from(`${configOf("v1.34.1")}  clusterName: other\n`);
      },
    });
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "plan_changed" } });
    expect(Buffer.from(cluster.world.at("m3").config).toString()).toContain("clusterName: other");
    expect(cluster.world.violations).toEqual([]);
  });

  it("stops after the current node, and can be resumed", async () => {
    const cluster = await clusterToUpgrade();
    const stop = new AbortController();
    const stopped = await cluster.operate(line, {
      stop: stop.signal,
      onOperation: ({ nodes }) => {
        if (nodes.find(({ name }) => name === "m3")?.steps.some(({ name }) => name === "static-pods")) stop.abort();
      },
    });
    expect(stopped?.progress).toMatchObject({ state: "cancelled" });
    expect(Buffer.from(cluster.world.at("m1").config).toString()).not.toContain("34.2");
    expect((await cluster.continue())?.progress.state).toBe("succeeded");
    expectDone(cluster);
  });

  it.each([
    { line: "upgrade-k8s v1.36.0", code: "kubernetes_version" },
    { line: "upgrade-k8s v1.33.9", code: "kubernetes_version" },
    { line: "upgrade-k8s v1.38.0", code: "kubernetes_version" },
  ])("refuses $line", async ({ line: asked, code }) => {
    const cluster = await clusterToUpgrade();
    const result = await cluster.operate(asked);
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "gate_refused" } });
    expect(result?.prepared.findings.filter(({ severity }) => severity === "error").map((one) => one.code)).toContain(
      code,
    );
    expect(cluster.world.log.filter((entry) => /apply|pull/.test(entry))).toEqual([]);
  });

  it("refuses settings that the next minor version has removed", async () => {
    const flags = "  apiServer:\n    extraArgs: { feature-gates: SizeMemoryBackedVolumes=true }\n";
    const cluster = await clusterToUpgrade({ config: configOf("v1.34.1").replace("  apiServer:\n", flags) });
    const { findings } = await cluster.prepare("upgrade-k8s v1.35.0");
    expect(findings.find(({ code }) => code === "kubernetes_removed_feature")).toMatchObject({
      severity: "error",
      evidence: expect.arrayContaining(["m1: kube-apiserver: feature gate SizeMemoryBackedVolumes"]),
    });
  });

  it("refuses while a control plane node is down", async () => {
    const cluster = await clusterToUpgrade();
    cluster.world.goDown(cluster.world.at("m3"), "off");
    const result = await cluster.operate(line);
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "gate_refused" } });
  });
});
