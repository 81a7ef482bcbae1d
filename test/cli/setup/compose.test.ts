/** deploy/compose, without Docker. test/journeys/readme.test.ts runs the bot's service. */

import { execFile } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { chmod, readdir, readFile, rm, stat, symlink, utimes } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { cloneExample } from "../../support/clone-for-setup.ts";
import { readService, services } from "../../support/compose-file.ts";
import { startStubApi } from "../../support/stub-api.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

/** Prepares the runner's command, with stand-ins for GitHub's runner and for `setpriv`, which needs root. */
async function prepareRunner(files: Readonly<Record<string, string>> = {}) {
  const scene = await cloneExample();
  const { words, environment } = await readService("runner", await scene.setup("--compose --runner nas --yes"));

  const image = await temporaryFolder({
    "run.sh": "#!/bin/sh\ncat bin/listener externals/node run-helper.sh.template; env\n",
    "config.sh": '#!/bin/sh\necho "$* $ACTIONS_RUNNER_INPUT_TOKEN" > registered\n',
    "run-helper.sh.template": "3\n",
    "bin/listener": "1\n",
    "externals/node": "2\n",
    "tools/setpriv": '#!/bin/sh\necho "$1 $2 $3" > user; shift 3; exec "$@"\n',
    // The script counts its pauses, so this makes time pass faster.
    "tools/sleep": "#!/bin/sh\necho >> pauses\n",
    "tools/sync": "#!/bin/sh\n",
    ...files,
  });
  for (const program of ["run.sh", "config.sh", "tools/setpriv", "tools/sleep", "tools/sync"])
    await chmod(join(image, program), 0o755);

  const cwd = await temporaryFolder();
  const env = { ...environment, PATH: `${image}/tools:${process.env["PATH"]}` };
  const releases = await temporaryFolder();
  const mounts: Record<string, string> = { "/home/runner": image, "/releases": releases };
  const [program = "", script = "", ...rest] = words.map((word) => mounts[word] ?? word);
  scene.repository.runnerRelease = await packRelease(image, "1");

  // Outside a container, the script would also see the jobs of other runners.
  const worker = `w${randomUUID().slice(0, 8)}`;
  const args = ["-c", (await readFile(script, "utf8")).replace("Runner.Worker", worker), script, ...rest];
  await symlink("/bin/sh", join(cwd, worker));
  return {
    ...scene,
    cwd,
    env,
    image,
    releases,
    /** Starts the container again with empty memory, and returns the release that ran. */
    restart: async () =>
      (await promisify(execFile)(program, args, { cwd: await temporaryFolder(), env })).stdout.split("\n")[0],
    run: (overrides = {}) =>
      promisify(execFile)(program, args, { cwd, env: { ...env, ...overrides, WORKER: `./${worker}` } }),
  };
}

/** Packs the image's runner as a release whose files belong to a job's user, and are writable by everyone. */
async function packRelease(image: string, version: string) {
  const folder = await temporaryFolder({ "bin/listener": `${version}\n` });
  const archive = join(folder, `actions-runner-linux-${process.arch}.tar.gz`);
  const files = ["-C", image, ".", "-C", folder, "./bin/listener"];
  await promisify(execFile)("tar", ["-czf", archive, "--owner=1001", "--mode=a+w", ...files]);

  const sha256 = createHash("sha256")
    .update(await readFile(archive))
    .digest("hex");
  return { url: pathToFileURL(folder).href, sha256, archive };
}

