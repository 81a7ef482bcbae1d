import { generateKeyPairSync } from "node:crypto";
import { describe, expect, test } from "vitest";
import {
  listRunners,
  readForkApproval,
  readWorkflowPermissions,
} from "../../../src/adapters/github/actions-settings.ts";
import { createReadingToken, readApp, readInstallation, readWebhook } from "../../../src/adapters/github/app-state.ts";
import { connectApp } from "../../../src/adapters/github/connect-app.ts";
import { connectGitHub } from "../../../src/adapters/github/connect-github.ts";
import { readEnvironmentRules } from "../../../src/adapters/github/environment.ts";
import { findTeam } from "../../../src/adapters/github/people.ts";
import { checkForkApproval } from "../../../src/cli/doctor/check-runners.ts";
import { calm } from "../../support/github.ts";
import { interceptHttp } from "../../support/intercept-http.ts";

const apiUrl = "https://ghes.example.com/api/v3";
const connection = {
  apiUrl,
  repository: "acme/home-ops",
  log: { warn: () => undefined },
  paced: false,
  retryUnitMs: 1,
};
const github = () => connectGitHub({ ...connection, token: "t" });
const privateKey = generateKeyPairSync("rsa", { modulusLength: 2048 })
  .privateKey.export({ type: "pkcs1", format: "pem" })
  .toString();
const app = () => connectApp({ appId: 7, privateKey }, connection);

const api = () => interceptHttp("https://ghes.example.com").matchHeader("authorization", /^(token t|bearer ey)/i);
const home = "/api/v3/repos/acme/home-ops";

describe("readEnvironmentRules()", () => {
  test("reads reviewers, branches and the administrators' bypass", async () => {
    const path = `${home}/environments/talos%2Fmain`;
    api()
      .get(path)
      .reply(200, {
        can_admins_bypass: false,
        protection_rules: [
          { id: 1, type: "wait_timer", wait_timer: 5 },
          {
            id: 2,
            type: "required_reviewers",
            prevent_self_review: true,
            reviewers: [
              { type: "User", reviewer: { login: "ann" } },
              { type: "Team", reviewer: { slug: "infra", html_url: "https://github.com/orgs/acme/teams/infra" } },
            ],
          },
        ],
        deployment_branch_policy: { protected_branches: false, custom_branch_policies: true },
      })
      .get(`${path}/deployment-branch-policies`)
      .query({ per_page: 100 })
      .reply(200, {
        total_count: 2,
        branch_policies: [
          { name: "main", type: "branch" },
          { name: "v*", type: "tag" },
        ],
      });
    expect(await readEnvironmentRules(github(), "talos/main", calm)).toEqual({
      kind: "found",
      value: {
        reviewers: ["ann", "acme/infra"],
        preventsSelfReview: true,
        branches: ["main", "tag v*"],
        adminsBypass: false,
      },
    });
  });

  test("leaves out fields that the server doesn't return", async () => {
    api().get(`${home}/environments/open`).reply(200, { deployment_branch_policy: null });
    expect(await readEnvironmentRules(github(), "open", calm)).toEqual({
      kind: "found",
      value: { reviewers: [], preventsSelfReview: false, branches: "all", adminsBypass: undefined },
    });
  });

  test.each([
    { status: 404, kind: "missing" },
    { status: 403, kind: "forbidden" },
  ])("reports $kind", async ({ status, kind }) => {
    api().get(`${home}/environments/x`).reply(status, {});
    expect(await readEnvironmentRules(github(), "x", calm)).toMatchObject({ kind });
  });

  test.each([403, 404])("doesn't know the rules if the list of branches answers %i", async (status) => {
    const path = `${home}/environments/x`;
    api()
      .get(path)
      .reply(200, { deployment_branch_policy: { protected_branches: false, custom_branch_policies: true } })
      .get(`${path}/deployment-branch-policies`)
      .query(true)
      .reply(status, {});
    expect(await readEnvironmentRules(github(), "x", calm)).toMatchObject({ kind: "forbidden" });
  });

  test("fails on a rate limit", async () => {
    api().get(`${home}/environments/x`).reply(403, {}, { "x-ratelimit-remaining": "0" });
    await expect(readEnvironmentRules(github(), "x", calm)).rejects.toMatchObject({ code: "github_failed" });
  });
});

describe("listRunners()", () => {
  const runner = { id: 1, name: "pi", os: "linux", status: "online", busy: false, labels: [{ name: "talos-plan" }] };
  const query = { per_page: 100 };
  const mine = `${home}/actions/runners`;
  const shared = "/api/v3/orgs/acme/actions/runners";
  const read = { name: "pi", online: true, labels: ["talos-plan"], ephemeral: undefined, version: "2.330.0" };

  test("lists the runners of the repository and its organization", async () => {
    const ephemeral = { ...runner, name: "arc", status: "offline", ephemeral: true, version: null };
    api()
      .get(mine)
      .query(query)
      .reply(200, { total_count: 1, runners: [{ ...runner, version: "2.330.0" }] });
    api()
      .get(shared)
      .query(query)
      .reply(200, { total_count: 1, runners: [ephemeral] });
    const arc = { name: "arc", online: false, labels: ["talos-plan"], ephemeral: true, version: undefined };
    expect(await listRunners(github(), calm)).toEqual({
      kind: "found",
      value: { runners: [read, arc], complete: true },
    });
  });

  test("reports that the organization's runners are missing", async () => {
    api()
      .get(mine)
      .query(query)
      .reply(200, { total_count: 1, runners: [{ ...runner, version: "2.330.0" }] });
    api().get(shared).query(query).reply(404, {});
    expect(await listRunners(github(), calm)).toEqual({ kind: "found", value: { runners: [read], complete: false } });
  });

  test("reports that the token has no access", async () => {
    api().get(mine).query(query).reply(403, {});
    expect(await listRunners(github(), calm)).toMatchObject({ kind: "forbidden" });
  });
});

