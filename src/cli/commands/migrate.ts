/** `migrate`: converts files in memory, and writes them only if the rendered configs stay equivalent. */

import { relative, resolve, sep } from "node:path";
import { readAgeKeys } from "../../adapters/secret-stores/read-age-keys.ts";
import { findIgnored } from "../../adapters/workspace/git.ts";
import type { Node } from "../../desired/cluster/cluster.ts";
import { Remarks } from "../../desired/config/remarks.ts";
import { isCandidate } from "../../desired/layouts/read-texts.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { openFactory, openPlanAccess } from "../../open-cluster.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import { renderTerminal } from "../../report/plan/render-terminal.ts";
import { resultJson } from "../../report/plan/result-json.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import { convertToDocuments } from "../migrate/documents/convert-to-documents.ts";
import { type Conversion, type NodeProof, prove, withWrites } from "../migrate/prove.ts";
import { convertTalhelper } from "../migrate/talhelper/convert-talhelper.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import {
  clusterOptions,
  type Repository,
  readCluster,
  settingsPath,
  withContextOption,
} from "../terminal/open-repository.ts";
import { formatNote, showNotes } from "../terminal/show-error.ts";
import { openDestination } from "./open-destination.ts";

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
  const cluster = withContextOption(conversion.cluster, call);
  const files = withWrites(repository.files, conversion.writes);
  const factory = await openFactory(cluster);

  try {
    const confirmed = await confirmBranch(call, repository, cluster);
    const ports = {
      factory,
      openAccess: (nodes: readonly Node[]) => openPlanAccess(cluster, files, nodes, clusterOptions(call, confirmed)),
    };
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
