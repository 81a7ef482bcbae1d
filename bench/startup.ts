/** Start time of the bundles, compared with bare Node. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer, type Server } from "node:net";
import { join } from "node:path";
import { createAuthority } from "../simulators/certificates/authority.ts";
import { formatTalosconfig } from "../simulators/talos/talosconfig.ts";
import { writeSingleTemplate } from "./fleet.ts";
import { report, summarise } from "./measure.ts";

const dist = join(import.meta.dirname, "..", "dist");
const action = join(dist, "action", "index.mjs");
const cli = join(dist, "cli", "index.mjs");
const runs = 25;

/**
 * What the start of the diff's watchdog thread costs, in baselines: 89 ms of CPU where bare Node took 58 ms.
 * It can't start later, because the first file of a pull request may already block the main thread.
 */
const watchdogCost = 1.5;

/** Alternates with the baseline, so that both see the same load. */
export async function benchStartup(): Promise<boolean> {
  const setup = await prepare();
  const times = {
    node: [] as number[],
    ignored: [] as number[],
    template: [] as number[],
    rendered: [] as number[],
    dialled: [] as number[],
  };
  try {
    for (let run = 0; run < runs; run++) {
      times.node.push(await timeToEnd(["-e", "0"], {}));
      times.ignored.push(await timeToEnd([action], setup.ignored));
      times.template.push(await timeToEnd([cli, "schematic", setup.template], setup.user));
      times.rendered.push(await timeToRendered(setup.planned));
      times.dialled.push(await timeToDial(setup.planned, setup.node));
    }
  } finally {
    setup.close();
  }
  const node = summarise(times.node).p50;
  console.log(`\nstart of the action's bundle (baseline: node -e 0, ${node.toFixed(1)} ms, medians of ${runs})`);
  printSizes();
  const check = (name: string, values: readonly number[], ratio: number, detail?: string) =>
    report({ name, value: summarise(values).p50, unit: "ms", budget: { times: ratio, of: node }, detail });
  return [
    check("an unrelated event", times.ignored, 3),
    check("one template with the CLI", times.template, 6),
    check(
      "until the first node is rendered",
      times.rendered,
      9 + watchdogCost,
      `${watchdogCost} of the budget is for the diff's watchdog`,
    ),
    check("until the first connection to a node", times.dialled, 13),
  ].every(Boolean);
}

interface Setup {
  readonly ignored: NodeJS.ProcessEnv;
  readonly planned: NodeJS.ProcessEnv;
  /** The CLI keeps its compile cache below `HOME`. The first run fills the cache. The action has none. */
  readonly user: NodeJS.ProcessEnv;
  /** A schematic's template, which the CLI renders without any settings. */
  readonly template: string;
  /** A fake node that accepts connections and never responds. */
  readonly node: Server;
  close(): void;
}

/** A repository of one template on disk, whose talosconfig leads to a listener of ours. */
async function prepare(): Promise<Setup> {
  const root = writeSingleTemplate();
  const node = createServer((socket) => socket.on("error", () => socket.destroy())).listen(0, "127.0.0.1");
  // A push first looks for pull requests that it has left behind. The measurement ends before any other answer counts.
  const github = createHttpServer((_, response) => response.setHeader("content-type", "application/json").end("[]"));
  await Promise.all([once(node, "listening"), once(github.listen(0, "127.0.0.1"), "listening")]);
  const endpoint = `127.0.0.1:${(node.address() as AddressInfo).port}`;
  const authority = createAuthority({ organization: "talos" });
  const client = authority.issueClient({ roles: ["os:admin"] });
  writeFileSync(
    join(root, "talosconfig"),
    formatTalosconfig([{ name: "main", endpoints: [endpoint], authority: authority.certificate, client }]),
  );
  const sha = "0".repeat(40);
  const event = (name: string, payload: object) => {
    writeFileSync(join(root, `${name}.json`), JSON.stringify(payload));
    return { GITHUB_EVENT_NAME: name, GITHUB_EVENT_PATH: join(root, `${name}.json`), GITHUB_SHA: sha };
  };
  const comment = {
    action: "created",
    issue: { number: 1, pull_request: {} },
    comment: { id: 1, body: "Looks good", user: { id: 1 } },
  };
  const planned = {
    ...event("push", { ref: "refs/heads/main", after: sha, repository: { default_branch: "main" } }),
    GITHUB_REF: "refs/heads/main",
    GITHUB_REPOSITORY: "acme/home-ops",
    GITHUB_API_URL: `http://127.0.0.1:${(github.address() as AddressInfo).port}`,
    "INPUT_GITHUB-TOKEN": "none",
    INPUT_ROOT: root,
    INPUT_TALOSCONFIG: join(root, "talosconfig"),
  };
  const close = () => {
    node.close();
    github.close();
    rmSync(root, { recursive: true });
  };
  return {
    ignored: event("issue_comment", comment),
    planned,
    user: { HOME: root },
    template: join(root, "talos", "schematic.yaml.j2"),
    node,
    close,
  };
}

async function timeToEnd(args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  const started = performance.now();
  const [code] = await once(spawn(process.execPath, args, { env, stdio: "ignore" }), "exit");
  if (code !== 0) throw new Error(`${args.join(" ")} exited with ${code}`);
  return performance.now() - started;
}

async function timeToRendered(env: NodeJS.ProcessEnv): Promise<number> {
  const started = performance.now();
  const child = spawn(process.execPath, [action], { env, stdio: ["ignore", "pipe", "ignore"] });
  let output = "";
  const rendered = new Promise<number>((resolve, reject) => {
    child.stdout.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      if (output.includes("rendered node-")) resolve(performance.now() - started);
    });
    child.on("close", () => reject(new Error(`nothing was rendered: ${output}`)));
  });
  return finish(child, rendered);
}

async function timeToDial(env: NodeJS.ProcessEnv, node: Server): Promise<number> {
  const started = performance.now();
  const dialled = once(node, "connection").then(() => performance.now() - started);
  return finish(spawn(process.execPath, [action], { env, stdio: "ignore" }), dialled);
}

async function finish(child: ReturnType<typeof spawn>, measured: Promise<number>): Promise<number> {
  try {
    return await measured;
  } finally {
    const ended = child.exitCode === null ? once(child, "exit") : undefined;
    child.kill("SIGKILL");
    await ended;
  }
}

function printSizes(): void {
  for (const name of ["action", "cli"]) {
    for (const file of readdirSync(join(dist, name))) {
      console.log(`  dist/${name}/${file}: ${Math.round(statSync(join(dist, name, file)).size / 1024)} KiB`);
    }
  }
}