describe("readWorkflowPermissions()", () => {
  test("reads the default", async () => {
    api()
      .get(`${home}/actions/permissions/workflow`)
      .reply(200, { default_workflow_permissions: "write", can_approve_pull_request_reviews: false });
    const value = { writes: true };
    expect(await readWorkflowPermissions(github(), calm)).toEqual({ kind: "found", value });
  });
});

describe("readForkApproval()", () => {
  test.each([
    { policy: "all_external_contributors", severity: "ok" },
    { policy: "first_time_contributors", severity: "error" },
  ])("makes doctor report $severity for $policy", async ({ policy, severity }) => {
    api().get(`${home}/actions/permissions/fork-pr-contributor-approval`).reply(200, { approval_policy: policy });
    expect(checkForkApproval(await readForkApproval(github(), calm))).toMatchObject({ severity });
  });
});

describe("findTeam()", () => {
  test("finds a team or reports it as missing", async () => {
    api().get("/api/v3/orgs/acme/teams/infra").reply(200, { id: 5 }).get("/api/v3/orgs/acme/teams/x").reply(404, {});
    expect(await findTeam(github(), "acme/infra", calm)).toEqual({ kind: "found", value: { id: 5 } });
    expect(await findTeam(github(), "acme/x", calm)).toEqual({ kind: "missing" });
  });
});

describe("calls with the App's own token", () => {
  test("readApp() reads the App's permissions", async () => {
    const permissions = { checks: "write", metadata: "read" };
    const url = "https://ghes.example.com/apps/bot";
    api()
      .get("/api/v3/app")
      .reply(200, { id: 7, slug: "bot", html_url: url, permissions, events: ["issue_comment"] });
    const settingsUrl = new URL("/settings/apps/bot", url).href;
    const read = { id: 7, slug: "bot", url, settingsUrl, permissions, events: ["issue_comment"] };
    expect(await readApp(await app(), calm)).toEqual(read);
  });

  test("readApp() fails for a key that is not its own", async () => {
    api().get("/api/v3/app").reply(401, {});
    await expect(readApp(await app(), calm)).rejects.toMatchObject({ code: "github_failed" });
  });

  test("readInstallation() reads where it is installed", async () => {
    const installation = {
      id: 3,
      suspended_at: null,
      repository_selection: "selected",
      html_url: "https://ghes.example.com/settings/installations/3",
      permissions: { checks: "write" },
      events: [],
    };
    api().get(`${home}/installation`).reply(200, installation).get(`${home}/installation`).reply(404, {});
    expect(await readInstallation(await app(), calm)).toEqual({
      kind: "found",
      value: {
        id: 3,
        isPersonal: false,
        suspended: false,
        onAll: false,
        url: "https://ghes.example.com/settings/installations/3",
        permissions: { checks: "write" },
        events: [],
      },
    });
    expect(await readInstallation(await app(), calm)).toEqual({ kind: "missing" });
  });

  test("readWebhook() reports whether a secret is set", async () => {
    api()
      .get("/api/v3/app/hook/config")
      .reply(200, { url: "https://bot.example.com/", content_type: "json", secret: "********", insecure_ssl: "0" })
      .get("/api/v3/app/hook/config")
      .reply(200, { url: "http://bot/", content_type: "form", insecure_ssl: "1" });
    const good = { url: "https://bot.example.com/", hasSecret: true, sendsJson: true, verifiesTls: true };
    expect(await readWebhook(await app(), calm)).toEqual(good);
    const bad = { url: "http://bot/", hasSecret: false, sendsJson: false, verifiesTls: false };
    expect(await readWebhook(await app(), calm)).toEqual(bad);
  });

  test.each([404, 200])("readWebhook() finds no webhook in a %i without a URL", async (status) => {
    api().get("/api/v3/app/hook/config").reply(status, {});
    expect(await readWebhook(await app(), calm)).toBeUndefined();
  });

  test("createReadingToken() requests read access to one repository", async () => {
    const wanted = { repositories: ["home-ops"], permissions: { checks: "read", metadata: "read" } };
    api().post("/api/v3/app/installations/3/access_tokens", wanted).reply(201, { token: "ghs_x" });
    const permissions = { checks: "write", metadata: "read" };
    expect(await createReadingToken(await app(), { id: 3, permissions }, calm)).toBe("ghs_x");
  });
});
