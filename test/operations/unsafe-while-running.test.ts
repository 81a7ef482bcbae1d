/** Talos applies these changes at once, but running programs can't follow them. */

import { expect, it } from "vitest";
import { operateScene } from "../support/world/operate-scene.ts";
import { syncing } from "../support/world/sync-configs.ts";

const noIpv6 = { machine: '  sysctls:\n    net.ipv6.conf.all.disable_ipv6: "1"\n' };
const forwarding = (isOn: boolean) => ({
  machine: `  features:\n    hostDNS: { enabled: true, forwardKubeDNSToHost: ${isOn} }\n`,
});

it.each([
  { word: "disable_ipv6", options: syncing({}, noIpv6) },
  { word: "disable_ipv6", options: syncing({ talos: "v1.14.0" }, noIpv6) },
  { word: "CoreDNS", options: syncing(forwarding(true), forwarding(false)) },
])("sync reboots Talos $options.version for $word, and says why", async ({ word, options }) => {
  const { world, prepare, operate } = await operateScene(options);
  const plan = await prepare("sync");

  expect(plan.safe.nodes[0]?.notes.find(({ code }) => code === "reboot_needed")?.message).toContain(word);
  expect((await operate("sync"))?.progress).toMatchObject({ state: "succeeded", findings: [] });
  expect(world.log.filter((line) => line.startsWith("reboot"))).toHaveLength(world.nodes.length);
});

it.each(["sync", "apply all"])("%s only asks for a restart of CoreDNS if forwarding is turned on", async (command) => {
  const { world, prepare, operate } = await operateScene(syncing(forwarding(false), forwarding(true)));

  expect((await prepare(command)).findings).toMatchObject([
    { code: "change_not_active", hint: expect.stringContaining("kubectl") },
  ]);
  expect((await operate(command))?.progress.state).toBe("succeeded");
  expect(world.log.filter((line) => line.startsWith("reboot"))).toEqual([]);
});
