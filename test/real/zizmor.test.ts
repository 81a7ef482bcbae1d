/** zizmor looks for security holes in our workflows, and in those that `setup` writes. It uses no network. */
import { basename } from "node:path";
import { expect, test } from "vitest";
import { storeEnvironment } from "../support/action-scene.ts";
import { startFirstDay } from "../support/start-first-day.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { outputOf } from "./support/run-program.ts";

interface Finding {
  readonly ident: string;
  readonly locations: readonly { readonly symbolic: Location }[];
}

interface Location {
  readonly kind: string;
  readonly key: { readonly Local: { readonly given_path: string } };
  readonly annotation: string;
  readonly route: { readonly route: readonly Readonly<Record<string, string | number>>[] };
}

/** The live diff runs on the default branch and takes no file from the pull request's run. `admit` stops strangers. */
const liveDiff = "talos-chatops.yaml on: dangerous-triggers: workflow_run is almost always used insecurely";

/** The scheduled sync calls a workflow of the same commit, which gets the same secrets when a push starts it. */
const ownCall = expect.stringMatching(/^talos-sync\.yaml jobs\.sync.*: secrets-inherit: /);

/** GitHub Free has no environments for private repositories. `setup` and the workflow's first lines warn of that. */
const withoutEnvironment = expect.stringContaining(": secrets-outside-env: ");

/** Lists each finding as `<file> <keys>: <rule>: <text>`. A file that zizmor can't read is an error. */
async function audit(...paths: readonly string[]): Promise<readonly string[]> {
  const flags = ["--offline", "--no-config", "--strict-collection", "--no-exit-codes", "--format=json"];
  const output = await outputOf("zizmor", [...flags, ...paths], { environment: { HOME: await temporaryFolder() } });
  const findings: readonly Finding[] = JSON.parse(output);

  return findings.flatMap(({ ident, locations }) =>
    locations.flatMap(({ symbolic }) => (symbolic.kind === "Primary" ? describeFinding(ident, symbolic) : [])),
  );
}

function describeFinding(rule: string, { key, route, annotation }: Location): string {
  const keys = route.route.flatMap((step) => Object.values(step)).join(".");
  return `${basename(key.Local.given_path)} ${keys}: ${rule}: ${annotation}`;
}

test("our workflows and the action have no finding", async () => {
  expect(await audit(".github/workflows", "action.yml")).toEqual([]);
});

test.each([
  { flags: "--runner none", plan: "team", findings: [] },
  {
    flags: "--reviewers none --on-merge sync",
    plan: "free",
    findings: [liveDiff, ...Array(10).fill(withoutEnvironment), ownCall],
  },
  { flags: "--runner tailscale --reviewers comment --bot APP", plan: "team", findings: [liveDiff] },
])("the workflows of setup $flags have only the intended findings", async ({ flags, plan, findings }) => {
  const day = await startFirstDay({ isPrivate: true, plan });
  await day.setup(`${flags.replace("APP", String(day.app.id))} --yes`, storeEnvironment);

  expect(await audit(await temporaryFolder(day.merge()))).toEqual(findings);
});
