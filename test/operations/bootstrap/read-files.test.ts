import { describe, expect, test } from "vitest";
import { openWorkspace } from "../../../src/adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { collectInputs } from "../../../src/operations/bootstrap/apps/collect-inputs.ts";
import { findAppsLayout } from "../../../src/operations/bootstrap/apps/find-layout.ts";
import { readNamespaces } from "../../../src/operations/bootstrap/apps/read-namespaces.ts";
import { readReleases } from "../../../src/operations/bootstrap/apps/read-releases.ts";
import { memoryFiles } from "../../support/memory-files.ts";

test.each(["talos-v1.11", "talos-v1.13"])("findLayout() needs no settings for the example %s", async (example) => {
  const files = await openWorkspace(`examples/${example}`);
  const cluster = chooseCluster(await readSettings(files), {});
  const { apps, appsDirectory, crds, resources } = await findAppsLayout(cluster, files);
  expect((await readReleases(apps, files)).map(({ name }) => name).join(" ")).toBe(
    "cilium coredns spegel cert-manager external-secrets flux-operator flux-instance",
  );
  expect(await readNamespaces(appsDirectory, files)).toMatchObject({ namespaces: { length: 3 }, problems: [] });
  expect([crds.length, resources.length]).toEqual([1, 1]);
  await expect(findAppsLayout({ ...cluster, bootstrap: { directory: "typo" } }, files)).rejects.toMatchObject({
    code: "file_missing",
  });
});

describe("a mistyped path in the settings is refused", () => {
  const files = memoryFiles({ "extra/a.yaml": "" });
  const missing = { code: "file_missing", message: "Cannot find typo" };

  test("for a helmfile", async () => {
    await expect(readReleases(["typo"], files)).rejects.toMatchObject(missing);
  });

  test("for an included folder", async () => {
    const collecting = collectInputs([], { files, appsDirectory: "apps", include: ["extra", "typo"] });
    await expect(collecting).rejects.toMatchObject(missing);
  });
});

describe("readReleases()", () => {
  const base = "templates: { late: { namespace: x, needs: [b] } }";
  const read = (text: string) =>
    readReleases(["a.yaml", "base.yaml"], memoryFiles({ "a.yaml": `releases:\n${text}`, "base.yaml": base }));

  test.each([
    ["a need with a context", "- { name: a, namespace: x, needs: [main/x/b] }\n- { name: b, namespace: x }"],
    [
      "inherited fields",
      "- { name: a, inherit: [{ template: late }] }\n- { name: b, namespace: x }\nbases: [base.yaml]",
    ],
    [
      "Go templates",
      '{{- if\n  env "B" }}\n- { name: b, namespace: x }\n{{ end }}\n- { name: a, namespace: x, version: "{{ env "V" }}" }',
    ],
  ])("reads %s", async (_, text) => {
    expect((await read(text)).map(({ id }) => id)).toEqual(["x/b", "x/a"]);
  });

  test.each([
    ["a → b → a", "- { name: a, needs: [b] }\n- { name: b, needs: [a] }"],
    ["b → b", "- { name: a, needs: [b] }\n- { name: b, needs: [b] }"],
    ["unknown release y/a", "- { name: a, namespace: x }\n- { name: b, namespace: y, needs: [a] }"],
    ["two releases a", "- name: a\n- name: a"],
    ["invalid name", "- name: a\n- name: {{ .Values.name }}"],
    ["nested helmfiles", "- name: a\nhelmfiles: [b.yaml]"],
  ])("reports %s with its line", async (message, text) => {
    const location = { file: "a.yaml", line: 3 };
    await expect(read(text)).rejects.toMatchObject({
      code: "helmfile_invalid",
      message: expect.stringContaining(message),
      location,
    });
  });
});

describe("readNamespaces()", () => {
  const read = (more: string) =>
    readNamespaces(
      "apps",
      memoryFiles({
        "apps/tv/kustomization.yaml": `namespace: media\ncomponents: [../../common]\n${more}`,
        "apps/tv/patch.yaml": "{ apiVersion: v1, kind: Namespace, metadata: { name: _, labels: { a: null, b: c } } }",
        "common/kustomization.yaml": "kind: Component\nresources: [./namespace.yaml]",
        "common/namespace.yaml": "{ apiVersion: v1, kind: Namespace, metadata: { name: _, labels: { a: b } } }",
      }),
    );
  const patch = (path: string, kind = "Namespace") =>
    `patches: [{ target: { kind: ${kind} }, patch: "[{ op: add, path: ${path}, value: z }]" }]`;

  test.each([
    ["labels: [{ pairs: { c: d } }]", { a: "b", c: "d" }],
    ["patches: [{ path: patch.yaml }]", { b: "c" }],
    [patch("/metadata/labels/x~1y"), { a: "b", "x/y": "z" }],
    [patch("/metadata/labels").replace("z", "{ x: z }"), { x: "z" }],
    [patch("/metadata/labels/x", "Secret"), { a: "b" }],
  ])("renames a component's Namespace, with %s", async (more, labels) => {
    const { namespaces, problems } = await read(more);
    expect(namespaces.map(({ metadata }) => metadata)).toEqual([{ name: "media", labels, annotations: {} }]);
    expect(problems).toEqual([]);
  });

  test.each(["resources: [https://example.com/a.yaml]", "resources: [../../../a.yaml]", patch("/spec")])(
    "warns about %s",
    async (more) => {
      expect((await read(more)).problems).toEqual([expect.stringContaining("apps/tv/kustomization.yaml")]);
    },
  );

  test("replaces a placeholder by the folder's name", async () => {
    const files = memoryFiles({ "apps/home/ns.yaml": "{ apiVersion: v1, kind: Namespace, metadata: { name: _ } }" });
    expect((await readNamespaces("apps", files)).namespaces).toMatchObject([{ metadata: { name: "home" } }]);
  });

  test("refuses a kustomization that includes itself", async () => {
    await expect(read("resources: [../tv]")).rejects.toMatchObject({ code: "config_invalid" });
  });
});
