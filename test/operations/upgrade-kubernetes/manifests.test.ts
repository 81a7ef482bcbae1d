import { describe, expect, it } from "vitest";
import type { ManifestObject } from "../../../src/health/probes.ts";
import type { OperationPlan } from "../../../src/operations/operate.ts";
import { plannedJson } from "../../../src/report/operation/operation-json.ts";
import { buildPlanView } from "../../../src/report/operation/operation-plan.ts";
import { renderOperationPlanSummary } from "../../../src/report/operation/render-operation-plan.ts";
import { renderTerminalOperation } from "../../../src/report/operation/render-terminal.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { syncing } from "../../support/world/sync-configs.ts";

const patch = { kubernetes: "v1.34.2" };
const inventory = "talos-bootstrap-manifests-inventory";
const byHelm = { managedFields: [{ manager: "helm-controller", fieldsV1: { "f:data": {} } }] };

function configMap(name: string, value: string, metadata = {}): ManifestObject {
  return { apiVersion: "v1", kind: "ConfigMap", metadata: { name, ...metadata }, data: { value } };
}

function inline(...objects: readonly ManifestObject[]) {
  const contents = objects.map((object) => JSON.stringify(object)).join("\n---\n");
  return { documents: `  inlineManifests:\n    - name: net\n      contents: ${JSON.stringify(contents)}\n` };
}

const listed = ({ objects = [] }: OperationPlan) =>
  objects.filter(({ name }) => name !== inventory).map(({ action, name }) => `${action} ${name}`);

/** Helm has upgraded `net` and removed `agent`. `old` and `team` were inline manifests once, and Helm owns `team`. */
async function takenOver() {
  const scene = await operateScene(syncing(inline(configMap("net", "1"), configMap("agent", "1")), patch));
  const { world } = scene;
  world.keep(configMap("net", "3", byHelm));
  world.objects.delete("ConfigMap agent");
  world.keep(configMap("old", "1"));
  world.keep({ apiVersion: "v1", kind: "Namespace", metadata: { name: "team", ...byHelm } });
  const keys = ["default_old__ConfigMap", "default_net__ConfigMap", "_team__Namespace"];
  world.keep({ ...configMap(inventory, ""), data: Object.fromEntries(keys.map((key) => [key, ""])) });
  return scene;
}

describe.each(["sync", "upgrade-k8s"])("operate() %s with bootstrap manifests", (command) => {
  it.each([
    {
      flags: "",
      plan: "change kube-proxy, keep net, keep agent, keep old, keep team",
      net: "3",
      left: ["old", "team"],
    },
    {
      flags: "--allow manifest-delete",
      plan: "delete old, change kube-proxy, keep net, keep agent, keep team",
      net: "3",
      left: ["team"],
    },
    {
      flags: "--allow manifest-overwrite",
      plan: "overwrite net, create agent, change kube-proxy, keep old, keep team",
      net: "1",
      left: ["old", "team", "agent"],
    },
    {
      flags: "--allow manifest-delete,manifest-overwrite",
      plan: "delete old, delete team, overwrite net, create agent, change kube-proxy",
      net: "1",
      left: ["agent"],
    },
  ])("lists and writes only what '$flags' allows", async ({ flags, plan, net, left }) => {
    const { world, prepare, operate } = await takenOver();
    expect(listed(await prepare(`${command} ${flags}`)).join(", ")).toBe(plan);

    expect((await operate(`${command} ${flags}`))?.progress.state).toBe("succeeded");
    expect(world.objects.get("ConfigMap net")).toMatchObject({ data: { value: net } });
    const names = [...world.objects.values()].map(({ metadata }) => metadata.name);
    expect(names.filter((name) => ["old", "team", "agent"].includes(name))).toEqual(left);
  });

  it("refuses an approval for other objects", async () => {
    const { world, prepare, operate } = await takenOver();
    const { digest } = await prepare(command);
    world.objects.delete("ConfigMap coredns");

    const result = await operate(command, { approval: { digest: digest.value, parts: digest.parts } });
    expect(result?.progress.reason?.code).toBe("plan_changed");
  });

  it("keeps an object that starts to differ before the operation is resumed", async () => {
    const scene = await takenOver();
    const { world } = scene;
    await scene.operate(command, { process: world.process("killed", { at: 12 }) });
    world.keep(configMap("coredns", "by hand"));

    const result = await scene.continue();
    expect(result?.progress.state).toBe("succeeded");
    expect(result?.progress.steps.find(({ name }) => name === "manifests")?.detail).toContain("coredns");
    expect(world.objects.get("ConfigMap coredns")).toEqual(configMap("coredns", "by hand"));
  });

  it("is refused if kube-proxy can't get the new version", async () => {
    const { world, prepare } = await takenOver();
    world.objects.set("DaemonSet kube-proxy", { ...configMap("kube-proxy", "", byHelm), kind: "DaemonSet" });
    expect((await prepare(command)).findings[0]).toMatchObject({ code: "manifest_kept", severity: "error" });
  });
});

