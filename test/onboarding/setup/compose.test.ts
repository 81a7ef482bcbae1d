/** deploy/compose, without Docker. test/journeys/bot-setup.test.ts runs the bot's service. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { chmod, readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { readService, services } from "../../support/compose-file.ts";
import { cloneExample } from "../../support/setup-scene.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

type Scene = Awaited<ReturnType<typeof cloneExample>>;

/** Registers runners for a token that may do so, and passes all other calls on to the simulated GitHub. */
async function startRunnerApi({ world, server }: Scene) {
  const registered: unknown[] = [];
  const api = createServer(async (request, response) => {
    const { url, method, headers } = request;
    const { authorization = "" } = headers;
    if (url !== "/repos/acme/lab/actions/runners/generate-jitconfig") {
      const answer = await fetch(`${server.url}${url}`, { method, headers: { authorization } });
      return response.writeHead(answer.status).end(await answer.text());
    }

    const token = world.state.tokens.get(authorization.replace("Bearer ", ""));
    if (token?.permissions["administration"] !== "write") return response.writeHead(403).end();
    registered.push(JSON.parse(await text(request)));
    return response.writeHead(201).end('{"encoded_jit_config": "one-job"}');
  });

  await once(api.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void api.close());
  // A listening TCP server always has a port.
  return { url: `http://127.0.0.1:${(api.address() as AddressInfo).port}`, registered };
}

/** Prepares the runner's command, with stand-ins for GitHub's runner and for `setpriv`, which needs root. */
async function prepareRunner() {
  const scene = await cloneExample();
  const { words, environment } = await readService("runner", await scene.setup("--compose --runner nas --yes"));
  const { url, registered } = await startRunnerApi(scene);

  const image = await temporaryFolder({
    "run.sh": "#!/bin/sh\ncat bin/listener externals/node run-helper.sh.template; env\n",
    "run-helper.sh.template": "3\n",
    "bin/listener": "1\n",
    "externals/node": "2\n",
    "tools/setpriv": '#!/bin/sh\necho "$1 $2 $3" > user; shift 3; exec "$@"\n',
  });
  for (const program of ["run.sh", "tools/setpriv"]) await chmod(join(image, program), 0o755);

  const cwd = await temporaryFolder();
  const env = { ...environment, GITHUB_API_URL: url, PATH: `${image}/tools:${process.env["PATH"]}` };
  const [program = "", ...args] = words.map((word) => (word === "/home/runner" ? image : word));
  return { ...scene, cwd, env, registered, run: () => promisify(execFile)(program, args, { cwd, env }) };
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
    const { run, registered, cwd, env, world } = await prepareRunner();
    const { stdout } = await run();

    expect(registered).toEqual([{ name: expect.stringMatching(/^talos-/), runner_group_id: 1, labels: ["nas"] }]);
    expect(stdout).toMatch(/^1\n2\n3\n.*ACTIONS_RUNNER_INPUT_JITCONFIG=one-job\n/s);
    expect(await readFile(join(cwd, "user"), "utf8")).toBe("--reuid=runner --regid=runner --clear-groups\n");
    const secrets = [Object(env).PRIVATE_KEY, ...world.state.tokens.keys(), "eyJhbGci"];
    expect(secrets.filter((secret) => stdout.includes(secret))).toEqual([]);
  });

  test("starts no runner if the App was uninstalled", async () => {
    const { run, world } = await prepareRunner();
    for (const installation of world.state.installations.values()) world.uninstall(installation);
    await expect(run()).rejects.toMatchObject({ stdout: "", stderr: expect.stringContaining("404") });
  });
});
