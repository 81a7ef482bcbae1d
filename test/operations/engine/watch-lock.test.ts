import { expect, it } from "vitest";
import { abortOperation } from "../../../src/operations/engine/watch-lock.ts";
import { calm } from "../../support/github.ts";
import { operateScene, portsOf, type Scene } from "../../support/world/operate-scene.ts";

function abort({ world }: Scene) {
  const { lock } = portsOf(world, world.process("bob"), {}).write;
  return world.time.pass(abortOperation(lock, "bob", { ...calm, clock: world.time, say: String }));
}

it("abortOperation() doesn't claim to have stopped anything if no operation runs", async () => {
  await expect(abort(await operateScene())).rejects.toThrow("No operation is running");
});

it.each([0, 3_600_000])("abortOperation() gives up an operation that was killed %d ms ago", async (elapsedMs) => {
  const scene = await operateScene();
  const process = scene.world.process("killed");
  process.afterWrite = (what) => Object.assign(process, { dead: what === "cordon w1" });
  await scene.operate("reboot w1", { process });
  await scene.world.time.elapse(elapsedMs);

  expect(await abort(scene)).toContain("w1 will stay cordoned");
  expect(scene.world).toMatchObject({ lease: undefined, record: { status: { kind: "discarded", by: "bob" } } });
});
