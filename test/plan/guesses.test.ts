import { describe, expect, test } from "vitest";
import { diff, edit, type Files } from "../support/diff-without-settings.ts";
import { encryptedEnv, smallTalhelper, talconfig } from "../support/talhelper-repository.ts";

const generated: Files = {
  "talos/build.sh": `talosctl gen config garden https://192.0.2.10:6443 --config-patch @all.yaml
for ip in $(inventory); do talosctl apply-config -n "$ip" -f worker.yaml; done
`,
  "talos/all.yaml": "machine:\n  install:\n    disk: /dev/vda\n    image: ghcr.io/siderolabs/installer:v1.13.4\n",
};

describe("a guess is never stated as a fact", () => {
  test("a version that is left to the tool is unknown", async () => {
    const base = smallTalhelper();
    const result = await diff(base, edit(base, talconfig, "talosVersion: $talosVersion\n", ""));

    expect(result).toMatchObject({ headline: expect.stringMatching(/^Talos 1.11.5 → unknown/), isBroken: false });
    expect(result.comment).not.toMatch(/releases\/tag|nodes reboot/);
  });

  test("a script that runs talosctl gen config gives a new version, but no nodes", async () => {
    const { headline } = await diff(generated, edit(generated, "talos/all.yaml", "v1.13.4", "v1.13.8"));

    expect(headline).toBe("Talos 1.13.4 → 1.13.8");
  });

  test("the example in a README is no recipe", async () => {
    const base = {
      "README.md": "```sh\ntalosctl gen config sample https://192.0.2.99:6443 --config-patch @talos/all.yaml\n```\n",
      "talos/all.yaml": generated["talos/all.yaml"] ?? "",
    };
    const result = await diff(base, edit(base, "talos/all.yaml", "vda", "vdb"));

    expect(result).toMatchObject({ nodes: [], files: ["talos/all.yaml"] });
    expect(result.comment).not.toContain("sample");
  });

  test("a new ciphertext is no new value, also for a variable whose name only starts like an encrypted one", async () => {
    const base = smallTalhelper("worker: { nodeLabels: { a: $DOMAIN, b: $DOMAIN_TWO } }");
    const reencrypted = base[encryptedEnv]?.replaceAll(/(data|iv):..../g, "$1:QUJD") ?? "";
    const result = await diff(base, { ...base, [encryptedEnv]: reencrypted });

    expect(result).toMatchObject({ headline: "secrets were re-encrypted", nodes: ["m1 unchanged", "w1 unchanged"] });
    expect(result.comment).not.toContain("ref+unknown");
  });
});

describe("'no changes' is said plainly if all nodes render the same", () => {
  const base = smallTalhelper();

  test.each([
    ["other quotes", "installDisk: /dev/sda", 'installDisk: "/dev/sda"'],
    ["a comment", "nodes:", "# The rack\nnodes:"],
    ["a value in place of its variable", "$kubernetesVersion", "v1.34.1"],
  ])("after %s", async (_, from, to) => {
    const result = await diff(base, edit(base, talconfig, from, to));

    expect(result).toMatchObject({ headline: "no changes", conclusion: "success", files: [], getsComment: true });
    expect(result.comment).toContain("The rendered config is unchanged for every node");
  });
});

test("the diff of a file shows folders and labels, which the pull request shows anyway", async () => {
  const base = {
    "topf.yaml": "configDir: ./metal\n",
    "talos/fig.yaml": "machine:\n  nodeLabels:\n    example.org/bed: north\n",
  };
  const head = edit({ ...base, "topf.yaml": "patchesDir: ./metal\n" }, "talos/fig.yaml", "north", "south");

  const { comment } = await diff(base, head);

  expect(comment).toContain("+patchesDir: ./metal");
  expect(comment).toContain("+example.org/bed: south");
});

describe("the diff of a file warns only of what it has read", () => {
  const manifests = "cluster:\n  extraManifests:\n    - https://example.com/a.yaml\n  proxy: {}\n  coreDNS: {}\n";

  test.each([
    ["a rename with an edit", { "talos/a.yaml": `${manifests}  etcd: {}\n` }, { "talos/b.yaml": manifests }],
    ["an image that a template fills in", {}, { "talos/a.tftpl": "machine:\n  install:\n    image: $\u007bimage}\n" }],
    ["a new whole config", {}, { "talos/fig.yaml": "version: v1alpha1\nmachine:\n  ca: { crt: QUJD }\n" }],
  ])("so not of %s", async (_, base, head) => {
    expect(await diff(base, head)).toMatchObject({ headline: "1 file changes", notes: [] });
  });

  test("such as a bundle that is no longer encrypted", async () => {
    const bundle = (token: string) => ({ "talos/bundle.yaml": `trustdinfo:\n  token: ${token}\n` });
    const result = await diff(bundle("ENC[AES256_GCM,data:QQ==,iv:aXY=,tag:dGFn,type:str]"), bundle("medlar"));

    expect(result.notes).toEqual(["warning: This file is no longer encrypted"]);
    expect(result.comment).not.toContain("medlar");
  });
});

test("a node that can't be built is still one of the cluster's nodes", async () => {
  const base = smallTalhelper(
    "  - { hostname: w2, ipAddress: 10.0.0.3, installDisk: /dev/sdb, patches: ['@./gone.yaml'] }\n",
  );
  const { headline, comment } = await diff(base, edit(base, talconfig, "10.0.0.1:6443", "10.0.0.9:6443"));

  expect(headline).toMatch(/^2 of 3 nodes change, 1 node not compared/);
  expect(comment).not.toContain("All 2 nodes");
});
