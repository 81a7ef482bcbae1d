import { describe, expect, test } from "vitest";
import type { RegisteredRunner } from "../../../src/adapters/github/actions-settings.ts";
import type { App, Installation, Webhook } from "../../../src/adapters/github/app-state.ts";
import type { EnvironmentRules } from "../../../src/adapters/github/environment.ts";
import { checkApp, checkInstallation, checkWebhook } from "../../../src/cli/doctor/check-app.ts";
import type { EnvironmentFacts } from "../../../src/cli/doctor/check-environment.ts";
import { checkEnvironment } from "../../../src/cli/doctor/check-environment.ts";
import { checkRunners } from "../../../src/cli/doctor/check-runners.ts";
import { checkBranchSettings, checkPeople, checkSettings } from "../../../src/cli/doctor/check-settings.ts";
import { checkDefaults } from "../../../src/cli/doctor/check-workflows.ts";
import { checkCredential, checkReachability } from "../../../src/cli/doctor/examine-talos.ts";
import type { Finding } from "../../../src/cli/doctor/finding.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { eventNeeds, permissionNeeds } from "../../../src/shared/app-needs.ts";
import { memoryFiles } from "../../support/memory-files.ts";

/** `severity code`, in order. */
function codesOf(findings: Iterable<Finding>): readonly string[] {
  return [...findings].map(({ severity, code }) => `${severity} ${code}`);
}

async function settingsOf(rest: string, bot = "bot: { appId: 7 }") {
  const text = `clusters:\n  main:\n    config: { base: base.yaml }\n    nodes: { m01: { address: 10.0.0.1, role: controlplane } }\n${rest}${bot}\n`;
  return readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }));
}

async function clusterOf(rest: string) {
  const [cluster] = (await settingsOf(rest)).clusters;
  if (cluster === undefined) throw new Error("no cluster");
  return cluster;
}

describe("checkSettings()", () => {
  test.each([
    { rest: "    environment: talos-main\n", gives: [] },
    { rest: "", gives: ["error environment_unnamed"] },
    { rest: "    approvals: { change: comment, destroy: comment }\n", gives: [] },
    { rest: "    approvals: { change: comment, destroy: comment }\n", bot: "", gives: [] },
    { rest: "    approvals: { change: none, destroy: comment }\n", gives: ["warning approval_none"] },
  ])("gives $gives for $rest", async ({ rest, bot, gives }) => {
    expect(codesOf(checkSettings(await settingsOf(rest, bot)))).toEqual(["ok settings_valid", ...gives]);
  });

  test.each([
    { rule: "commands: [sync], users: [ann]", warns: true },
    { rule: "commands: [upgrade], nodes: controlplane, role: admin", warns: true },
    { rule: "commands: [destroy], role: admin", warns: false },
    { rule: "commands: [sync], users: [ann]", onMerge: "ask", warns: false },
    { rule: "commands: [sync], users: [ann]", change: "comment", warns: false },
  ])("warns if a push gets around a rule: %j", async ({ rule, onMerge = "sync", change = "none", warns }) => {
    const settings = await settingsOf(
      `    onMerge: ${onMerge}\n    approvals: { change: ${change} }\n    permissions: [{ ${rule} }, { role: write }]\n`,
    );
    expect(codesOf(checkSettings(settings)).includes("warning permissions_bypassed")).toBe(warns);
  });

  test("warns about clusters that share an environment", async () => {
    const settings = await settingsOf("    environment: talos-main\n");
    const [main] = settings.clusters;
    const clusters = main ? [main, { ...main, name: "edge" }] : [];
    expect(codesOf(checkSettings({ ...settings, clusters }))).toContain("warning environment_shared");
  });
});

describe("checkPeople()", () => {
  test("reports missing users and hidden teams", () => {
    expect(codesOf(checkPeople([]))).toEqual([]);
    expect(codesOf(checkPeople([{ login: "ann", kind: "user", found: true }]))).toEqual(["ok people_found"]);
    const named = [
      { login: "ghost", kind: "user", found: false },
      { login: "acme/infra", kind: "team", found: "unknown" },
    ] as const;
    expect(codesOf(checkPeople(named))).toEqual(["error user_missing", "unknown team_unknown"]);
  });
});

