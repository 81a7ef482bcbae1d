/** All external services of an operation, and a repository that uses them. */

import { createHash } from "node:crypto";
import { startAkeyless } from "../../../simulators/services/start-akeyless.ts";
import { startAlertmanager } from "../../../simulators/services/start-alertmanager.ts";
import { startBucket } from "../../../simulators/services/start-bucket.ts";
import { startHttpService } from "../../../simulators/services/start-http-service.ts";
import { startImageFactory } from "../../../simulators/services/start-image-factory.ts";
import { atEnd } from "../../support/at-end.ts";
import { startTestGitHub } from "../../support/github.ts";
import { recipients, environment as snapshotVariables } from "../../support/snapshots-by-day.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const token = "abcdef.0123456789abcdef";
const schematics = { old: "customization: {}\n", new: "customization:\n    extraKernelArgs:\n        - example=7\n" };
const idOf = (schematic: string) => createHash("sha256").update(schematic).digest("hex");

export const nodes = [
  { name: "m1", role: "controlplane" },
  { name: "m2", role: "controlplane" },
  { name: "m3", role: "controlplane" },
] as const;

export type Services = Awaited<ReturnType<typeof startServices>>;

export async function startServices(onMerge: "plan" | "sync") {
  const github = await startTestGitHub({ now: () => new Date() });
  const others = {
    factory: await startImageFactory({ versions: ["v1.13.8", "v1.13.9"], texts: [schematics.old] }),
    secrets: await startAkeyless({ items: { "/talos/token": token }, accessId: "p-1", accessKey: "access-key-1" }),
    bucket: await startBucket(),
    alertmanager: await startAlertmanager(),
    webhook: await startHttpService(() => ({ status: 200 })),
  };
  for (const service of Object.values(others)) atEnd("stop" in service ? service.stop : service.close);

  const cluster = {
    onMerge,
    ...(onMerge === "plan" ? { environment: "talos-main" } : { approvals: { change: "none" } }),
    config: { base: "talos/base.yaml", schematic: "talos/schematic.yaml" },
    nodes: Object.fromEntries(nodes.map(({ name, role }, index) => [name, { role, address: `10.0.0.${index + 1}` }])),
    factory: others.factory.url,
    secrets: { akeyless: { gateway: others.secrets.url, accessId: "p-1" } },
    snapshots: { recipients, s3: { url: `${others.bucket.url}/backups` }, keep: { last: 2 } },
    notifications: [
      { type: "alertmanager", silence: [{ alertname: "KubeNodeNotReady" }] },
      { type: "webhook", also: ["started", "succeeded"] },
    ],
  };
  const filesWith = (schematic: string, versions = {}) => ({
    "talos/schematic.yaml": schematic,
    "talos/base.yaml": versionedConfig({ ...versions, machine: "    disk: /dev/sda\n  token: ak://talos/token\n" })
      .replace("factory.talos.dev", new URL(others.factory.url).host)
      .replace("a".repeat(64), idOf(schematic)),
  });
  const files = filesWith(schematics.old);

  return {
    ...others,
    github,
    names: new Map(Object.entries({ ...others, GitHub: github.server }).map(([name, { url }]) => [url, name])),
    files: { ...files, ".github/talos-chatops.yaml": JSON.stringify({ clusters: { main: cluster } }) },
    change: (schematic: keyof typeof schematics, versions: object) => filesWith(schematics[schematic], versions),
    live: { config: files["talos/base.yaml"].replace("ak://talos/token", token), schematicId: idOf(schematics.old) },
    variables: {
      ...snapshotVariables,
      AKEYLESS_ACCESS_KEY: "access-key-1",
      TALOS_ALERTMANAGER_URL: others.alertmanager.url,
      TALOS_WEBHOOK_URL: others.webhook.url,
    },
  };
}