describe("operate() with manifests that change first", () => {
  const before = inline(configMap("net", "old-password"), configMap("same", "1"));
  const after = inline(configMap("net", "new-password"), configMap("same", "1"), configMap("added", "1"));

  it("lists and applies an inline manifest that the same sync edits", async () => {
    const { world, prepare, operate } = await operateScene(syncing(before, { ...after, ...patch }));
    expect(listed(await prepare("sync"))).toEqual(["create added", "change kube-proxy", "change net"]);

    await operate("sync");
    expect(world.objects.get("ConfigMap net")).toMatchObject({ data: { value: "new-password" } });
  });

  it("lists Talos' own objects if the same sync upgrades Talos", async () => {
    const options = syncing({ ...before, talos: "v1.12.11" }, { talos: "v1.13.9", ...patch });
    const { world, prepare, operate } = await operateScene(options);
    expect(listed(await prepare("sync"))).toEqual(["change kube-proxy", "may-change coredns"]);

    await operate("sync");
    expect(world.objects.get("ConfigMap coredns")).toMatchObject({ data: { talos: "v1.13" } });
  });

  it("applies an earlier edit with upgrade-k8s at the same version, and shows no value", async () => {
    const { prepare, operate } = await operateScene(syncing(before, after));
    await operate("sync");

    const details = {
      commandText: "upgrade-k8s",
      requester: "ann",
      risk: "change",
      next: { kind: "dry-run" },
    } as const;
    const view = buildPlanView(await prepare("upgrade-k8s"), details);
    const terminal = renderTerminalOperation(view, { color: false, width: 120 });
    for (const text of [terminal, renderOperationPlanSummary(view, {}), JSON.stringify(plannedJson(view))]) {
      expect(text).toMatch(/change.*ConfigMap.*net.*data\W+value/);
      expect(text).not.toContain("password");
    }
    expect(plannedJson(view).changed).toBe(true);

    await operate("upgrade-k8s");
    expect((await prepare("upgrade-k8s")).objects).toEqual([]);
  });
});

it("an upgrade fails if kube-proxy crashes soon after its rollout", async () => {
  const { world, operate } = await operateScene(syncing({}, patch));
  const keep = world.keep.bind(world);
  world.keep = (object) => {
    world.time.after(35_000, () =>
      keep({ ...object, status: { desiredNumberScheduled: 4, updatedNumberScheduled: 4 } }),
    );
    return keep(object);
  };

  expect(await operate("upgrade-k8s")).toHaveProperty("progress.reason.code", "kubernetes_failed");
});

it("offers no command that deletes a Namespace", async () => {
  const { findings } = await (await takenOver()).prepare("upgrade-k8s");
  const kept = findings.filter(({ code }) => code === "manifest_kept");
  expect(kept.flatMap(({ evidence }) => evidence).join()).toContain("Namespace");
  expect(kept.map(({ hint }) => hint).join()).not.toContain("manifest-delete");
});
