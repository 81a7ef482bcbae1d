/** `migrate`: converts files in memory, and writes them only if the rendered configs stay equivalent. */

import { rm, stat } from "node:fs/promises";
import { join, relative, resolve, sep } from "node:path";
import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { openRepositoryFiles } from "../../adapters/github/repository-files.ts";
import { proposeFiles } from "../../adapters/github/setup-pull-request.ts";
import { readAgeKeys } from "../../adapters/secret-stores/read-age-keys.ts";
import { findIgnored } from "../../adapters/workspace/git.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { Remarks } from "../../desired/config/remarks.ts";
import { isCandidate } from "../../desired/layouts/read-texts.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { openFactory, openPlanAccess } from "../../open-cluster.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import { renderTerminal } from "../../report/plan/render-terminal.ts";
import { resultJson } from "../../report/plan/result-json.ts";
import { ignoreUserError, systemErrorCode, UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import { openGitHub } from "../doctor/open-github.ts";
import { convertToDocuments } from "../migrate/documents/convert-to-documents.ts";
import { type Conversion, type NodeProof, prove, withWrites } from "../migrate/prove.ts";
import { convertTalhelper } from "../migrate/talhelper/convert-talhelper.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import {
  clusterOptions,
  openRepository,
  type Repository,
  readCluster,
  settingsPath,
} from "../terminal/open-repository.ts";
import { formatNote, showNotes } from "../terminal/show-error.ts";

/** The repository to convert: the working tree, or the default branch with `--pull-request`. */
interface Destination extends Repository {
  /** Saves the converted files. Returns the pull request's URL, or undefined for the working tree. */
  save(writes: Conversion["writes"], summary: string): Promise<string | undefined>;
}

/**
 * Migrates the configs. `prove` verifies the conversion by comparing each node's config before and after.
 *
 * @returns 1 if the conversion or its verification fails, and 2 if a live node differs
 */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { options, output, signal } = call;
  const destination = await openDestination(call);
  const remarks = new Remarks();

  const conversion = await remarks.attempt({}, () => convert(call, destination, remarks));
  const nodes = conversion ? await prove(conversion, destination.files, remarks, signal) : [];
  // Both steps record their failures in `remarks`, so this check must come after them.
  const verifiedConversion = remarks.hasErrors ? undefined : conversion;
  const comparesLive = verifiedConversion && !options.flag("offline");
  const live = comparesLive ? await compareLive(call, destination, verifiedConversion, remarks) : undefined;

  const files = [...(verifiedConversion?.writes.keys() ?? [])].sort();
  const notes = remarks.all;
  const nextSteps = verifiedConversion?.nextSteps ?? [];
  const proof = nodes.flatMap(describeNode);
  const summary = formatSummary(proof, notes, nextSteps);

  const written = files.length > 0 && !options.flag("check");
  const pullRequest =
    verifiedConversion && written ? await destination.save(verifiedConversion.writes, summary) : undefined;

  if (output.json) {
    output.writeJson({
      version: 1,
      kind: "migrate",
      nodes,
      notes,
      files,
      written,
      pullRequest,
      nextSteps,
      live: live && resultJson(live),
    });
  } else {
    showNotes(notes, output);
    if (live) output.write(`${renderTerminal(live, output.terminal)}\n`);
    const changes = describeChanges(files, written, pullRequest);
    const blocks = [changes, proof, written ? nextSteps : ["Nothing was written."]].filter(({ length }) => length > 0);
    output.write(`${logText(blocks.map((lines) => lines.join("\n")).join("\n\n"))}\n`);
  }

  if (verifiedConversion === undefined) return 1;
  return live?.nodes.some(({ kind }) => kind === "changed") ? 2 : 0;
}

/** Formats the Markdown for the pull request's description. */
function formatSummary(proof: readonly string[], notes: Remarks["all"], nextSteps: readonly string[]): string {
  const fileNotes = notes.filter(({ location }) => location).map((note) => formatNote(note, false));
  return ["```", ...proof, ...fileNotes, "```", ...nextSteps.map((step) => `- ${step}`)].join("\n");
}

function describeChanges(files: readonly string[], written: boolean, pullRequest: string | undefined) {
  if (pullRequest) return [`opened ${pullRequest}`];

  const verb = written ? "wrote" : "would write";
  return files.map((file) => `${verb} ${file}`);
}

async function openDestination(call: CommandCall): Promise<Destination> {
  const local = await openRepository(call);
  if (!call.options.flag("pullRequest")) return { ...local, save: (writes) => writeAll(local, writes) };

  const { github } = await openGitHub(call, local.root);
  if (github === undefined) {
    const hint = "Run gh auth login or set GITHUB_TOKEN. Outside a clone, pass --repository.";
    throw new UserError("Cannot open a pull request: the token or the repository is unknown", {
      code: "input_invalid",
      hint,
    });
  }

  const branch = await readDefaultBranch(github, call);
  const save: Destination["save"] = async (writes, summary) => {
    const files = [...writes].map(([path, text]) => ({ path, text }));
    const body = `Written by \`talos-chatops migrate\`.\n\n${summary}`;
    const title = "Migrate the Talos configs";
    return (await proposeFiles(github, branch, { command: "migrate", title, body, files }, call)).url;
  };
  return { root: local.root, files: openRepositoryFiles(github, branch.sha), save };
}

