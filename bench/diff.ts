/** What a diff costs in a repository with many unrelated files, and with a large inline manifest. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { writeFleet } from "./fleet.ts";
import { measureProcess, report, type Usage } from "./measure.ts";
import { startFleet } from "./start-fleet.ts";

const cli = join(import.meta.dirname, "..", "dist", "cli", "index.mjs");
const base = "talos/machineconfig.yaml.j2";
const manifest = "talos/manifest.yaml";
/** The exit code of a diff that finds changes. */
const changed = 2;

export async function benchDiff(): Promise<boolean> {
  console.log("\noffline diff of 3 nodes (baseline: no other files)");
  const alone = await measureOffline(0);
  const amongApps = await measureOffline(1000);
  report({ name: "no other files: CPU without Git's", value: alone.cpuMs, unit: "ms" });
  const budget = { times: 2, of: alone.cpuMs };
  const isFast = report({ name: "5,000 other files: CPU without Git's", value: amongApps.cpuMs, unit: "ms", budget });

  console.log("\nlive diff of 3 nodes with an edited inline manifest (baseline: its size)");
  const small = await measureLive(0.01);
  const large = await measureLive(2.5);
  const value = large.memoryMiB - small.memoryMiB;
  return report({ name: "2.5 MB: extra peak memory", value, unit: "MiB", budget: { times: 150, of: 2.5 } }) && isFast;
}

async function measureOffline(apps: number): Promise<Usage> {
  const root = writeFleet(3);
  for (let app = 0; app < apps; app++) {
    const folder = `kubernetes/apps/namespace-${app % 20}/app-${app}`;
    for (const name of ["ks", "app/kustomization", "app/helmrelease", "app/externalsecret"]) {
      write(root, `${folder}/${name}.yaml`, customResource(app, 10));
    }
    write(root, `${folder}/backup.sh`, `#!/bin/sh\necho ${app}\n`);
  }

  const identity = ["-c", "user.name=bench", "-c", "user.email=bench@example.com"];
  const git = (...args: string[]) => execFileSync("git", ["-C", root, ...identity, ...args]);
  git("init", "--quiet", "--initial-branch=main");
  git("add", ".");
  git("commit", "--quiet", "--message=base");
  edit(root, base, (text) => text.replace(/^ {2}sysctls:\n/m, '$&    vm.swappiness: "10"\n'));

  const args = [cli, "diff", "--base", "main", "--root", root];
  return measureProcess(args, 7, changed).finally(() => rmSync(root, { recursive: true }));
}

async function measureLive(megabytes: number): Promise<Usage> {
  const root = writeFleet(3);
  let contents = "";
  for (let index = 0; contents.length < megabytes * 1e6; index++) contents += `---\n${customResource(index, 100)}`;
  write(root, manifest, stringify({ cluster: { inlineManifests: [{ name: "crds", contents }] } }, { lineWidth: 0 }));
  edit(root, ".github/talos-chatops.yaml", (text) => text.replace(/^( +)patches:\n/m, `$&$1  - ${manifest}\n`));

  const { stop } = await startFleet(root);
  edit(root, manifest, (text) => text.replace("Sets option 7 ", "Changes option 7 "));
  const args = [cli, "diff", "all", "--root", root, "--talosconfig", join(root, "talosconfig")];
  return measureProcess(args, 3, changed).finally(stop);
}

function customResource(id: number, fieldCount: number): string {
  const fields = Array.from({ length: fieldCount }, (_, index) => [
    `field${id}x${index}`,
    { description: `Sets option ${index} of thing ${id} for the controller.`, type: "string" },
  ]);
  const spec = { versions: [{ name: "v1", schema: { properties: Object.fromEntries(fields) } }] };
  return stringify({ apiVersion: "example.org/v1", kind: "Thing", metadata: { name: `thing-${id}` }, spec });
}

function write(root: string, path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function edit(root: string, path: string, change: (text: string) => string): void {
  write(root, path, change(readFileSync(join(root, path), "utf8")));
}