describe("checkBranchSettings()", () => {
  test("warns if the default branch has different settings", () => {
    expect(codesOf(checkBranchSettings("a", "a", "main"))).toEqual([]);
    expect(codesOf(checkBranchSettings(undefined, "a", "main"))).toEqual([]);
    expect(codesOf(checkBranchSettings("b", "a", "main"))).toEqual(["warning settings_differ"]);
  });
});

const guarded: EnvironmentRules = {
  reviewers: ["ann", "bob"],
  preventsSelfReview: true,
  branches: ["main"],
  adminsBypass: false,
};
const known: Omit<EnvironmentFacts, "lookup"> = { isPrivate: false, defaultBranch: "main" };

describe("checkEnvironment()", () => {
  test.each<{ what: string; rules: Partial<EnvironmentRules>; facts?: Partial<EnvironmentFacts>; gives: string[] }>([
    { what: "a guarded one", rules: {}, gives: ["ok approval_environment", "ok branches_limited"] },
    { what: "no reviewers", rules: { reviewers: [] }, gives: ["error reviewers_missing", "ok branches_limited"] },
    {
      what: "no reviewers on a private repository",
      rules: { reviewers: [] },
      facts: { isPrivate: true },
      gives: ["error reviewers_unavailable", "ok branches_limited"],
    },
    {
      what: "one reviewer",
      rules: { reviewers: ["ann"] },
      gives: ["ok approval_environment", "warning reviewer_single", "ok branches_limited"],
    },
    {
      what: "one team",
      rules: { reviewers: ["acme/infra"] },
      gives: ["ok approval_environment", "ok branches_limited"],
    },
    { what: "all branches", rules: { branches: "all" }, gives: ["ok approval_environment", "error branches_open"] },
    {
      what: "protected branches",
      rules: { branches: "protected" },
      gives: ["ok approval_environment", "error branches_protected"],
    },
    {
      what: "more branches",
      rules: { branches: ["main", "release/*"] },
      gives: ["ok approval_environment", "error branches_many"],
    },
    {
      what: "administrators that may pass",
      rules: { adminsBypass: true },
      gives: ["ok approval_environment", "ok branches_limited", "warning bypass_open"],
    },
    {
      what: "a server that does not tell of administrators",
      rules: { adminsBypass: undefined },
      gives: ["ok approval_environment", "ok branches_limited", "unknown bypass_unknown"],
    },
  ])("checks $what", async ({ rules, facts, gives }) => {
    const lookup = { kind: "found", value: { ...guarded, ...rules } } as const;
    const cluster = await clusterOf("    environment: talos-main\n");
    expect(codesOf(checkEnvironment(cluster, "talos-main", { ...known, lookup, ...facts }))).toEqual(gives);
  });

  test("reports a missing or unreadable environment", async () => {
    const cluster = await clusterOf("");
    const judge = (kind: "missing" | "forbidden") =>
      checkEnvironment(cluster, "x", { ...known, lookup: { kind, reason: "403" } });
    expect(codesOf(judge("missing"))).toEqual(["error environment_missing"]);
    expect(codesOf(judge("forbidden"))).toEqual(["unknown environment_unknown"]);
  });
});

const runner: RegisteredRunner = {
  name: "pi",
  online: true,
  labels: ["self-hosted", "Linux", "talos-plan"],
  ephemeral: true,
  version: "2.330.1",
};

