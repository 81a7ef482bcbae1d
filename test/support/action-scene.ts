/** The setup for running the action: a simulated GitHub with the example repository, nodes and a secret store. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse } from "yaml";
import { type Drift, startExampleCluster } from "../../playground/example-cluster.ts";
import type { EventPayload } from "../../simulators/github/event-payloads.ts";
import type { TokenPermissions } from "../../simulators/github/state.ts";
import { type ActionResult, runAction } from "../../simulators/runner/run-action.ts";
import { startAkeyless } from "../../simulators/services/start-akeyless.ts";
import type { HttpService } from "../../simulators/services/start-http-service.ts";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { atEnd } from "./at-end.ts";
import { allPermissions, startTestGitHub, type TestGitHub } from "./github.ts";
import { type WatchOptions, watchCluster } from "./watch-cluster.ts";

const example = "examples/talos-v1.11";

export interface ActionScene extends TestGitHub {
  readonly cluster: SimulatedCluster;
  /** The simulated Akeyless. */
  readonly gateway: HttpService;
  /** The secrets that must not appear in any output. */
  readonly secrets: readonly string[];
  readonly origin: { readonly repository: TestGitHub["repository"]; readonly apiUrl: string };
  run(event: EventPayload, options?: RunOptions): Promise<ActionResult>;
}

export interface RunOptions {
  readonly inputs?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly permissions?: TokenPermissions;
  /** False: the run has no talosconfig at all. */
  readonly hasTalosconfig?: boolean;
  readonly signal?: AbortSignal;
  /** The post step is about how a process has ended, so both steps then get a new one. */
  readonly hasPostStep?: boolean;
}

export interface SceneOptions extends Pick<WatchOptions, "violations"> {
  /** How the nodes differ from the repository. */
  readonly drift?: Readonly<Record<string, Drift>>;
  /** Speed of the simulated clock. */
  readonly speed?: number;
}

/** @param main The action's script */
export async function startActionScene(
  main: string,
  { drift = {}, speed, violations = [] }: SceneOptions,
): Promise<ActionScene> {
  const values: Readonly<Record<string, string>> = JSON.parse(readFileSync("examples/secrets/talos.json", "utf8"));
  const gateway = await startAkeyless({
    items: Object.fromEntries(Object.entries(values).map(([name, value]) => [`/talos/${name}`, value])),
    accessId,
    accessKey,
    jwt: "jwt-of-this-run",
  });
  atEnd(() => gateway.close());
  const github = await startTestGitHub({ files: exampleFiles(gateway.url) });
  const { simulated } = await startExampleCluster({
    root: example,
    secrets: "examples/secrets",
    drift,
    ...(speed !== undefined && { speed }),
    signal: new AbortController().signal,
  });
  atEnd(watchCluster(simulated, { violations }));
  const { repository, server, world } = github;
  const run: ActionScene["run"] = (event, options = {}) =>
    runAction({
      main,
      post: options.hasPostStep ? join(dirname(main), "post.mjs") : undefined,
      event,
      repository: "acme/home-ops",
      apiUrl: server.url,
      inputs: {
        ...defaultInputs(),
        "github-token": world.addWorkflowToken(repository, options.permissions ?? allPermissions).value,
        ...(options.hasTalosconfig !== false && { talosconfig: simulated.talosconfig }),
        ...options.inputs,
      },
      environment: { ...storeEnvironment, ...options.environment },
      signal: options.signal,
      newProcesses: options.hasPostStep,
    });
  const secrets = [...Object.values(values), accessKey, ...keysOf(simulated.talosconfig)];
  return { ...github, cluster: simulated, gateway, secrets, origin: { repository, apiUrl: server.url }, run };
}

const accessId = "p-playground";
const accessKey = "playground-access-key-3f9c1d7a";

/** The credentials that a run uses for the secret store. */
export const storeEnvironment = { AKEYLESS_ACCESS_ID: accessId, AKEYLESS_ACCESS_KEY: accessKey };

/** The example's files, configured to use the simulated gateway. */
function exampleFiles(gatewayUrl: string): Record<string, string> {
  const paths = readdirSync(example, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(example.length + 1));
  const files = Object.fromEntries(paths.map((path) => [path, readFileSync(join(example, path), "utf8")]));
  const settings = files[".github/talos-chatops.yaml"] ?? "";
  const quick = settings.replace("  main:\n", "  main:\n    operations: { stabilization: 0s }\n");
  return { ...files, ".github/talos-chatops.yaml": quick.replace("https://api.akeyless.io", gatewayUrl) };
}

/** The defaults from action.yml. */
export function defaultInputs(): Record<string, string> {
  const { inputs }: { readonly inputs: Readonly<Record<string, { readonly default: string }>> } = parse(
    readFileSync("action.yml", "utf8"),
  );
  return Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default]));
}

function keysOf(talosconfig: string): readonly string[] {
  return [...talosconfig.matchAll(/key: (\S+)/g)].map(([, key = ""]) => key);
}
