import { describe, expect, test } from "vitest";
import { nodeVariables } from "../../../src/desired/config/node-variables.ts";
import { memoryFiles } from "../../support/memory-files.ts";

const scope = {
  node: { name: "m1", role: "worker", address: "192.0.2.1", schematic: "" },
  cluster: { name: "main" },
};

const files = memoryFiles({
  "version.yaml": "kubernetes: 1.30\nsite: attic\nempty:\n",
  "talos.env": "# renovate\nexport TALOS='v1.13.2'\n",
  "mise.toml": '[tools]\ntalosctl = "1.13.1"\n',
  "keys.yaml": "token: ENC[AES256_GCM,data:abc]\n",
});
const valuesOf = (sources: Partial<Parameters<typeof nodeVariables>[0]>) =>
  nodeVariables({ variables: {}, definitions: {}, ...sources }, scope, { files });

describe("nodeVariables()", () => {
  test("renders each value with node and cluster", async () => {
    const variables = {
      PLAIN: "a { b",
      NAME: "{{ cluster.name }}/{{ node.name }}",
      WORKER: "{{ 'true' if node.role == 'worker' else '' }}",
      CONTROLPLANE: "{% if node.role == 'controlplane' %}true{% endif %}",
    };
    expect((await valuesOf({ variables })).environment).toEqual({
      PLAIN: "a { b",
      NAME: "main/m1",
      WORKER: "true",
      CONTROLPLANE: "",
    });
  });

  test("reads values from files as they are written", async () => {
    const ALL =
      "{{ files['version.yaml'].kubernetes }} {{ files['talos.env'].TALOS }} {{ files['mise.toml'].tools.talosctl }}";
    expect((await valuesOf({ variables: { ALL } })).environment).toEqual({ ALL: "1.30 v1.13.2 1.13.1" });
  });

  test("keeps the types of definitions, which override data files", async () => {
    const definitions = { site: [{ floor: 2 }], leads: "{{ node.role == 'controlplane' }}", text: "{{ 1 }}{{ 2 }}" };
    const values = await valuesOf({ definitions, definitionFiles: ["version.yaml", "talos.env"] });
    expect(values.definitions).toMatchObject({ site: [{ floor: 2 }], leads: false, text: "12", TALOS: "v1.13.2" });
  });

  test.each([
    ["keys.yaml", "input_invalid"],
    ["gone.yaml", "file_missing"],
  ])("refuses the data file %s", async (file, code) => {
    await expect(valuesOf({ definitionFiles: [file] })).rejects.toMatchObject({ code });
  });

  test.each([
    "{{ files['version.yaml'].talos }}",
    "{{ files['version.yaml'].empty }}",
    "{{ nodes.name }}",
    "{{ node.nam }}",
    "{{ node.name",
  ])("names the variable that cannot be rendered: %s", async (value) => {
    await expect(valuesOf({ variables: { BROKEN: value } })).rejects.toThrow(
      expect.objectContaining({
        code: expect.stringMatching(/^template_/),
        message: expect.stringContaining("BROKEN"),
        location: undefined,
      }),
    );
  });
});
