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
import { openRepository, readLocalSettings, selectClusters } from "../terminal/open-repository.ts";

/** Validates the configs offline. Returns 1 for an error, and with `--strict` for a warning. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { output, options } = call;
  const repository = await openRepository(call);
  const findings: ValidationFinding[] = [];
  for (const cluster of selectClusters(call, await readLocalSettings(call, repository))) {
    findings.push(await checkCluster(call, cluster, repository));
  }

  if (output.json) output.writeJson({ clusters: findings.map(describeFinding) });
  else for (const finding of findings) output.write(formatFinding(finding, output.color.stdout));

  const notes = findings.flatMap((finding) => [...finding.notes, ...finding.nodes.flatMap(notesOf)]);
  const isBad = ({ severity }: Note) => severity === "error" || (options.flag("strict") && severity === "warning");
  const hasFailedNode = findings.some(({ nodes }) => nodes.some(hasFailed));
  return hasFailedNode || notes.some(isBad) ? 1 : 0;
}
