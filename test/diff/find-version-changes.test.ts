// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the texts are shell scripts and Terraform
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { findVersionChanges } from "../../src/diff/files/find-version-changes.ts";

/** `@` is the place of the version. */
function productsOf(file: string, text: string) {
  const changes = findVersionChanges(file, text.replaceAll("@", "1.30.4"), text.replaceAll("@", "1.30.5"));
  return changes.map(({ product, from, to }) => `${product} ${from} ${to}`);
}

describe("findVersionChanges()", () => {
  test.each([
    ["Talos", "a.tf", 'variable "talos_version" {\n  type = string\n  default = "v@"\n}\n'],
    ["Talos", "a.tfvars", 'image = {\n  talos = {\n    update_version = "v@"\n  }\n}\n'],
    ["Talos", "a.tfvars", 'version = "v@" # renovate: github-releases=siderolabs/talos\n'],
    ["Talos", "a.yaml", "# renovate: datasource=docker depName=ghcr.io/siderolabs/installer\nversion: v@\n"],
    ["Talos", "a.ts", 'const talosVersion = "v@";\n'],
    ["Talos", "Makefile", "TALOS_VERSION ?= v@\n"],
    ["Talos", "a.sh", "talosctl upgrade --image factory.talos.dev/installer/${ID}:v@\n"],
    ["Talos", "mise.toml", '[tools]\ntalosctl = "@"\n\n[env]\nTALOS_VERSION = "v@"\n'],
    ["Kubernetes", "talos/a.tf", 'kubernetes_version = "@"\n'],
    ["Kubernetes", "talos/a.py", 'K8S_VERSION = "v@"\n'],
  ])("finds %s in %s: %j", (product, file, text) => {
    expect(productsOf(file, text)).toEqual([`${product} 1.30.4 1.30.5`]);
  });

  test.each([
    ["a.tf", 'talos_version = optional(string, "@")'],
    ["a.tf", 'talos_version = coalesce(var.override, "v@")'],
    ["a.tf", 'talos_version = try(each.value.pin, local.pins["a"], "v@")'],
    ["a.tf", 'talos_version = lookup(var.pins, "nodes", "v@")'],
    ["a.tf", 'talos_version = var.pin != "" ? var.pin : "v@"'],
    ["a.tf", 'talos_version = coalesce(\n  var.override,\n  "v@",\n)'],
    ["a.tf", 'versions = { cilium = var.cilium, talos = try(var.pin, "v@") }'],
    ["a.tf", 'talos = object({\n  version = optional(string, "v@")\n})'],
    ["a.tf", 'version = coalesce(var.talos_version, var.pin, "v@")'],
    ["a.sh", 'TALOS_VERSION="${PIN:-v@}"'],
    ["a.sh", "export TALOS_VERSION=${PIN:=v@}"],
    ["a.sh", 'TALOS_VERSION="${1:-v@}"'],
    ["a.sh", ': "${TALOS_VERSION:=v@}"'],
    ["a.sh", "TALOS_VERSION=$(cat pin || echo v@)"],
    ["a.yaml", `talos_version: "{{ lookup('env', 'PIN') | default('v@', true) }}"`],
    ["Taskfile.yaml", `TALOS_VERSION: '{{.PIN | default "v@"}}'`],
    ["justfile", 'talos_version := env("PIN", "v@")'],
    ["Makefile", "TALOS_VERSION := $(or $(PIN),v@)"],
    ["a.ts", 'const talosVersion: string = config.get("pin") ?? "v@";'],
    ["a.ts", 'const pin = config.get("talosVersion") ?? "v@";'],
    ["a.py", 'talos_version: str = config.get("pin") or "v@"'],
    ["a.py", 'run(["talosctl", "--talos-version", "v@"])'],
    ["a.go", 'talosVersion := cmp.Or(os.Getenv("PIN"), "v@")'],
    ["a.nix", 'talosVersion = lib.mkDefault "v@";'],
    ["a.nix", 'talosVersion = lib.mkOption { type = types.str; default = "v@"; };'],
    ["a.nix", 'talosVersion = lib.mkOption {\n  default = "v@";\n};'],
  ])("finds Talos behind an expression in %s: %j", (file, text) => {
    expect(productsOf(file, text)).toEqual(["Talos 1.30.4 1.30.5"]);
  });

  test.each([
    ["a.tf", 'talos_ccm_version = optional(string, "v@")'],
    ["a.tf", 'talosctl_version = coalesce(var.talos_version, "v@")'],
    ["a.tf", 'talos_provider_version = try(var.pin, "@")'],
    ["a.tf", 'module "talos" {\n  version = try(var.pin, "@")\n}'],
    ["a.tf", 'talos_versions = { ccm = try(var.pin, "v@") }'],
    ["a.tf", 'pins = { talos_version = var.pin, cilium = try(var.pin, "@") }'],
    ["a.tf", 'talos = [\n  { name = "cilium", version = try(var.pin, "@") },\n]'],
    ["a.tf", 'talos_version = var.agent == "@" ? var.old : var.new'],
    ["a.sh", 'TALOS_VERSION=$PIN ./install-cilium "@"'],
    ["a.sh", 'TALOSCTL_VERSION="${TALOS_VERSION:-v@}"'],
    ["a.yaml", `talos:\n  version: "{{ cilium_version | default('@') }}"`],
    ["a.ts", 'const talos = new Chart("ccm", { version: "@" });'],
    ["a.nix", 'talos = pkgs.buildGoModule {\n  version = "@";\n};'],
  ])("ignores another product behind an expression in %s: %j", (file, text) => {
    expect(productsOf(file, text)).toEqual([]);
  });

  test.each([
    [
      "a provider",
      "a.tf",
      'required_providers {\n  talos = {\n    source = "siderolabs/talos"\n    version = "@"\n  }\n}\n',
    ],
    ["a provider", "talos/a.tf", 'required_providers {\n  kubernetes = {\n    version = "@"\n  }\n}\n'],
    ["a module", "a.tf", 'module "talos" {\n  source  = "example/talos/cloud"\n  version = "@"\n}\n'],
    ["another product", "a.tf", 'talos_ccm_version = "v@"\n'],
    ["a workstation's tool", "mise.toml", '[tools]\ntalos = "@"\n'],
    ["a download of talosctl", "a.sh", "curl -L github.com/siderolabs/talos/releases/download/v@/talosctl\n"],
    ["an image of tools", "talos-backup/job.yaml", "image: docker.io/alpine/k8s:@\n"],
    ["a container", "a.yaml", "talos:\n  image:\n    repository: example.com/tools\n    tag: v@\n"],
    ["an installer of talosctl", "a.sh", "TALOS_VERSION=v@\ncurl example.com/talos/releases/download/$TALOS_VERSION\n"],
    ["an address", "a.tf", 'talos = "@.7"\n'],
    ["a comment", "a.tf", "# talos_version = v@\n"],
    ["a description", "a.tf", 'variable "talos_version" {\n  description = "Such as Talos v@"\n}\n'],
    ["a cluster without Talos", "eks/a.tf", 'kubernetes_version = "@"\n'],
    ["a page", "docs/a.yaml", "talosVersion: v@\n"],
  ])("ignores %s in %s", (_, file, text) => {
    expect(productsOf(file, text)).toEqual([]);
  });

  test("pairs the versions of two nodes by their places", () => {
    const nodes = (...minors: number[]) => minors.map((minor) => `talos_version = "v1.${minor}.0"`).join("\n");

    expect(findVersionChanges("a.tf", nodes(12, 11), nodes(13, 12))).toMatchObject([
      { from: "1.12.0", to: "1.13.0" },
      { from: "1.11.0", to: "1.12.0" },
    ]);
  });

  test("finds nothing if the lines only move", async () => {
    const lines = fc.array(fc.nat(20).map((patch) => `talos_version = "v1.13.${patch}"`));
    await fc.assert(
      fc.property(lines, (all) => {
        expect(findVersionChanges("a.tf", all.join("\n"), all.toReversed().join("\n"))).toEqual([]);
      }),
    );
  });
});
