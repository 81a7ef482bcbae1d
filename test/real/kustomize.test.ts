import { readdirSync } from "node:fs";
import { inspect } from "node:util";
import { describe, expect, test } from "vitest";
import { documents, secrets, startApps } from "../support/start-apps.ts";

const path = process.env["PATH"];
const bootstrap = { resources: ["bootstrap/kustomize/site"] };
const root = "bootstrap/kustomize/site/kustomization.yaml";
const login = "bootstrap/kustomize/site/login.yaml";
const secret = (password: string) =>
  documents({ apiVersion: "v1", kind: "Secret", metadata: { name: "login" }, stringData: { password } });

const site = {
  [root]: documents({
    namespace: "media",
    components: ["../namespace"],
    resources: ["login.yaml"],
    patches: [{ path: "label.yaml", target: { kind: "Secret" } }],
    configMapGenerator: [{ name: "site", files: ["zone=zone.txt"], options: { disableNameSuffixHash: true } }],
  }),
  [login]: secret("env://PASSWORD"),
  "bootstrap/kustomize/site/label.yaml": "- { op: add, path: /metadata/labels, value: { tier: base } }",
  "bootstrap/kustomize/site/zone.txt": "north",
  "bootstrap/kustomize/namespace/kustomization.yaml": documents({
    apiVersion: "kustomize.config.k8s.io/v1alpha1",
    kind: "Component",
    resources: ["namespace.yaml"],
  }),
  "bootstrap/kustomize/namespace/namespace.yaml": "{ apiVersion: v1, kind: Namespace, metadata: { name: _ } }",
};

describe("bootstrap resources, with the real kubectl", () => {
  test("applies a kustomization with its secrets, shows none, and leaves no file", async () => {
    const { kubernetes, plan, run, log, temporary } = await startApps(site, { bootstrap, path });
    const planned = await plan("resources");
    expect(planned).toMatchObject({ findings: [], stages: [{ summary: expect.stringContaining("3 objects") }] });

    const progress = await run("resources");
    expect(kubernetes.get("secrets", "login", "media")).toMatchObject({
      metadata: { labels: { tier: "base" } },
      data: { password: btoa(secrets.PASSWORD) },
    });
    expect(kubernetes.get("configmaps", "site", "media")).toMatchObject({ data: { zone: "north" } });
    expect(inspect([planned, progress, log], { depth: null })).not.toContain("battery");
    expect(readdirSync(temporary)).toEqual([]);
    expect((await plan("resources")).stages).toMatchObject([{ unchanged: true }]);
  });

  test("runs a built-in transformer, and doesn't let kustomize see a field that hides in a comment", async () => {
    const transformer = documents({
      apiVersion: "builtin",
      kind: "LabelTransformer",
      metadata: { name: "tier" },
      labels: { "example.test/tier": "base" },
      fieldSpecs: [{ path: "metadata/labels", create: true }],
    });
    const hidden = "# note\u2028bases: [http://127.0.0.1:9/a.yaml]\n";
    const text = `${site[root]}\n${hidden}transformers: [${JSON.stringify(transformer)}]`;
    const { kubernetes, run } = await startApps({ ...site, [root]: text }, { bootstrap, path });

    await run("resources");
    expect(kubernetes.get("secrets", "login", "media")?.metadata.labels).toMatchObject({ "example.test/tier": "base" });
  });

  test("builds the default branch, and binds the approval to the result", async () => {
    const { plan } = await startApps({ ...site, [root]: "resources: [https://example.test/a]" }, { bootstrap, path });
    const first = await plan("resources", site);
    const second = await plan("resources", { ...site, "bootstrap/kustomize/site/zone.txt": "south" });
    expect(second.digest).not.toBe(first.digest);
  });

  test.for([
    {
      name: "kustomize fails",
      changes: { [login]: "kind: Secret\nstringData: { password: hunter2 }" },
      hint: expect.stringContaining("bootstrap.include"),
    },
    {
      name: "a template variable",
      changes: { [login]: secret("{{ ENV.PASSWORD }}") },
      hint: expect.not.stringMatching(/bootstrap\.include|stringData/),
    },
    {
      name: "a reference in base64",
      changes: { [root]: 'secretGenerator: [{ name: a, literals: ["b=env://PASSWORD"] }]' },
      hint: expect.stringContaining("secretGenerator"),
    },
    {
      name: "a SOPS-encrypted value in base64",
      changes: { [root]: 'secretGenerator: [{ name: a, literals: ["b=ENC[AES256_GCM,data:eA==]"] }]' },
      hint: expect.stringContaining("ref+sops"),
    },
  ])("stops in the plan: $name", async ({ changes, hint }) => {
    const { plan } = await startApps({ ...site, ...changes }, { bootstrap, path });
    const error: unknown = await plan("resources").catch((thrown: unknown) => thrown);

    expect(error).toMatchObject({ code: "config_invalid", hint });
    expect(String(error)).not.toContain("hunter2");
  });
});
