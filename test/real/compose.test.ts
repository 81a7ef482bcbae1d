/** Docker Compose reads deploy/compose with the command that `setup` prints. That needs no Docker. */
import { expect, test } from "vitest";
import { cloneExample } from "../support/clone-for-setup.ts";
import { runScript } from "../support/run-script.ts";

test.each([
  { flags: "--bot new --compose", names: ["bot", "runner"] },
  { flags: "--compose", names: ["runner"] },
])("after setup $flags, each service gets its own App", async ({ flags, names }) => {
  const { setup, root } = await cloneExample();
  const command = /TALOS_CHATOPS_KEYS=.*/.exec(await setup(`${flags} --yes`))?.[0] ?? "";
  const script = command.replace("docker compose", "docker-compose").replace("up -d", "config --format json");

  const { code, stdout, stderr } = await runScript(script, root);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  const { services } = JSON.parse(stdout);
  expect(Object.keys(services)).toEqual(names);
  expect(new Set(names.map((name) => services[name].environment.APP_ID)).size).toBe(names.length);
});
