import { describe, expect, test } from "vitest";
import { bootstrapFolders } from "../../../src/operations/bootstrap/apps/find-layout.ts";
import { exampleFiles as files } from "../../support/example-files.ts";
import { appRelease } from "../../support/home-ops-files.ts";
import { jobManifest } from "../../support/job-manifest.ts";
import { base, owners, settings, setUp } from "./protected-repository.ts";

test("an app that bootstrap installs gets no code owner", async () => {
  const { mergeAlone, text } = await setUp();

  expect(text).not.toContain("kubernetes/apps");
  expect(mergeAlone("kubernetes/apps/kube-system/cilium/app/helmrelease.yaml")).not.toThrow();
});

describe("setup gives a code owner to", () => {
  test.each<{ what: string; path: string; more: Record<string, string> }>([
    {
      what: "a SOPS file with an unusual name, which doesn't exist yet",
      path: "secrets/talos!.yaml",
      more: { [base]: files[base].replace("ak://talos/", "ref+sops://secrets/talos!.yaml#/") },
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
      what: "a helmfile that the settings name",
      path: "hack/apps.yaml",
      more: { [settings]: `${files[settings]}    bootstrap: { apps: [hack/apps.yaml] }\n` },
    },
    {
      what: "the manifest of a Job",
      path: "hack/noout.yaml",
      more: {
        [settings]: `${files[settings]}    jobs: [{ file: hack/noout.yaml, when: before }]\n`,
        "hack/noout.yaml": jobManifest("noout"),
      },
    },
    { what: "a folder where bootstrap would look", path: "kubernetes/bootstrap/helmfile.yaml", more: {} },
    { what: "a CODEOWNERS file that would replace yours", path: "CODEOWNERS", more: { "docs/CODEOWNERS": "" } },
    { what: "files of an owner who may not approve", path: base, more: { [owners]: "/talos/ @carol\n" } },
  ])("$what", async ({ path, more }) => {
    const { output, mergeAlone, setup, writes } = await setUp(more);

    expect(output).not.toMatch(/\(owner/);
    expect(mergeAlone(path)).toThrow("code owner review");
    expect(mergeAlone(appRelease)).not.toThrow();

    const before = writes();
    await setup("--yes");
    expect(writes()).toEqual(before);
  });
});

test("bootstrapFolders() doesn't double the folder kubernetes", () => {
  const folders = bootstrapFolders({ config: { base: "kubernetes/base.yaml" } });
  expect(new Set(folders)).toEqual(new Set(["kubernetes/bootstrap", "bootstrap"]));
});
