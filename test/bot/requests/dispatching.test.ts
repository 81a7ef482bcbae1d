/** Failed dispatches. */
import { describe, expect, it } from "vitest";
import { type RequestsScene, startRequestsScene } from "../../support/requests-scene.ts";

describe("dispatchRequest()", () => {
  const workflow = ".github/workflows/talos.yaml";

  it.each<{ state: string; cause: (scene: RequestsScene) => unknown }>([
    { state: "missing", cause: ({ world, repository }) => world.push(repository, "main", { [workflow]: null }) },
    { state: "disabled", cause: ({ world, repository }) => world.disableWorkflow(repository, workflow) },
  ])("completes the request with a reason if the workflow is $state", async ({ cause }) => {
    const scene = await startRequestsScene();
    cause(scene);
    const { id } = await scene.say("/talos reboot talos-w01");
    expect(scene.requests().map(({ conclusion }) => conclusion)).toEqual(["failure"]);
    expect(scene.answers()).toEqual([expect.stringContaining("`github_failed`")]);
    expect(scene.reactions(id)).toContain("-1");
  });

  it.each([{ kind: "status", status: 502 }, { kind: "drop" }, { kind: "drop-answer" }] as const)(
    "ends with one bound run when the dispatch meets the fault $kind",
    async (fault) => {
      const scene = await startRequestsScene();
      const { told } = scene.comment("/talos status");
      scene.server.faults.add({ path: /\/dispatches$/, fault });
      await scene.deliver(told);
      expect(scene.runs()).toHaveLength(1);
      expect(scene.requests().map(scene.boundRun)).toEqual([scene.runs()[0]?.id]);
    },
  );

  it("leaves it to the next delivery when the dispatch fails again", async () => {
    const scene = await startRequestsScene();
    const { told } = scene.comment("/talos status");
    scene.server.faults.add({ path: /\/dispatches$/, fault: { kind: "status", status: 502 }, times: 2 });
    await expect(scene.deliver(told)).rejects.toMatchObject({ code: "github_failed" });
    await scene.deliver(told);
    expect(scene.runs()).toHaveLength(1);
    expect(scene.requests().map(scene.boundRun)).toEqual([scene.runs()[0]?.id]);
  });

  it("adopts the run that was started before it could be bound", async () => {
    const scene = await startRequestsScene();
    const { told } = scene.comment("/talos status");
    const everyTry = 4;
    const fault = { kind: "status", status: 500 } as const;
    scene.server.faults.add({ method: "PATCH", path: /\/check-runs\//, fault, times: everyTry });
    await expect(scene.deliver(told)).rejects.toMatchObject({ code: "github_failed" });
    await scene.deliver(told);
    expect(scene.runs()).toHaveLength(1);
    expect(scene.requests().map(scene.boundRun)).toEqual([scene.runs()[0]?.id]);
  });

  it("makes no second request when only the answer to the first was lost", async () => {
    const scene = await startRequestsScene();
    scene.server.faults.add({ method: "POST", path: /\/check-runs$/, fault: { kind: "drop-answer" } });
    await scene.say("/talos status");
    expect(scene.requests().map(scene.boundRun)).toEqual([scene.runs()[0]?.id]);
  });

  it("adopts no run that another workflow's token has started in the meantime", async () => {
    const scene = await startRequestsScene();
    const { told } = scene.comment("/talos reboot talos-w01");
    scene.server.faults.add({ path: /\/dispatches$/, fault: { kind: "status", status: 502 }, times: 2 });
    await expect(scene.deliver(told)).rejects.toMatchObject({ code: "github_failed" });
    const [request] = scene.requests();
    if (request === undefined) throw new Error("nothing was requested");

    // A writer's own branch has a workflow that dispatches the default branch's, with inputs of its own.
    const foreign = await scene.handOver(request);
    await scene.deliver(told);
    expect(scene.boundRun(request)).toBeGreaterThan(foreign.run.id);
  });
});
