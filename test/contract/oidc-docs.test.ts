/** A workflow on any branch gets an OIDC token, so no page may offer that login without its limits. */

import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { secretsEnvironment } from "../../src/adapters/github/read-workflow.ts";
import { checkOidc } from "../../src/cli/doctor/examine-credentials.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { docPages } from "../support/doc-pages.ts";
import { memoryFiles } from "../support/memory-files.ts";

const read = (path: string) => readFileSync(path, "utf8");
const offersLogin = /OIDC token|(with|uses) OIDC|id-token|accessType: github/;
const pages = docPages.filter((page) => page !== "CHANGELOG.md" && offersLogin.test(read(page)));

test.for(pages)("%s limits an OIDC login to the default branch and the environment", (page) => {
  expect(read(page)).toMatch(/require the (default branch and the environment|sub-claims .*`ref` and `environment`)/);
});

test("each job that logs in with OIDC has an environment that the reference accepts", () => {
  type Job = { steps?: unknown; environment?: unknown; permissions?: Record<string, string> };
  const jobs = globSync("examples/workflows/*.yaml").flatMap((path) => Object.values<Job>(parse(read(path)).jobs));
  const withToken = jobs.filter(({ steps, permissions }) => steps && permissions?.["id-token"]);

  expect(withToken).not.toEqual([]);
  for (const { environment } of withToken) expect(JSON.stringify(environment)).toContain(secretsEnvironment);
  expect(read("docs/guides/secrets.md")).toContain(`| \`environment\` | \`${secretsEnvironment},`);
});

test.for([
  { unreviewed: [secretsEnvironment], claims: /ref=refs\/heads\/trunk and environment=talos-chatops,talos-main\.$/ },
  { unreviewed: [], claims: /ref=refs\/heads\/trunk\.$/ },
])("checkOidc() names the claims of all jobs, with the environments $unreviewed", async ({ unreviewed, claims }) => {
  const main = {
    environment: "talos-main",
    config: { base: "base.yaml" },
    nodes: { m01: { address: "10.0.0.1", role: "controlplane" } },
    secrets: { akeyless: { accessType: "github" } },
  };
  const files = memoryFiles({ ".github/talos-chatops.yaml": JSON.stringify({ clusters: { main } }) });
  expect(checkOidc(await readSettings(files), "trunk", unreviewed)[0]?.hint).toMatch(claims);
});
