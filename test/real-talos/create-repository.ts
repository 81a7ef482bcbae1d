/** A temporary repository that describes the nodes as they are, and the CLI that runs in it. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { parseAllDocuments, stringify } from "yaml";
import * as z from "zod";
import type { SuiteNode } from "./open-throwaway.ts";

export interface RepositoryOptions {
  /** Absolute paths. */
  readonly cli: string;
  readonly talosconfig: string;
  /** The value of the setting `operations`. */
  readonly operations: unknown;
  /** Gets each line of the CLI's progress. */
  readonly onProgress: (line: string) => void;
}

/** A part of a live config. A patch can't replace a list, and can only delete what is there. */
export interface Removal {
  /** Selects the documents that have these values. */
  readonly from: Readonly<Record<string, string>>;
  /** Such as `machine.network.nameservers`. Default: the whole document. */
  readonly path?: string;
}

export interface Repository {
  /** Gives these nodes a patch each, as a list of documents, and removes the patches of the others. The removals come first. */
  patch(
    nodes: readonly SuiteNode[],
    patchOf?: (node: SuiteNode) => readonly object[],
    removals?: readonly Removal[],
  ): Promise<void>;
  /** Returns the node's config with its patch, and with its secrets. */
  readPatched(node: SuiteNode): Promise<Buffer>;
  /** @param killAt kills the CLI as soon as its progress matches */
  run(command: string, killAt?: RegExp): Promise<CliResult>;
  /** Returns what the CLI has printed since the last call. */
  takeTranscript(): string;
  remove(): Promise<void>;
}

const problem = z.object({
  code: z.string(),
  message: z.string(),
  hint: z.string().optional(),
  log: z.unknown().optional(),
});
const finding = problem.extend({ severity: z.string(), node: z.string().optional(), evidence: z.unknown() });

/** The part of `--json` that the suite reads and shows. */
const resultSchema = z.object({
  state: z.string().optional(),
  reason: problem.optional(),
  error: problem.optional(),
  findings: z.array(finding).optional(),
  nodes: z.array(z.object({ name: z.string(), state: z.unknown(), reason: problem.optional() })).optional(),
});

export interface CliResult extends z.infer<typeof resultSchema> {
  /** Null if the CLI was killed. */
  readonly exitCode: number | null;
}

const patchScript = join(import.meta.dirname, "../../scripts/patch.ts");

/** Only ends a command that hangs. */
const commandLimitMs = 3_600_000;

/** Writes the repository. It has the cluster's secrets in plain text, in a folder that only you can read. */
export async function createRepository(nodes: readonly SuiteNode[], options: RepositoryOptions): Promise<Repository> {
  const folder = await mkdtemp(join(tmpdir(), "talos-suite-"));
  const root = join(folder, "repository");
  for (const name of [".github", "live", "patches"]) await mkdir(join(root, name), { recursive: true });
  await writeFile(join(root, ".github/talos-chatops.yaml"), stringify(settingsOf(nodes, options)));
  for (const { name, original } of nodes) await writeFile(join(root, `live/${name}.yaml`), original.config);

  const transcript: string[] = [];
  return {
    async patch(patched, patchOf = () => [], removals = []) {
      for (const node of nodes) {
        await writeFile(
          join(root, `live/${node.name}.yaml`),
          configWithout(node, patched.includes(node) ? removals : []),
        );

        const file = join(root, `patches/${node.name}.yaml`);
        const documents = patched.includes(node) ? patchOf(node) : [];
        if (documents.length === 0) await rm(file, { force: true });
        else await writeFile(file, documents.map((document) => stringify(document)).join("---\n"));
      }
    },
    async readPatched({ name }) {
      const args = [patchScript, `live/${name}.yaml`, "-p", `@patches/${name}.yaml`];
      const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root, encoding: "buffer" });
      return stdout;
    },
    async run(command, killAt) {
      const args = [options.cli, ...command.split(" "), "--json", "--talosconfig", options.talosconfig];
      // Snapshots go to the temporary folder, so they are removed with the repository.
      const env = { ...process.env, TMPDIR: folder, XDG_DATA_HOME: folder };
      const child = spawn(process.execPath, args, { cwd: root, env, timeout: commandLimitMs, killSignal: "SIGKILL" });

      let [stdout, stderr] = ["", ""];
      child.stdout.setEncoding("utf8").on("data", (text: string) => {
        stdout += text;
      });
      child.stderr.setEncoding("utf8").on("data", (text: string) => {
        stderr += text;
        if (killAt?.test(stderr)) child.kill("SIGKILL");
      });
      createInterface(child.stderr).on("line", options.onProgress);
      await once(child, "close");

      const result = { exitCode: child.exitCode, ...resultSchema.parse(JSON.parse(stdout || "{}")) };
      transcript.push(`$ talos-chatops ${command}\n${stderr}${stringify(result, { lineWidth: 0 })}`);
      return result;
    },
    takeTranscript: () => transcript.splice(0).join("\n"),
    remove: () => rm(folder, { recursive: true, force: true }),
  };
}

function configWithout({ original }: SuiteNode, removals: readonly Removal[]): Uint8Array | string {
  if (removals.length === 0) return original.config;

  const texts = parseAllDocuments(Buffer.from(original.config).toString()).flatMap((document) => {
    const own = removals.filter(({ from }) =>
      Object.entries(from).every(([key, value]) => document.get(key) === value),
    );
    if (own.some(({ path }) => path === undefined)) return [];

    const paths = own.map(({ path = "" }) => path.split("."));
    for (const path of paths) if (document.hasIn(path)) document.deleteIn(path);
    return [document.toString({ directives: false })];
  });
  return texts.join("---\n");
}

function settingsOf(nodes: readonly SuiteNode[], { operations }: RepositoryOptions): object {
  const config = { base: "live/{node}.yaml", patches: ["patches/{node}.yaml?"], plainPatches: true };
  const listed = Object.fromEntries(nodes.map(({ name, address, role }) => [name, { address, role }]));
  return { clusters: { throwaway: { config, nodes: listed, operations } } };
}
