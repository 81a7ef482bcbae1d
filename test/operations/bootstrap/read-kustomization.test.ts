import { describe, expect, test } from "vitest";
import { readKustomization } from "../../../src/operations/bootstrap/apps/read-kustomization.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const file = "site/kustomization.yaml";
const url = "https://example.test/a";
const builtIn = (kind: string) => `{ apiVersion: builtin, kind: ${kind}, metadata: { name: a }, path: '${url}' }`;

const read = (text: string) =>
  readKustomization(
    "site",
    memoryFiles({
      [file]: text,
      "site/git@example.test/a/b/kustomization.yaml": "resources: []",
      "site/GitHub.com/a/b/kustomization.yaml": "resources: []",
      "site/remote/kustomization.yaml": `resources: [${url}]`,
      "site/patcher.yaml": builtIn("PatchTransformer"),
      "site/plugin.yaml": "{ apiVersion: example.test/v1, kind: LabelTransformer, metadata: { name: a } }",
      "site/a.env": "A=b",
    }),
  );

describe("readKustomization()", () => {
  test.for([
    `resources: ["${url}#b: c"]`,
    `patchesStrategicMerge: ["${url}#b: c"]`,
    `secretGenerator: [{ name: a, env: "${url}" }]`,
    "resources: [git@example.test/a/b]",
    "resources: [GitHub.com/a/b]",
    "resources: [../../outside]",
    "resources: [remote/kustomization.yaml, remote]",
  ])("refuses a path that leaves the repository: %s", async (text) => {
    await expect(read(text)).rejects.toMatchObject({ code: "file_missing", location: { line: 1 } });
  });

  test.for([
    `Resources: [${url}]`,
    `patches: [{ Path: "${url}" }]`,
    `configMapGenerator: [{ name: a, FILES: ["${url}"] }]`,
    `openapi: { Path: "${url}" }`,
    `transformers: ["${builtIn("PatchTransformer")}"]`,
    "transformers: [patcher.yaml]",
    "transformers: [plugin.yaml]",
    "transformers: [remote]",
    "transformers: [{ kind: LabelTransformer }]",
    `generators: ["${builtIn("ConfigMapGenerator")}"]`,
    "helmCharts: [{ name: a }]",
  ])("refuses what could hide a path or a program: %s", async (text) => {
    await expect(read(text)).rejects.toMatchObject({ code: "config_invalid", location: { file, line: 1 } });
  });

  test("refuses a file that the repository doesn't have", async () => {
    await expect(read("resources: [typo.yaml]")).rejects.toMatchObject({ code: "file_missing", location: { line: 1 } });
  });

  test("passes on only the fields that it has checked", async () => {
    const kustomization = await read(`# note\u2028resources: [${url}]\nsecretGenerator: [{ name: a, env: a.env }]`);
    expect(kustomization?.inputs.get(file)).not.toContain(url);
    expect(kustomization?.inputs.get("site/a.env")).toBe("A=b");
  });
});