describe("checkRunners()", () => {
  const wanted = [["talos-plan"]];
  test.each<{ runners: readonly Partial<RegisteredRunner>[]; gives: string[] }>([
    { runners: [{}], gives: ["ok runner_online"] },
    { runners: [], gives: ["warning runner_missing"] },
    { runners: [{ labels: ["self-hosted"] }], gives: ["warning runner_missing"] },
    { runners: [{ online: false, ephemeral: false }], gives: ["error runner_offline", "error runner_persistent"] },
    { runners: [{ ephemeral: undefined }], gives: ["ok runner_online", "unknown lifetime_unknown"] },
    { runners: [{ online: false, ephemeral: true }], gives: ["warning runner_missing"] },
    { runners: [{ version: "2.328.9" }], gives: ["ok runner_online", "error runner_old"] },
    { runners: [{ version: "2.329.0" }], gives: ["ok runner_online"] },
    { runners: [{ version: "3.0.0" }], gives: ["ok runner_online"] },
    { runners: [{ version: undefined }], gives: ["ok runner_online"] },
  ])("gives $gives for $runners", ({ runners, gives }) => {
    const value = { runners: runners.map((given) => ({ ...runner, ...given })), complete: true };
    expect(codesOf(checkRunners({ kind: "found", value }, wanted))).toEqual(gives);
  });

  test("doesn't guess that a missing runner belongs to a scale set", () => {
    const value = { runners: [], complete: true };
    const findings = [...checkRunners({ kind: "found", value }, [["talos"], ["self-hosted", "talos"]])];
    expect(JSON.stringify(findings)).not.toMatch(/scale set/i);
  });

  test("doesn't count on a scale set if the workflow asks for self-hosted", () => {
    const value = { runners: [], complete: false };
    expect(codesOf(checkRunners({ kind: "found", value }, [["self-hosted", "talos-plan"]]))).toEqual([
      "error runner_label",
    ]);
  });

  test.each(["forbidden", "missing"] as const)("reports runners as unknown if the list is %s", (kind) => {
    expect(codesOf(checkRunners({ kind, reason: "403" }, wanted))).toEqual(["unknown runners_unknown"]);
  });
});

describe("checkDefaults()", () => {
  test("reports the default workflow permissions", () => {
    const judge = (writes: boolean) => codesOf(checkDefaults({ kind: "found", value: { writes } }));
    expect(judge(false)).toEqual(["ok defaults_read"]);
    expect(judge(true)).toEqual(["warning defaults_write"]);
    expect(codesOf(checkDefaults({ kind: "forbidden", reason: "403" }))).toEqual(["unknown defaults_unknown"]);
  });
});

const grants = {
  permissions: Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access as string])),
  events: eventNeeds.map(({ name }) => name),
};
const app: App = {
  id: 7,
  slug: "talos-chatops",
  url: "https://github.com/apps/talos-chatops",
  settingsUrl: "https://github.com/settings/apps/talos-chatops",
  ...grants,
};
const organization = { isOrganization: true };

describe("checkApp()", () => {
  test("accepts exactly the required permissions", () => {
    expect(codesOf(checkApp(app, 7, organization))).toEqual(["ok app_ok"]);
    expect(codesOf(checkApp(app, undefined, organization))).toEqual(["ok app_ok"]);
  });

  test("reports an App that doesn't match the settings", () => {
    expect(codesOf(checkApp(app, 8, organization))).toEqual(["error app_mismatch", "ok app_ok"]);
  });

  test.each(permissionNeeds)("reports the missing permission $name", ({ name, access }) => {
    const { [name]: _, ...permissions } = grants.permissions;
    expect(codesOf(checkApp({ ...app, permissions }, 7, organization))).toEqual(["error app_permission"]);
    const less = { ...permissions, ...(access === "write" && { [name]: "read" }) };
    expect(codesOf(checkApp({ ...app, permissions: less }, 7, organization))).toEqual(["error app_permission"]);
  });

  test("doesn't require the permission members on a personal account", () => {
    const { members: _, ...permissions } = grants.permissions;
    expect(codesOf(checkApp({ ...app, permissions }, 7, { isOrganization: false }))).toEqual(["ok app_ok"]);
  });

  test.each<Record<string, string>>([{ administration: "read" }, { contents: "write" }])(
    "warns about the unneeded permission %j",
    (more) => {
      const permissions = { ...grants.permissions, ...more };
      expect(codesOf(checkApp({ ...app, permissions }, 7, organization))).toEqual(["warning app_excess"]);
    },
  );
});