describe("compose.yaml", () => {
  test.each(["bot", "runner"])("gives the %s no port, no writable folder of the host, and only its own key", (name) => {
    const service = services[name];
    expect(service).toMatchObject({ read_only: true, cap_drop: ["ALL"], security_opt: ["no-new-privileges:true"] });
    expect(service.env_file).toMatch(new RegExp(`/${name}\\.env$`));
    const scripts = ["start-runner.sh", "refuse-fork-jobs.sh"].map((script) => `./${script}:/${script}:ro`);
    expect(service.volumes).toEqual({ runner: [...scripts, "/releases"] }[name]);
    expect(["ports", "privileged", "network_mode", "pid"].filter((key) => key in service)).toEqual([]);
    expect(service).toMatchObject({ mem_limit: expect.any(String), pids_limit: expect.any(Number) });
  });

  test.each(["bot", "runner"])("limits the size of the %s's log", (name) => {
    expect(services[name].logging).toMatchObject({ driver: "json-file", options: { "max-size": "10m" } });
  });

  test("rebuilds the bot on every start, from a context without keys", async () => {
    const { build, pull_policy } = services["bot"];
    const ignored = await readFile(join("deploy/compose", build.context, ".dockerignore"), "utf8");

    expect(pull_policy).toBe("build");
    expect(ignored.match(/^[^#\n].*/gm)).toEqual(["*", "!dist/bot", "!LICENSE"]);
  });

  test("doesn't let the runner's jobs connect to the bot", () => {
    expect(services["bot"].environment.HOST).toBe("127.0.0.1");
  });

  test("lets the runner read a script that another user owns, and disables tracing", () => {
    expect(services["runner"]).toMatchObject({
      cap_add: ["DAC_OVERRIDE", "KILL", "SETGID", "SETUID"],
      environment: { ACTIONS_RUNNER_PRINT_LOG_TO_STDOUT: "0" },
    });
  });

  test("doesn't run the runner's script as process 1, which no process in its container can kill", () => {
    expect(services["runner"].init).toBe(true);
  });

  test("pins the runner's image, in a file that Renovate reads", async () => {
    const renovate = JSON.parse(await readFile(".github/renovate.json", "utf8"));
    const [pattern] = renovate["docker-compose"].managerFilePatterns;

    expect(services["runner"].image).toMatch(/:\d+\.\d+\.\d+(@sha256:\w{64})?$/);
    expect(pattern).toBe("deploy/compose/runner.yaml");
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

  test("gives the runner a copy of the hook that refuses forks, which a job can read but not change", async () => {
    const { run, cwd, image, repository } = await prepareRunner({ "bin/Runner.PluginHost": "" });
    await chmod(join(image, "bin/Runner.PluginHost"), 0o755);
    repository.runnerRelease = await packRelease(image, "1");
    const { stdout } = await run();
    const hook = /^ACTIONS_RUNNER_HOOK_JOB_STARTED=(.*)/m.exec(stdout)?.[1] ?? "";

    expect(await readFile(hook, "utf8")).toBe(await readFile("deploy/compose/refuse-fork-jobs.sh", "utf8"));
    expect((await stat(hook)).mode & 0o777).toBe(0o644);
    expect((await stat(join(cwd, "bin/Runner.PluginHost"))).mode & 0o111).toBe(0);
  });

  test("downloads each release once, and keeps only the newest, where no job can write", async () => {
    const { restart, repository, image, releases } = await prepareRunner();
    await restart();
    const release = await packRelease(image, "new");
    repository.runnerRelease = release;
    expect(await restart()).toBe("new");

    await rm(release.archive);
    expect(await restart()).toBe("new");
    expect(await readdir(releases)).toEqual(["current", "refuse-fork-jobs.sh"]);

    const paths = await readdir(releases, { recursive: true });
    const files = await Promise.all(paths.map((path) => stat(join(releases, path))));
    expect(files.filter(({ uid, mode }) => uid !== process.getuid?.() || mode & 0o022)).toEqual([]);
  });

  test("starts the last good release until it can verify a new one, and tries that once an hour", async () => {
    const { restart, repository, image, releases } = await prepareRunner();
    const [good, next] = await Promise.all([packRelease(image, "good"), packRelease(image, "next")]);
    const restartWith = (release: typeof repository.runnerRelease) => {
      repository.runnerRelease = release;
      return restart();
    };

    expect(await restartWith({ url: good.url })).toBe("1");
    expect(await restartWith(good)).toBe("good");
    expect(await restartWith({ ...next, sha256: "0".repeat(64) })).toBe("good");
    expect(await restartWith(next)).toBe("good");

    await utimes(join(releases, "download"), 0, 0);
    expect(await restartWith(next)).toBe("next");
  });

  const waitFor = (pauses: number) =>
    `touch pauses; until [ $(wc -l < pauses) -gt ${pauses} ]; do /bin/sleep 0.1; done`;

  test.each([
    { what: "was stopped", script: "kill -STOP $$" },
    { what: "stays after its job", script: `$WORKER -c '${waitFor(20)}'; exec /bin/sleep 600` },
  ])("ends a runner that $what", async ({ script }) => {
    const { run } = await prepareRunner({ "run.sh": `#!/bin/sh\n${script}\n` });
    await expect(run()).rejects.toMatchObject({ signal: "SIGKILL" });
  });

  test.each([
    { what: "waits for a job", script: waitFor(150) },
    { what: "has a long job", script: `$WORKER -c '${waitFor(150)}'` },
  ])("leaves a runner alone that $what", async ({ script }) => {
    const { run } = await prepareRunner({ "run.sh": `#!/bin/sh\n${script}\necho done\n` });
    expect((await run()).stdout).toBe("done\n");
  });

  test.each([301, 307])("follows a %i after a rename, with the same method and token", async (status) => {
    const { run, cwd } = await prepareRunner();
    const requests: string[] = [];
    const GITHUB_API_URL = await startStubApi(({ method, url = "", headers }) => {
      requests.push(`${method} ${url} ${headers.authorization}`);
      const location = url.replace("/repos/acme/lab", "/repositories/1");
      const body = { id: 1, token: "granted", html_url: "https://github.com/acme/renamed" };
      return location === url ? { status: 200, body } : { status, headers: { location }, body: { message: "Moved" } };
    });
    await run({ GITHUB_API_URL });

    expect(requests).toContain("POST /repositories/1/actions/runners/registration-token Bearer granted");
    expect(await readFile(join(cwd, "registered"), "utf8")).toContain("--url https://github.com/acme/renamed ");
  });

  test("doesn't send the token to another host", async () => {
    const { run } = await prepareRunner();
    const other = await startStubApi(({ headers }) => ({ status: 401, body: `got ${headers.authorization}` }));
    const location = other.replace("127.0.0.1", "localhost");
    const GITHUB_API_URL = await startStubApi(() => ({ status: 307, headers: { location }, body: "" }));

    await expect(run({ GITHUB_API_URL })).rejects.toMatchObject({ stderr: expect.stringContaining("got undefined") });
  });

  test.each([
    {
      status: 422,
      body: {
        message: `No\n\u001bghs_${"a".repeat(36)}`,
        errors: ["one", { message: "two" }, { field: "name", code: "invalid" }],
      },
      logged: "422: No ***: one: two: name invalid",
    },
    { status: 502, body: "x".repeat(999), logged: `502: ${"x".repeat(300)}` },
    { status: 200, body: { token: "private" }, logged: "200, but the response has no .id" },
  ])("logs why it can't use a response with the status $status", async ({ logged, ...response }) => {
    const { run } = await prepareRunner();
    const stderr = expect.stringContaining(`GET /repos/acme/lab/installation returned ${logged}\n`);
    await expect(run({ GITHUB_API_URL: await startStubApi(() => response) })).rejects.toMatchObject({ stderr });
  });

  test("starts no runner if the App was uninstalled", async () => {
    const { run, world } = await prepareRunner();
    for (const installation of world.state.installations.values()) world.uninstall(installation);
    await expect(run()).rejects.toMatchObject({ stdout: "", stderr: expect.stringContaining("404") });
  });
});
