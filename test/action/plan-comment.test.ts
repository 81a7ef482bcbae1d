/** What reviewers read before they merge, from the built action. */

import { assert, describe, expect, it } from "vitest";
import { pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { installUpgrader, tupprObject } from "../../simulators/kubernetes/install-upgraders.ts";
import { addLabel, expectNoSecrets, openPull } from "../support/action-scene.ts";
import { beforeUpdate } from "../support/open-renovate-pull.ts";
import { type Chatops, startChatops } from "../support/start-chatops.ts";

const path = "talos/machineconfig.yaml.j2";

async function plan(scene: Chatops, issue = scene.issue, options = {}) {
  expectNoSecrets(scene, await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }), options));
  const body = issue.comments.find((comment) => comment.body.startsWith("<!-- talos-chatops plan"))?.body ?? "";
  const [own, pending] = body.split(/<details><summary><b>[^<]*<\/b> · /);
  const [, headline, , forecast] = body.split("\n");
  return { headline, forecast, own, pending, check: [...scene.repository.checkRuns.values()].at(-1) };
}

describe.concurrent("the plan comment", () => {
  it("separates the pull request's change from what is pending", async () => {
    const hour = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);
    const scene = await startChatops({
      drift: { "talos-m02": { version: "v1.11.4", edits: [[":v1.11.5", ":v1.11.4"]] } },
      settings: (text) =>
        `${text}    onMerge: sync\n    windows: [{ from: "${hour(5)}", to: "${hour(7)}", timezone: UTC }]\n`,
    });
    const { headline, forecast, own, pending } = await plan(scene);
    expect(headline).toMatch(/: 1 \D+ 3 \D+; \D+$/);
    expect(forecast).toMatch(/^\*\*[^*]+\*\*\. [^`]*`talos-m02` \(1 reboot, \D*4 min.*\. ⏳ .*\d\d:\d\d/);
    expect(own).toMatch(/^\+rack: first$/m);
    expect(own).toContain("`/talos sync`");
    expect(own).not.toMatch(/v1\.11\.4` →|(image:|to `).*installer|⛔/i);
    expect(own).toMatch(/`talos-m02` \|.*\| \*\*yes\*\*/);
    expect(pending).toMatch(/\*\*yes\*\*.*v1\.11\.4` →.*^\+\s*image: /ms);
    expect(pending).not.toContain("rack: first");
  });

  it("lists and signs the Kubernetes objects, and says that the drain is off", async () => {
    const scene = await startChatops({
      settings: (text) => `${text.replace("operations: {", "operations: { drain: false,")}    onMerge: sync\n`,
    });
    const change = (text: string) => text.replaceAll("v1.34.3", "v1.34.4").replaceAll("v1.11.5", "v1.11.6");
    const { own, check } = await plan(scene, openPull(scene, { branch: "renovate", path, change }));

    expect(own).toContain("may change | `Deployment kube-system/coredns`");
    expect(own).toContain("<summary>⚠️ talos-m01 ");
    expect(check?.output.summary).toMatch(/receipt \d+ \w{64} (\w{12},)*\w{16}(,\w{16})+(,\w{12})*,\w{24} -->/);
  });

  it("starts with an upgrader that the cluster has", async () => {
    const scene = await startChatops({ settings: (text) => `${text}    onMerge: sync\n` });
    const { kubernetes } = scene.cluster;
    assert(kubernetes);
    installUpgrader(kubernetes, "tuppr");
    kubernetes.apply(tupprObject("Talos", "v1.11.5"));
    const change = (text: string) => text.replaceAll("v1.11.5", "v1.11.6");
    const { own } = await plan(scene, openPull(scene, { branch: "renovate", path, change }));

    expect(own?.split("\n\n")[1]).toMatch(/`upgrader_conflict`.*v1\.11\.5/s);
  });

  it("is up to date after one node was upgraded, and the result names the other two", async () => {
    const scene = await startChatops({
      drift: beforeUpdate,
      template: (text) => text.replace(":v1.11.5", ":v1.11.4"),
      change: (text) => text.replace(":v1.11.4", ":v1.11.5"),
      changedPath: path,
    });
    expect((await plan(scene)).headline).toMatch(/1\.11\.4 → 1\.11\.5, .*3 /);

    await scene.answer(scene.say("/talos upgrade talos-m02"));

    const [comment, , result] = scene.issue.comments.map(({ body }) => body);
    expect(comment).toMatch(/^## .*1\.11\.4 → 1\.11\.5, .*\b2 \D+$/m);
    expect(comment).toMatch(/`talos-m02` \|.*\| `v1\.11\.5` \|/);
    expect(result).toMatch(/\*\*Next steps\*\*\n\n`talos-m01`, `talos-m03` [^`]+```\n\/talos sync\n/);
    const plans = [...scene.repository.checkRuns.values()].filter(({ name }) => name === "talos plan / main");
    expect(plans, "an operation renews no receipt").toHaveLength(1);
  });

  it("estimates from an earlier operation, and names a lock", async () => {
    const scene = await startChatops();
    await scene.answer(scene.say("/talos apply talos-m02"));
    await scene.answer(scene.say("/talos lock"));
    const issue = openPull(scene, { branch: "next", change: (text) => addLabel(text).replace("first", "second") });
    scene.world.push(scene.repository, "main", { "README.md": "Newer" });
    const { forecast, own, pending } = await plan(scene, issue);
    expect(forecast).toMatch(/`\/talos sync`.*no reboot.*\d+ min\b.*⛔.*alice/);
    expect(own).toMatch(/^-rack: <hidden live value>\n\+rack: second$/m);
    expect(own).toContain("`/talos sync --dry-run`");
    expect(pending).toBeUndefined();
  });
});

describe.concurrent("the forecast", () => {
  const upgrade = { branch: "renovate", path, change: (text: string) => text.replaceAll("v1.11.5", "v1.11.6") };
  const check = `    checks: [{ apiVersion: v1, kind: ConfigMap, namespace: default, name: ceph, expr: "object.data.health == 'OK'" }]\n`;

  it("lists a failing check only if the sync would wait for it, and hides the values that it has read", async () => {
    const scene = await startChatops({ settings: (text) => text + check });
    const metadata = { namespace: "default", name: "ceph" };
    scene.cluster.kubernetes?.apply({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { health: "HEALTH_ERR" } });

    const { forecast, own } = await plan(scene, openPull(scene, upgrade));
    expect(forecast).toMatch(/⏳.*ceph is failing/);
    expect(own).not.toContain("HEALTH");
    expect((await plan(scene)).forecast).toMatch(/no reboot[^⛔⏳]*$/u);
  });

  it("says that a merge waits for an unhealthy node, and asks for no consent", async () => {
    const scene = await startChatops({ settings: (text) => `${text}    onMerge: sync\n` });
    scene.cluster.kubernetes?.setNeverReady("talos-m02");

    const { forecast } = await plan(scene, openPull(scene, upgrade));
    expect(forecast).toMatch(/^\*\*Merging starts.*⏳.*talos-m02 is not ready/);
    expect(forecast).not.toMatch(/⛔|--allow/);
  });

  it("says that a merge requires approval for an unknown document", async () => {
    const newer = { version: "v1.11.99", edits: [[":v1.11.5", ":v1.11.99"]] } as const;
    const scene = await startChatops({
      drift: { "talos-m01": newer, "talos-m02": newer, "talos-m03": newer },
      template: (text) => text.replace(":v1.11.5", ":v1.11.99"),
      settings: (text) => `${text}    onMerge: sync\n`,
    });
    const change = (text: string) => `${text}\n---\napiVersion: v1alpha1\nkind: FutureConfig\nname: a\n`;

    const { forecast } = await plan(scene, openPull(scene, { ...upgrade, change }));
    expect(forecast).toMatch(/^\*\*Merging requests approval.*doesn't know/);
  });
});

describe.concurrent("the check run of a Kubernetes update on Talos 1.11", () => {
  const unsupported = /1\.35\D+1\.11\.5\D+1\.29\D+1\.34/;
  it.each([
    {
      version: "v1.34.4",
      hasTalosconfig: true,
      conclusion: "success",
      line: /no reboot[^⛔⏳⚠]+$/u,
    },
    { version: "v1.35.0", hasTalosconfig: true, conclusion: "failure", line: /⛔.*1\.35/ },
    { version: "v1.35.0", hasTalosconfig: false, conclusion: "failure", line: /^\[Kubernetes [^\]]+\].*#v1350/ },
  ])(
    "is a $conclusion for $version (nodes: $hasTalosconfig)",
    async ({ version, hasTalosconfig, conclusion, line }) => {
      const scene = await startChatops();
      const issue = openPull(scene, {
        branch: "renovate",
        path,
        change: (text) => text.replaceAll("v1.34.3", version),
      });
      const { check, forecast } = await plan(scene, issue, { hasTalosconfig });
      expect(check).toMatchObject({ name: "talos plan / main", conclusion });
      expect(unsupported.test(check?.output.summary ?? "")).toBe(conclusion === "failure");
      expect(forecast).toMatch(line);
    },
  );
});
