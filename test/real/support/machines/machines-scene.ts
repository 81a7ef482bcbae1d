/** The example repository, its empty machines, and the programs that an admin would run next to them. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { generateIdentity, identityToRecipient } from "age-encryption";
import { expect } from "vitest";
import { useLocalCharts } from "../../../../simulators/helm/programs.ts";
import { atEnd } from "../../../support/at-end.ts";
import { cliBundle } from "../../../support/bundles.ts";
import { editFile, exampleRepository } from "../../../support/example-repository.ts";
import { temporaryFolder } from "../../../support/temporary-folder.ts";
import { programVariables } from "../programs.ts";
import { startMachines } from "./start-machines.ts";

export type MachinesScene = Awaited<ReturnType<typeof startMachinesScene>>;

export const files = {
  settings: ".github/talos-chatops.yaml",
  template: "talos/machineconfig.yaml.j2",
  apps: "bootstrap/helmfile.d/01-apps.yaml",
};

/** Starts the three control plane machines of the example. Its charts are replaced with local ones. */
export async function startMachinesScene(versions: readonly string[]) {
  const { root, secretValues } = await exampleRepository("talos-v1.11");
  const [home, key] = await Promise.all([temporaryFolder(), generateIdentity()]);
  const machines = await startMachines({ root, secrets: resolve("examples/secrets"), home, versions });
  atEnd(machines.stop);

  const edit = (path: string, from: string, to: string) => editFile(join(root, path), (text) => text.replace(from, to));
  const { factory } = await machines.state();
  const snapshots = JSON.stringify({
    directory: join(home, "snapshots"),
    recipients: [await identityToRecipient(key)],
  });
  await appendFile(join(root, files.settings), `    factory: ${factory}\n    snapshots: ${snapshots}\n`);
  await edit(files.settings, "stabilization: 0s", "stabilization: 1s");
  await edit(files.template, "factory.talos.dev", new URL(factory).host);
  await edit(files.apps, "oci://quay.io/cilium/charts/cilium", join(import.meta.dirname, "pod-network"));
  await edit(files.apps, "charts/flux-instance", "charts/app");
  useLocalCharts(root);

  const env = { ...programVariables, HOME: home, TALOSCONFIG: join(home, "talosconfig"), TALOS_SNAPSHOT_KEY: key };
  const start = (...command: string[]) => follow(spawn("nsenter", machines.enter(root, command), { env }));
  const startCli = (line: string) => start(process.execPath, cliBundle, ...line.split(" "));
  const startKubectl = (line: string) => start("kubectl", ...line.split(" "));
  const read = (path: string) => readFile(join(root, path), "utf8");
  const write = async (path: string, text: string) => {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  };
  return { machines, secretValues, edit, read, write, start, cli: startCli, kubectl: startKubectl };
}

/** The command needs no cleanup, because it is one of the machines' processes. */
function follow(child: ReturnType<typeof spawn>) {
  let output = "";
  const streams = [child.stdout, child.stderr];
  for (const stream of streams) {
    stream?.setEncoding("utf8").on("data", (chunk: string) => {
      output += chunk;
    });
  }
  const closed = once(child, "close");

  return {
    /** Waits until it has printed a text. Fails if it ends first. */
    async shows(text: string | RegExp): Promise<void> {
      const shown = new Promise<void>((done) => {
        const check = () => (typeof text === "string" ? output.includes(text) : text.test(output)) && done();
        check();
        for (const stream of streams) stream?.on("data", check);
      });
      await Promise.race([shown, closed]);
      expect(output).toMatch(text);
    },
    /** Waits for its end, and returns all that it has printed. */
    async exits(code = 0): Promise<string> {
      await closed;
      expect(child.exitCode, output).toBe(code);
      return output;
    },
  };
}
