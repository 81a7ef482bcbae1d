/** deploy/compose, without Docker. test/journeys/bot-service.test.ts runs the bot's service. */
import { execFile } from "node:child_process";
import { chmod, readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { readService, services } from "../../support/compose-file.ts";
import { cloneExample } from "../../support/setup-scene.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

/** Prepares the runner's command, with stand-ins for GitHub's runner and for `setpriv`, which needs root. */
async function prepareRunner() {
  const scene = await cloneExample();
  const { words, environment } = await readService("runner", await scene.setup("--compose --runner nas --yes"));

  const image = await temporaryFolder({
    "run.sh": "#!/bin/sh\ncat bin/listener externals/node run-helper.sh.template; env\n",
    "config.sh": '#!/bin/sh\necho "$* $ACTIONS_RUNNER_INPUT_TOKEN" > registered\n',
    "run-helper.sh.template": "3\n",
    "bin/listener": "1\n",
    "externals/node": "2\n",
    "tools/setpriv": '#!/bin/sh\necho "$1 $2 $3" > user; shift 3; exec "$@"\n',
  });
  for (const program of ["run.sh", "config.sh", "tools/setpriv"]) await chmod(join(image, program), 0o755);

  const cwd = await temporaryFolder();
  const env = { ...environment, PATH: `${image}/tools:${process.env["PATH"]}` };
  const [program = "", ...args] = words.map((word) => (word === "/home/runner" ? image : word));
  return { ...scene, cwd, env, run: () => promisify(execFile)(program, args, { cwd, env }) };
}

describe("compose.yaml", () => {
  test.each(["bot", "runner"])("gives the %s no port, no writable volume, and only its own key", (name) => {
    const service = services[name];
    expect(service).toMatchObject({ read_only: true, cap_drop: ["ALL"], security_opt: ["no-new-privileges:true"] });
    expect(service.env_file).toMatch(new RegExp(`/${name}\\.env$`));
    expect(service.volumes).toEqual([expect.stringMatching(/^(\.\.\/\.\.\/dist\/bot|\.\/start-runner\.sh):.*:ro$/)]);
    expect(["ports", "build", "privileged", "network_mode", "pid"].filter((key) => key in service)).toEqual([]);
  });
});

describe("start-runner.sh", () => {
  test("registers a runner for one job, and starts it as another user without a key or token", async () => {
    const { run, cwd, env, world } = await prepareRunner();
    const { stdout } = await run();

    const registered = await readFile(join(cwd, "registered"), "utf8");
    expect(registered).toMatch(/--ephemeral .*--url http\S+\/acme\/lab .*--labels nas REGISTER\d+\n$/);
    expect(stdout).toMatch(/^1\n2\n3\n/);
    expect(await readFile(join(cwd, "user"), "utf8")).toBe("--reuid=runner --regid=runner --clear-groups\n");
    const secrets = [Object(env).PRIVATE_KEY, ...world.state.tokens.keys(), "eyJhbGci", "REGISTER"];
    expect(secrets.filter((secret) => stdout.includes(secret))).toEqual([]);
  });

  test("starts no runner if the App was uninstalled", async () => {
    const { run, world } = await prepareRunner();
    for (const installation of world.state.installations.values()) world.uninstall(installation);
    await expect(run()).rejects.toMatchObject({ stdout: "", stderr: expect.stringContaining("404") });
  });
});
