import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { compareConfigs } from "../../../../src/diff/compare-configs.ts";
import { parseMachineConfig } from "../../../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../../../support/memory-files.ts";
import { renderFirstNode } from "../../../support/render-repository.ts";
import {
  encryptedEnv,
  replacing,
  smallTalhelper,
  type Texts,
  talconfig,
  talenv,
  talhelperFixture,
  talsecret,
  without,
} from "../../../support/talhelper-repository.ts";

const config = { talhelper: talconfig };
const render = (files: Texts, settings = {}, environment = {}) =>
  renderFirstNode(memoryFiles(files), { config, ...settings }, environment);
const label = (value: string) => smallTalhelper(`controlPlane:\n  nodeLabels:\n    site: ${value}\n`);

describe("config.talhelper", () => {
  describe.each(["v1.11", "v1.13"])("for Talos %s", (version) => {
    const files = version === "v1.13" ? talhelperFixture : replacing(talhelperFixture, talenv, "v1.13", version);
    const read = (text = "") =>
      parseMachineConfig(text.replace(/^ +(crt|key|id|secret|token|secretboxEncryptionSecret): .*\n/gm, ""), {
        file: "",
      });

    test.each(["m1", "w1"])("gives %s the config that talhelper generates", async (name) => {
      const { text } = await render(files, { nodes: { [name]: {} } });

      const differences = compareConfigs(read(text), read(files[`${version}/${name}.yaml`]));
      expect(differences.flatMap(({ changes }) => changes)).toEqual([]);
    });
  });

  test("keeps the form of Talos 1.13 for 1.14, and says so", async () => {
    const { text, image, notes } = await render(replacing(smallTalhelper(), talenv, "v1.11.5", "v1.14.1"));

    expect(image).toMatch(/:v1\.14\.1$/);
    expect(text.match(/^kind: .*/gm)).toEqual(["kind: HostnameConfig"]);
    expect(notes).toMatchObject([{ code: "form_outdated" }]);
  });

  test("takes variables from the settings, and lets env files override them", async () => {
    const variables = { SITE: "cellar", talosVersion: "v1.9.0" };

    const { text, image } = await render(label("$SITE"), { config: { ...config, variables } });

    expect(parse(text).machine.nodeLabels).toEqual({ site: "cellar" });
    expect(image).toMatch(/:v1\.11\.5$/);
  });

  test.each(["$SITE", `\${SITE:-other}`, `'{{ env "SITE" }}'`])(
    "reads %s as a secret that the settings allow",
    async (value) => {
      const desired = await render(label(value), { secrets: { environment: ["SITE"] } }, { SITE: "cellar" });

      expect(parse(desired.text).machine.nodeLabels).toEqual({ site: "cellar" });
      expect(
        JSON.stringify(desired.config.documents, (_, part) => (part instanceof Map ? [...part] : part)),
      ).not.toContain("cellar");
    },
  );

  test.each([
    "$TOKEN",
    `'{{ env "TOKEN" }}'`,
    `'{{ env (print "TO" "KEN") }}'`,
    "ref+env://TOKEN",
    "ref+envsubst://$$TOKEN",
  ])("doesn't let %s read any other variable of the runner", async (value) => {
    const rendering = render(label(value), { secrets: { environment: ["SITE"] } }, { TOKEN: "runner-token" });

    await expect(rendering).rejects.toMatchObject({ name: "UserError", message: expect.stringContaining("TOKEN") });
  });

  test("reads env files and a bundle from other places", async () => {
    const files = label("$DOMAIN");
    const moved = {
      ...without(files, encryptedEnv, talsecret),
      "env.yaml": files[encryptedEnv] ?? "",
      "keys.yaml": files[talsecret] ?? "",
    };

    const { text } = await render(moved, {
      config: { ...config, envFiles: [talenv, "env.yaml"], secretsBundle: "keys.yaml" },
    });

    expect(text).toBe((await render(files)).text);
  });

  test("includes a file without its comments, and with its variables", async () => {
    const manifest = "# for $NOBODY\nkind: Namespace\nmetadata:\n    name: $kubernetesVersion # here\n";
    const files = {
      ...smallTalhelper("inlineManifests: [{ name: a, contents: '@a.yaml' }]"),
      "talos/a.yaml": manifest,
    };

    const { text, notes } = await render(files);

    expect(parse(text).cluster.inlineManifests[0].contents).toBe("kind: Namespace\nmetadata:\n  name: v1.34.1\n");
    expect(notes).toMatchObject([{ code: "file_reformatted" }]);
  });

  // talhelper 3.1 gives each of these schematics the same ID as the one without the misplaced key.
  test.each([
    ["{ customization: {} }", "{ customization: {}, nodeLabels: { site: $DOMAIN } }"],
    ["{ customization: {} }", "{ extraKernelArgs: [quiet] }"],
    ["{ customization: {} }", "{ customization: { officialExtensions: [siderolabs/zfs] } }"],
    ["{ customization: {} }", "{ customization: { systemExtensions: { extraKernelArgs: [quiet] } } }"],
    ["{ customization: {} }", "{ customization: { secureboot: { enabled: true } } }"],
    ["{ customization: {} }", "{ customization: { diskImage: { size: 1 } } }"],
    [
      "{ customization: { meta: [{ key: 12, value: a }] } }",
      "{ customization: { meta: [{ key: 12, value: a, b: c }] } }",
    ],
    [
      "{ overlay: { name: rpi_generic, image: siderolabs/sbc-raspberrypi, options: { a: b } } }",
      "{ overlay: { name: rpi_generic, image: siderolabs/sbc-raspberrypi, options: { a: b }, board: pi } }",
    ],
  ])("builds the schematic %s from %s, and warns", async (clean, written) => {
    const withSchematic = (schematic: string) => render(smallTalhelper(`controlPlane: { schematic: ${schematic} }`));

    const { image, notes } = await withSchematic(written);

    expect(image).toBe((await withSchematic(clean)).image);
    expect(notes).toMatchObject([{ code: "key_ignored" }]);
  });

  test("warns about a key that talhelper ignores under imageFactory", async () => {
    const { image, notes } = await render(smallTalhelper("imageFactory: { registryUrl: factory.example.com }"));

    expect(image).toMatch(/^factory\.talos\.dev\//);
    expect(notes).toMatchObject([{ code: "key_ignored" }]);
  });

  test("contacts a node with a secret address by its hostname", async () => {
    const { node, notes } = await render(
      replacing(smallTalhelper(), talconfig, "ipAddress: 10.0.0.1", "ipAddress: $DOMAIN"),
    );

    expect(node).toEqual({ name: "m1", role: "controlplane", address: "m1" });
    expect(notes).toMatchObject([{ code: "address_secret" }]);
  });

  const small = smallTalhelper();
  test.each([
    ["no bundle", without(small, talsecret), /talsecret.sops.yaml: there is no such file/],
    ["an unset variable", label("$SITE"), /No env file sets SITE/],
    ["no version", replacing(small, talconfig, /^talosVersion.*/m, ""), /talosVersion is missing/],
    ["a secret version", replacing(small, talconfig, "$talosVersion", "$DOMAIN"), /talosVersion needs a variable/],
    ["a secret key", smallTalhelper("worker: {}\ncontrolPlane: { nodeLabels: { $DOMAIN: a } }"), /A key needs/],
    [
      "a secret in a schematic",
      smallTalhelper("controlPlane: { schematic: { customization: { extraKernelArgs: [$DOMAIN] } } }"),
      /schematic ID/,
    ],
    [
      "a field of an older talhelper",
      smallTalhelper("controlPlane: { inlinePatch: { debug: true } }"),
      /no longer supports/,
    ],
    ["a patch that Git ignores", { ...smallTalhelper("patches: ['@a.yaml']"), ".gitignore": "a.yaml" }, /no such file/],
    [
      "an age key as a file",
      { ...smallTalhelper("inlineManifests: [{ name: a, contents: '@key' }]"), "talos/key": "AGE-SECRET-KEY-1" },
      /age key/,
    ],
    [
      "a secret name and address",
      replacing(small, talconfig, "m1\n    ipAddress: 10.0.0.1", "$VPN_KEY\n    ipAddress: $DOMAIN"),
      /address of VPN_KEY is a secret/,
    ],
    [
      "an encrypted role that is neither true nor false",
      replacing(small, talconfig, "controlPlane: true", "controlPlane: ENC[AES256_GCM,data:AAAA,type:str]"),
      /controlPlane must be true or false/,
    ],
    ["two nodes with one name", replacing(small, talconfig, "w1", "m1"), /two nodes have the same host/],
  ])("builds no config for a node with %s", async (_, files, message) => {
    await expect(render(files)).rejects.toMatchObject({ name: "UserError", message: expect.stringMatching(message) });
  });
});
