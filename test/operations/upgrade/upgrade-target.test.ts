import { expect, it } from "vitest";
import { operateScene } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

it.each([
  { config: versionedConfig({ talos: "latest" }), reason: "has no Talos version in its tag" },
  { config: versionedConfig().replace(/ {2}install:\n.*\n/, ""), reason: "its config has no install image" },
])("upgrade doesn't guess a version: $reason", async ({ config, reason }) => {
  const { world, operate } = await operateScene({ config });

  const result = await operate("upgrade w1");

  expect(result?.progress).toMatchObject({ state: "refused", reason: { message: expect.stringContaining(reason) } });
  expect(world.log.filter((line) => line.endsWith(" w1"))).toEqual([]);
});
