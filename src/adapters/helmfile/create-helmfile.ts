/** Calls helmfile in a private copy of its input files, without the job's tokens in its environment. */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { promisify } from "node:util";
import * as z from "zod/mini";
import type { Helmfile, HelmfileCall, HelmRelease, HelmVersions } from "../../operations/ports/helmfile.ts";
import { UserError } from "../../shared/errors.ts";
import { spawnHelmfile } from "./spawn-helmfile.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The variables that helm needs to download charts.
 * Others, such as HELM_KUBEAPISERVER, could select another cluster.
 */
const inheritedVariables = [
  /^(PATH|HOME|SYSTEMROOT)$/i,
  /^(HTTP|HTTPS|NO)_PROXY$/i,
  /^SSL_CERT_(FILE|DIR)$/i,
  /^(HELM|XDG)_(CACHE|CONFIG|DATA)_HOME$/i,
  /^HELM_(PLUGINS|REGISTRY_CONFIG)$/i,
];
const isInherited = (name: string) => inheritedVariables.some((pattern) => pattern.test(name));

/** Creates the calls that run helmfile, on a temporary copy of its inputs and with a filtered environment. */
export function createHelmfile(environment: Environment): Helmfile & { readonly version: HelmVersions } {
  const env = Object.fromEntries(Object.entries(environment).filter(([name]) => isInherited(name)));
  const tempRoot = environment["RUNNER_TEMP"] || tmpdir();

  const run = async (action: string, args: readonly string[], call: HelmfileCall) => {
    const folder = await mkdtemp(join(tempRoot, "talos-chatops-helmfile-"));
    try {
      const paths = await writeInputs(folder, call);
      const options = { ...call, action, folder, cwd: paths.ROOT_DIR, env: { ...env, ...call.variables, ...paths } };
      return await spawnHelmfile([...args, `--file=${call.file}`, "--no-color"], options);
    } finally {
      await rm(folder, { recursive: true, force: true, maxRetries: 3 });
    }
  };

  return {
    async version(program, { signal }) {
      const args = program === "helm" ? ["version", "--short"] : ["--version"];
      const running = promisify(execFile)(program, args, { cwd: tempRoot, env, signal, timeout: 60_000 });
      const result = await running.catch(() => signal.throwIfAborted());
      return /\d+\.\d+\.\d+/.exec(result?.stdout ?? "")?.[0];
    },
    list: async (call) => parseList(await run(`read ${call.file}`, ["list", "--skip-charts", "--output=json"], call)),
    template: (call) => run(`render ${call.file}`, ["template", "--include-crds"], call),
    async sync({ name, namespace }, call) {
      const selector = `--selector=name=${name}${namespace && `,namespace=${namespace}`}`;
      // The notes of a chart often contain passwords.
      await run(`install ${name}`, ["sync", selector, "--skip-needs", "--hide-notes"], call);
    },
  };
}

/**
 * Writes the inputs and the kubeconfig into the folder.
 * Returns the variables that point to the files. helmfile writes rendered values to TMPDIR.
 */
async function writeInputs(folder: string, { inputs, kubeconfig }: HelmfileCall) {
  const paths = { ROOT_DIR: join(folder, "repository"), KUBECONFIG: join(folder, "kubeconfig"), TMPDIR: folder };
  for (const [path, text] of inputs) {
    const file = join(paths.ROOT_DIR, path);
    if (!file.startsWith(paths.ROOT_DIR + sep)) throw new Error("an input is outside the repository");
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text, { mode: text.startsWith("#!") ? 0o700 : 0o600 });
  }

  await writeFile(paths.KUBECONFIG, kubeconfig, { mode: 0o600 });
  return paths;
}

const listSchema = z.array(
  z.object({ name: z.string(), namespace: z.string(), enabled: z.boolean(), installed: z.boolean() }),
);

function parseList(output: string): readonly HelmRelease[] {
  try {
    return listSchema.parse(JSON.parse(output)).filter(({ enabled, installed }) => enabled && installed);
  } catch {
    throw new UserError("Cannot read the output of `helmfile list`", {
      code: "helmfile_failed",
      hint: "Check that `helmfile list --output json` prints only JSON.",
    });
  }
}
