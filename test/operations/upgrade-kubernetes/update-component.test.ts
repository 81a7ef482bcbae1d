import { expect, it } from "vitest";
import { operate } from "../../../src/operations/operate.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const { signal } = new AbortController();

it("upgrade-k8s stops at a pod that stays healthy, but keeps its old image", async () => {
  const { world, request } = await operateScene({ config: versionedConfig() });
  const ports = portsOf(world, world.process("laptop"), {});
  const pods = await ports.write.kubernetes.podsOn("m2", { signal });
  ports.write.kubernetes.podsOn = async () => pods;

  const result = await world.time.pass(
    operate(request("upgrade-k8s v1.34.2"), ports, undefined, { signal, stop: signal }),
  );

  expect(result?.progress.reason?.message).toContain("its pod has the old image");
  expect(world.log).not.toContain("apply-no-reboot m3");
});
