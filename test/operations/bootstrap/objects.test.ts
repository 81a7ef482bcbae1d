import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { JsonObject } from "../../../simulators/kubernetes/objects/json.ts";
import { documents, secrets, startApps } from "../../support/start-apps.ts";

const namespace = (name: string, labels = {}) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name, labels } });
const file = "bootstrap/resources.yaml.j2";
const secret = (value: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata: { name: login, namespace: media }\nstringData:\n  password: ${value}\n`;

test("bootstrap skips the stages that have no files, and needs no helm for that", async () => {
  const { stages, findings } = await (await startApps({}, { path: "/nonexistent" })).plan(
    "namespaces resources crds apps flux",
  );
  expect(stages?.map(({ unchanged }) => unchanged)).toEqual([true, true, true, true, true]);
  expect(findings).toEqual([]);
});

test.each([
  { owner: "Flux v2.8.8", label: "kustomize.toolkit.fluxcd.io/name" },
  { owner: "flux-operator v0.50.0", label: "fluxcd.controlplane.io/name" },
])("bootstrap namespaces takes over its fields, keeps the others, and skips objects of $owner", async ({ label }) => {
  const { kubernetes, run } = await startApps({
    "kubernetes/apps/media/namespace.yaml": documents(namespace("media", { tier: "git" })),
    "kubernetes/apps/home/namespace.yaml": documents(namespace("home", { tier: "git" })),
  });
  kubernetes.apply(namespace("media", { tier: "live", other: "kept" }));
  kubernetes.apply(namespace("home", { tier: "live", [label]: "apps" }));
  expect((await run("namespaces")).steps).toMatchObject([{ detail: "1 of 2 namespaces applied" }]);
  expect(kubernetes.get("namespaces", "media")?.metadata).toMatchObject({
    labels: { tier: "git", other: "kept" },
    managedFields: expect.arrayContaining([expect.objectContaining({ manager: "talos-chatops", operation: "Apply" })]),
  });
  expect(kubernetes.get("namespaces", "home")?.metadata.labels).toMatchObject({ tier: "live" });
});

describe("bootstrap resources", () => {
  test("applies a secret unchanged, after its namespace, and again only if it differs", async () => {
    const text = `${secret("{{ ENV.LOGIN }}")}---\n${documents(namespace("media"))}`;
    const { kubernetes, files, run, plan } = await startApps(
      { [file]: text },
      { bootstrap: { variables: { LOGIN: "env://PASSWORD" } } },
    );
    await run("resources");
    expect(kubernetes.get("secrets", "login", "media")?.["data"]).toEqual({ password: btoa(secrets.PASSWORD) });
    expect((await plan("resources")).stages).toMatchObject([{ unchanged: true }]);
    files[file] = secret("env://NOTE");
    expect((await plan("resources")).stages).toMatchObject([{ unchanged: false }]);
  });

  test("refuses plain text under data in the plan", async () => {
    const { plan } = await startApps({ [file]: secret("env://PASSWORD").replace("stringData", "data") });
    await expect(plan("resources")).rejects.toMatchObject({ code: "config_invalid", location: { file, line: 5 } });
  });

  test.each([
    ["env://MISSING", "secret_missing"],
    ["ENC[AES256_GCM,data:abc]", "secret_missing"],
    ["{{ ENV.MISSING }}", "template_invalid"],
    ["1234", "config_invalid"],
  ])("refuses the value %s in the plan, with its line", async (value, code) => {
    const { plan } = await startApps({ [file]: secret(value) });
    await expect(plan("resources")).rejects.toMatchObject({ code, location: { file, line: 5 } });
  });
});

describe("bootstrap flux", () => {
  const helmfile = { "bootstrap/helmfile.yaml": "releases: [{ name: flux-instance }]" };
  const crd = (group: string, kind: string, plural: string) => ({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: "Namespaced",
      names: { kind, plural },
      versions: [{ name: "v1", served: true, storage: true }],
    },
  });
  const kustomization = (name: string, status: string, cause = {}) => ({
    apiVersion: "kustomize.toolkit.fluxcd.io/v1",
    kind: "Kustomization",
    metadata: { name, labels: { "kustomize.toolkit.fluxcd.io/name": "root" } },
    spec: {
      sourceRef: { kind: "GitRepository", name: "home" },
      postBuild: { substituteFrom: [{ kind: "Secret", name: "cluster" }] },
    },
    status: { conditions: [{ type: "Ready", status, ...cause }] },
  });

  test("waits for a Flux that a release installs", async () => {
    const { run } = await startApps(helmfile, { timeoutAt: "no Kustomization" });
    expect((await run("flux")).reason?.code).toBe("stage_timeout");
  });

  test("shows the source's error, and is done when the root Kustomization is ready", async () => {
    const { kubernetes, run, plan } = await startApps(helmfile, { timeoutAt: "isn't ready" });
    kubernetes.apply(crd("kustomize.toolkit.fluxcd.io", "Kustomization", "kustomizations"));
    kubernetes.apply(crd("source.toolkit.fluxcd.io", "GitRepository", "gitrepositories"));
    kubernetes.apply(kustomization("root", "False"));
    kubernetes.apply(kustomization("slow-app", "False"));
    kubernetes.apply({
      apiVersion: "source.toolkit.fluxcd.io/v1",
      kind: "GitRepository",
      metadata: { name: "home" },
      status: { conditions: [{ type: "Ready", status: "False", message: "authentication required" }] },
    });
    expect((await run("flux")).reason?.message).toContain("GitRepository home isn't ready: authentication required");
    kubernetes.apply(kustomization("root", "True"));
    expect((await run("flux")).steps).toMatchObject([{ state: "skipped" }]);
    expect((await plan("flux")).stages).toMatchObject([{ unchanged: true }]);
  });

  test("shows the error of flux-operator's source while no Kustomization uses secrets", async () => {
    const { kubernetes, run } = await startApps(helmfile, { timeoutAt: "isn't ready" });
    kubernetes.apply(crd("kustomize.toolkit.fluxcd.io", "Kustomization", "kustomizations"));
    kubernetes.apply(crd("source.toolkit.fluxcd.io", "GitRepository", "gitrepositories"));
    kubernetes.apply({
      ...kustomization("root", "False"),
      spec: { sourceRef: { kind: "GitRepository", name: "home" } },
    });
    kubernetes.apply({
      apiVersion: "source.toolkit.fluxcd.io/v1",
      kind: "GitRepository",
      metadata: { name: "home", labels: { "fluxcd.controlplane.io/name": "flux" } },
      status: { conditions: [{ type: "Ready", status: "False", message: "wrong deploy key" }] },
    });
    expect((await run("flux")).reason?.message).toContain("wrong deploy key");
  });

  const broken = { reason: "BuildFailed", message: "kustomize build failed: accumulating resources" };
  test.each([
    { status: "False", cause: broken, result: "but Kustomization cluster-apps isn't ready: BuildFailed" },
    { status: "False", cause: { reason: "AccessDenied", message: "can't access" }, result: "AccessDenied" },
    { status: "Unknown", cause: { reason: "Progressing", message: "in progress" }, result: "Progressing" },
    { status: "False", cause: { reason: "DependencyNotReady", message: "not found" }, result: "DependencyNotReady" },
    { status: "False", cause: { reason: "HealthCheckFailed" }, result: "Flux has applied the repository" },
  ])("with Flux v2.8.8, reports $cause.reason below a ready root as $result", async ({ status, cause, result }) => {
    const { kubernetes, run } = await startApps(helmfile);
    kubernetes.apply(crd("kustomize.toolkit.fluxcd.io", "Kustomization", "kustomizations"));
    kubernetes.apply(kustomization("root", "True"));
    kubernetes.apply(kustomization("cluster-apps", status, cause));

    expect(await run("flux")).toMatchObject({
      state: "succeeded",
      steps: [{ detail: expect.stringMatching(result) }],
    });
  });

  const reasonOnly = `${broken.reason} (see \`kubectl -n default describe kustomization apps\`)`;
  describe.each([true, false])("in a report (public: %s)", (isPublished) => {
    test.each<{ name: string; labels: JsonObject; spec: JsonObject; shown: string }>([
      { name: "a root that decrypts", labels: {}, spec: { decryption: { provider: "sops" } }, shown: reasonOnly },
      { name: "a root that substitutes", labels: {}, spec: { postBuild: { substituteFrom: [] } }, shown: reasonOnly },
      { name: "a child", labels: { "kustomize.toolkit.fluxcd.io/name": "root" }, spec: {}, shown: reasonOnly },
      {
        name: "an object of flux-operator",
        labels: { "fluxcd.controlplane.io/name": "flux" },
        spec: {},
        shown: reasonOnly,
      },
      { name: "a plain root", labels: {}, spec: {}, shown: broken.message },
    ])("describes $name as $shown", async ({ labels, spec, shown }) => {
      const { kubernetes, run } = await startApps(helmfile, { isPublished, timeoutAt: "isn't ready" });
      kubernetes.apply(crd("kustomize.toolkit.fluxcd.io", "Kustomization", "kustomizations"));
      kubernetes.apply(kustomization("root", "True"));
      const metadata = { name: "apps", namespace: "default", labels };
      kubernetes.apply({ ...kustomization("apps", "False", broken), metadata, spec });

      const result = JSON.stringify(await run("flux"));
      expect(result).toContain(`Kustomization apps isn't ready: ${shown}`);
      expect(result.includes(broken.message)).toBe(shown === broken.message);
    });
  });
});

test("the default branch's resources get their SOPS values from the default branch", async () => {
  const encrypted = readFileSync("test/desired/sops/whole.sops.yaml", "utf8");
  const { plan } = await startApps({ "new.yaml": encrypted });
  const planWith = (name: string) =>
    plan("resources", { [file]: secret(`ref+sops://${name}#/text`), "old.yaml": encrypted });
  await expect(planWith("new.yaml")).rejects.toMatchObject({ code: "secret_missing" });
  expect((await planWith("old.yaml")).stages).toMatchObject([{ unchanged: false }]);
});
