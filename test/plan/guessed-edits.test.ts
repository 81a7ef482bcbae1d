import { describe, expect, test } from "vitest";
import { diff, type Files } from "../support/diff-without-settings.ts";

const template = "talos/machineconfig.yaml.j2";
const part = "talos/part.j2";
const values = "talos/values.yaml";
const patch = "talos/patch.yaml";

const jinja = (value: string, others: Files = {}): Files => ({
  ".minijinja.toml": 'autoescape = "none"\n',
  justfile: `apply-node node:
    SITE=$(inventory) minijinja-cli --env ${template} ${values} | talosctl apply-config -n {{ node }} -f /dev/stdin -p @talos/nodes/{{ node }}.yaml
`,
  [template]: `version: v1alpha1
machine:
  token: op://garden/keys/token
  ca: { crt: op://garden/keys/crt }
  install: { disk: /dev/vda, image: "ghcr.io/siderolabs/installer:v1.13.4" }
  sysctls:
    a: "x${value}"
cluster:
  clusterName: garden
  controlPlane: { endpoint: "https://192.0.2.10:6443" }
`,
  [values]: "known: 1\n",
  "talos/nodes/fig.yaml": "machine:\n  type: worker\n  network:\n    hostname: fig\n",
  ...others,
});

const go = (value: string): Files => ({
  "talos/talconfig.yaml": `clusterName: garden
endpoint: https://192.0.2.10:6443
talosVersion: v1.11.5
kubernetesVersion: v1.34.1
nodes:
  - { hostname: fig, ipAddress: 192.0.2.11, controlPlane: true, installDisk: /dev/vda, patches: ["@./patch.yaml"] }
`,
  [patch]: `machine:\n  sysctls:\n    a: x${value}\n`,
});

/** Compares two revisions of the files, in which `«old¦new»` marks an edit. */
function diffMarked(files: Files) {
  const revision = (side: string) =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replace(/«(.*?)¦(.*?)»/gs, side)]));
  return diff(revision("$1"), revision("$2"));
}

const shows = (file: string) => ({ nodes: ["fig unchanged"], files: [file] });

describe("an offline diff shows an edit that a guessed value hides", () => {
  test.each([
    "{{ «1¦2» if ENV.BIG else 0 }}",
    "{{ 0 if ENV.SITE else «1¦2» }}",
    "«{{ 1 if ENV.BIG else 0 }}¦0»",
    "{{ ENV.SITE | default(«1¦2») }}",
    "{{ ENV.«A¦B» | default(1) }}",
    "{{ ENV.SITE or «1¦2» }}",
    "{{ not ENV.SITE and «1¦2» }}",
    "{{ ENV.BIG | default(0) > «1¦2» }}",
    "{{ ENV.BIG | default(1) is divisibleby «2¦3» }}",
    "{{ [0, «1¦2»][ENV.BIG | default(0)] }}",
    "{{ ENV.BIG | default('a') | replace('b', '«c¦d»') }}",
    "{% set a = ENV.SITE %}{% with b = a %}{{ b or «1¦2» }}{% endwith %}",
    "{% set a %}{{ ENV.SITE }}{% endset %}{{ a or «1¦2» }}",
    "{% set n = namespace(a=0) %}{% if ENV.BIG %}{% set n.a = 1 %}{% endif %}{{ n.a and «1¦2» }}",
    "{% set a = «1¦2» %}{% if ENV.BIG %}{{ a }}{% endif %}",
    "{% set a %}«1¦2»{% endset %}{{ a if ENV.BIG }}",
    "{% for a in [«1¦2»] %}{{ a if ENV.BIG }}{% endfor %}",
    "{% for a in [1] %}{% if ENV.SITE %}{% break %}{% endif %}«1¦2»{% endfor %}",
    "{% if 3 % 2 and ENV.BIG %}«1¦2»{% endif %}",
  ])("in Jinja: %s", async (value) => {
    expect(await diffMarked(jinja(value))).toMatchObject(shows(template));
  });

  test.each([
    [part, "{{ a or «1¦2» }}", "{% set a = ENV.SITE %}{% include 'part.j2' %}"],
    [part, "{% set a = «1¦2» %}", "{% include 'part.j2' %}{{ a if ENV.BIG }}"],
    [part, "«1¦2»", "{% if ENV.BIG %}{% include 'part.j2' %}{% endif %}"],
    [values, "big: «1¦2»", "{{ big if ENV.BIG }}"],
  ])("in %s: %s", async (file, text, value) => {
    expect(await diffMarked(jinja(value, { [file]: text }))).toMatchObject(shows(file));
  });

  test.each([
    '{{ env "SITE" | default "«a¦b»" }}',
    '{{ or (env "SITE") «1¦2» }}',
    '{{ $a := env "SITE" }}{{ if $a }}0{{ else }}«1¦2»{{ end }}',
    '{{ $a := «1¦2» }}{{ or (env "SITE") $a }}',
    '{{ if false }}{{ else if env "SITE" }}0{{ else }}«1¦2»{{ end }}',
  ])("in a Go template: %s", async (value) => {
    expect(await diffMarked(go(value))).toMatchObject(shows(patch));
  });

  test("in an included file that can't be parsed", async () => {
    const files = jinja("{% if ENV.BIG %}{% include 'part.j2' %}{% endif %}", {
      [part]: `«1¦2»{{ ${"(".repeat(9000)}`,
    });
    expect(await diffMarked(files)).toMatchObject(shows(part));
  });
});

test.each([
  ["text next to a guess", jinja("«1¦22»{{ 1 if ENV.BIG else 0 }}")],
  ["a printed placeholder", jinja("«¦{{ ENV.SITE }}»")],
  ["a known condition", jinja("{{ «1¦2» if known }}{{ 1 if ENV.BIG }}")],
  ["a known block around a guess", jinja("{% if known %}«1¦2»{{ 1 if ENV.BIG }}{% endif %}")],
  ["an unrelated value", jinja("{{ a }}{{ b if ENV.BIG }}", { [values]: "«a: 1¦\na: 22»\nb: 1\n" })],
  ["text next to a Go condition", go('«1¦2»{{ if env "SITE" }}0{{ end }}')],
  ["a printed Go variable", go('«¦{{ env "SITE" }}»')],
])("an offline diff adds no file diff for an edit of %s", async (_, files) => {
  expect(await diffMarked(files)).toMatchObject({ nodes: ["fig machine.sysctls.a"], files: [] });
});
