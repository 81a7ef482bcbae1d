import fc from "fast-check";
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
    ["Talos", "a.sh", "talosctl upgrade --image factory.talos.dev/installer/$\u007bID}:v@\n"],
    ["Talos", "mise.toml", '[tools]\ntalosctl = "@"\n\n[env]\nTALOS_VERSION = "v@"\n'],
    ["Kubernetes", "talos/a.tf", 'kubernetes_version = "@"\n'],
    ["Kubernetes", "talos/a.py", 'K8S_VERSION = "v@"\n'],
  ])("finds %s in %s: %j", (product, file, text) => {
    expect(productsOf(file, text)).toEqual([`${product} 1.30.4 1.30.5`]);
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

  test("finds nothing if the lines only move", () => {
    const lines = fc.array(fc.nat(20).map((patch) => `talos_version = "v1.13.${patch}"`));
    fc.assert(
      fc.property(lines, (all) => {
        expect(findVersionChanges("a.tf", all.join("\n"), all.toReversed().join("\n"))).toEqual([]);
      }),
    );
  });
});
