/** A pull request gets the plan of its sync before anyone has approved it, so planning must never parse a secret. */
import { describe, expect, it } from "vitest";
import type { SecretStore } from "../../src/desired/secrets/secret-store.ts";
import { prepareOperation } from "../../src/operations/operate.ts";
import { operateScene, portsOf, type SceneOptions } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const reference = "ref+sops://apps/db.sops.yaml#/password";
const kubernetes = "v1.34.2";
const named = (name: string) =>
  `---\napiVersion: v1alpha1\nkind: ExtensionServiceConfig\nname: ${name}\nenvironment: [A=b]\n`;

async function publish(options: SceneOptions, value: string): Promise<string> {
  const { world, request } = await operateScene(options);
  const ports = portsOf(world, world.process("run"), {});
  const store: SecretStore = { scheme: "ref+sops", read: async (all) => all.map(() => ({ kind: "found", value })) };

  const { findings, nodes, redactor } = await prepareOperation(
    request("sync"),
    { ...ports, access: { ...ports.access, stores: [store] } },
    { signal: new AbortController().signal },
  );
  return JSON.stringify(redactor.data({ findings, nodes }));
}

describe("the plan of a sync that changes Kubernetes", () => {
  it.each([
    [
      "two documents are named after it",
      syncing({}, { kubernetes, documents: named(reference) + named(`${reference}+`) }),
    ],
    [
      "a document has a guess as its name",
      syncing({}, { kubernetes, documents: named(reference) + named("summer-2024") }),
    ],
  ])("is the same for each value of a secret if %s", async (_, options) => {
    expect(await publish(options, "summer-2024")).toBe(await publish(options, "winter-2025"));
  });
});
