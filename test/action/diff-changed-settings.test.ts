/** A pull request that changes how the settings build the configs is rendered offline, with its own settings. */
import { describe, expect, it } from "vitest";
import { pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { calls, openPull, settings, shows, startActionScene } from "../support/action-scene.ts";
import { exampleFiles } from "../support/example-files.ts";
import { readFolder } from "../support/render-repository.ts";

type Files = Record<string, string | null>;

const example = exampleFiles[settings] ?? "";
const edit = (from: string | RegExp, to: string) => ({ [settings]: example.replace(from, to) });
const talhelper = "clusters: { main: { config: { talhelper: talos/talconfig.yaml } } }\n";
const withTalhelper = { ...readFolder("test/fixtures/talhelper"), [settings]: talhelper };
const versionsIn = (file: string) =>
  `clusters: { main: { versions: { talos: { file: ${file}, key: talos } }, nodes: { a: { address: 10.0.0.1, role: controlplane } } } }\n`;

/** Runs the job that has the talosconfig. `before` is pushed to the default branch first. */
async function diff(changes: Files, before: Files = {}) {
  const scene = await startActionScene();
  const workflow = readFolder("examples/workflows")["chatops.yaml"] ?? "";
  scene.world.push(scene.repository, "main", { ".github/workflows/talos-chatops.yaml": workflow, ...before });
  const issue = openPull(scene, { path: "README.md" });
  scene.world.push(scene.repository, "change", changes);
  await scene.run(pullRequestEvent(scene.from, { issue, action: "opened" }));

  const [check] = scene.repository.checkRuns.values();
  return { check, comment: issue.comments[0]?.body, contacts: calls(scene) + scene.gateway.requests.length };
}

describe.concurrent("a pull request that changes the settings", () => {
  it.each<{ name: string; changes: Files; before?: Files; shown: RegExp }>([
    { name: "a node's variable", changes: edit(', variables: { IS_NVIDIA: "true" }', ""), shown: /^-.*nvidia/m },
    {
      name: "a new patch",
      changes: edit('.j2"]', '.j2", { inline: "machine: { sysctls: { fs.inotify.max_user_instances: \'7\' } }" }]'),
      shown: shows("fs.inotify.max_user_instances", 8192, 7),
    },
    { name: "a removed node", changes: edit(/ +talos-m03.*\n/, ""), shown: /1 node removed/ },
    {
      name: "another layout",
      before: withTalhelper,
      changes: { "talos/talconfig.yaml": null, [settings]: example },
      shown: /new nodes/,
    },
    {
      name: "another version file",
      before: { [settings]: versionsIn("a.yaml"), "a.yaml": "talos: v1.11.5\n", "b.yaml": "talos: v1.11.6\n" },
      changes: { [settings]: versionsIn("b.yaml") },
      shown: /1\.11\.5 → 1\.11\.6/,
    },
  ])("shows $name, contacts nothing, and gets no receipt", async ({ changes, before, shown }) => {
    const { check, comment, contacts } = await diff(changes, before);

    expect(comment).toMatch(shown);
    expect([check?.conclusion, contacts]).toEqual(["success", 0]);
    expect(JSON.stringify(check)).not.toContain("receipt");
  });

  it("uses the default branch's secret store, and says that the other one wasn't compared", async () => {
    const { check } = await diff(edit("https://api.akeyless.io", "http://127.0.0.1:1"));
    expect(check).toMatchObject({ conclusion: "success", output: { title: "settings not compared" } });
  });
});

it("a pull request that moves the Talos files, but leaves the settings, is told to run `init`", async () => {
  const { comment } = await diff({ "talos/talconfig.yaml": null }, withTalhelper);
  expect(comment).toContain("talos-chatops init");
});
