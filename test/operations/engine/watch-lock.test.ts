import { describe, expect, it } from "vitest";
import { abortOperation } from "../../../src/operations/engine/watch-lock.ts";
import { calm } from "../../support/github.ts";
import { operateScene, portsOf, type Scene } from "../../support/world/operate-scene.ts";

function abort({ world }: Scene) {
  const { lock } = portsOf(world, world.process("bob"), {}).write;
  return world.time.pass(abortOperation(lock, "bob", { ...calm, clock: world.time, say: String }));
}

describe("abortOperation() doesn't claim to have stopped anything", () => {
  it("if no operation runs", async () => {
    await expect(abort(await operateScene())).rejects.toThrow("No operation is running");
  });

  it("if the holder of the lock is dead", async () => {
    const scene = await operateScene();
    const process = scene.world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "cordon w1" });
    await scene.operate("reboot w1", { process });
    await scene.world.time.elapse(3_600_000);

    await expect(abort(scene)).rejects.toThrow("No process received the abort");
  });
});