/**
 * Converts a talconfig to the topf layout. If there is no talconfig, or if `--cluster` is given without a path,
 * converts the cluster's old config fields to documents instead.
 */
async function convert(call: CommandCall, { root, files }: Repository, remarks: Remarks) {
  const { args, options, environment } = call;
  const fromRoot = (path: string) => relative(root, resolve(call.directory, path)).split(sep).join("/");
  const found = args.length > 0 ? args.map(fromRoot) : await findTalconfigs(call, files);
  const [file, other] = found;

  const namesOnlyCluster = args.length === 0 && options.text("cluster") !== undefined;
  if (file === undefined || namesOnlyCluster) {
    const cluster = await readCluster(call, { root, files }, []);
    const { clusters } = await readSettings(files, { path: settingsPath(call, root) });
    const otherClusters = clusters.filter(({ name }) => name !== cluster.name);
    return convertToDocuments(cluster, otherClusters, files, remarks, call.signal);
  }

  if (other !== undefined)
    throw new UserError(`Cannot choose between ${found.join(", ")}`, {
      code: "input_invalid",
      hint: `Specify the file, for example: talos-chatops migrate ${file}`,
    });

  const settings = await readSettings(files, { path: settingsPath(call, root) }).catch(ignoreUserError);
  const configuredSources = settings?.clusters.find(({ config }) => config.talhelper === file)?.config;
  const secretFile = options.text("secretFile");
  const envFiles = options.list("envFile").map(fromRoot);
  return convertTalhelper(
    {
      file,
      envFiles: envFiles.length > 0 ? envFiles : configuredSources?.envFiles,
      secretFile: secretFile ? fromRoot(secretFile) : configuredSources?.secretsBundle,
      settingsPath: settingsPath(call, root),
      signal: call.signal,
      readAgeKeys: () => readAgeKeys(environment),
      findIgnored: (copied) => findIgnored(root, copied),
    },
    files,
    remarks,
  );
}

async function findTalconfigs(call: CommandCall, files: Repository["files"]): Promise<readonly string[]> {
  const paths = await files.list("", call);
  return paths.filter((path) => /(^|\/)talconfig\.ya?ml$/.test(path) && isCandidate(path));
}

async function compareLive(call: CommandCall, repository: Repository, conversion: Conversion, remarks: Remarks) {
  const context = call.options.text("context");
  const cluster = context === undefined ? conversion.cluster : { ...conversion.cluster, context };
  const files = withWrites(repository.files, conversion.writes);
  const factory = await openFactory(cluster);

  try {
    const confirmed = await confirmBranch(call, repository, cluster);
    const ports = { factory, openAccess: () => openPlanAccess(cluster, files, clusterOptions(call, confirmed)) };
    return (await planChanges({ cluster, files, selectors: ["all"], command: "diff all" }, ports, call)).safe;
  } catch (error) {
    if (!(error instanceof UserError) || call.signal.aborted) throw error;
    remarks.warn("live_unchecked", {}, `Not compared with the live nodes: ${error.message}`, error.hint);
    return undefined;
  }
}

function describeNode({ name, result, explained, accepted }: NodeProof): readonly string[] {
  if (result === "different" || result === "invalid") return [`${name}: ${result}`];
  const upgrade = accepted ? "Talos 1.14 accepts it" : "see the warnings about Talos 1.14";
  return [`${name}: ${result} before and after; ${upgrade}`, ...explained.map((line) => `  ${line}`)];
}

/** Writes the files to the working tree. If one file fails, the earlier ones are restored. */
async function writeAll({ root, files }: Repository, writes: Conversion["writes"]): Promise<undefined> {
  const writeOrDelete = async (path: string, text: string | undefined) => {
    const file = join(root, path);
    const mode = (await stat(file).catch(() => undefined))?.mode ?? 0o644;
    if (text === undefined) await rm(file);
    else await writeFileAtomically(file, text, { replace: true, mode });
  };

  const originalTexts = new Map<string, string | undefined>();
  for (const [path, text] of writes) {
    try {
      const old = await files.read(path);
      await writeOrDelete(path, text);
      originalTexts.set(path, old);
    } catch (cause) {
      for (const entry of originalTexts) await writeOrDelete(...entry);
      throw new UserError(`Cannot write ${path} (${systemErrorCode(cause)}). No file was changed`, {
        code: "input_invalid",
        hint: "Check that you can create its folder and write to it.",
        cause,
      });
    }
  }
}
