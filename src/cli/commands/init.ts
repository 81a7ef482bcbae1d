import { join } from "node:path";
import pMap from "p-map";
import { onlyTracked } from "../../adapters/workspace/tracked-files.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { readProposed } from "../../desired/settings/propose-clusters.ts";
import { UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import { findUpgraders } from "../init/find-upgraders.ts";
import { proposeSettings } from "../init/propose-settings.ts";
import { checkCluster, describeFinding, formatFinding } from "../terminal/check-cluster.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository, settingsPath } from "../terminal/open-repository.ts";
import { formatNote } from "../terminal/show-error.ts";

/** Detects the repository's layout, writes the settings file, and lists what is still missing. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { options, output, signal } = call;
  const repository = await openRepository(call);
  const { root, files } = repository;
  const path = settingsPath(call, root);
  const context = await openRenderContext(await onlyTracked(root, files), { signal });
  const text = await proposeSettings(context);
  const warnings = await findUpgraders(context.files, signal);
  const clusters = await readProposed(text, files);

  const isDryRun = options.flag("dryRun");
  if (!isDryRun) await writeSettings(call, root, path, text);

  // Open questions would hide what else is missing.
  const findings = await pMap(clusters, (cluster) =>
    checkCluster(call, { ...cluster, config: { ...cluster.config, todo: [] } }, repository),
  );
  const questions = clusters.flatMap(({ config }) => config.todo ?? []);
  const results = findings.map(describeFinding);
  const complete = questions.length === 0 && results.every(({ nodes }) => nodes.every(({ ok }) => ok));

  if (output.json) {
    output.writeJson({ path, text, complete, questions, warnings, clusters: results });
    return 0;
  }

  if (!isDryRun) output.say(logText(text));
  output.write(isDryRun ? text : `wrote ${path}\n`);
  const passedLabel = questions.length > 0 ? "open" : "ok";
  for (const finding of findings) output.say(formatFinding(finding, output.color.stderr, passedLabel));
  for (const warning of warnings) output.say(formatNote(warning, output.color.stderr));
  for (const question of questions) output.say(`todo: ${logText(question)}`);

  if (complete) output.say("Every node renders. Next: talos-chatops diff");
  else output.say("The setup isn't complete. Fix the problems above, then run: talos-chatops validate");
  return 0;
}

async function writeSettings({ options }: CommandCall, root: string, path: string, text: string): Promise<void> {
  const isWritten = await writeFileAtomically(join(root, path), text, { replace: options.flag("force") });
  if (isWritten) return;

  throw new UserError(`Cannot write ${path}: it exists`, {
    code: "input_invalid",
    hint: "Use --force to replace it, or --dry-run to print the new settings.",
  });
}
