import { chooseCluster } from "../../cluster/choose-cluster.ts";
import type { Settings } from "../../cluster/cluster.ts";
import { readSettings } from "../../cluster/read-settings.ts";
import { checkSettings } from "../../onboarding/doctor/check-settings.ts";
import { diffsOnly, showsOnlyDiffs } from "../../onboarding/doctor/check-workflows.ts";
import { examineApp } from "../../onboarding/doctor/examine-app.ts";
import { examineRepository, examineSettings } from "../../onboarding/doctor/examine-repository.ts";
import { examineTalos } from "../../onboarding/doctor/examine-talos.ts";
import { areas, type Finding, findingsOf, renderFindings, tryCheck } from "../../onboarding/doctor/finding.ts";
import { type GitHubClients, openGitHub } from "../../onboarding/doctor/open-github.ts";
import { readWorkflows } from "../../onboarding/doctor/read-workflow.ts";
import type { CommandCall, ExitCode } from "../../terminal/command.ts";
import { openRepository, type Repository, settingsPath } from "../../terminal/open-repository.ts";

export async function run(call: CommandCall): Promise<ExitCode> {
  const { output, options } = call;
  const repository = await openRepository(call);
  const clients = await openGitHub(call, repository.root);
  const findings = await examine(call, repository, clients);
  const ok = !findings.some(
    ({ severity }) => severity === "error" || (options.flag("strict") && severity === "warning"),
  );
  if (output.json) output.writeJson({ version: 1, kind: "doctor", repository: clients.repository, ok, findings });
  else output.write(renderFindings(clients.repository ?? repository.root, findings, output.terminal));
  return ok ? 0 : 1;
}

/** @param proposed a commit to check in place of the default branch */
export async function examine(
  call: CommandCall,
  repository: Repository,
  clients: GitHubClients,
  proposed?: string,
): Promise<readonly Finding[]> {
  const { signal, output } = call;
  output.progress("checking the App");
  const app = await examineApp(clients, { signal, now: new Date() });
  const github = clients.github ?? app.github;
  output.progress("checking the settings");
  const path = settingsPath(call, repository.root);
  const local = await examineLocalSettings(repository.files, path, { signal });
  const remote = github && (await examineSettings(github, { path, local: local.text, proposed }, { signal }));
  const settings = remote?.settings ?? local.settings;
  output.progress("checking GitHub and the nodes");
  const setUp =
    github && remote?.settings && remote.branch
      ? await examineRepository(github, { settings: remote.settings, branch: remote.branch }, { signal })
      : await tryCheck("workflow", async () =>
          showsOnlyDiffs(await readWorkflows(repository.files, call)) ? [diffsOnly] : [],
        );
  const isDiffsOnly = setUp.includes(diffsOnly);
  const found = await Promise.all([
    (remote?.findings ?? local.findings).filter(({ code }) => !(isDiffsOnly && code === "environment_unnamed")),
    setUp,
    settings && !settings.bot && !clients.app ? [] : app.findings(settings?.bot?.appId),
    ...(settings && !isDiffsOnly ? chooseClusters(call, settings) : []).map((cluster) =>
      tryCheck("talosconfig", () => examineTalos(call, cluster, repository)),
    ),
    github ? [] : [githubSkipped(clients)],
  ]);
  return found.flat().toSorted((left, right) => areas.indexOf(left.area) - areas.indexOf(right.area));
}

async function examineLocalSettings(files: Repository["files"], path: string, { signal }: { signal: AbortSignal }) {
  let settings: Settings | undefined;
  let text: string | undefined;
  const findings = await tryCheck("settings", async () => {
    text = await files.read(path, { signal });
    settings = await readSettings(files, { path, signal });
    return checkSettings(settings);
  });
  return { text, settings, findings };
}

function chooseClusters({ options }: CommandCall, settings: Settings) {
  const name = options.text("cluster");
  return name === undefined ? settings.clusters : [chooseCluster(settings, { selectors: [], name })];
}

function githubSkipped({ repository }: GitHubClients): Finding {
  const [reason, hint] =
    repository === undefined
      ? ["the repository is unknown", "Pass --repository owner/name. For GitHub Enterprise Server, set GITHUB_API_URL."]
      : [
          "there is no token",
          "Run gh auth login or set GITHUB_TOKEN. To list runners, the token needs Administration: read.",
        ];
  return findingsOf("workflow").unknown("github_skipped", `GitHub was not checked: ${reason}`, hint);
}
