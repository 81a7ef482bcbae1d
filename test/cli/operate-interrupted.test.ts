import { once } from "node:events";
import { describe, expect, test } from "vitest";
import { leaseSchema, viewAs } from "../../simulators/kubernetes/objects/shapes.ts";
import { runCopied, startCliScene } from "../support/cli-scene.ts";
import { startCli } from "../support/run-cli.ts";
import { copyCommand } from "../support/shown-commands.ts";

describe("talos-chatops, changing a cluster", () => {
  test("stops after the current node on Ctrl-C, and resumes with continue", async () => {
    const { reach, run, cluster } = await startCliScene();
    const child = startCli(["reboot", "k8s-1", "k8s-2", "--yes", ...reach]);
    let [stderr, stdout] = ["", ""];
    child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
      stdout += chunk;
    });
    child.stderr.setEncoding("utf8").on("data", (chunk: string) => {
      if (!stderr.includes(": drain") && chunk.includes(": drain")) child.kill("SIGINT");
      stderr += chunk;
    });
    const [code] = await once(child, "close");
    expect(code).toBe(130);
    expect(stderr).toContain("Ctrl-C");
    expect(stdout).toMatch(/^ {2}k8s-\d +done/m);
    expect(stdout).toMatch(/^ {2}k8s-\d +not started/m);
    const rest = await runCopied(copyCommand(stdout, "continue"));
    expect(rest).toMatchObject({ code: 0, stdout: expect.stringMatching(/reboot k8s-1 k8s-2 on main: done/) });
    expect(cluster.writes().filter(({ method }) => method.endsWith("Reboot"))).toHaveLength(2);
    expect(await run("continue", "--yes", "--json")).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/nothing_to_continue/),
    });
  });

  test("finishes the current node and releases the lock after a closed pipe and an unhandled rejection", async () => {
    const { reach, cluster } = await startCliScene();
    const preload = 'process.on("SIGUSR2", () => Promise.reject(new Error("a bug")))';
    const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(preload)}`;
    const child = startCli(["reboot", "k8s-1", "k8s-2", "--yes", ...reach], { environment: { NODE_OPTIONS } });
    child.stdout.resume();
    child.stderr.on("data", (chunk) => {
      if (!String(chunk).includes(": drain")) return;
      child.stderr.destroy();
      child.kill("SIGUSR2");
    });

    expect(await once(child, "exit")).toEqual([1, null]);
    expect(cluster.writes().filter(({ method }) => method.endsWith("Reboot"))).toHaveLength(1);
    const lease = cluster.kubernetes.get("leases", "talos-chatops", "talos-chatops") ?? expect.unreachable();
    expect(viewAs(leaseSchema, lease).spec.holderIdentity).toBeFalsy();
  });

  test("resumes a destructive operation only with the node's name", async () => {
    const { run, cluster } = await startCliScene();
    cluster.kubernetes.addFault({ kind: "error", code: 403, verbs: ["patch"], resources: ["nodes"] });
    await run("reset", "gpu-1", "--confirm", "gpu-1", "--yes");
    const refused = await run("continue", "--yes", "--json");
    expect(refused.code).toBe(1);
    expect(JSON.parse(refused.stdout).error).toMatchObject({ code: "confirmation_missing" });
    expect(cluster.writes()).toEqual([]);
  });

  test("waits for the lock of a killed process to expire", async () => {
    const { run, reach, cluster } = await startCliScene();
    const child = startCli(["reboot", "gpu-1", "--yes", ...reach]);
    cluster.view.writes.onWrite(() => child.kill("SIGKILL"));
    await once(child, "exit");
    const lease = cluster.kubernetes.get("leases", "talos-chatops", "talos-chatops");
    const { spec } = viewAs(leaseSchema, lease ?? expect.unreachable());
    // The machines' clock runs 100 times as fast. It must not get into the Lease.
    expect(Date.parse(spec.renewTime ?? "")).toBeLessThanOrEqual(Date.now());
    const runAfterKill = (...args: string[]) => {
      cluster.kubernetes.apply({
        apiVersion: "coordination.k8s.io/v1",
        kind: "Lease",
        metadata: { name: "talos-chatops", namespace: "talos-chatops", annotations: lease?.metadata.annotations ?? {} },
        spec: { holderIdentity: "killed", leaseDurationSeconds: 1, renewTime: "2999-01-01T00:00:00.000000Z" },
      });
      return run(...args);
    };
    const countdown = { code: 0, stderr: expect.stringMatching(/\b10 s\b/) };
    expect(await runAfterKill("unlock", "--yes")).toMatchObject(countdown);
    expect(await runAfterKill("abort")).toMatchObject(countdown);
    expect(await run("continue", "--yes")).toMatchObject({ code: 0 });
  });
});
