import { join } from "node:path";
import { expect, test } from "vitest";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { atEnd } from "../support/at-end.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { startProxy } from "../support/start-proxy.ts";

test("talos-chatops doctor --notify uses http_proxy, and names a proxy that can't reach a target", async () => {
  const { root } = await exampleRepository("talos-v1.11");
  const notifications = "    notifications: [{ type: ntfy }, { type: slack }]\n";
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) => text + notifications);
  const service = await startHttpService(() => ({ status: 200 }));
  atEnd(service.close);
  const proxy = await startProxy({ routes: { "ntfy.test:80": new URL(service.url).host } });
  const urls = { TALOS_NTFY_URL: "http://ntfy.test/secret-topic", TALOS_SLACK_URL: "http://secret-topic.test/" };

  const environment = { ...urls, http_proxy: proxy.url };
  const args = ["doctor", "--root", root, "--json", "--offline", "--notify"];
  const { stdout, stderr } = await runCli(args, { environment });

  const findings: readonly { code: string }[] = JSON.parse(stdout).findings;
  expect(findings.filter(({ code }) => code.startsWith("notification_"))).toMatchObject([
    { severity: "ok", message: expect.stringContaining("TALOS_NTFY_URL") },
    { severity: "error", message: expect.stringMatching(`TALOS_SLACK_URL.*${proxy.label}.* 502`) },
  ]);
  expect(stdout + stderr).not.toContain("secret-topic");
  expect(service.requests).toHaveLength(1);
});