describe("checkInstallation()", () => {
  const installation: Installation = { id: 1, suspended: false, onAll: false, url: "https://x.example/1", ...grants };
  test.each<{ what: string; given: Partial<Installation>; gives: string[] }>([
    { what: "a fitting one", given: {}, gives: ["ok installation_found"] },
    { what: "a suspended one", given: { suspended: true }, gives: ["error installation_suspended"] },
    {
      what: "one on everything",
      given: { onAll: true },
      gives: ["ok installation_found", "warning installation_wide"],
    },
    {
      what: "permissions that nobody accepted",
      given: { permissions: { ...grants.permissions, actions: "read" } },
      gives: ["ok installation_found", "error installation_outdated"],
    },
  ])("checks $what", ({ given, gives }) => {
    const value = { ...installation, ...given };
    expect(codesOf(checkInstallation({ kind: "found", value }, app, "acme/home-ops"))).toEqual(gives);
  });

  test("reports a missing installation", () => {
    expect(codesOf(checkInstallation({ kind: "missing" }, app, "acme/home-ops"))).toEqual([
      "error installation_missing",
    ]);
  });
});

describe("checkWebhook()", () => {
  const webhook: Webhook = {
    url: "https://bot.example.com/secret-path",
    hasSecret: true,
    sendsJson: true,
    verifiesTls: true,
  };
  test.each<{ given: Partial<Webhook>; gives: string[] }>([
    { given: {}, gives: ["ok webhook_ok"] },
    { given: { url: "bot" }, gives: ["error webhook_invalid"] },
    { given: { url: "http://bot.example.com/" }, gives: ["error webhook_plain"] },
    { given: { verifiesTls: false }, gives: ["error webhook_unverified"] },
    { given: { hasSecret: false }, gives: ["error webhook_secret"] },
    { given: { sendsJson: false }, gives: ["error webhook_form"] },
  ])("gives $gives for $given", ({ given, gives }) => {
    const findings = checkWebhook({ ...webhook, ...given }, app);
    expect(codesOf(findings)).toEqual(gives);
    expect(JSON.stringify(findings)).not.toContain("secret-path");
  });

  test.each(eventNeeds)("reports the missing event $name", ({ name }) => {
    const events = grants.events.filter((event) => event !== name);
    expect(codesOf(checkWebhook(webhook, { ...app, events }))).toEqual(["error app_event"]);
  });
});

describe("checkCredential()", () => {
  const access = { endpoints: ["10.0.0.1:50000"], roles: ["os:admin"], daysLeft: 200 };
  test.each([
    { given: {}, gives: ["ok role_admin", "ok certificate_valid"] },
    { given: { roles: ["os:operator"] }, gives: ["warning role_operator", "ok certificate_valid"] },
    { given: { roles: ["os:reader"] }, gives: ["warning role_reader", "ok certificate_valid"] },
    { given: { roles: [] }, gives: ["error role_insufficient", "ok certificate_valid"] },
    { given: { daysLeft: 30 }, gives: ["ok role_admin", "ok certificate_valid"] },
    { given: { daysLeft: 29 }, gives: ["ok role_admin", "warning certificate_soon"] },
    { given: { daysLeft: 7 }, gives: ["ok role_admin", "warning certificate_soon"] },
    { given: { daysLeft: 6 }, gives: ["ok role_admin", "error certificate_due"] },
    { given: { daysLeft: 0, shortLived: true }, gives: ["ok role_admin", "ok certificate_renewed"] },
  ])("gives $gives for $given", async ({ given, gives }) => {
    expect(codesOf(checkCredential(await clusterOf(""), "main", { ...access, ...given }))).toEqual(gives);
  });
});

describe("checkReachability()", () => {
  const answers = { node: "m01", problem: undefined };
  const silent = { node: "m02", problem: "unreachable" };
  test.each([
    { given: [], gives: [] },
    { given: [answers], gives: ["ok nodes_reachable"] },
    { given: [answers, silent], gives: ["warning node_unreachable"] },
    { given: [silent], gives: ["error nodes_unreachable"] },
  ])("gives $gives for $given", async ({ given, gives }) => {
    expect(codesOf(checkReachability(await clusterOf(""), given))).toEqual(gives);
  });
});
