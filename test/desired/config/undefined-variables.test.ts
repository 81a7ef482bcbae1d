import { describe, expect, test } from "vitest";
import { openRenderContext } from "../../../src/desired/config/open-render-context.ts";
import { desireNodes } from "../../../src/desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../../src/desired/layouts/identify-nodes.ts";
import { readProposed } from "../../../src/desired/settings/propose-clusters.ts";
import type { Note } from "../../../src/shared/errors.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const settings = 'clusters: { lab: { config: { base: base.yaml.j2, patches: ["nodes/{node}.yaml.j2"] } } }';
const base = `version: v1alpha1
machine:
  token: ak://lab/TOKEN
  ca: { crt: "ak://lab/CRT" }
  install:
    disk: /dev/vda
    image: registry.example.test/installer:v1.12.6
  nodeLabels: { site: north }
cluster:
  controlPlane: { endpoint: "https://192.0.2.10:6443" }
`;
const node = "machine: { type: worker, network: { interfaces: [{ interface: eth0, addresses: [192.0.2.11/24] }] } }";

/** Replaces a text in the templates, and returns the node's error or notes. */
async function problemsWith(before: string, after: string): Promise<readonly Partial<Note>[]> {
  const files = memoryFiles({
    ".minijinja.toml": 'autoescape = "none"',
    "base.yaml.j2": base.replace(before, after),
    "nodes/elm.yaml.j2": node.replace(before, after),
  });
  const context = await openRenderContext(files, { signal: new AbortController().signal });
  const built = await Promise.all(
    (await readProposed(settings, files)).map(async (cluster) =>
      desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 1 }),
    ),
  );
  return built
    .flat()
    .flatMap((one): readonly Partial<Note>[] => (one.kind === "built" ? one.desired.notes : [one.error]));
}

describe("an undefined template variable", () => {
  test.for([
    ["registry.example.test/installer", "factory.talos.dev/metal-installer/{{ ENV.GONE }}"],
    ["https://192.0.2.10:6443", "{{ ENV.GONE | trim }}:6443"],
    ["{ site: north }", "{ {{ ENV.GONE }}/site: north }"],
    ['ak://lab/CRT" }', 'ak://lab/CRT", {{ ENV.GONE }}, }'],
  ] as const)("is named in the error about %s", async ([before, after]) => {
    expect(await problemsWith(before, after)).toMatchObject([
      {
        message: expect.stringMatching(/\. ENV\.GONE is undefined$/),
        hint: expect.stringContaining("Add GONE to config.variables"),
      },
    ]);
  });

  test.for(["ENV.GONE", "ENV.GONE == 'yes'", "ENV.GONE | default(false)", "GONE is defined"])(
    "is named if the config lacks a line because of `if %s`",
    async (condition) => {
      const line = "disk: /dev/vda";
      expect(await problemsWith(line, `{% if ${condition} %}${line}{% endif %}`)).toMatchObject([
        { severity: "error", hint: expect.stringMatching(/undefined (ENV\.)?GONE \(base.yaml.j2:6\)/) },
      ]);
    },
  );

  test("is named if a `set` has passed it on", async () => {
    expect(
      await problemsWith("disk: /dev/vda", "{% set on = ENV.GONE == 'a' %}{% if on %}disk: a{% endif %}"),
    ).toMatchObject([{ hint: expect.stringContaining("undefined ENV.GONE") }]);
  });

  test("is named if the node has no address without it", async () => {
    expect(await problemsWith("192.0.2.11/24", "{{ address }}")).toMatchObject([
      { hint: expect.stringContaining("nodes/elm.yaml.j2:1: address is undefined") },
    ]);
  });

  test.for(["{{ ENV.GONE }}", "{{ 'a' ~ ENV.GONE }}", "{{ ENV.GONE if true }}", "{% if ENV.GONE %}a{% endif %}"])(
    "gets a warning if the config is valid: %s",
    async (expression) => {
      expect(await problemsWith("north", `north${expression}`)).toMatchObject([
        { code: "variable_undefined", severity: "warning", location: { file: "base.yaml.j2", line: 8 } },
      ]);
    },
  );

  test.for([
    "{{ ENV.GONE | default('') }}",
    "{{ ENV.GONE or 'a' }}",
    "{{ ENV.GONE if ENV.GONE }}",
    "{% if ENV.GONE | default(false) %}a{% endif %}",
    "{% if gone is defined and gone.key %}a{% endif %}",
  ])("is no problem if the template expects it: %s", async (expression) => {
    expect(await problemsWith("north", `north${expression}`)).toEqual([]);
  });
});
