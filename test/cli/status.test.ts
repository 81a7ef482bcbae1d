import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { callCli } from "../support/call-cli.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";

const names = ["talos-m01", "talos-m02", "talos-m03"];

/** A cluster that matches the repository, except for one node's version. */
async function startCluster(roles = ["os:admin"]) {
  const { root, secretValues } = await exampleRepository("talos-v1.11");
  const { simulated } = await startExampleCluster({
    root,
    secrets: resolve("examples/secrets"),
    drift: { "talos-m02": { version: "v1.11.3" } },
    signal: new AbortController().signal,
  });
  onTestFinished(() => simulated.stop());
  const talosconfig = join(root, "..", "talosconfig");
  await writeFile(
    talosconfig,
    simulated.createTalosconfig({ roles, notAfter: new Date(Date.now() + 200 * 86_400_000) }),
  );
  const run = (...args: readonly string[]) => callCli([...args, "--root", root, "--talosconfig", talosconfig]);
  const json = async (...args: readonly string[]) => {
    const { code, stdout } = await run(...args, "--json");
    return { code, result: JSON.parse(stdout) };
  };
  const setChecks = (checks: string) =>
    editFile(join(root, ".github/talos-chatops.yaml"), (text) => `${text}    checks:\n${checks}`);
  return { simulated, run, json, secretValues, setChecks };
}

describe("talos-chatops status, health, etcd status", () => {
  test("say so if the lock can't be read", async () => {
    const { run, simulated } = await startCluster();
    simulated.kubernetes.addFault({ kind: "error", code: 403, resources: ["leases.coordination.k8s.io"] });
    expect((await run("status")).stdout).toMatch(/Cannot read .*lock/);
  });

  test("say what os:reader can't see, and still report real problems", async () => {
    const { run, simulated, setChecks } = await startCluster(["os:reader"]);
    await setChecks('      - { apiVersion: v1, kind: Node, expr: "true" }\n');
    const status = await run("status");
    expect(status).toMatchObject({ code: 0, stdout: expect.stringMatching(/Unknown: Kubernetes.*lock.*os:admin/s) });
    expect(status.stdout).not.toContain("not healthy");
    expect((await run("health")).stdout).not.toContain("whether the config");
    expect(await run("health")).toMatchObject({ code: 2, stdout: expect.stringContaining("main: health unknown") });
    await simulated.node("talos-m03").setFault({ kind: "refuse" });
    expect(await run("status")).toMatchObject({ code: 2, stdout: expect.stringContaining("not healthy") });
  });

  test("exit with 0 for a healthy cluster, and show the desired version", async () => {
    const { run, json, simulated } = await startCluster();
    const status = await run("status");
    expect(status).toMatchObject({ code: 0, stderr: "" });
    expect(status.stdout).toMatch(/talos-m02 +control plane +ready, different version +v1\.11\.3 → v1\.11\.\d/);
    expect((await json("status", "talos-m03")).result).toMatchObject({
      version: 1,
      kind: "status",
      cluster: "main",
      healthy: true,
      nodes: [{ name: "talos-m03", states: ["ready", "running-target"], etcd: expect.stringMatching(/leader|member/) }],
      lock: { kind: "free" },
    });
    const health = await json("health");
    // No API server listens on the example's addresses.
    const findings = [{ code: "probe_not_run" }];
    expect(health).toMatchObject({ code: 0, result: { kind: "health", healthy: true, findings } });
    expect(health.result.kubernetes).toMatchObject({ nodes: 3, ready: 3 });
    const etcd = await json("etcd", "status");
    expect(etcd).toMatchObject({ code: 0, result: { kind: "etcd-status", etcd: { healthy: 3, quorum: 2 } } });
    expect(etcd.result.etcd.members.map(({ name }: { name: string }) => name)).toEqual(names);
    expect(simulated.writes()).toEqual([]);
  });

  test("exit with 2 when a node is down, and show no secret", async () => {
    const { run, json, simulated, secretValues } = await startCluster();
    await simulated.node("talos-m03").setFault({ kind: "refuse" });
    const status = await run("status");
    expect(status).toMatchObject({ code: 2, stderr: "" });
    expect(status.stdout).toMatch(/talos-m03 +control plane +(booting|unreachable)/);
    expect((await json("status", "talos-m01")).code).toBe(0);
    const health = await run("health");
    expect(health).toMatchObject({ code: 2, stdout: expect.stringContaining("(node_unreachable)") });
    for (const value of secretValues) expect(status.stdout + health.stdout).not.toContain(value);
  });

  test("report each kind of failed health check", async () => {
    const { json, setChecks } = await startCluster();
    const ready = "status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')";
    await setChecks(
      [ready, `!${ready}`, "status.missing == 1"]
        .map((expr) => `      - { apiVersion: v1, kind: Node, expr: "${expr}" }\n`)
        .concat('      - { apiVersion: ceph.rook.io/v1, kind: CephCluster, expr: "true" }\n')
        .concat('      - { apiVersion: v1, kind: Secret, namespace: empty, expr: "false", allowEmpty: true }\n')
        .concat('      - { apiVersion: v1, kind: Misspelled, expr: "true", allowEmpty: true }\n')
        .join(""),
    );
    const { code, result } = await json("health");
    expect(code).toBe(2);
    const codes = result.findings.map((finding: { code: string }) => finding.code);
    expect(codes).toEqual(["probe_not_run", "check_false", "check_error", "check_matches_nothing", "check_error"]);
  });

  test("exit with 1 for invalid arguments", async () => {
    const { run } = await startCluster();
    expect(await run("status", "talos-m09")).toMatchObject({ code: 1, stderr: expect.stringContaining("talos-m0") });
    expect(await run("status", "--context", "other")).toMatchObject({ code: 1 });
  });
});
