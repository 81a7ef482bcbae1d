import { describe, expect, test } from "vitest";
import { errorsOf } from "../../../src/health/gate.ts";
import { withConsents } from "../../../src/report/complete-hint.ts";
import { describeNotice } from "../../../src/report/operation/render-merge-notice.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { syncing, versionedConfig } from "../../support/world/sync-configs.ts";

const newToken = syncing({ machine: "  token: aaaaaa.old\n" }, { machine: "  token: aaaaaa.new\n" });
const unpinned = (talos: string) => versionedConfig({ talos }).replace(/ {2}kubelet:\n.*\n/, "");
const otherPlatform = versionedConfig({ talos: "v1.13.9" }).replace("metal", "aws");

describe("consent by name", () => {
  test.each([
    { line: "sync", name: "keys", options: newToken },
    { line: "apply all --mode staged", name: "keys", options: newToken },
    { line: "sync", name: "downgrade", options: syncing({}, { talos: "v1.13.7" }) },
    { line: "sync", name: "downgrade", options: syncing({}, { kubernetes: "v1.34.0" }) },
    { line: "upgrade w1 --version v1.13.7", name: "downgrade", options: {} },
    { line: "upgrade w1", name: "hardware", options: { config: versionedConfig(), desired: otherPlatform } },
    {
      line: "sync",
      name: "kubernetes-version",
      options: { config: unpinned("v1.13.8"), desired: unpinned("v1.13.9") },
    },
    { line: "upgrade w1 --version v1.14.0", name: "kubernetes-version", options: { config: unpinned("v1.13.8") } },
  ])("$line needs --allow $name", async ({ line, name, options }) => {
    const scene = await operateScene(options);

    const refused = await scene.operate(`${line} --allow disks`);
    expect(refused?.progress).toMatchObject({
      state: "refused",
      reason: { hint: expect.stringContaining(`--allow ${name}`) },
    });
    expect(scene.world.log).toEqual(["acquire", "release"]);

    const allowed = await scene.operate(`${line} --allow ${name}`);
    expect(allowed?.progress.state).toBe("succeeded");
    expect(allowed?.prepared.findings).toContainEqual(expect.objectContaining({ consent: name, severity: "warning" }));
    expect(allowed?.prepared.digest.value).not.toBe(refused?.prepared.digest.value);
  });

  test("isn't needed for a config that the command doesn't apply", async () => {
    const scene = await operateScene({ ...newToken, desired: newToken.desired.replace("v1.13.8", "v1.13.9") });
    expect(errorsOf((await scene.prepare("upgrade all")).findings)).toEqual([]);
  });

  test.each([
    { documents: "", consents: [] },
    {
      documents: "---\n{apiVersion: v1alpha1, kind: BlackholeRouteConfig, name: 10.9.0.0/16}\n",
      consents: ["kubernetes-version"],
    },
  ])("counts a new pin only if it is applied before the new Talos boots (%#)", async ({ documents, consents }) => {
    const desired = versionedConfig({ talos: "v1.13.9", documents });
    const { findings } = await (
      await operateScene({ version: "v1.12.6", config: unpinned("v1.12.6"), desired })
    ).prepare("sync");
    expect(errorsOf(findings).map(({ consent }) => consent)).toEqual(consents);
  });
});

test("a blocked merge gets one command with every name that its sync needs", async () => {
  const scene = await operateScene({ ...newToken, desired: newToken.desired.replace("v1.13.8", "v1.13.7") });
  const { findings, redactor } = await scene.prepare("sync");
  const command = withConsents("sync", findings);
  const { text } = describeNotice(
    { kind: "blocked", needsConsent: true },
    { cluster: "main", mention: "alice", command, redactor },
  );

  expect(text).toContain("/talos sync --allow downgrade,keys\n");
  expect(errorsOf((await scene.prepare(command)).findings)).toEqual([]);
});

test("a damaged node goes back to its previous Talos without consent", async () => {
  const scene = await operateScene(syncing({}, {}));
  await scene.operate("upgrade w1 --version v1.13.9");
  expect(errorsOf((await scene.prepare("sync")).findings)).toMatchObject([{ consent: "downgrade" }]);

  scene.world.at("w1").kubeletReady = false;
  expect((await scene.operate("sync"))?.progress.reason).toBeUndefined();
  expect(scene.world.at("w1").runs.version).toBe("v1.13.8");
});

test("no consent is offered while another error would still refuse the plan", async () => {
  const scene = await operateScene({
    ...newToken,
    desired: newToken.desired.replace("  token:", "  typo: 1\n  token:"),
  });
  const { findings } = await scene.prepare("sync");

  expect(errorsOf(findings).map(({ code }) => code)).toEqual(
    expect.arrayContaining(["config_invalid", "dangerous_change"]),
  );
  expect(JSON.stringify(findings)).not.toContain("--allow");
  expect(withConsents("sync", findings)).toBe("sync");
});

test("a return to the previous Talos needs consent if that can't read the node's config", async () => {
  const documents = "---\n{apiVersion: v1alpha1, kind: BlackholeRouteConfig, name: 10.9.0.0/16}\n";
  const scene = await operateScene({
    version: "v1.12.6",
    config: versionedConfig({ talos: "v1.12.6" }),
    desired: versionedConfig({ talos: "v1.13.9", documents }),
  });
  const planReturn = async () => errorsOf((await scene.prepare("upgrade w1 --version v1.12.6")).findings);

  await scene.operate("upgrade w1");
  expect(await planReturn()).toEqual([]);

  await scene.operate("apply w1");
  expect(await planReturn()).toMatchObject([{ code: "dangerous_change", consent: "downgrade" }]);
});

test("a Git revert needs no consent if its config reboots the node before the older Talos is installed", async () => {
  const documents = "---\n{apiVersion: v1alpha1, kind: EnvironmentConfig, variables: {A: b}}\n";
  const options = syncing({ talos: "v1.12.6" }, { talos: "v1.13.9", documents });
  const scene = await operateScene(options);
  await scene.operate("sync w1");

  options.desired = options.config;
  expect((await scene.operate("sync w1"))?.progress.reason).toBeUndefined();
  expect(scene.world.at("w1").runs.version).toBe("v1.12.6");
});
