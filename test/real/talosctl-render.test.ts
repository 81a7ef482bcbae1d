/** `render` must give the config that talosctl and minijinja give. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { plainSettings } from "../desired/templates/jinja/render-text.ts";
import { exampleRepository } from "../support/example-repository.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { renderFirstNode } from "../support/render-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { renderMinijinja } from "./support/render-minijinja.ts";
import { outputOf } from "./support/run-program.ts";
import { formatWithTalosctl, patchWithTalosctl, validateWithTalosctl } from "./support/talosctl.ts";

const documentsOf = (text: string) => parseAllDocuments(text).map((document) => document.toJS());
const bundle = await outputOf("talosctl", ["gen", "secrets", "--output-file", "-"]);

describe.each(["controlplane", "worker"])("config.generate for the role %s", (role) => {
  const generate = {
    secretsBundle: "secrets.yaml",
    clusterName: "lab",
    endpoint: "https://k8s.example.com:6443",
    kubernetesVersion: "v1.33.1",
    installImage: "example.com/installer:latest",
  };

  test.for([
    ...["v1.8", "v1.9", "v1.10", "v1.11", "v1.12"].map((talosVersion) => ({ talosVersion })),
    { talosVersion: "v1.12", installDisk: "/dev/nvme0n1", additionalSans: ["192.0.2.9", "api.example.com"] },
    { talosVersion: "v1.12", endpoint: "https://[fd00::1]:6443" },
    { talosVersion: "v1.12", endpoint: "https://192.0.2.1:8443", clusterName: "1234" },
  ])("agrees with talosctl gen config: %j", async (given) => {
    const settings = { ...generate, installDisk: "/dev/sda", additionalSans: [], ...given };
    const files = { "secrets.yaml": bundle };

    const ours = await renderFirstNode(memoryFiles(files), {
      config: { generate: { ...generate, ...given } },
      nodes: { n: { role, address: "n" } },
    });

    const flags = Object.entries({
      "with-secrets": "secrets.yaml",
      "talos-version": settings.talosVersion,
      "kubernetes-version": settings.kubernetesVersion,
      "install-image": settings.installImage,
      "install-disk": settings.installDisk,
      "additional-sans": settings.additionalSans.join(),
      "output-types": role,
      "with-docs": false,
      "with-examples": false,
      output: "-",
    }).map(([name, value]) => `--${name}=${value}`);
    const args = ["gen", "config", settings.clusterName, settings.endpoint, ...flags];
    const theirs = await outputOf("talosctl", args, { directory: await temporaryFolder(files) });
    expect(documentsOf(ours.text)).toEqual(documentsOf(theirs));
  });
});

const examples = {
  "talos-v1.11": "talos",
  "talos-v1.13": "kubernetes/talos",
} as const;

test.for([
  { example: "talos-v1.11", node: "talos-m01", flags: ["IS_CONTROLLER", "IS_NVIDIA"] },
  { example: "talos-v1.11", node: "talos-m02", flags: ["IS_CONTROLLER"] },
  { example: "talos-v1.13", node: "k8s-1", flags: ["CONTROLPLANE"] },
  { example: "talos-v1.13", node: "gpu-1", flags: ["WORKER"] },
] as const)("render $node of $example agrees with minijinja and talosctl", async ({ example, node, flags }) => {
  const { root } = await exampleRepository(example);
  const rendered = await runCli(["render", node, "--show-secrets", "--json", "--root", root]);
  const { config, schematic } = JSON.parse(rendered.stdout);

  const variables = Object.fromEntries(flags.map((name) => [name, "true"]));
  const environment = { ...variables, SCHEMATIC: schematic, SCHEMATIC_ID: schematic };
  const jobs = ["machineconfig", `nodes/${node}`].map((name) => ({
    template: readFileSync(join(root, examples[example], `${name}.yaml.j2`), "utf8"),
    settings: { ...plainSettings, newline: true },
    environment,
  }));
  const [base = "", patch = ""] = (await renderMinijinja(jobs)).map((text) => injectSecrets(text ?? ""));
  const theirs = await patchWithTalosctl(base, [patch]);

  expect(theirs).toMatchObject({ code: 0, stdout: await formatWithTalosctl(config) });
  expect(await validateWithTalosctl(config)).toBeUndefined();
});

/** Replaces each `ak://FILE/KEY` by its value in examples/secrets. */
function injectSecrets(text: string): string {
  const lookUp = (file: string, key: string) => JSON.parse(readFileSync(`examples/secrets/${file}.json`, "utf8"))[key];
  return text.replace(/ak:\/\/([\w/]+)\/(\w+)/g, (_, file, key) => lookUp(file, key));
}
