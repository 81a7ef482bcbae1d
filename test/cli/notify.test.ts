import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { installAlertmanager } from "../../simulators/kubernetes/install-alertmanager.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { atEnd } from "../support/at-end.ts";
import { callCli } from "../support/call-cli.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";

async function open(notifications: string) {
  const { root } = await exampleRepository("talos-v1.11");
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) => `${text}    notifications: ${notifications}\n`);
  const service = await startHttpService(() => ({ status: 200 }));
  atEnd(service.close);

  const doctor = async (environment: Record<string, string>, ...args: readonly string[]) => {
    const { code, stdout, stderr } = await callCli(["doctor", "--root", root, "--json", ...args], { environment });
    expect(stdout + stderr).not.toContain("secret-topic");

    const findings: readonly Record<string, string>[] = JSON.parse(stdout).findings;
    const ours = findings.filter((finding) => finding["code"]?.startsWith("notification_"));
    return { code, lines: ours.map(({ severity, message }) => `${severity}: ${message}`) };
  };
  return { root, doctor, service, url: `${service.url}/secret-topic` };
}

describe("talos-chatops doctor --notify", () => {
  test("sends a test message only with the flag, and names the target that fails", async () => {
    const { doctor, service, url } = await open("[{ type: ntfy }, { type: discord }]");

    const quiet = await doctor({ TALOS_NTFY_URL: url }, "--offline");
    expect(quiet.lines).toEqual(["unknown: The notifications of the cluster main were not tested"]);
    expect(service.requests).toEqual([]);

    expect(await doctor({ TALOS_NTFY_URL: url }, "--offline", "--notify")).toEqual({
      code: 1,
      lines: [
        "ok: Sent a test message to ntfy (TALOS_NTFY_URL)",
        "error: Cannot notify discord (TALOS_DISCORD_URL): TALOS_DISCORD_URL isn't set",
      ],
    });
    expect(service.requests.map(({ query }) => query.get("title"))).toEqual(["🔔 Test for main"]);
  });

  test("advises to set the variable only if it isn't set", async () => {
    const { root } = await open("[{ type: ntfy }, { type: slack }]");
    const broken = await startHttpService(() => ({ status: 404 }));
    atEnd(broken.close);

    const environment = { TALOS_NTFY_URL: broken.url };
    const { stdout } = await callCli(["doctor", "--root", root, "--offline", "--notify"], { environment });

    expect(stdout).toMatch(/Check the URL in \$TALOS_NTFY_URL.*Set \$TALOS_SLACK_URL/s);
  });

  test("fails without a target", async () => {
    const { doctor } = await open("[]");

    const lines = ["error: The cluster main has no notification targets to test"];
    expect(await doctor({}, "--offline", "--notify")).toEqual({ code: 1, lines });
  });

  test("reaches an Alertmanager in the cluster, and the other targets also without a talosconfig", async () => {
    const target = "{ type: alertmanager, service: observability/alertmanager-operated }";
    const { root, doctor, url } = await open(`[${target}, { type: ntfy }]`);
    const { signal } = new AbortController();
    const { simulated } = await startExampleCluster({ root, secrets: resolve("examples/secrets"), drift: {}, signal });
    atEnd(() => simulated.stop());
    const { replicas, stop } = await installAlertmanager(simulated.kubernetes, { replicas: 2 });
    atEnd(stop);
    const talosconfig = join(root, "..", "talosconfig");
    await writeFile(talosconfig, simulated.talosconfig);

    const sent = "ok: Sent a test message to ntfy (TALOS_NTFY_URL)";
    const without = await doctor({ TALOS_NTFY_URL: url }, "--notify");
    expect(without.lines).toEqual([expect.stringContaining("error: Cannot notify alertmanager"), sent]);

    const { lines } = await doctor({ TALOS_NTFY_URL: url }, "--notify", "--talosconfig", talosconfig);
    expect(lines).toEqual(["ok: Sent a test message to alertmanager (observability/alertmanager-operated)", sent]);
    const names = replicas.map(({ firing }) => firing().map(({ labels }) => labels["alertname"]));
    expect(names).toEqual([["TalosChatopsTest"], ["TalosChatopsTest"]]);
  });
});
