import { chooseCluster } from "../../desired/cluster/choose-cluster.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import type { Note } from "../../shared/errors.ts";
import {
  checkCluster,
  describeFinding,
  formatFinding,
  hasFailed,
  notesOf,
  type ValidationFinding,
} from "../terminal/check-cluster.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository, type Repository, settingsPath } from "../terminal/open-repository.ts";

/** Validates the configs offline. Returns 1 for an error, and with `--strict` for a warning. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { output, options } = call;
  const repository = await openRepository(call);
  const findings: ValidationFinding[] = [];
  for (const cluster of await chooseClusters(call, repository)) {
    findings.push(await checkCluster(call, cluster, repository));
  }

  if (output.json) output.writeJson({ clusters: findings.map(describeFinding) });
  else for (const finding of findings) output.write(formatFinding(finding, output.color.stdout));

  const notes = findings.flatMap((finding) => [...finding.notes, ...finding.nodes.flatMap(notesOf)]);
  const isBad = ({ severity }: Note) => severity === "error" || (options.flag("strict") && severity === "warning");
  const hasFailedNode = findings.some(({ nodes }) => nodes.some(hasFailed));
  return hasFailedNode || notes.some(isBad) ? 1 : 0;
}

/** Chooses the cluster that `--cluster` or the arguments name. Default: all clusters. */
async function chooseClusters(call: CommandCall, { root, files }: Repository): Promise<readonly Cluster[]> {
  const settings = await readSettings(files, { path: settingsPath(call, root), signal: call.signal });
  const name = call.options.text("cluster");
  if (name === undefined && call.args.length === 0) return settings.clusters;
  return [chooseCluster(settings, { selectors: call.args, name })];
}
