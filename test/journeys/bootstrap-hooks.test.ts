import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { startCliScene } from "../support/cli-scene.ts";
import { startCli } from "../support/run-cli.ts";
import { simulatedPath } from "../support/start-apps.ts";
import { startChatops } from "../support/start-chatops.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const withHook = (command: string, ...args: readonly string[]) =>
  stringify({
    releases: [{ name: "web", chart: "oci://example/web", hooks: [{ events: ["presync"], command, args }] }],
  });

test("the action runs the default branch's hooks after the approval, and never those of the pull request", async () => {
  const { world, repository, say, answer } = await startChatops();
  const folder = await temporaryFolder();
  for (const branch of ["main", "change"]) {
    world.push(repository, branch, { "bootstrap/helmfile.d/01-apps.yaml": withHook("touch", join(folder, branch)) });
  }
  // A comment must be newer than the commit that it refers to.
  for (const entry of repository.activity)
    Object.assign(entry, { timestamp: new Date(Date.now() - 60_000).toISOString() });
  const { comments } = await answer(say("/talos bootstrap apps --confirm main", { role: "admin" }), {
    environment: { PATH: simulatedPath },
    meanwhile: () => expect(readdirSync(folder)).toEqual([]),
  });
  expect(comments.join("\n")).toContain("default_branch_used");
  expect(readdirSync(folder)).toEqual(["main"]);
});

test("killing the CLI also ends a running hook, and removes the kubeconfig", async () => {
  const { root, reach } = await startCliScene();
  const temporary = await temporaryFolder();
  const socket = join(root, "..", "hook");
  const server = createServer().listen(socket);
  onTestFinished(() => void server.close());
  writeFileSync(
    join(root, "kubernetes/bootstrap/helmfile/apps.yaml"),
    withHook("node", "-e", "net.connect(process.argv[1])", socket),
  );
  const cli = startCli(["bootstrap", "apps", "--confirm", "main", "--yes", ...reach], {
    environment: { PATH: simulatedPath, RUNNER_TEMP: temporary },
  });
  const [hook] = await once(server, "connection");
  expect(readdirSync(temporary)).toHaveLength(1);
  cli.kill("SIGKILL");
  await once(hook.resume(), "close");
  await expect.poll(() => readdirSync(temporary)).toEqual([]);
});
