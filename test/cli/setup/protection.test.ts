import { describe, expect, test } from "vitest";
import { exampleFiles as files } from "../../support/example-files.ts";
import { appRelease, homeOpsFiles, runnerRelease, runnerRoles } from "../../support/home-ops-files.ts";
import { owners, settings, setUp } from "./protected-repository.ts";

describe("the code owners", () => {
  const comments = "    approvals: { change: comment, destroy: cli }\n    permissions: [{ users: [carol] }]\n";

  test.each([
    { flags: "--reviewers bob,dave", more: "", names: "@bob @alice" },
    { flags: "--bot 7", more: comments, names: "@carol @alice" },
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
      says: /^(?!.*\(owner).*review only if/,
    },
    { edit: (text: string) => text.replace("/talos/", "/talos/**"), says: /^(?!.*\(owner).*review only if/ },
    { edit: (text: string) => text.replace("/talos/", "/talos/*"), says: /owner in talos\/ \(owners_missing/ },
    { edit: () => "* @bob @alice", says: /all of Renovate.*have code owners: bob, alice/ },
    { edit: () => "* @Bob", says: /bob is the only code owner.*\(owner_alone/ },
  ])("are judged by doctor as $says", async ({ edit, says }) => {
    const { world, repository, text, doctor } = await setUp();
    world.push(repository, "main", { [owners]: edit(text) });

    expect(await doctor()).toMatch(says);
  });
});

test("setup keeps an owner of all files if a rule of yours may depend on that line", async () => {
  const { repository, setup, merge } = await setUp({ [owners]: "* @bob @alice\n" }, "--reviewers none");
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

  expect(await setup("--reviewers bob --yes")).toMatch(/setup will:.*every\s+pull\s+request.*Completed/s);
  expect(merge()[owners]).toBe("* @bob @alice\n");
});

test.each([{ required_approving_review_count: 1 }, { require_last_push_approval: true }])(
  "doctor says that %o stops all automerge",
  async (parameters) => {
    const { repository, doctor, mergeAlone } = await setUp();
    Object.assign(repository.rulesets[0]?.rules.at(-1)?.parameters ?? {}, parameters);

    expect(await doctor()).toContain("all of Renovate");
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
  const { doctor } = await setUp(more, "--reviewers none");
  expect(/The runner in \S+ has (.*?), which/.exec(await doctor())?.[1]).toBe(access);
});
