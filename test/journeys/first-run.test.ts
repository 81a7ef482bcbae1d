/** The first run after the merge of `setup` says on its pull request whether the runner is ready. */

import { expect, test } from "vitest";
import { dispatchEvent, pushEvent } from "../../simulators/github/event-payloads.ts";
import { storeEnvironment } from "../support/action-scene.ts";
import { startFirstDay } from "../support/first-day-scene.ts";

const workflow = ".github/workflows/talos-chatops.yaml";

test("one comment names each thing that is missing, until all works and a backup is stored", async () => {
  const day = await startFirstDay();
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
  expect(signs(), comment()).toBe("❌❌❌✅✅➖");
  expect(comment()).toContain("AKEYLESS");
  console.log(comment());

  await day.setup("--yes", storeEnvironment);
  const node = cluster.node("talos-m03");
  await node.setFault({ kind: "refuse" });
  const endFault = cluster.kubernetes.addFault({ kind: "error", code: 403 });
  await runAgain();
  console.log(comment());
  expect(signs(), comment()).toBe("❌✅❌❌➖");
  expect(comment()).toMatch(/talos-m03.*50000.*6443/s);
  expect(repository.artifacts.size).toBe(0);

  await node.setFault(undefined);
  endFault();
  for (const _ of ["first", "second"]) await runAgain();
  console.log(comment());
  expect(signs(), comment()).toBe("✅✅✅✅✅");
  // A snapshot and its signature.
  expect([pull.comments.length, repository.artifacts.size, cluster.writes().map(({ method }) => method)]).toEqual([
    1,
    2,
    ["EtcdSnapshot"],
  ]);
});
