import { describe, expect, test } from "vitest";
import { openWorkspace } from "../../../src/adapters/workspace/open-workspace.ts";
import { startTestGitHub } from "../../support/github.ts";
import { appRelease, homeOpsFiles, runnerRelease, runnerRoles } from "../../support/home-ops-files.ts";
import { jobManifest } from "../../support/job-manifest.ts";
import { cloneForSetup } from "../../support/setup-scene.ts";

const settings = ".github/talos-chatops.yaml";
const owners = ".github/CODEOWNERS";
const base = "talos/machineconfig.yaml.j2";
const helmfile = "bootstrap/helmfile.d/01-apps.yaml";
const example = await openWorkspace("examples/talos-v1.11");
const files = Object.fromEntries(
  await Promise.all((await example.list("")).map(async (path) => [path, await example.read(path)])),
);

/** alice is an admin. bob and carol can write, and dave can read. */
async function setUp(more: Record<string, string> = {}, flags = "--mode approval --reviewers bob") {
  const github = await startTestGitHub();
  const { world } = github;
  const repository = world.addRepository("acme/lab", { files: { ...files, ...more } });
  for (const login of ["bob", "carol"]) world.setRole(repository, login, "write");
  world.setRole(repository, "dave", "read");

  const clone = await cloneForSetup({ ...github, repository });
  const output = await clone.setup(`${flags} --yes`);
  const text = clone.merge()[owners] ?? "";

  const doctor = async () => (await clone.doctor()).replace(/\s+/g, " ");
  const mergeAlone = (path: string) => () => {
    const branch = `change-${repository.issues.size}`;
    world.push(repository, branch, { [path]: "planted" }, { author: "carol" });
    world.mergePullRequest(world.openPullRequest({ base: repository, branch, author: "carol" }), "carol");
  };
  return { ...clone, world, repository, output, text, doctor, mergeAlone };
}

