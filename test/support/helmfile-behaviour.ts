/** What bootstrap does with helmfile. The simulated and the real programs must both pass these tests. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { localChart } from "../../simulators/helm/programs.ts";
import type { connectClient } from "./kubernetes-client.ts";
import { documents, startApps } from "./start-apps.ts";

const file = "bootstrap/helmfile.d/01-apps.yaml";
export const release = (name: string, more = {}) => ({ name, namespace: "default", chart: localChart("app"), ...more });
export const helmfile = (...releases: readonly object[]) => ({ [file]: documents({ releases }) });
export const hook = (script: string) => ({
  hooks: [{ events: ["postsync"], command: "sh", args: ["-c", script], showlogs: true }],
});

export async function revisions({ core }: ReturnType<typeof connectClient>): Promise<string[]> {
  const { items } = await core.listNamespacedSecret({ namespace: "default" });
  return items.map(
    ({ metadata }) => `${metadata?.name?.slice("sh.helm.release.v1.".length)} ${metadata?.labels?.["status"]}`,
  );
}

/**
 * Declares the tests for the helm and helmfile that are first in this `PATH`.
 *
 * @param startServer returns the kubeconfig of a new API server. The real helm needs more than the simulator serves.
 */
export function testHelmfile(path: string, startServer?: () => Promise<string>): void {
  const start = async (files: Record<string, string>, bootstrap = {}) =>
    startApps(files, { path, bootstrap, kubeconfig: await startServer?.() });

  test("bootstrap crds applies only the CRDs, and is done while they exist", async () => {
    const { client, deleteDefinition, run, plan } = await start(helmfile(release("web")), { crds: [file] });
    expect((await run("crds")).steps).toMatchObject([{ detail: expect.stringMatching(/^1\D+1 CRD/) }]);
    expect((await client.core.listNamespacedConfigMap({ namespace: "default" })).items).toEqual([]);
    expect((await plan("crds")).stages).toMatchObject([{ unchanged: true }]);
    await deleteDefinition("servicemonitors.monitoring.coreos.com");
    await expect.poll(async () => (await plan("crds")).stages).toMatchObject([{ unchanged: false }]);
  });

  test("bootstrap apps follows needs, and repeats only the release whose hook failed", async () => {
    const web = release("web", { needs: ["db"], ...hook('cat "$HOME/fixed"') });
    const files = helmfile(web, release("db"), release("old", { installed: false }));
    const { client, home, run, plan } = await start(files);
    expect((await run("apps")).reason).toMatchObject({
      code: "helmfile_failed",
      message: expect.stringMatching(/web: .*hook.*fixed: No such file/),
    });
    expect(await revisions(client)).toEqual(["db.v1 deployed", "web.v1 deployed"]);
    writeFileSync(join(home, "fixed"), "");
    expect((await run("apps")).state).toBe("succeeded");
    expect(await revisions(client)).toEqual(["db.v1 deployed", "web.v1 superseded", "web.v2 deployed"]);
    expect((await plan("apps")).stages).toMatchObject([{ unchanged: true }]);
  });

  test("a hook gets the variables but no token, and its output is redacted", async () => {
    const script =
      '#!/bin/sh\nenv > "$HOME/env"; cp "$KUBECONFIG" "$HOME/key"; echo "is $A"; echo "$B"; cat "$KUBECONFIG"';
    const files = { ...helmfile(release("web", hook("../show.sh"))), "bootstrap/show.sh": script };
    const bootstrap = { variables: { A: "env://PASSWORD", B: "env://NOTE" } };
    const { home, temporary, log, run } = await start(files, bootstrap);
    expect((await run("apps")).state).toBe("succeeded");
    const environment = readFileSync(join(home, "env"), "utf8");
    expect(environment).toContain("A=correct");
    expect(environment).not.toMatch(/GITHUB_TOKEN|PASSWORD/);
    const [, key = ""] = /client-key-data\W+\S{60}(\S{20})/.exec(readFileSync(join(home, "key"), "utf8")) ?? [];
    expect(log.join("\n")).toContain("web: hook[postsync] logs | is ");
    for (const text of ["horse", "line of it", key]) expect(log.join("\n")).not.toContain(text);
    expect(readdirSync(temporary)).toEqual([]);
  });
}
