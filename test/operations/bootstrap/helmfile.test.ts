import { chmodSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { helmfile, hook, release, revisions, testHelmfile } from "../../support/helmfile-behaviour.ts";
import { simulatedPath, startApps } from "../../support/start-apps.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const record = (status: string) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: "sh.helm.release.v1.web.v1", labels: { owner: "helm", name: "web", version: "1", status } },
});

describe("with the simulated helmfile", () => testHelmfile(simulatedPath));

describe("bootstrap apps", () => {
  test("removes a pending revision only if it started that release", async () => {
    const { kubernetes, client, run } = await startApps(helmfile(release("web")));
    kubernetes.apply(record("pending-install"));
    expect((await run("apps")).reason?.hint).toMatch(/kubectl -n default delete secret \S*web\.v1`/);
    expect(await revisions(client)).toEqual(["web.v1 pending-install"]);
    const metadata = { name: "talos-chatops-bootstrap", namespace: "talos-chatops" };
    kubernetes.apply({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { "release.default.web": "started" } });
    await run("apps");
    expect(await revisions(client)).toEqual(["web.v1 deployed"]);
  });

  test("doesn't upgrade a release that another tool installed", async () => {
    const { kubernetes, plan } = await startApps(helmfile(release("web")));
    kubernetes.apply(record("deployed"));
    expect((await plan("apps")).stages).toMatchObject([{ unchanged: true }]);
  });

  test("stops helmfile at the deadline, and shows its last line", async () => {
    const { temporary, run } = await startApps(helmfile(release("web", hook("tail -f /dev/null"))), {
      timeoutAt: "STATUS",
    });
    expect((await run("apps")).reason).toMatchObject({
      code: "stage_timeout",
      message: expect.stringContaining("web: STATUS"),
    });
    expect(readdirSync(temporary)).toEqual([]);
  });

  test.each([
    "bootstrap/helmfile.d/templates/values.gotmpl",
    "kubernetes/apps/default/web/app/values.yaml",
    "hook.sh",
    "extra/a.yaml",
  ])("refuses an approval from before a change to %s", async (path) => {
    const given = { ...helmfile(release("web", hook("../../hook.sh"))), "extra/b.yaml": "", [path]: "a" };
    const { files, plan, run } = await startApps(given, { bootstrap: { include: ["extra"] } });
    const { digest } = await plan("apps");
    files[path] = "b";
    expect((await run("apps", { digest: digest.value })).reason?.code).toBe("plan_changed");
  });

  test.each([
    { helm: "v3.19.0+g3d8990f", helmfile: "v1.1.7", errors: [] },
    { helm: "v4.0.1", helmfile: "1.10.0", errors: [] },
    { helm: "v4.0.1", helmfile: "v1.1.7", errors: [/^helmfile 1\.1\.7 /] },
    { helm: "v3.9.0", helmfile: "0.166.0", errors: [/^helm 3\.9\.0 /, /^helmfile 0\.166\.0 /] },
    { helm: "v4.0.1", errors: [/^helmfile \D*PATH/] },
  ])("checks helm $helm and helmfile $helmfile in the plan", async ({ errors, ...versions }) => {
    const path = await installScripts(Object.entries(versions).map(([name, version]) => [name, `echo ${version}`]));
    const { findings } = await (await startApps(helmfile(release("web")), { path })).plan("apps");
    const messages = errors.map((error) => expect.stringMatching(error));
    expect(findings).toMatchObject(messages.map((message) => ({ code: "helm_unusable", severity: "error", message })));
  });

  test("asks only for versions in the plan, and installs nothing if helmfile lists an unplanned release", async () => {
    const listed = JSON.stringify(["web", "surprise"].map((name) => release(name, { enabled: true, installed: true })));
    const script = `[ "$1" = --version ] && echo 1.5.2 && exit; echo "$1" >> "$HOME/calls"; echo '${listed}'`;
    const path = await installScripts(Object.entries({ helm: "echo 4.0.0", helmfile: script }));
    const { home, plan, run } = await startApps(helmfile(release("web")), { path });
    await plan("apps");
    expect(existsSync(join(home, "calls"))).toBe(false);
    expect((await run("apps")).reason?.code).toBe("helmfile_invalid");
    expect(readFileSync(join(home, "calls"), "utf8")).toBe("list\n");
  });
});

test.each([
  ["crds", 'failed to perform "FetchReference" on source: response status code 503: Service Unavailable', "succeeded"],
  ["apps", 'Get "https://charts.example/web.tgz": dial tcp 192.0.2.1:443: i/o timeout', "succeeded"],
  ["apps", "failed to fetch https://charts.example/index.yaml : 404 Not Found", "failed"],
  ["apps", "INSTALLATION FAILED: context deadline exceeded", "failed"],
  ["apps", "timed out waiting for the condition", "failed"],
])("bootstrap %s, after Helm reports `%s` once, has %s", async (stage, error, state) => {
  const failOnce = `case "$1" in template|sync) mkdir "$HOME/failed" && echo 'Error: ${error}' >&2 && exit 1;; esac`;
  const folder = await installScripts([["helmfile", `${failOnce}; PATH="${simulatedPath}" exec helmfile "$@"`]]);
  const files = helmfile(release("web"));
  const { run } = await startApps(files, {
    path: `${folder}:${simulatedPath}`,
    bootstrap: { [stage]: Object.keys(files) },
  });

  expect((await run(stage)).state).toBe(state);
});

async function installScripts(scripts: readonly (readonly [string, string])[]): Promise<string> {
  const folder = await temporaryFolder(
    Object.fromEntries(scripts.map(([name, text]) => [name, `#!/bin/sh\n${text}\n`])),
  );
  for (const [name] of scripts) chmodSync(join(folder, name), 0o700);
  return folder;
}
