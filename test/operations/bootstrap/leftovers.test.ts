import { describe, expect, test } from "vitest";
import { documents, startApps } from "../../support/start-apps.ts";

const secret = documents({ apiVersion: "v1", kind: "Secret", metadata: { name: "login", namespace: "default" } });
const helmfile = (more = {}) =>
  documents({ releases: [{ name: "door", namespace: "default", chart: "oci://x/door", ...more }] });
const site = {
  "bootstrap/kustomize/site/kustomization.yaml": "resources: [login.yaml]\n",
  "bootstrap/kustomize/site/login.yaml": secret,
};

describe("the plan of bootstrap", () => {
  test("names the variables that helmfile reads and won't get", async () => {
    const values = [
      'host: door.{{ env "ZONE" }}',
      'a: {{ requiredEnv "KEY" }} {{ env "SET" }} {{ env "ROOT_DIR" }} {{ env "SPARE" | default "a" }}',
      '# {{ env "OLD" }}',
    ];
    const files = {
      "bootstrap/helmfile/apps.yaml": helmfile(),
      "bootstrap/helmfile/crds.yaml": helmfile(),
      "bootstrap/helmfile/door.gotmpl": values.join("\n"),
      "kubernetes/apps/default/door/agent.yaml": 'template: {{ env "OF_THE_POD" }}',
    };
    const { plan } = await startApps(files, { bootstrap: { variables: { SET: "" } } });
    expect((await plan("crds apps")).findings).toMatchObject(
      ["ZONE", "KEY"].map((name) => ({
        code: "bootstrap_variable_unset",
        message: expect.stringContaining(`bootstrap/helmfile/door.gotmpl uses the variable ${name},`),
      })),
    );
  });

  test("names the objects that no stage uses, on the default branch", async () => {
    const files = {
      ...site,
      "bootstrap/helmfile/apps.yaml": helmfile({ hooks: [{ command: "kubectl", args: ["-f", "../hook.yaml"] }] }),
      "bootstrap/hook.yaml": secret,
      "bootstrap/forgotten.yaml": secret,
      "bootstrap/README.md": secret,
      "bootstrap/talos/link.yaml": "apiVersion: v1alpha1\nkind: LinkConfig\n",
    };
    const { plan } = await startApps({});
    expect((await plan("resources apps", files)).findings).toMatchObject([
      { code: "default_branch_used" },
      { code: "bootstrap_file_unused", evidence: ["bootstrap/kustomize/site/", "bootstrap/forgotten.yaml"] },
    ]);
  });

  test("names the recipes that do more than its stages", async () => {
    const { plan } = await startApps({
      "bootstrap/resources.yaml.j2": secret,
      "bootstrap/mod.just": `wait:
  kubectl wait nodes --all --for=create
  # kubectl delete node old
secrets:
  minijinja-cli "{{ source_directory() }}/resources.yaml.j2" \\
    | kubectl apply -f -
definitions:
  helmfile -f crds.yaml template | kubectl apply -f -
databases:
  kubectl -n data delete cluster main
  kustomize build ./recovery | kubectl apply -f -
`,
      "bootstrap/scripts/import.sh": "kubectl create secret generic ceph --from-literal=key=hunter2\n",
      ".taskfiles/bootstrap/Taskfile.yaml": "tasks: { cni: { cmds: [helmfile sync, helm install cni ./cni] } }",
      "kubernetes/mod.just": "prune:\n  kubectl delete pods --all\n",
    });
    expect((await plan("resources")).findings).toMatchObject([
      {
        code: "bootstrap_step_missing",
        evidence: [
          "databases in bootstrap/mod.just: kubectl delete, kubectl apply",
          "cni in .taskfiles/bootstrap/Taskfile.yaml: helm install",
          "bootstrap/scripts/import.sh: kubectl create",
        ],
      },
    ]);
  });
});

describe("a kustomization in bootstrap.resources", () => {
  const bootstrap = { resources: ["bootstrap/kustomize/site"] };

  test("is refused in the plan without kustomize and kubectl", async () => {
    const { plan, run } = await startApps(site, { bootstrap, path: "/nonexistent" });
    expect((await plan("resources")).findings).toMatchObject([{ code: "kustomize_missing", severity: "error" }]);
    expect((await run("resources")).state).toBe("refused");
  });

  test.for(["https://example.test/a.yaml", "github.com/acme/lab/base", "../../../../home", "/etc/hosts", "gone.yaml"])(
    "can't include %s",
    async (entry) => {
      const file = "bootstrap/kustomize/site/kustomization.yaml";
      const { plan } = await startApps({ [file]: `resources:\n  - ${entry}\n` }, { bootstrap });
      await expect(plan("resources")).rejects.toMatchObject({ code: "file_missing", location: { file, line: 2 } });
    },
  );
});
