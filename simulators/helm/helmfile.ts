/**
 * `helmfile list`, `template` and `sync`, with hooks and Helm's release records. It ignores values and `wait`, and the
 * only template that it knows is `{{ .Release.Name }}`. test/operations/bootstrap/helmfile.test.ts runs it next to the real one.
 */
import { spawnSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { parse } from "yaml";
import { installRelease } from "./install-release.ts";
import { localChart } from "./programs.ts";

interface Release {
  readonly name: string;
  readonly namespace?: string;
  readonly chart: string;
  readonly installed?: boolean;
  readonly hooks?: readonly { events: string[]; command: string; args?: string[]; showlogs?: boolean }[];
}

const [text, flag] = [{ type: "string", default: "" }, { type: "boolean" }] as const;
const flags = { "no-color": flag, "skip-charts": flag, "skip-needs": flag, "hide-notes": flag, "include-crds": flag };
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { file: text, selector: text, output: text, ...flags },
});

try {
  const state = readFileSync(values.file, "utf8");
  if (!/^\w+:/m.test(state)) throw new Error("no top-level config keys are found");
  const releases: readonly Release[] = parse(state).releases;
  process.chdir(dirname(values.file));
  await execute(positionals[0], releases.filter(isSelected));
} catch (error) {
  process.stderr.write(`in ${values.file}: ${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}

function isSelected({ name, namespace }: Release): boolean {
  return values.selector.split(",").every((label) => ["", `name=${name}`, `namespace=${namespace}`].includes(label));
}

async function execute(command: string | undefined, releases: readonly Release[]): Promise<void> {
  if (releases.length === 0) throw new Error("no releases found that matches specified selector");
  if (command === "list") {
    process.stdout.write(
      JSON.stringify(releases.map((one) => ({ namespace: "", enabled: true, installed: true, ...one }))),
    );
  } else if (command === "template") {
    for (const release of releases) process.stdout.write(render(release, values["include-crds"]));
  } else if (command === "sync") {
    for (const release of releases) await sync(release);
  } else throw new Error(`unknown command "${command}" for "helmfile"`);
}

function render({ name, chart }: Release, withCrds = false): string {
  const cwd = chart.startsWith("oci://") ? localChart(chart) : chart;
  if (!existsSync(cwd)) throw new Error(`path "${chart}" not found`);
  const files = globSync(withCrds ? "{crds,templates}/*.yaml" : "templates/*.yaml", { cwd }).sort();
  const documents = files.map((file) => `---\n# Source: ${file}\n${readFileSync(join(cwd, file), "utf8")}\n`);
  return documents.join("").replaceAll("{{ .Release.Name }}", name);
}

async function sync(release: Release): Promise<void> {
  const { name, namespace = "default", chart } = release;
  runHooks(release, "presync");
  process.stderr.write(`Upgrading release=${name}, chart=${chart}, namespace=${namespace}\n`);
  await installRelease(name, namespace, render(release, true));
  process.stderr.write("STATUS: deployed\n");
  runHooks(release, "postsync");
}

function runHooks({ hooks = [] }: Release, event: string): void {
  for (const { command, args = [], showlogs } of hooks.filter(({ events }) => events.includes(event))) {
    const { status, stdout, stderr } = spawnSync(command, args, { encoding: "utf8" });
    if (showlogs) process.stderr.write(`${stdout.replace(/^/gm, `hook[${event}] logs | `)}\n`);
    if (status !== 0) throw new Error(`hook[${command}]: command \`${command}\` failed:\n${stderr}`);
  }
}