describe("setup gives a code owner to", () => {
  test.each<{ what: string; path: string; more: Record<string, string> }>([
    {
      what: "an include that doesn't exist yet",
      path: "first/my site.j2",
      more: {
        [settings]: `${files[settings]}    bootstrap: { resources: [first/all.yaml.j2] }\n`,
        "first/all.yaml.j2": '{% include "my site.j2" ignore missing %}',
      },
    },
    {
      what: "a SOPS file",
      path: "secrets/talos.yaml",
      more: { [base]: files[base].replace("ak://talos/", "ref+sops://secrets/talos.yaml#/") },
    },
    {
      what: "a file that a secret command names",
      path: "scripts/inject.sh",
      more: {
        [settings]: `${files[settings]}      commands: { vault: [bash, -c, "sh ./scripts/inject.sh"] }\n`,
        "scripts/inject.sh": "",
      },
    },
    {
      what: "a hook outside the bootstrap folder",
      path: "hack/wait.sh",
      more: { [helmfile]: `${files[helmfile]}hooks: [{ command: ../../hack/wait.sh }]\n` },
    },
    {
      what: "the manifest of a Job",
      path: "hack/noout.yaml",
      more: {
        [settings]: `${files[settings]}    jobs: [{ file: hack/noout.yaml, when: before }]\n`,
        "hack/noout.yaml": jobManifest("noout"),
      },
    },
    { what: "the values of a release", path: "kubernetes/apps/kube-system/cilium/values.yaml.gotmpl", more: {} },
    { what: "a folder where bootstrap would look", path: "kubernetes/bootstrap/helmfile.yaml", more: {} },
    {
      what: "an input of kustomize",
      path: "components/token.yaml",
      more: {
        [settings]: `${files[settings]}    bootstrap: { resources: [first] }\n`,
        "first/kustomization.yaml": "resources: [../components/token.yaml]\n",
        "components/token.yaml": "",
      },
    },
    { what: "a CODEOWNERS file that would replace yours", path: "CODEOWNERS", more: { "docs/CODEOWNERS": "" } },
    { what: "files of an owner who may not approve", path: base, more: { [owners]: "/talos/ @carol\n" } },
  ])("$what", async ({ path, more }) => {
    const { output, mergeAlone, setup } = await setUp(more);

    expect(output).not.toMatch(/\(owner/);
    expect(mergeAlone(path)).toThrow("code owner review");
    expect(mergeAlone(appRelease)).not.toThrow();
    expect(await setup("--yes")).toContain("nothing to change");
  });
});

describe("the code owners", () => {
  const comments = "    approvals: { change: comment, destroy: cli }\n    permissions: [{ users: [carol] }]\n";

  test.each([
    { flags: "--mode approval --reviewers bob,dave", more: "", names: "@bob @alice" },
    { flags: "--mode approval --bot 7", more: comments, names: "@carol @alice" },
    { flags: "--mode solo --protect-branch", more: "", names: "@alice" },
  ])("are $names after setup $flags", async ({ flags, more, names }) => {
    const { text } = await setUp({ [settings]: files[settings] + more }, flags);
    expect(text).toContain(`\n/talos/ ${names} # added by talos-chatops\n`);
  });

  test.each([
    { line: "/talos/nodes/talos-m01.yaml.j2", finding: /error [^(]* owner in talos\/ \(owners_missing/ },
    { line: "/talos/*/new-*", finding: /error [^(]* owner in talos\/ \(owners_missing/ },
    { line: "*.sh # not @bob", finding: /error [^(]* owner in \.github\/, bootstrap\/, / },
    { line: "/.github/workflows/ @dave", finding: /\(owners_missing\) fix: GitHub rejects line \d+ of/ },
    { line: "nodes/ @carol @bob", finding: /admins: carol \(owners_not_approvers/ },
  ])("are weakened by the later line $line, until setup runs again", async ({ line, finding }) => {
    const { world, repository, text, doctor, setup } = await setUp();
    world.push(repository, "main", { [owners]: `${text}${line}\n` });

    expect(await doctor()).toMatch(finding);
    expect(await setup("--yes")).not.toMatch(/\(owner/);
  });

  test.each([
    {
      edit: (text: string) => `${text}/kubernetes/apps/media/\n/*.md @carol\n`,
      says: /^(?!.*\(owner).*need no review/,
    },
    { edit: (text: string) => text.replace("/talos/", "/talos/**"), says: /^(?!.*\(owner).*need no review/ },
    { edit: (text: string) => text.replace("/talos/", "/talos/*"), says: /owner in talos\/ \(owners_missing/ },
    { edit: () => "* @bob @alice", says: /all of Renovate's automerge.*have code owners: bob, alice/ },
    { edit: () => "* @Bob", says: /bob is the only code owner.*\(owner_alone/ },
  ])("are judged by doctor as $says", async ({ edit, says }) => {
    const { world, repository, text, doctor } = await setUp();
    world.push(repository, "main", { [owners]: edit(text) });

    expect(await doctor()).toMatch(says);
  });
});

test("setup keeps an owner of all files if a rule of yours may depend on that line", async () => {
  const { repository, setup, merge } = await setUp({ [owners]: "* @bob @alice\n" }, "--mode solo");
  const parameters = {
    required_approving_review_count: 0,
    require_code_owner_review: true,
    dismiss_stale_reviews_on_push: false,
    require_last_push_approval: false,
    required_review_thread_resolution: false,
  };
  const rules = [{ type: "pull_request", parameters }];
  repository.rulesets.push({
    id: 1,
    name: "Mine",
    rules,
    bypass_actors: [{ actor_type: "RepositoryRole", actor_id: 5 }],
  });

  expect(await setup("--mode approval --reviewers bob --yes")).toMatch(/setup will:.*every\s+pull\s+request.*done:/s);
  expect(merge()[owners]).toBe("* @bob @alice\n");
});

test.each([{ required_approving_review_count: 1 }, { require_last_push_approval: true }])(
  "doctor says that %o stops all automerge",
  async (parameters) => {
    const { repository, doctor, mergeAlone } = await setUp();
    Object.assign(repository.rulesets[0]?.rules.at(-1)?.parameters ?? {}, parameters);

    expect(await doctor()).toContain("all of Renovate's automerge");
    expect(mergeAlone(appRelease)).toThrow("rule violations");
  },
);

const mounting = homeOpsFiles[runnerRelease];
const plain = mounting.replace(/.*volumeMounts.*\n/, "");
const binding = homeOpsFiles[runnerRoles];

test.each<{ more: Record<string, string>; access?: string }>([
  { more: { [runnerRelease]: mounting }, access: "a talosconfig" },
  { more: { [runnerRelease]: plain, "rbac/all.yaml": binding }, access: "cluster-admin (rbac/all.yaml)" },
  {
    more: { [runnerRelease]: plain.replace("*name", '"{{ .Release.Name }}"'), [runnerRoles]: binding },
    access: `cluster-admin (${runnerRoles})`,
  },
  { more: { [runnerRelease]: plain, "rbac/all.yaml": binding.replaceAll("home-ops-runner", "flux") } },
  { more: { [runnerRelease]: plain, [runnerRoles]: binding.replace("cluster-admin", "view") } },
])("doctor finds a runner's access to the cluster: $access", async ({ more, access }) => {
  const { doctor } = await setUp(more, "--mode solo");
  expect(/The runner in \S+ has (.*?)\. A workflow/.exec(await doctor())?.[1]).toBe(access);
});
