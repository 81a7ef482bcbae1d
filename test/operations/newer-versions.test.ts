import { expect, test } from "vitest";
import { operateScene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const future = "---\n{apiVersion: v1alpha1, kind: FutureConfig, speed: 3}\n";
const mirror = "  registries: {mirrors: {factory.talos.dev: {endpoints: [https://mirror.example]}}}\n";
const mirrorDocument = "---\n{apiVersion: v1alpha1, kind: RegistryMirrorConfig, name: factory.talos.dev}\n";

const planOf = async (...values: Parameters<typeof syncing>) =>
  (await operateScene(syncing(...values))).prepare("sync");

test.each([
  { live: { talos: "v1.15.3" }, desired: { talos: "v1.16.1", documents: future }, order: "Talos; config" },
  { live: { talos: "v1.14.5" }, desired: { talos: "v1.14.9", documents: future }, order: "Talos; config" },
  { live: { talos: "v1.15.3", documents: future }, desired: { talos: "v1.16.1" }, order: "Talos" },
  { live: { talos: "v1.11.6" }, desired: { talos: "v1.13.9", machine: mirror }, order: "config; Talos; Talos" },
  {
    live: { talos: "v1.11.6" },
    desired: { talos: "v1.13.9", documents: mirrorDocument },
    order: "Talos; config; Talos",
  },
])("sync from $live.talos to $desired.talos takes the order $order", async ({ live, desired, order }) => {
  const { nodes } = await planOf(live, desired);
  const steps = nodes[0]?.summary.split("; then ").map((step) => (step.includes("Talos") ? "Talos" : "config"));
  expect(steps?.join("; ")).toBe(order);
});

test("sync names each check that it can't make", async () => {
  const { findings, safe } = await planOf(
    { talos: "v1.14.1", kubernetes: "v1.37.0" },
    { talos: "v1.16.1", kubernetes: "v1.38.0" },
  );

  expect(safe.nodes[0]?.notes.map(({ code }) => code)).toContain("talos_newer");
  expect(findings.filter(({ code }) => code === "version_unchecked").map(({ message }) => message)).toEqual(
    ["Kubernetes v1.38.0", "Talos v1.16.1", "Talos v1.15.0"].map((text) => expect.stringContaining(text)),
  );
});
