/** What `setup` asks and prints. The slow tests in setup/ cover what it changes. */

import { basename, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { wrapText } from "../../src/report/text/terminal.ts";
import { startActionScene, storeEnvironment } from "../support/action-scene.ts";
import { cloneExample, cloneForSetup } from "../support/clone-for-setup.ts";
import { startTestGitHub } from "../support/github.ts";
import { replacing, smallTalhelper, type Texts, talenv } from "../support/talhelper-repository.ts";
import { variablesFile, variablesWith } from "../support/terraform-versions.ts";

/** Returns what stays on the screen: the answers are echoed, and progress lines are overwritten. */
function asOnScreen(output: string, answers: readonly string[]): string {
  const remaining = [...answers];
  return stripVTControlCharacters(output)
    .replace(/: \r/g, () => `: ${remaining.shift()}\n`)
    .replace(/.*\r/g, "");
}

/** Wraps the summary and the steps like `setup` does. Commands and URLs stay on one line. */
function wrap(transcript: string): string {
  return transcript
    .replace(/^Security .*/m, (row) => wrapText(row, 100, " ".repeat(row.indexOf("Anyone"))))
    .replace(/^( +\d+\. | {5})\S.*/gm, (step) => wrapText(step, 100, "     "));
}

test("the quick start's transcript and pull request", async () => {
  const scene = await startActionScene();
  const { setup, write, root } = await cloneForSetup(scene);
  await write(".talos/config", scene.cluster.talosconfig);
  const flags = "--bot new --compose --reviewers me";
  const answers = ["no", "artifact", "none", "propose", "yes"];
  // The lines are wrapped afterwards, so that the length of the temporary paths doesn't matter.
  const output = await setup(flags, storeEnvironment, answers, { columns: 1000 });
  const transcript = asOnScreen(output, answers)
    .replaceAll(root, "/home/alice")
    .replaceAll(basename(root), "home-ops")
    .replace(resolve("deploy"), "/home/alice/talos-chatops/deploy")
    .replaceAll(scene.server.url, "https://github.com")
    .replace(/tools\/talos-chatops@\w+/, "acme/talos-chatops@fbce1d362c9c545ee55458a6a5269995036447be")
    .replace(/(?<=localhost:|-L |127\.0\.0\.1:)\d+/g, "41297")
    .replace(/(?<=-acme-)\w{4}/g, "85b3")
    .replace(/age1\w+/, "age1zf2j6wvasdsc");

  await expect(`$ talos-chatops setup ${flags}\n${wrap(transcript)}`).toMatchFileSnapshot(
    "../report/goldens/setup.txt",
  );
  await expect(`${[...scene.repository.issues.values()].at(-1)?.body}\n`).toMatchFileSnapshot(
    "goldens/setup-pull-request.md",
  );
});

test("--compose answers the question about the runner, even after an earlier choice of diffs only", async () => {
  const { setup } = await cloneExample();
  expect(await setup("", {}, ["none", "yes"])).toContain("Runner [talos]: ");

  const output = await setup("--compose --dry-run", {}, ["", "", "", "", ""]);
  expect(output).not.toContain("Runner [");
  expect(output).toMatch(/^Runner +talos$/m);
});

async function tryWithoutSettings(files: Texts) {
  const github = await startTestGitHub();
  const { setup } = await cloneForSetup({ ...github, repository: github.world.addRepository("acme/lab", { files }) });
  const chunks: string[] = [];
  const error = await setup("--runner none --dry-run", {}, undefined, { onOutput: (text) => chunks.push(text) }).then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  return { error, output: chunks.join("") };
}

const tupprWith = (version: string) => ({
  "apps/tuppr.yaml": `apiVersion: tuppr.home-operations.com/v1alpha1\nkind: TalosUpgrade\nspec:\n  talos:\n    version: ${version}\n`,
});

test("reports the file and line of an invalid config, and tuppr's newer version", async () => {
  const files = replacing(smallTalhelper(), talenv, "v1.34.1", "v1.36.1");
  const { error, output } = await tryWithoutSettings({ ...files, ...tupprWith("v1.13.4") });

  expect(error).toMatchObject({
    message: `Nothing was changed: found errors in ${talenv}:2`,
    hint: "Fix the errors above, then run setup again.",
  });
  expect(output).toContain("specify Talos v1.11.5, but tuppr is already set to v1.13.4 (apps/tuppr.yaml:5)");
});

test("says how to upgrade a cluster whose Talos is too old", async () => {
  const versions = "talosVersion: v1.7.6\nkubernetesVersion: v1.30.1";
  const { output } = await tryWithoutSettings(replacing(smallTalhelper(), talenv, /.*/s, versions));

  expect(output).toMatch(/uses Talos v1\.7\.6, but .*talosctl upgrade --preserve/s);
});

test.each([
  { version: "v1.11.4", warns: false },
  { version: "v1.11.5", warns: false },
  { version: "v1.11.6", warns: true },
])("continues with a valid config for v1.11.5 if tuppr has $version (warns: $warns)", async ({ version, warns }) => {
  const { error, output } = await tryWithoutSettings({ ...smallTalhelper(), ...tupprWith(version) });
  expect({ error, warns: output.includes("tuppr is already set") }).toEqual({ error: undefined, warns });
});

test("shows the file and line of a missing patch that breaks every config", async () => {
  const { output } = await tryWithoutSettings(smallTalhelper('patches: ["@./missing.yaml"]\n'));
  expect(output).toMatch(/talos\/talconfig\.yaml:15.*only enable version upgrades/s);
});

test("reports the file and line of invalid YAML", async () => {
  const { error } = await tryWithoutSettings(smallTalhelper("domain: a: b\n"));
  expect(error).toMatchObject({ location: { file: "talos/talconfig.yaml", line: 15 } });
});

test("refers to the settings if they need a value for a template", async () => {
  const { error, output } = await tryWithoutSettings({
    "talos/machineconfig.yaml.j2":
      "version: v1alpha1\nmachine:\n  type: worker\n  nodeLabels:\n    site: {{ ENV.SITE }}\ncluster:\n  controlPlane:\n    endpoint: https://192.0.2.1:6443\n",
    justfile:
      "render node:\n  talosctl machineconfig patch <(minijinja-cli --env talos/machineconfig.yaml.j2) -p @<(minijinja-cli --env talos/nodes/{{node}}.yaml.j2)\n",
    "talos/nodes/192.0.2.1.yaml.j2": "machine:\n  network:\n    hostname: one\n",
  });
  expect(error).toMatchObject({ message: "Nothing was changed: the detected settings are incomplete" });
  expect(output).toContain("variables.SITE");
});

test("the next steps say where to change the Talos version if Terraform has one too", async () => {
  const scene = await startActionScene();
  const files = { [variablesFile]: variablesWith({ talos: "v1.11.4", kubernetes: "v1.34.3" }) };
  const { setup, write } = await cloneForSetup({
    ...scene,
    repository: scene.world.addRepository("acme/lab", { files }),
  });
  await write(".talos/config", scene.cluster.talosconfig);

  const output = await setup("--runner none --dry-run", {});
  expect(output).toMatch(/Next steps:.*version in talos\/versions\.yaml.*also set in infra\/variables\.tf/s);
});
