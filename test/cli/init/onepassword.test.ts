// biome-ignore-all lint/suspicious/noTemplateCurlyInString: talhelper's variables look like this
/** The settings from `init` read 1Password without an edit, and need no program but `op`. */

import { describe, expect, test } from "vitest";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { desireNodes, resolveDesired } from "../../../src/desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../../src/desired/layouts/identify-nodes.ts";
import type { SecretStore } from "../../../src/desired/secrets/secret-store.ts";
import { readProposed } from "../../../src/desired/settings/propose-clusters.ts";
import { encodeMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { proposeConfigs } from "../../support/propose-configs.ts";
import { smallTalhelper, type Texts, talconfig, talsecret } from "../../support/talhelper-repository.ts";

const { signal } = new AbortController();

/** Answers `op://Home Lab/talos/host` with `Home_Lab_talos_host`. */
const echo = (scheme: string): SecretStore => ({
  scheme,
  read: async (references) => references.map(({ path }) => ({ kind: "found", value: path.replace(/\W/g, "_") })),
});

/** Returns the proposed stores, and the first node's config or error. */
async function render(files: Texts) {
  const context = await openRenderContext(memoryFiles({ ".minijinja.toml": 'autoescape = "none"', ...files }), {
    signal,
  });
  const [cluster = expect.fail("no cluster")] = await readProposed(await proposeConfigs(context), context.files);
  const built = await desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 1 });
  const [node] = await resolveDesired(built, [echo("op"), echo("ref+sops")], signal);

  const text =
    node?.kind === "built" ? encodeMachineConfig(node.desired.config, { secrets: "reveal" }) : node?.error.code;
  return { secrets: cluster.secrets, text };
}

const onlyOp = { commands: { op: ["op", "inject"] } };
const opFile = '# for op run\nVAULT="Home Lab"\nexport HOST="op://$VAULT/talos/host"\nPORT=8080\n';
const proxy = (host: string, port: string) => `machine:\n  env:\n    https_proxy: http://${host}.lan:${port}\n`;

const jinja = (base: string) => ({
  justfile:
    "push node:\n  op run --env-file op.env -- minijinja-cli talos/base.yaml.j2 | talosctl -n {{ node }} apply-config -f /dev/stdin -p @talos/nodes/{{ node }}.yaml",
  "talos/base.yaml.j2": `version: v1alpha1\n${base}`,
  "talos/nodes/ash.yaml": "machine:\n  type: controlplane\n",
});
const small = smallTalhelper();
const talhelper = {
  ...small,
  [talconfig]: `${small[talconfig]}controlPlane:\n  patches: ["@./proxy.yaml"]\n`,
  "talos/proxy.yaml": proxy("${HOST}", "${PORT:-1}"),
};
const topf = {
  "talos/topf.yaml":
    "clusterName: lab\nclusterEndpoint: https://192.0.2.1:6443\ntalosVersion: v1.11.5\nkubernetesVersion: v1.34.1\nnodes:\n  - { host: ash, ip: 192.0.2.1, role: control-plane }\n",
  "talos/secrets.yaml": small[talsecret] ?? "",
  "talos/all/proxy.yaml.tpl": proxy('{{ env "HOST" }}', '{{ env "PORT" }}'),
};

test.each(["op://lab/talos/token", "ref+op://lab/talos/token"])("%s needs only op", async (reference) => {
  expect(await render(jinja(`machine:\n  token: ${reference}\n`))).toEqual({
    secrets: onlyOp,
    text: expect.stringContaining("token: lab_talos_token"),
  });
});

describe("a file for op run", () => {
  const resolved = { secrets: onlyOp, text: expect.stringContaining("http://Home_Lab_talos_host.lan:8080") };

  test.each([
    { layout: "talhelper", files: { ...talhelper, "talos/.env": opFile } },
    { layout: "topf", files: { ...topf, ".env.op": opFile } },
    { layout: "Jinja", files: { ...jinja(proxy("{{ ENV.HOST }}", "{{ ENV.PORT }}")), "op.env": opFile } },
  ])("gives $layout its references and its plain values", async ({ files }) => {
    expect(await render(files)).toEqual(resolved);
  });

  test("of the cluster's folder wins over another one", async () => {
    expect(await render({ ...talhelper, "apps/.env": "HOST=op://a/b/c", "talos/.env": opFile })).toEqual(resolved);
  });

  test.each<Texts>([
    { "a.env": opFile, "b.env": opFile },
    { "talos/.env.example": opFile },
    { "docker/db/.env": opFile },
    { "talos/.env": "HOST=op://lab$SUFFIX/talos/host" },
  ])("isn't guessed: %#", async (files) => {
    expect((await render({ ...talhelper, ...files })).secrets).toEqual({ commands: {}, environment: ["HOST"] });
  });

  test("that the recipe names wins over one in the cluster's folder", async () => {
    const files = {
      ...jinja(proxy("{{ ENV.HOST }}", "8080")),
      "op.env": opFile,
      "talos/staging.env": "HOST=op://a/b/c",
    };
    expect(await render(files)).toEqual(resolved);
  });

  test.each([
    { use: "ENV.HOST | urlencode", text: "template_invalid" },
    { use: "('a' ~ ENV.HOST) | upper", text: "template_invalid" },
    { use: "[ENV.HOST] | map('urlencode') | first", text: "template_invalid" },
    { use: "ENV.HOST | safe | urlencode", text: "template_invalid" },
    { use: "dict(a=ENV.HOST) | urlencode", text: "template_invalid" },
    { use: "'nas' in [ENV.HOST]", text: "template_invalid" },
    { use: "'nas' is eq(ENV.HOST)", text: "template_invalid" },
    { use: "[ENV.HOST] | select('ne', 'nas') | join", text: "template_invalid" },
    { use: "[ENV.HOST] | title", text: "template_invalid" },
    { use: "[ENV.HOST] | replace('op', 'x')", text: "template_invalid" },
    { use: "(ENV.HOST ~ ',') | trim(',')", text: resolved.text },
    { use: "[ENV.HOST] | upper", text: "template_invalid" },
    { use: "ENV.HOST | trim('+')", text: "template_invalid" },
    { use: "ENV.HOST[0]", text: "template_invalid" },
    { use: "ENV.HOST[1:]", text: "template_invalid" },
    { use: "'a' if ENV.HOST == 'nas' else 'b'", text: "template_invalid" },
    { use: "[ENV.HOST] | select('ne', '') | join", text: resolved.text },
    { use: "[ENV.HOST] | reject('eq', '') | join", text: resolved.text },
    { use: "(' ' ~ ENV.HOST) | trim", text: resolved.text },
    { use: "ENV.HOST | default('a') if ENV.HOST != ''", text: resolved.text },
  ])("lets no template take a reference for its secret: $use", async ({ use, text }) => {
    const files = { ...jinja(proxy(`{{ ${use} }}`, "8080")), "op.env": opFile };
    expect((await render(files)).text).toEqual(text);
  });
});
