import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { proposeConfigs } from "../../support/propose-configs.ts";

const secret = (namespace: string, value: string) =>
  `kind: Secret\nmetadata:\n  name: site\n  namespace: ${namespace}\nstringData:\n  ZONE: ${value}\n`;

async function propose(recipe: string, more: Record<string, string> = {}) {
  const files = memoryFiles({
    "talos/machineconfig.yaml": "machine: {}\n",
    "talos/nodes/elm.yaml": "machine: { type: worker }\n",
    "bootstrap/mod.just": `set default-script\napps:\n  ${recipe}\n  helmfile -f helmfile/apps.yaml sync\n`,
    "bootstrap/helmfile/door.gotmpl": 'host: door.{{ env "ZONE" }}',
    "bootstrap/resources.yaml.j2": [secret("plain", "hunter2"), secret("flux", "ak://site/ZONE")].join("---\n"),
    ...more,
  });
  const text = await proposeConfigs(await openRenderContext(files, { signal: new AbortController().signal }));
  return { text, bootstrap: parse(text).clusters.main.bootstrap };
}

const fromSecret = (namespace: string) =>
  `export ZONE="$(kubectl get secret -n ${namespace} site -o jsonpath='{.data.ZONE}' | base64 -d)"`;

describe("proposeSettings() reads the bootstrap recipe", () => {
  test.for([
    ["export ZONE=example.test OTHER=1", "example.test"],
    ["export ZONE=$(op read op://lab/site/zone)", "op://lab/site/zone"],
    [fromSecret("flux"), "ak://site/ZONE"],
  ] as const)("and carries over %s", async ([recipe, value]) => {
    expect((await propose(recipe)).bootstrap).toEqual({ variables: { ZONE: value } });
  });

  test.for([
    "ZONE=not-exported",
    "export ZONE=$(hostname -d)",
    "export ZONE=www.$(op read op://a/b/c)",
    "export ZONE=$(pwd)",
    fromSecret("plain"),
  ])("and lists the variable after %s", async (recipe) => {
    const { text, bootstrap } = await propose(recipe);
    expect(bootstrap).toBeUndefined();
    expect(text).toContain("Not imported: ZONE, which bootstrap/helmfile/door.gotmpl uses");
  });

  test.for([
    ["a", { variables: { ZONE: "a" } }],
    ["b", undefined],
  ] as const)("and compares ZONE=a with another recipe's ZONE=%s", async ([value, expected]) => {
    const { bootstrap } = await propose("export ZONE=a", {
      "bootstrap/site.sh": `export ZONE=${value}\nhelmfile sync`,
    });
    expect(bootstrap).toEqual(expected);
  });

  test.for([
    ["kubectl apply -k kustomize/", "kustomize"],
    ["kubectl apply -k './resources/site'", "resources/site"],
    ["kubectl version && kustomize build resources/site", "resources/site"],
    ["kubectl apply -k databases; kubectl apply -k my-kustomize; kubectl apply -k resources/site", "resources/site"],
  ] as const)("and finds one folder in %s", async ([recipe, built]) => {
    const folders = ["kustomize", "resources/site", "databases"];
    const files = folders.map((folder) => [`bootstrap/${folder}/kustomization.yaml`, "resources: []"]);
    const { bootstrap } = await propose(recipe, Object.fromEntries(files));
    expect(bootstrap).toEqual({ resources: ["bootstrap/resources.yaml.j2", `bootstrap/${built}`] });
  });

  test("and adds the kustomizations that it builds as resources", async () => {
    const folders = ["kustomize", "kustomize/site", "kustomize/other-site", "databases"];
    const { bootstrap } = await propose(
      'kustomize build "{{ source_directory() }}/kustomize/site" | kubectl apply -f -; kubectl apply -k databases',
      Object.fromEntries(folders.map((folder) => [`bootstrap/${folder}/kustomization.yaml`, "resources: []"])),
    );
    expect(bootstrap).toEqual({ resources: ["bootstrap/resources.yaml.j2", "bootstrap/kustomize/site"] });
  });

  test("and carries over the variables of the resources", async () => {
    const { bootstrap } = await propose("export ZONE=a", {
      "bootstrap/site.yaml.j2": "data: { city: {{ ENV.CITY }} }",
      "bootstrap/site.sh": "export CITY=Oslo\nminijinja-cli site.yaml.j2 | kubectl apply -f -",
    });
    expect(bootstrap).toEqual({ variables: { CITY: "Oslo", ZONE: "a" } });
  });

  test("and lists a variable that is set for only one kustomization", async () => {
    const { text } = await propose("kustomize build kustomize/site | OP_ACCOUNT=other op inject | kubectl apply -f -", {
      "bootstrap/kustomize/site/kustomization.yaml": "resources: []",
    });
    expect(text).toContain("Not imported: OP_ACCOUNT, which the recipe sets only for bootstrap/kustomize/site");
  });
});
