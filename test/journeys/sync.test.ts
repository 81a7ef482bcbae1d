/** `sync` on simulated machines, from the CLI and from a comment. */

import { join } from "node:path";
import { expect, it } from "vitest";
import { startImageFactory } from "../../simulators/services/start-image-factory.ts";
import { atEnd } from "../support/at-end.ts";
import { startChatops } from "../support/chatops-scene.ts";
import { base, raise, start } from "../support/cli-scene.ts";
import { expectNoSecrets } from "../support/drive-action.ts";
import { editFile } from "../support/example-repository.ts";

it("the CLI syncs Talos, config and Kubernetes with one reboot per node, and diff finds nothing afterwards", async () => {
  const { cluster, root, run } = await start();
  const schematics = cluster.nodes.flatMap(({ machine }) => machine.schematic?.id ?? []);
  const factory = await startImageFactory({ versions: ["v1.13.9"], schematics });
  atEnd(() => factory.close());
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) => `${text}    factory: ${factory.url}\n`);
  await editFile(join(root, base), (text) =>
    raise(text)
      .replace("factory.talos.dev", new URL(factory.url).host)
      .replace("v1.13.8", "v1.13.9")
      .replaceAll("v1.36.3", "v1.36.4"),
  );

  const { code, stdout, stderr } = await run("sync", "--yes", "--allow", "access");
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).not.toContain("upgrade-k8s");
  const rebooted = cluster.writes().flatMap(({ method, node }) => (method === "Reboot" ? [node] : []));
  expect(rebooted.sort()).toEqual(cluster.nodes.map(({ name }) => name).sort());
  expect(await run("diff")).toMatchObject({ code: 0 });
  expect(JSON.parse((await run("sync", "--json")).stdout)).toMatchObject({ changed: false });
});

it("/talos sync pauses outside a window without failing the job, and --now doesn't wait", async () => {
  const time = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(11, 16);
  const from = time(6);
  const schematic = "f61191753689f52d1e522c7a9317f8112be014417556205650e596f9639fa034";
  const factory = await startImageFactory({ versions: ["v1.11.5"], schematics: [schematic] });
  atEnd(() => factory.close());
  const scene = await startChatops({
    drift: { "talos-m02": { version: "v1.11.4" } },
    settings: (text) =>
      `${text}    factory: ${factory.url}\n    windows: [{ from: "${from}", to: "${time(7)}", timezone: UTC }]\n`,
    template: (text) => text.replace("factory.talos.dev", new URL(factory.url).host),
  });
  const paused = await scene.answer(scene.say("/talos sync talos-m02 --allow access"));
  expect(paused.jobs.at(-1)?.step).toMatchObject({
    exitCode: 0,
    outputs: { outcome: "paused" },
  });
  expect(paused.comments.at(-1)).toContain(`${from} UTC`);
  expect(scene.cluster.writes()).toEqual([]);

  const { jobs } = await scene.answer(scene.say("/talos sync talos-m02 --allow access --now"));
  expect(jobs.at(-1)?.step?.outputs).toMatchObject({ outcome: "succeeded" });
  const { version, activeConfig } = scene.cluster.node("talos-m02").machine;
  expect([version, String(Buffer.from(activeConfig ?? []))]).toEqual(["v1.11.5", expect.stringMatching(/mtu: "?1400/)]);
  for (const { step } of jobs) if (step) expectNoSecrets(scene, step);
});
