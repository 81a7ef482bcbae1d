import { stat } from "node:fs/promises";
import { isAbsolute, resolve } from "node:path";
import { openGitRevision } from "../../adapters/workspace/git.ts";
import { openWorkspace } from "../../adapters/workspace/open-workspace.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { openFactory, openPlanAccess } from "../../open-cluster.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import type { SafePlan } from "../../redaction/redacted.ts";
import { renderTerminal } from "../../report/plan/render-terminal.ts";
import { resultJson } from "../../report/plan/result-json.ts";
import { isInvalid, needsUpgrade } from "../../report/plan/summarize-plan.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall, ExitCode } from "../../terminal/command.ts";
import { confirmBranch } from "../../terminal/confirm-branch.ts";
import { clusterOptions, openRepository, type Repository, readCluster } from "../../terminal/open-repository.ts";
import { progressLine } from "../../terminal/output.ts";

/** Prints how the desired configs differ from the live nodes, or from `--base`. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { args, output, signal } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, args);
  const base = await openBase(call, repository);
  const confirmed = base ? repository : await confirmBranch(call, repository, cluster);

  const selectors = args.length === 0 ? ["all"] : args;
  const spec = { cluster, files: repository.files, selectors, command: `diff ${selectors.join(" ")}` };
  const ports = {
    factory: await openFactory(cluster),
    onProgress: progressLine(output),
  };
  const openAccess = () => openPlanAccess(cluster, repository.files, clusterOptions(call, confirmed));
  const { safe } = base
    ? await planChanges({ ...spec, base }, ports, { signal })
    : await planChanges(spec, { ...ports, openAccess }, { signal });

  if (output.json) output.writeJson(resultJson(safe));
  else output.write(renderTerminal(safe, output.terminal));
  return exitCode(safe);
}

/** Returns 1 if any node can't be compared, 2 if one differs, and 0 otherwise. */
function exitCode({ nodes }: SafePlan): ExitCode {
  if (nodes.some((node) => node.kind === "unreachable" || isInvalid(node))) return 1;
  return nodes.some((node) => node.kind !== "unchanged" || needsUpgrade(node)) ? 2 : 0;
}

/** Opens the files that `--base` or `--offline` selects, if any. */
async function openBase(call: CommandCall, { root }: Repository): Promise<RepositoryFiles | undefined> {
  const given = call.options.text("base") ?? (call.options.flag("offline") ? "HEAD" : undefined);
  if (given === undefined) return undefined;

  const folder = resolve(call.directory, given);
  const isFolder = (await stat(folder).catch(() => undefined))?.isDirectory();
  // If a branch and a folder have the same name, the branch wins. Write ./name for the folder.
  if (isFolder && (isAbsolute(given) || given.startsWith("."))) return openWorkspace(folder);

  const revision = await openGitRevision(root, given).catch((error: unknown) => {
    if (isFolder && error instanceof UserError) return undefined;
    throw error;
  });
  if (revision !== undefined) return revision;
  if (isFolder) return openWorkspace(folder);
  throw new UserError(`Cannot compare with ${JSON.stringify(given)}: it is neither a Git revision nor a folder`, {
    code: "input_invalid",
    hint: "In a shallow clone, fetch the revision first.",
  });
}
