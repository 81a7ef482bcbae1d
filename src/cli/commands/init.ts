import { join } from "node:path";
import pMap from "p-map";
import { readRepositoryName } from "../../adapters/workspace/git.ts";
import { onlyTracked } from "../../adapters/workspace/tracked-files.ts";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { readProposed } from "../../desired/settings/propose-clusters.ts";
import { UserError } from "../../shared/errors.ts";
import { logText } from "../../shared/plain-text.ts";
import { findUpgraders } from "../init/find-upgraders.ts";
import { proposeSettings, type Start, withNewFiles } from "../init/propose-settings.ts";
import { checkCluster, describeFinding, formatFinding } from "../terminal/check-cluster.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { openRepository, settingsPath } from "../terminal/open-repository.ts";
import { readLiveCluster } from "../terminal/read-live-cluster.ts";
import { formatNote } from "../terminal/show-error.ts";

/** Detects the repository's layout, writes the settings file, and lists what is still missing. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { options, output, signal } = call;
  const repository = await openRepository(call);
  const { root, files } = repository;
  const path = settingsPath(call, root);
  const context = await openRenderContext(await onlyTracked(root, files), { signal });
  const start = await proposeSettings(context, () => readLiveCluster(call, repository), {
    workTree: files,
    repositoryName: await readRepositoryName(root),
  });
  const { text, newFiles, alternative } = start;
  const warnings = await findUpgraders(context.files, signal);
  const clusters = await readProposed(text, files);

  const isDryRun = options.flag("dryRun");
  if (!isDryRun) {
    for (const file of [{ path, text }, ...newFiles]) await writeFile(call, root, file);
  }

  // Open questions would hide what else is missing.
  const findings = await pMap(
    clusters.filter(({ nodes }) => nodes.length > 0),
    (cluster) =>
      checkCluster(
        call,
        { ...cluster, config: { ...cluster.config, todo: [] } },
        { root, files: withNewFiles(files, start) },
      ),
  );
  const questions = clusters.flatMap(({ config }) => config.todo ?? []);
  const results = findings.map(describeFinding);
  const complete = questions.length === 0 && results.every(({ nodes }) => nodes.every(({ ok }) => ok));

  if (output.json) {
    output.writeJson({ path, text, newFiles, alternative, complete, questions, warnings, clusters: results });
    return 0;
  }

  if (!isDryRun) output.say(logText(text));
  output.write(isDryRun ? text : `wrote ${path}\n`);
  for (const file of newFiles) output.say(describeNewFile(file, isDryRun));
  const passedLabel = questions.length > 0 ? "open" : "ok";
  for (const finding of findings) output.say(formatFinding(finding, output.color.stderr, passedLabel));
  for (const warning of warnings) output.say(formatNote(warning, output.color.stderr));
  for (const question of questions) output.say(`todo: ${logText(question)}`);

  if (!start.hasConfigs) output.say(describeStart(start));

  if (!complete) output.say("The setup isn't complete. Fix the problems above, then run: talos-chatops validate");
  else
    output.say(`${start.hasConfigs ? "Every node renders." : "The settings are complete."} Next: talos-chatops diff`);
  return 0;
}

function describeNewFile({ path, text }: Start["newFiles"][number], isDryRun: boolean): string {
  const lead = isDryRun ? `init would also write ${path}` : `wrote ${path}. Commit it too`;
  return `${lead}. To let Renovate update it, see docs/guides/renovate.md.\n${logText(text)}`;
}

/** Says what works with versions only, and how to add the configs. */
function describeStart({ alternative }: Start): string {
  const works = "With versions only, you can use diff, status, upgrade, upgrade-k8s, sync, reboot and etcd snapshot.";
  const next =
    "apply and new nodes need the configs. For talosctl gen config, use the setting config.generate: see docs/guides/versions.md#add-configs.";
  const draft =
    "\ninit found configs, but can't build them yet. For a draft of their settings, run: talos-chatops init --config draft.yaml --dry-run --json | jq -r .alternative.text";
  return `\n${works}\n${next}${alternative ? draft : ""}`;
}

async function writeFile({ options }: CommandCall, root: string, { path, text }: Start["newFiles"][number]) {
  const isWritten = await writeFileAtomically(join(root, path), text, { replace: options.flag("force") });
  if (isWritten) return;

  throw new UserError(`Cannot write ${path}: it exists`, {
    code: "input_invalid",
    hint: "Use --force to replace it, or --dry-run to print the new settings.",
  });
}
