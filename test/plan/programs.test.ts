import { describe, expect, test } from "vitest";
import { diff, edit, type Files } from "../support/diff-without-settings.ts";
import { smallTalhelper } from "../support/talhelper-repository.ts";

const app = { "kubernetes/apps/web/release.yaml": "kind: HelmRelease\nversion: 1.30.1\n", "README.md": "# Garden\n" };

const terraform: Files = {
  "infra/main.tf": 'module "nodes" {\n  source = "./modules/nodes"\n  gateway = var.gateway\n}\n',
  "infra/variables.tf": 'variable "talos_version" {\n  type    = string\n  default = "v1.12.6"\n}\n',
  "infra/garden.auto.tfvars": 'gateway = "192.0.2.1"\n',
  "infra/modules/nodes/main.tf":
    'data "talos_machine_configuration" "node" {\n  config_patches = [file("../../../network/cni.txt")]\n}\n',
  "network/cni.txt": "mtu 1500\n",
  "infra/.envrc": "export TF_VAR_disk=/dev/sda\n",
  "infra/modules/nodes/sites.tf": 'locals { site = yamldecode(file("../../../sites/$\u007bvar.site}.yaml")) }\n',
  "sites/home.yaml": "disk: /dev/sda\n",
  "dns/main.tf": 'provider "dns" {}\nresource "dns_record" "web" {}\n',
};

const pulumi: Files = {
  "stack/Pulumi.yaml": "name: garden\nruntime: nodejs\n",
  "stack/Pulumi.home.yaml": "config:\n  garden:gateway: 192.0.2.1\n",
  "stack/index.ts": 'import * as talos from "@pulumiverse/talos";\nimport { routes } from "./network.ts";\n',
  "stack/network.ts": 'export const routes = ["192.0.2.1"];\n',
  "website/index.ts": "export const title = 1;\n",
};

const ansible: Files = {
  "ansible/roles/nodes/tasks/main.yml":
    "- name: Generate\n  ansible.builtin.command: talosctl gen config a {{ url }}\n",
  "ansible/roles/nodes/defaults/main.yml": "disk: /dev/sda\n",
  "ansible/group_vars/all.yml": "talos_version: v1.12.6\ngateway: 192.0.2.1\n",
  "ansible/site.yml": "- hosts: attic\n  roles: [nodes]\n",
  "ansible/roles/printer/tasks/main.yml": "- name: Print 1\n",
};

const talm: Files = {
  "site/Chart.yaml": "apiVersion: v2\nname: garden\ntemplateOptions:\n  talosVersion: v1.12.6\n",
  "site/values.yaml": "floatingIP: 192.0.2.1\n",
  "site/templates/worker.yaml": '{{ include "config" . }} # 1\n',
};

