/** The first run after the merge of `setup` says on its pull request whether the runner is ready. */

import { expect, test } from "vitest";
import { dispatchEvent, pushEvent } from "../../simulators/github/event-payloads.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { textsOf } from "../support/clone-for-setup.ts";
import { routeToApiServers, startFirstDay } from "../support/start-first-day.ts";

const workflow = ".github/workflows/talos-chatops.yaml";

test("one comment names each thing that is missing, until all works and a backup is stored", async () => {
  const day = await startFirstDay();
  await routeToApiServers(day);
  const { cluster, from, repository } = day;
  const [pull = expect.fail("no pull request")] = await day.setup("--yes").then(() => repository.issues.values());
  const before = repository.branches.get("main") ?? "";
  const text = day.merge()[workflow] ?? "";
  const runAgain = () => day.execute(workflow, text, dispatchEvent(from, {}, workflow));
  const comment = () => pull.comments.map(({ body }) => body).join();
  const signs = () =>
    comment()
      .match(/[✅❌➖]/gu)
      ?.join("");

  expect(await day.trigger(pushEvent(from, { branch: "main", before }))).toContain("watch done");
  expect(signs(), comment()).toBe("❌❌❌✅✅✅");
  expect(comment()).toContain("AKEYLESS");
  const listsProblem = () => [...repository.issues.values()].some(({ body }) => body.includes("checks after setup"));
  expect(listsProblem()).toBe(true);

  await day.setup("--yes", storeEnvironment);
  const patch = "talos/nodes/talos-m01.yaml.j2";
  const good = textsOf(repository)[patch] ?? "";
  day.world.push(repository, "main", { [patch]: good.replace("machine:\n", "machine:\n  bogus: 1\n") });
  const node = cluster.node("talos-m03");
  await node.setFault({ kind: "refuse" });
  const endFault = cluster.kubernetes.addFault({ kind: "error", code: 403 });
  await runAgain();
  expect(signs(), comment()).toBe("❌❌❌❌➖");
  expect(comment()).toMatch(/bogus.*talos-m03.*6443/s);

  await node.setFault(undefined);
  endFault();
  day.world.push(repository, "main", { [patch]: good });
  for (const _ of ["first", "second"]) await runAgain();
  expect(signs(), comment()).toBe("✅✅✅✅✅");
  expect(listsProblem()).toBe(false);
  expect(pull.comments).toHaveLength(1);
  expect(cluster.writes().map(({ method }) => method)).toEqual(["EtcdSnapshot", "EtcdSnapshot"]);
});