describe("a repository in which a program builds the configs", () => {
  test.each([
    ["Terraform", "infra/garden.auto.tfvars", terraform, "192.0.2.1"],
    ["Terraform", "infra/main.tf", terraform, "var.gateway"],
    ["Terraform", "network/cni.txt", terraform, "1500"],
    ["Terraform", "infra/.envrc", terraform, "sda"],
    ["Terraform", "sites/home.yaml", terraform, "sda"],
    ["Ansible", "ansible/site.yml", ansible, "attic"],
    ["Pulumi", "stack/network.ts", pulumi, "192.0.2.1"],
    ["Pulumi", "stack/Pulumi.home.yaml", pulumi, "192.0.2.1"],
    ["Ansible", "ansible/group_vars/all.yml", ansible, "192.0.2.1"],
    ["Ansible", "ansible/roles/nodes/defaults/main.yml", ansible, "/dev/sda"],
    ["talm", "site/values.yaml", talm, "192.0.2.1"],
    ["talm", "site/templates/worker.yaml", talm, "config"],
  ])("names the input of %s %s as not evaluated, in the check alone", async (program, path, files, value) => {
    const base = { ...files, ...app };
    const result = await diff(base, edit(base, path, value, `${value}0`));

    expect(result).toMatchObject({ conclusion: "neutral", files: [path], getsComment: false });
    expect(result.headline).toBe(`1 ${program} file not evaluated`);
  });

  test.each([
    ["infra/variables.tf", terraform],
    ["ansible/group_vars/all.yml", ansible],
    ["site/Chart.yaml", talm],
  ])("shows a new version of Talos in %s, with a warning if it skips a minor version", async (path, files) => {
    const result = await diff(files, edit(files, path, "v1.12.6", "v1.14.0"));

    expect(result).toMatchObject({ headline: expect.stringMatching(/^Talos 1.12.6 → 1.14.0/), getsComment: true });
    expect(result.notes).toContainEqual(expect.stringMatching(/^warning: .*1\.12.*1\.14/));
    expect(result.comment).toContain("releases/tag/v1.14.0");
    expect(result.comment).not.toMatch(/reboot/);
  });

  test.each([
    ["dns/main.tf", terraform, "web"],
    ["website/index.ts", pulumi, "1"],
    ["ansible/roles/printer/tasks/main.yml", ansible, "1"],
    ["kubernetes/apps/web/release.yaml", terraform, "1.30.1"],
    ["infra/apps/web.yaml", { ...terraform, "infra/apps/web.yaml": "replicas: 1\n" }, "1"],
    ["infra/renovate.json", { ...terraform, "infra/renovate.json": "[1]\n" }, "1"],
    ["README.md", talm, "Garden"],
  ])("has nothing to say about %s", async (path, files, value) => {
    const base = { ...files, ...app };
    expect(await diff(base, edit(base, path, value, `${value}0`))).toMatchObject({
      conclusion: "neutral",
      files: [],
      getsComment: false,
    });
  });

  test("names the input also if the configs of another layout render the same", async () => {
    const base = { ...smallTalhelper(), ...terraform };
    expect(await diff(base, edit(base, "infra/garden.auto.tfvars", ".1", ".2"))).toMatchObject({
      conclusion: "neutral",
      headline: "1 Terraform file not evaluated",
    });
  });

  test("names the input also if the change removes the program", async () => {
    expect(await diff({ ...app, ...pulumi }, app)).toMatchObject({
      conclusion: "neutral",
      files: expect.arrayContaining(["stack/network.ts"]),
    });
  });

  test("shows nothing of a line but its version", async () => {
    const base = { ...terraform, "infra/a.tfvars": 'node = { token = "medlar", talos_version = "v1.12.6" }\n' };
    const result = await diff(base, edit(base, "infra/a.tfvars", "v1.12.6", "v1.12.7"));

    expect(result.headline).toContain("Talos 1.12.6 → 1.12.7");
    expect(JSON.stringify(result)).not.toContain("medlar");
  });
});

test.each([
  ["", "no Talos file differs"],
  ["# A comment\n", "no value in a Talos file differs"],
])("an unknown layout never gets 'no changes', also with %j in a patch", async (comment, headline) => {
  const base = { ...app, "hosts/fig.cue": "disk: 1\n", "talos/all.yaml": "machine: {}\n" };
  const head = { ...base, "hosts/fig.cue": "disk: 2\n", "talos/all.yaml": `${comment}machine: {}\n` };

  expect(await diff(base, head)).toMatchObject({ conclusion: "neutral", headline });
});

describe("next to a known layout", () => {
  test.each([
    ["a file that a script sources", "talos/vars.sh", "SAN=@\n", '. ./vars.sh\ntalhelper genconfig --extra "$SAN"\n'],
    [
      "a file that a script queries",
      "site.yaml",
      "san: @\n",
      'talhelper genconfig --extra "$(yq .san ../site.yaml)"\n',
    ],
    ["a file in a folder that is a variable", "sites/a/hosts.csv", "fig,@\n", "talhelper genconfig <$SITE/hosts.csv\n"],
    ["a second env file", "talos/env/home.yaml", "disk: @\n", "talhelper genconfig --env-file env/home.yaml\n"],
    ["the image of an upgrade", "upgrade.sh", "ID=@\ntalosctl upgrade -n $1 --image example.com/$ID:v1.11.5\n", ""],
    ["a patch on the command line", "apply.sh", 'talhelper gencommand apply --extra-flags "-p @"\n', ""],
    ["a placeholder's value", "vars/home.yaml", "ZONE: @\n", ""],
    [
      "a Plan that upgrades Talos",
      "apps/os.yaml",
      "apiVersion: upgrade.cattle.io/v1\nkind: Plan\nimage: talos/@\n",
      "",
    ],
  ])("%s is never 'no changes'", async (_, path, text, script) => {
    const base = { ...smallTalhelper("worker: { nodeLabels: { zone: $ZONE } }"), "talos/build.sh": script };
    const [before, after] = [text.replace("@", "one"), text.replace("@", "two")];

    expect(await diff({ ...base, [path]: before }, { ...base, [path]: after })).toMatchObject({ files: [path] });
  });
});
